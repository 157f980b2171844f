package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.week.EngineLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The engine in {@code /opt/engine} of the nodes: its files, its switches, and what it logs. */
record HostEngine(HostsWorld world) {
  static final String HOME = "/opt/engine";
  static final String DATABASE = HOME + "/state/engine.db";
  static final Duration POLL_PAUSE = Duration.ofMillis(500);

  /** Copies resources of that class to the nodes. */
  void put(Class<?> owner, String folder, String... names) {
    for (DebianHost node : world.nodes()) {
      for (String name : names) {
        try (InputStream bytes = owner.getResourceAsStream(folder + name)) {
          Files.createDirectories(node.disk(HOME + "/lab"));
          var _ = Files.write(node.disk(HOME + "/" + name), bytes.readAllBytes());
        } catch (IOException e) {
          throw new UncheckedIOException("Cannot copy " + name + " to " + node.id(), e);
        }
      }
    }
  }

  /** Writes a file of the folder {@code lab}. */
  void set(DebianHost node, String name, String text) {
    try {
      Path half = Files.writeString(file(node, name + ".new"), text);
      var _ = Files.move(half, file(node, name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file(node, name), e);
    }
  }

  void set(String name, String text) {
    world.nodes().forEach(node -> set(node, name, text));
  }

  /** Empty if there is no such file. */
  String get(DebianHost node, String name) {
    try {
      return Files.exists(file(node, name)) ? Files.readString(file(node, name)) : "";
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file(node, name), e);
    }
  }

  void unset(String name) {
    for (DebianHost node : world.nodes()) {
      try {
        var _ = Files.deleteIfExists(file(node, name));
      } catch (IOException e) {
        throw new UncheckedIOException("Cannot remove " + file(node, name), e);
      }
    }
  }

  /** The merged log of all instances. */
  EngineLog log() {
    return EngineLog.merged(world.nodes().stream().map(node -> get(node, "log")).toList());
  }

  ImmutableList<JsonNode> events(DebianHost node, Instant since, String event) {
    return EngineLog.merged(List.of(get(node, "log"))).of(event).stream()
        .filter(line -> !EngineLog.at(line).isBefore(since))
        .collect(ImmutableList.toImmutableList());
  }

  JsonNode await(DebianHost node, Instant since, String event) {
    return await(node, since, event, _ -> true);
  }

  JsonNode await(DebianHost node, Instant since, String event, Predicate<JsonNode> wanted) {
    if (!Waiting.until(
        HostsScene.SERVICE_LIMIT,
        POLL_PAUSE,
        () -> events(node, since, event).stream().anyMatch(wanted))) {
      throw new LabException(
          "The engine on %s did not log '%s'; its last line: %s"
              .formatted(node.id(), event, get(node, "log").lines().reduce("", (_, last) -> last)));
    }
    return events(node, since, event).stream().filter(wanted).findFirst().orElseThrow();
  }

  /** By the processes of the host, which include those of its containers. */
  boolean runs(DebianHost node) {
    return node.succeeds("pgrep", "-f", "^[^ ]*node /opt/engine/engine.cjs");
  }

  void awaitEnd(DebianHost node) {
    if (!Waiting.until(HostsScene.SERVICE_LIMIT, POLL_PAUSE, () -> !runs(node))) {
      throw new LabException("The engine still runs on " + node.id());
    }
  }

  void expectNoStart(DebianHost node, Instant since) {
    Optional<JsonNode> start = events(node, since, "started").stream().findFirst();
    if (start.isPresent() || runs(node)) {
      throw new LabException("The engine was started on %s: %s".formatted(node.id(), start));
    }
  }

  /** The references of all orders that the broker has. */
  ImmutableSet<String> orders() {
    return world.broker().orders(LabCluster.USER).keySet();
  }

  /** Those of the orders that the database on that node lacks. */
  ImmutableSet<String> unknown(DebianHost node, ImmutableSet<String> orders) {
    String known =
        node.says("sqlite3", "-cmd", ".timeout 10000", DATABASE, "SELECT reference FROM orders");
    return Sets.difference(orders, ImmutableSet.copyOf(known.lines().toList())).immutableCopy();
  }

  private static Path file(DebianHost node, String name) {
    return node.disk(HOME + "/lab/" + name);
  }
}
