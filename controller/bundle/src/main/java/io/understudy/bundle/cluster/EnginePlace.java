package io.understudy.bundle.cluster;

import java.util.Optional;

/**
 * A folder, file or volume that a service of an engine can write to, and that has no answer.
 *
 * @param service {@link #NODE} for what each node has of its own, and needs no answer: the
 *     gateway's folders, the compose files and their variables
 * @param path on the host; SERVICE:/PATH for a volume without a name; the name of a volume that
 *     another driver serves
 * @param target where the service sees it
 * @param inherited the node had it before its upgrade
 */
public record EnginePlace(
    String service, String image, String path, String target, boolean inherited) {
  public static final String NODE = "-";
  public static final String MONITORING =
      "(prom|prometheus|grafana|victoriametrics|jaegertracing|otel|netdata|portainer)/|cadvisor|uptime-kuma|dozzle|watchtower|autoheal";

  public static EnginePlace ofNode(String path) {
    return new EnginePlace(NODE, "", path, "", false);
  }

  /** From a line of the agent's preview; empty for other lines. */
  public static Optional<EnginePlace> parse(String line) {
    String[] fields = line.split("\t", -1);
    if (fields.length < 3 || !fields[0].equals("Place")) {
      return Optional.empty();
    }
    String[] user = fields[1].split(" ", 2);
    if (user[0].equals(NODE)) {
      return Optional.of(ofNode(fields[2]));
    }
    return fields.length == 5 && user.length == 2
        ? Optional.of(
            new EnginePlace(user[0], user[1], fields[2], fields[4], fields[3].equals("inherited")))
        : Optional.empty();
  }

  public boolean needsAnswer() {
    return !service.equals(NODE);
  }

  public EnginePlace asInherited() {
    return new EnginePlace(service, image, path, target, true);
  }

  /** A path as the cluster file names it. */
  public static String written(String path) {
    return path.replaceFirst("^/var/lib/docker/volumes/([A-Za-z0-9][\\w.-]+)/_data$", "$1");
  }
}
