package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.lab.cluster.BrokerJournal;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.week.EngineLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What broker, daemons and programs noted during a takeover, as one text in the order of time. */
final class TakeoverTrace {
  /** Earlier calls count against IBKR's limits for so long. */
  private static final Duration BEFORE = Duration.ofSeconds(5);

  private static final Pattern LOGGED = Pattern.compile("(\\d{4}-\\S+Z) (.*)");

  private record Line(Instant at, String who, String what) {}

  private TakeoverTrace() {}

  /** Each line begins with its seconds after {@code start}. */
  static String of(LabCluster cluster, List<EngineLog> programs, Instant start) {
    List<Line> lines = new ArrayList<>();
    for (JsonNode event : BrokerJournal.read(cluster.directory()).events()) {
      lines.add(
          new Line(
              TakeoverPhases.at(event), "broker", words(event, "user", "address", "byItself")));
    }
    for (JsonNode fill : cluster.broker().book(LabCluster.USER).path("executions")) {
      lines.add(new Line(Instant.parse(fill.path("time").asText()), "fill", words(fill, "time")));
    }
    for (EngineLog log : programs) {
      lines.addAll(logOf(log, start));
    }
    cluster.nodes().forEach(node -> lines.addAll(logOf(node)));
    return lines.stream()
        .filter(line -> line.at().isAfter(start.minus(BEFORE)))
        .sorted(Comparator.comparing(Line::at))
        .map(line ->
            "%7s %-9s %s\n"
                .formatted(
                    Results.number(Results.seconds(Duration.between(start, line.at())), 2),
                    line.who(),
                    line.what()))
        .collect(Collectors.joining());
  }

  /** A program tries several times a second, so each try is shown only the first time. */
  private static List<Line> logOf(EngineLog log, Instant start) {
    Set<String> tries = new HashSet<>();
    List<Line> lines = new ArrayList<>();
    for (JsonNode event : log.lines()) {
      Line line =
          new Line(
              EngineLog.at(event), "program " + event.path("program"), words(event, "program"));
      boolean isTry = event.has("why") || event.has("request");
      if (!isTry || line.at().isBefore(start) || tries.add(line.what())) {
        lines.add(line);
      }
    }
    return lines;
  }

  private static List<Line> logOf(LabNode node) {
    try (Stream<String> log = Files.lines(node.daemon().log())) {
      return log.map(LOGGED::matcher)
          .filter(Matcher::matches)
          .map(line -> new Line(Instant.parse(line.group(1)), "node " + node.id(), line.group(2)))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + node.daemon().log(), e);
    }
  }

  private static String words(JsonNode event, String... omitted) {
    return event
        .propertyStream()
        .filter(field -> field.getValue().isValueNode())
        .filter(field -> !field.getKey().equals("at") && !List.of(omitted).contains(field.getKey()))
        .map(field -> field.getKey() + "=" + field.getValue().asText())
        .collect(Collectors.joining(" "));
  }
}
