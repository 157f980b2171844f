package io.understudy.bundle.cluster;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Document;
import java.io.StringReader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Edits hosts, devices, gateways and engines in the text of a cluster file. It adds only to hosts
 * and operators on one line, as {@link ClusterDraft} writes them. Pure.
 */
public final class ClusterFileEditor {
  /** Leaves room for hosts before the devices. */
  private static final int DEVICES_FROM = 30;

  private ClusterFileEditor() {}

  /**
   * The first tunnel address for a device that is not taken.
   *
   * @throws IllegalArgumentException when the tunnel's network has none
   */
  public static String freeAddress(ClusterFile cluster) {
    Subnet subnet = cluster.tunnel().subnet();
    for (int number = subnet.prefixLength() <= 26 ? DEVICES_FROM : 1; ; number++) {
      String address = subnet.address(number);
      if (cluster.hosts().values().stream().noneMatch(host -> host.address().equals(address))) {
        return address;
      }
    }
  }

  /** The text in which that host has the endpoint. */
  public static Optional<String> withEndpoint(String text, String host, HostAndPort endpoint) {
    return entry(text, "hosts", host)
        .map(keys -> inserted(text, keys.end(1), ", endpoint: \"%s\"".formatted(endpoint)));
  }

  /** The text in which that host has this endpoint in place of its own, in any layout. */
  public static String moved(String text, Host host, HostAndPort endpoint) {
    return host.endpoint()
        .map(former ->
            text.replaceAll(
                "(endpoint: *)([\"']?)" + Pattern.quote(former.toString()) + "\\2(?![0-9])",
                "$1\"" + endpoint + "\""))
        .or(() -> withEndpoint(text, host.id(), endpoint))
        .orElse(text);
  }

  /** The text in which that host has the mode. */
  public static Optional<String> withFirewall(String text, String host, FirewallMode mode) {
    return entry(text, "hosts", host)
        .map(keys -> inserted(text, keys.end(1), ", firewall: " + mode.word()));
  }

  /**
   * The text in which that gateway's engine has these keys, in any layout.
   *
   * @param keys each as "KEY: VALUE". A list begins with the items that the key has already, which
   *     keep their spelling and their comments
   */
  public static Optional<String> withEngineKeys(String text, String gateway, List<String> keys) {
    Optional<String> changed = Optional.of(text);
    for (String key : keys.reversed()) {
      changed = changed.flatMap(before -> withEngineKey(before, gateway, key));
    }
    return changed;
  }

  private static Optional<String> withEngineKey(String text, String gateway, String line) {
    String[] halves = line.split(": ", 2);
    return child(new Yaml().compose(new StringReader(text)), "gateways")
        .flatMap(gateways -> child(gateways, gateway))
        .flatMap(found -> child(found, "engine"))
        .flatMap(found ->
            found instanceof MappingNode engine && !engine.getValue().isEmpty()
                ? Optional.of(
                    child(engine, halves[0])
                        .map(value -> withValue(text, value, halves[1]))
                        .orElseGet(() -> withFirstKey(text, engine, line)))
                : Optional.empty());
  }

  private static Optional<Node> child(Node parent, String key) {
    return parent instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .filter(
                each -> each.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
            .map(NodeTuple::getValueNode)
            .findFirst()
        : Optional.empty();
  }

  private static String withFirstKey(String text, MappingNode mapping, String line) {
    int first = offset(text, mapping.getValue().getFirst().getKeyNode().getStartMark());
    return inserted(text, first, line + separator(text, mapping, first));
  }

  private static String withValue(String text, Node value, String next) {
    if (!(value instanceof SequenceNode list) || list.getValue().isEmpty()) {
      return text.substring(0, offset(text, value.getStartMark()))
          + next
          + text.substring(offset(text, value.getEndMark()));
    }
    Node last = list.getValue().getLast();
    String separator = separator(text, list, offset(text, last.getStartMark()));
    int end = offset(text, last.getEndMark());
    return inserted(
        text,
        isFlow(list) ? end : end + text.substring(end).lines().findFirst().orElse("").length(),
        Splitter.on(", ")
            .splitToStream(next.substring(1, next.length() - 1))
            .skip(list.getValue().size())
            .map(separator::concat)
            .collect(joining()));
  }

  /** What stands between two entries, if one of them begins there. */
  private static String separator(String text, CollectionNode<?> entries, int at) {
    return isFlow(entries)
        ? ", "
        : (text.contains("\r\n") ? "\r\n" : "\n")
            + text.substring(text.lastIndexOf('\n', at) + 1, at);
  }

  private static boolean isFlow(CollectionNode<?> entries) {
    return entries.getFlowStyle() == FlowStyle.FLOW;
  }

  private static int offset(String text, Mark mark) {
    return text.offsetByCodePoints(0, mark.getIndex());
  }

  /** The text in which that gateway begins with this key, on one line or on several. */
  public static Optional<String> withGatewayKey(String text, String gateway, String key) {
    String comment = " *(?:#[^\\r\\n]*)?";
    // Only a name that is indented like the first one is a gateway's.
    String start =
        "(?ms)^gateways:%1$s(?:\\R%1$s)*?\\R( +)(?=[^\\s#])(?:.*?^\\1)??%2$s: *(?:\\{|%1$s(?:\\R%1$s)*?(\\R +)(?=[^\\s#]))"
            .formatted(comment, Pattern.quote(gateway));
    return Pattern.compile(start)
        .matcher(text)
        .results()
        .findFirst()
        .map(found ->
            inserted(text, found.end(), key + Objects.requireNonNullElse(found.group(2), ", ")));
  }

  /** The text in which that operator has the device. */
  public static Optional<String> withDevice(
      String text, String operator, String device, String address) {
    String pair = device + ": " + address;
    return entry(text, "operators", operator)
        .map(keys -> {
          Matcher devices = Pattern.compile("devices: *\\{").matcher(keys.group(1));
          return devices.find()
              ? inserted(text, keys.start(1) + devices.end(), pair + ", ")
              : inserted(text, keys.end(1), ", devices: {" + pair + "}");
        });
  }

  /**
   * Reads an edited text as the file will be read.
   *
   * @throws ConfigException when the cluster would not be valid
   */
  public static ClusterFile check(String text, String file) throws ConfigException {
    return ClusterFileReader.read(file, new Document(text));
  }

  /** Its first group is what stands between the braces of the entry. */
  private static Optional<Matcher> entry(String text, String section, String name) {
    Matcher start = Pattern.compile("(?m)^" + section + ":").matcher(text);
    Matcher next = Pattern.compile("(?m)^[^\\s#]").matcher(text);
    if (!start.find()) {
      return Optional.empty();
    }
    Matcher entry =
        Pattern.compile("(?m)^ +" + Pattern.quote(name) + ": *\\{([^#\\r\\n]*)\\} *(#.*)?$")
            .matcher(text)
            .region(start.start(), next.find(start.end()) ? next.start() : text.length());
    return entry.find() ? Optional.of(entry) : Optional.empty();
  }

  private static String inserted(String text, int at, String addition) {
    return text.substring(0, at) + addition + text.substring(at);
  }
}
