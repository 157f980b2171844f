package io.understudy.lab.week;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.Narrator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What happened in a storm or a week, and what nodes and programs said meanwhile. Thread-safe. */
final class Timeline {
  private record Entry(Instant at, String text) {}

  private final Instant begin = Instant.now();
  private final Narrator narrator;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, String> statuses = new HashMap<>();

  Timeline(Narrator narrator) {
    this.narrator = narrator;
  }

  Instant begin() {
    return begin;
  }

  String clock(Instant moment) {
    return Blow.clock(moment.isBefore(begin) ? Duration.ZERO : Duration.between(begin, moment));
  }

  /** Prints it at once. */
  synchronized void event(String text) {
    entries.add(new Entry(Instant.now(), text));
    narrator.say(line(entries.getLast()));
  }

  /** A line below the last event. Prints it at once. */
  void note(String text) {
    event("    " + text);
  }

  /** Writes all of it to a file with that name in {@code target/lab}. */
  Path write(String name) {
    Path file = Installation.find().root().resolve("target/lab/" + name + ".txt");
    try {
      Files.createDirectories(file.getParent());
      return Files.write(file, since(Instant.EPOCH));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  /** Keeps it if it is news. */
  synchronized void status(String speaker, String text) {
    if (!text.equals(statuses.put(speaker, text))) {
      entries.add(new Entry(Instant.now(), "    " + speaker + ": " + text));
    }
  }

  synchronized ImmutableList<String> since(Instant moment) {
    return entries.stream()
        .filter(entry -> !entry.at().isBefore(moment))
        .map(this::line)
        .collect(ImmutableList.toImmutableList());
  }

  private String line(Entry entry) {
    return clock(entry.at()) + "  " + entry.text();
  }
}
