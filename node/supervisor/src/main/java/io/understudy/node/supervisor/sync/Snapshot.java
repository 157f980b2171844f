package io.understudy.node.supervisor.sync;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toCollection;

import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Version;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A copy of a version's files in the store, for the way back. Its images get a tag of ours, which
 * saves them from a prune. It is a part of a {@link Holding}.
 *
 * @param folder the name of the copy
 * @param files the digests, by name
 * @param secrets the files that may have a password. They never go back, and so are not copied
 * @param images the digests, by name
 * @param ids Docker's, by the digest of an image
 */
record Snapshot(
    String folder,
    String name,
    String commit,
    Scope.Definition scope,
    Map<String, String> files,
    List<String> secrets,
    Map<String, String> images,
    Map<String, String> ids) {

  /** A snapshot must not fill the disk on which the engine writes. */
  private static final long ROOM_LEFT = 256 << 20;

  /** Of what the node has now. The caller holds the lock of the {@link Placement}. */
  static Snapshot take(Survey survey, Version.Contents contents, Versions.Name name)
      throws HostException, IOException {
    Declaration declared = survey.declared;
    Set<String> secrets = secretsOf(survey, contents.files().keySet());
    List<Entry> entries =
        contents.files().keySet().stream()
            .filter(not(secrets::contains))
            .flatMap(Scope::upwards)
            .filter(not(Scope.ROOT::equals))
            .distinct()
            .sorted()
            .flatMap(each -> survey.files.tree().find(each).stream())
            .toList();
    Map<Entry, Path> shared = new HashMap<>();
    entries.forEach(
        entry -> findKept(survey, entry, contents).ifPresent(kept -> shared.put(entry, kept)));
    Path versions = Files.createDirectories(Store.of(declared).versions(declared.name()));
    long size = entries.stream().filter(not(shared::containsKey)).mapToLong(Entry::size).sum();
    if (size + ROOM_LEFT > Files.getFileStore(versions).getUsableSpace()) {
      throw new HostException(
          "the disk of %s lacks the room to keep this version for the way back (it needs %d MiB free)"
              .formatted(versions, Math.ceilDiv(size + ROOM_LEFT, 1 << 20)));
    }

    Tree copy = Tree.at(Files.createTempDirectory(versions, "files-"));
    for (Entry entry : entries) {
      Path target = copy.pathOf(entry.name());
      if (shared.containsKey(entry)) {
        Files.createLink(target, shared.get(entry));
      } else {
        Files.copy(
            entry.path(), target, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    new Transfers(survey.compose.runner()).flush(copy.root());
    return new Snapshot(
        String.valueOf(copy.root().getFileName()),
        name.text(),
        name.commit(),
        survey.files.scope().definition(),
        contents.files(),
        List.copyOf(secrets),
        contents.images(),
        tagImages(survey, contents));
  }

  /** The same file in another snapshot. */
  private static Optional<Path> findKept(Survey survey, Entry entry, Version.Contents contents) {
    return survey.holding.stream()
        .flatMap(holding -> holding.snapshots().stream())
        .filter(other ->
            Objects.equals(other.files.get(entry.name()), contents.files().get(entry.name())))
        .flatMap(other -> other.tree(survey.declared).find(entry.name()).stream())
        .filter(kept -> kept.isFileOrLink() && !kept.isLink() && kept.mode() == entry.mode())
        .filter(kept -> kept.access().equals(entry.access()))
        .map(Entry::path)
        .findFirst();
  }

  private static Map<String, String> tagImages(Survey survey, Version.Contents contents)
      throws HostException {
    Map<String, String> ids = new TreeMap<>();
    Images images = new Images(survey.compose.runner());
    for (Map.Entry<String, String> image : contents.images().entrySet()) {
      Optional<String> id = images.id(image.getKey());
      if (id.isEmpty()
          || !images.docker("tag", id.get(), tagOf(survey.declared, id.get())).succeeded()) {
        throw new HostException("the image " + image.getKey() + " cannot be kept for the way back");
      }
      ids.put(image.getValue(), id.get());
    }
    return ids;
  }

  /** The settings of the gateway's login tool have its password too. */
  static Set<String> secretsOf(Survey survey, Set<String> names) {
    Set<String> places = new TreeSet<>(survey.secrets);
    for (String gateway : survey.whole.only(survey::isGateway).names()) {
      survey.mountsOf(gateway).keySet().stream()
          .flatMap(path -> survey.files.tree().nameOf(path).stream())
          .filter(place -> !place.equals(Scope.ROOT))
          .forEach(places::add);
    }
    return names.stream()
        .filter(name -> Scope.upwards(name).anyMatch(places::contains))
        .collect(toCollection(TreeSet::new));
  }

  Tree tree(Declaration declared) {
    return Tree.at(Store.of(declared).versions(declared.name()).resolve(folder));
  }

  /** Empty if that image is no longer in Docker's store. */
  Optional<String> findImage(Images docker, String digest) {
    return Optional.ofNullable(ids.get(digest)).flatMap(docker::id);
  }

  private static String repositoryOf(Declaration declared) {
    return "understudy-kept/" + declared.name().replaceAll("-(?![a-z0-9])", "_x");
  }

  private static String tagOf(Declaration declared, String id) {
    return repositoryOf(declared) + ":" + id.replace("sha256:", "").substring(0, 12);
  }

  /** Removes the copies and the tags that the node's holding does not need. */
  static void prune(Declaration declared, Holding holding, Images images) throws IOException {
    List<String> folders = holding.snapshots().stream().map(Snapshot::folder).toList();
    for (Path each : HostFiles.list(Store.of(declared).versions(declared.name()))) {
      String name = String.valueOf(each.getFileName());
      if (name.startsWith("files-") && !folders.contains(name)) {
        new Tree(each).delete();
      }
    }
    List<String> tags =
        holding.snapshots().stream()
            .flatMap(snapshot -> snapshot.ids.values().stream())
            .map(id -> tagOf(declared, id))
            .toList();
    // Docker refuses that for an image that a container uses, so a later run removes it.
    Words.of(
            images
                .docker("images", "--format", "{{.Repository}}:{{.Tag}}", repositoryOf(declared))
                .output())
        .stream()
        .filter(not(tags::contains))
        .forEach(tag -> {
          var _ = images.docker("rmi", "--no-prune", tag);
        });
  }
}
