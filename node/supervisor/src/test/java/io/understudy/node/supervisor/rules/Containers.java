package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Containers of a project, as {@code inspect} would show them. */
final class Containers {
  static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  private Containers() {}

  /** One that the node has started an hour ago. */
  static Container ours(String service, String status, int exitCode) {
    return of(service, status, exitCode, true, false, NOW.minusSeconds(3_600));
  }

  static Container oursSince(String service, Instant started) {
    return of(service, "running", 0, true, false, started);
  }

  /** One that has never started. */
  static Container createdAt(String service, Instant created) {
    Container base = ours(service, "created", 0);
    return new Container(
        ContainerProcess.ofId(service + "-new"),
        base.name(),
        base.status(),
        "",
        0,
        false,
        base.restartPolicy(),
        base.labels(),
        base.files(),
        true,
        false,
        new Container.Times(created, Instant.EPOCH, Instant.EPOCH),
        List.of());
  }

  static Container byHand(String service, Instant started) {
    return of(service, "running", 0, false, false, started);
  }

  /** One of the owner's {@code run}. */
  static Container job(String service) {
    return of(service, "running", 0, false, true, NOW);
  }

  private static Container of(
      String service,
      String status,
      int exitCode,
      boolean hasOverride,
      boolean oneOff,
      Instant started) {
    return new Container(
        ContainerProcess.ofId(service + "-id"),
        service + "-1",
        status,
        "",
        exitCode,
        false,
        "no",
        Map.of(
            Container.LABEL + "service",
            service,
            Container.LABEL + "oneoff",
            Boolean.toString(oneOff)),
        List.of(),
        hasOverride,
        false,
        new Container.Times(started, started, Instant.EPOCH),
        List.of());
  }
}
