package io.understudy.node.supervisor.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.model.Declaration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The places that a node had when it was upgraded from 0.4.0. They bring no alert and no refusal. A
 * single node without {@code engine.state} has decided nothing yet, so its data is not among them.
 */
public final class InheritedPlaces {
  /** install.sh writes this at the upgrade. It stands for the places that are found next. */
  private static final List<String> PENDING = List.of("*");

  /** Finds "IMAGE PATH" of what 0.4.0 did not report even without engine.state. */
  private static final Pattern UNREPORTED =
      Pattern.compile(
          "^([^ ]*/)?((prom|prometheus|grafana|victoriametrics|jaegertracing|otel|netdata|portainer)/"
              + "|cadvisor|uptime-kuma|dozzle|watchtower|autoheal)|/(\\.env|[^/]*compose[^/]*\\.ya?ml)$");

  private InheritedPlaces() {}

  public static Predicate<Place> of(Declaration declared) {
    List<String> recorded = read(declared);
    return recorded.equals(PENDING)
        ? place -> !declared.peers().isEmpty() || !wasReported(place, declared)
        : place -> recorded.contains(place.path());
  }

  /** Whether 0.4.0 has warned of it, and called each handover unclean. */
  public static boolean wasReported(Place place, Declaration declared) {
    return declared.lacksState()
        && place.active()
        && !UNREPORTED.matcher(place.image() + " " + place.path()).find();
  }

  /** Does nothing, except for the first time after the upgrade. */
  public static void record(Docker docker, Declaration declared, List<Place> places)
      throws HostException {
    Optional<Path> file = declared.inheritedPlaces();
    if (file.isEmpty() || !read(declared).equals(PENDING)) {
      return;
    }
    if (declared.compose().isPresent() && !docker.run("ps").succeeded()) {
      throw new HostException("Docker does not say which volumes the images declare");
    }
    try {
      HostFiles.write(
          file.get(),
          places.stream()
              .filter(of(declared))
              .filter(place -> place.lacksAnswer(declared))
              .map(place -> place.path() + "\n")
              .distinct()
              .collect(joining()));
    } catch (IOException e) {
      Journal.warn("Could not write " + file.get() + ": " + e.getMessage());
    }
  }

  /** The installer of 0.4.0 may have brought this program, and then the bundle is still its own. */
  private static List<String> read(Declaration declared) {
    return declared
        .inheritedPlaces()
        .flatMap(HostFiles::read)
        .map(text -> new String(text.getBytes(ISO_8859_1), UTF_8).lines().toList())
        .orElse(declared.hasAnswers() ? List.of() : PENDING);
  }
}
