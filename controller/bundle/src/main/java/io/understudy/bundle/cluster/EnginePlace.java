package io.understudy.bundle.cluster;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A folder or file that a service of an engine can write to.
 *
 * @param service {@link #NODE} for what each node has of its own: the gateway's folders, the
 *     compose files and their variables
 * @param path on the host, or words for a volume without a name
 */
public record EnginePlace(String service, String image, String path) {
  public static final String NODE = "-";
  public static final String MONITORING =
      "(prom|prometheus|grafana|victoriametrics|jaegertracing|otel|netdata|portainer)/|cadvisor|uptime-kuma|dozzle|watchtower|autoheal";

  /** Finds "SERVICE IMAGE PATH" of what is no state. The agent uses it too, in Bash and awk. */
  public static final String NO_STATE =
      "^- |^[^ ]+ ([^ ]*/)?("
          + MONITORING
          + ")"
          + "| /(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr/(bin|lib|share)|var/run)(/|$)"
          + "| /(tmp|tmp/[.]X11-unix|var/log|var/lib/docker|var/lib/docker/containers)?$"
          + "|/([.]env|[^/]*compose[^/]*[.]ya?ml)$";

  /** From a line of the agent's preview; empty for other lines. */
  public static Optional<EnginePlace> parse(String line) {
    String[] words = line.split("[\t ]", 4);
    return words.length == 4 && words[0].equals("Place")
        ? Optional.of(new EnginePlace(words[1], words[2], words[3]))
        : Optional.empty();
  }

  public boolean mayHoldState() {
    return !Pattern.compile(NO_STATE).matcher(service + " " + image + " " + path).find();
  }

  /** A path as {@code engine.state} names it. */
  public static String written(String path) {
    return path.replaceFirst("^/var/lib/docker/volumes/([^/]{2,})/_data$", "$1");
  }
}
