package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * What a compose file gives a service besides its variables.
 *
 * @param unchanged those of the images that run what their maker has chosen
 * @param ownNetwork whether it has a network of its own, and not the host's
 * @param ports the host's port, by the container's port that it leads to
 * @param mounts by the path in the container; empty where the content is no file of this machine
 */
record Container(
    ImmutableList<String> images,
    ImmutableList<String> unchanged,
    boolean ownNetwork,
    ImmutableMap<Integer, Setting> ports,
    ImmutableMap<String, Optional<Path>> mounts) {
  Container and(Container other) {
    return new Container(
        ImmutableList.<String>builder().addAll(images).addAll(other.images).build(),
        ImmutableList.<String>builder().addAll(unchanged).addAll(other.unchanged).build(),
        ownNetwork && other.ownNetwork,
        merged(ports, other.ports),
        merged(mounts, other.mounts));
  }

  /** The file of this machine that the container sees under a path. */
  Optional<Path> file(String inside) {
    return mounts.entrySet().stream()
        .filter(mount -> (inside + "/").startsWith(mount.getKey() + "/"))
        .max(Comparator.comparingInt(mount -> mount.getKey().length()))
        .flatMap(mount ->
            mount
                .getValue()
                .flatMap(source -> path(source + inside.substring(mount.getKey().length()))));
  }

  /** Empty for a text that no file can have as its name. */
  static Optional<Path> path(String text) {
    try {
      return Optional.of(Path.of(text));
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  private static <K, V> ImmutableMap<K, V> merged(Map<K, V> one, Map<K, V> other) {
    return ImmutableMap.<K, V>builder().putAll(one).putAll(other).buildKeepingLast();
  }
}
