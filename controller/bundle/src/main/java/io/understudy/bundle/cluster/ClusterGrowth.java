package io.understudy.bundle.cluster;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.cluster.ClusterDraft.PublicHost;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Document;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Adds hosts to the text of a cluster file, and leaves the rest as its author wrote it. Pure. */
public final class ClusterGrowth {
  private static final Pattern HOSTS = Pattern.compile("hosts:\\s*(#.*)?");

  private final ClusterFile before;
  private final ImmutableList<String> added;

  private ClusterGrowth(ClusterFile before, ImmutableList<String> added) {
    this.before = before;
    this.added = added;
  }

  /**
   * With further hosts, at the next free tunnel addresses.
   *
   * @throws IllegalArgumentException when the tunnel's network has no room for them
   */
  public static ClusterGrowth of(
      ClusterFile cluster,
      ImmutableList<PublicHost> standbys,
      ImmutableList<PublicHost> witnesses) {
    Set<String> taken = new HashSet<>();
    cluster.hosts().values().forEach(host -> taken.add(host.address()));
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    for (PublicHost standby : standbys) {
      lines.add(standby.line(HostRole.STANDBY, nextAddress(cluster.tunnel().subnet(), taken)));
    }
    for (PublicHost witness : witnesses) {
      lines.add(witness.line(HostRole.WITNESS, nextAddress(cluster.tunnel().subnet(), taken)));
    }
    return new ClusterGrowth(cluster, lines.build());
  }

  private static String nextAddress(Subnet subnet, Set<String> taken) {
    int number = 1;
    while (!taken.add(subnet.address(number))) {
      number++;
    }
    return subnet.address(number);
  }

  /** The new lines of the section {@code hosts}, without indentation. */
  public ImmutableList<String> lines() {
    return added;
  }

  /**
   * The text with the new lines; empty where hosts do not stand on lines of their own.
   *
   * @param file how the file is named in the message
   * @throws ConfigException when the cluster would not be valid
   */
  public Optional<String> in(String text, String file) throws ConfigException {
    List<String> lines = new ArrayList<>(Splitter.on('\n').splitToList(text));
    int section = 0;
    while (section < lines.size() && !HOSTS.matcher(lines.get(section).stripTrailing()).matches()) {
      section++;
    }
    int last = section;
    String indentation = "";
    for (int i = section + 1; i < lines.size() && belongs(lines.get(i)); i++) {
      String line = lines.get(i);
      if (!line.isBlank() && !line.stripLeading().startsWith("#")) {
        last = i;
        indentation =
            indentation.isEmpty()
                ? line.substring(0, line.length() - line.stripLeading().length())
                : indentation;
      }
    }
    if (last == section) {
      return Optional.empty();
    }
    String end = lines.get(last).endsWith("\r") ? "\r" : "";
    for (String line : added) {
      last++;
      lines.add(last, indentation + line + end);
    }
    String grown = String.join("\n", lines);
    ClusterFile after = ClusterFileReader.read(file, new Document(grown));
    ImmutableSet<String> kept = before.hosts().keySet();
    if (after.hosts().size() != kept.size() + added.size()
        || !after.hosts().keySet().containsAll(kept)) {
      return Optional.empty();
    }
    return Optional.of(grown);
  }

  private static boolean belongs(String line) {
    return line.isBlank() || line.startsWith("#") || Character.isWhitespace(line.charAt(0));
  }
}
