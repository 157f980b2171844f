package io.understudy.lab.hosts;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.math.Quantiles;
import io.understudy.lab.process.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The samples of {@link ProjectBench}. They are in a file, because the last release is measured on
 * hosts of its own.
 */
record ProjectFigures(Path file) {
  static final String GAP = "switchover, from the last order to the first";
  static final String STOP = "switchover: 1. stop of engine and gateway";
  static final String LOST = "lost host, from the last order to the first";
  static final String DEPLOYMENT = "deployment of one changed service";
  static final String TRANSFER = "transfer of its image";
  static final String UNCHANGED = "`apply` without a change";
  static final String IDLE_LEADER = "idle leader: all units, % of a core";
  static final String IDLE_STANDBY = "idle standby: all units, % of a core";

  /** By the manual, a new version must be well for so many seconds. */
  private static final double VERDICT_WAIT = 10;

  enum Column {
    TWIN("twin"),
    USUAL("Understudy"),
    FORMER("last release"),
    LARGE_TWIN("twin, ten times"),
    LARGE("Understudy, ten times");

    private final String heading;

    Column(String heading) {
      this.heading = heading;
    }
  }

  private record Cell(String row, Column column) {}

  void add(String row, Column column, Duration time) {
    add(row, column, time.toMillis() / 1e3);
  }

  void add(String row, Column column, double value) {
    try {
      Files.createDirectories(file.resolveSibling(""));
      Files.writeString(
          file,
          "%s\t%s\t%s\n".formatted(row, column, value),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new LabException("Cannot write " + file, e);
    }
  }

  private ListMultimap<Cell, Double> samples() {
    ListMultimap<Cell, Double> samples = LinkedListMultimap.create();
    try {
      for (String line : Files.readAllLines(file)) {
        String[] fields = line.split("\t", -1);
        samples.put(new Cell(fields[0], Column.valueOf(fields[1])), Double.valueOf(fields[2]));
      }
    } catch (IOException e) {
      throw new LabException("Cannot read " + file, e);
    }
    return samples;
  }

  /** Not a number without a sample. */
  private double median(String row, Column column) {
    List<Double> all = samples().get(new Cell(row, column));
    return all.isEmpty() ? Double.NaN : Quantiles.median().compute(all);
  }

  /** The medians, and then each target with its ratio, as Markdown. */
  String tables(Duration sessionTimeout) {
    List<String> lines = new ArrayList<>();
    lines.add(line("seconds, unless noted", Stream.of(Column.values()).map(each -> each.heading)));
    lines.add("|---|" + "---:|".repeat(Column.values().length));
    for (String row : samples().keySet().stream().map(Cell::row).distinct().sorted().toList()) {
      lines.add(line(row, Stream.of(Column.values()).map(each -> number(median(row, each), 1))));
    }
    double twin = median(GAP, Column.TWIN);
    double start = twin - median(STOP, Column.TWIN);
    double up = median(DEPLOYMENT, Column.TWIN) + median(TRANSFER, Column.TWIN);
    lines.addAll(List.of("", "| figure | measured | target | ratio |", "|---|---:|---:|---:|"));
    lines.add(target(GAP, twin + 3));
    lines.add(target(LOST, sessionTimeout.toSeconds() + start + 3));
    lines.add(target(DEPLOYMENT, up + VERDICT_WAIT + 5));
    for (String row : List.of(UNCHANGED, IDLE_LEADER, IDLE_STANDBY)) {
      lines.add(target(row, median(row, Column.FORMER) / 2));
    }
    return String.join("\n", lines);
  }

  private String target(String row, double target) {
    double measured = median(row, Column.USUAL);
    return line(
        row, Stream.of(number(measured, 1), number(target, 1), number(measured / target, 2)));
  }

  private static String line(String row, Stream<String> cells) {
    return cells.collect(Collectors.joining(" | ", "| " + row + " | ", " |"));
  }

  private static String number(double value, int decimals) {
    return Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%." + decimals + "f", value);
  }
}
