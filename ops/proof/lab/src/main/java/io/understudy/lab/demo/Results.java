package io.understudy.lab.demo;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The benchmark's table. Each figure is printed when it is taken, and the whole as Markdown. */
final class Results {
  static final String PEER = "peer";

  private final PrintStream out;
  private final List<String> columns;
  private final Map<String, Map<String, String>> rows = new LinkedHashMap<>();
  private final Map<List<String>, List<Double>> samples = new HashMap<>();

  Results(PrintStream out, List<String> columns) {
    this.out = out;
    this.columns = columns;
  }

  void put(String row, String column, String text) {
    rows.computeIfAbsent(row, _ -> new HashMap<>()).put(column, text);
    note(column + ": " + row + ": " + text);
  }

  /** Adds samples to those of a cell, and returns all of them. */
  List<Double> pool(String row, String column, List<Double> more) {
    List<Double> all = samples.computeIfAbsent(List.of(row, column), _ -> new ArrayList<>());
    all.addAll(more);
    return List.copyOf(all);
  }

  /** Adds a sample to a cell that shows the median and the worst. Threads may call it at once. */
  synchronized void addTime(String row, String column, Duration time) {
    List<Double> all = pool(row, column, List.of(seconds(time)));
    rows.computeIfAbsent(row, _ -> new HashMap<>())
        .put(column, "%s (%s)".formatted(number(median(all), 1), number(Collections.max(all), 1)));
  }

  void note(String sentence) {
    out.println(sentence);
  }

  void print() {
    out.println();
    out.println("| figure | " + String.join(" | ", columns) + " |");
    out.println("|---|" + "---:|".repeat(columns.size()));
    rows.forEach((row, cells) ->
        out.println(
            columns.stream()
                .map(column -> cells.getOrDefault(column, ""))
                .collect(Collectors.joining(" | ", "| " + row + " | ", " |"))));
  }

  static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  static double mean(List<Double> values) {
    return values.stream().mapToDouble(value -> value).average().orElseThrow();
  }

  /** The median, with the least and the most. */
  static String spread(List<Double> values, int decimals) {
    return spread(median(values), values, decimals);
  }

  static String spread(double middle, List<Double> values, int decimals) {
    return "%s (%s to %s)"
        .formatted(
            number(middle, decimals),
            number(Collections.min(values), decimals),
            number(Collections.max(values), decimals));
  }

  static String ratio(double own, double other) {
    return other > 0 ? number(own / other, 2) : "-";
  }

  static String number(double value, int decimals) {
    return String.format(Locale.ROOT, "%." + decimals + "f", value);
  }

  static double seconds(Duration time) {
    return time.toNanos() / 1e9;
  }
}
