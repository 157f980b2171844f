package io.understudy.controller.apply;

import io.understudy.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What a removal has found and done, for the run that continues it when no node answers any longer.
 * It lies beside the cluster file, with a line for each entry.
 */
public final class RemovalRecord {
  /** Each has the spelling of version 0.2.0, so that either version continues the other's run. */
  enum Stage {
    /** All is logged out, and the state is at home; with {@link RemovalRules#mark}. */
    SETTLED("settled"),
    /** The gateway was never adopted, so the project still runs. */
    UNTOUCHED("held your containers were never stopped"),
    STARTED("held an earlier run has started your project"),
    /** With a reason, for people, why nothing may start. */
    HELD("held"),
    /** With a sentence for the report. */
    NOTE("note"),
    /** With the node on which the command ran. */
    LOCAL("local"),
    /** With a host whose daemon and engines have stopped. */
    STOPPED("stopped"),
    /** With a host that is uninstalled. */
    REMOVED("removed");

    private final String spelling;

    Stage(String spelling) {
      this.spelling = spelling;
    }

    Entry with(String value) {
      return new Entry(this, value);
    }
  }

  record Entry(Stage stage, String value) {
    private String line() {
      return (stage.spelling + " " + value).strip();
    }
  }

  private final Path file;
  private final List<Entry> entries = new ArrayList<>();

  public RemovalRecord(Path clusterFile) throws IOException {
    file = clusterFile.resolveSibling(clusterFile.getFileName() + ".removal");
    if (Files.exists(file)) {
      Files.readAllLines(file).stream()
          .filter(line -> !line.isBlank())
          .forEach(line -> entries.add(parse(line)));
    }
  }

  /** The first stage that fits counts. A line of a later version may forbid the start. */
  private Entry parse(String line) {
    return Arrays.stream(Stage.values())
        .filter(stage -> (line + " ").startsWith(stage.spelling + " "))
        .findFirst()
        .map(stage -> stage.with(line.substring(stage.spelling.length()).strip()))
        .orElseGet(() -> Stage.HELD.with(file + " had a line that this version does not know"));
  }

  public boolean removed(String host) {
    return every(Stage.REMOVED).contains(host);
  }

  /** The node on which the command ran. */
  public Optional<String> local() {
    return every(Stage.LOCAL).stream().findFirst();
  }

  /** Keeps that, because an uninstalled machine no longer says which host it was. */
  public void ranOn(String node) throws IOException {
    add(List.of(Stage.LOCAL.with(node)));
  }

  public boolean begun() {
    return !entries.isEmpty();
  }

  boolean has(Stage stage) {
    return !every(stage).isEmpty();
  }

  List<String> every(Stage stage) {
    return entries.stream().filter(entry -> entry.stage() == stage).map(Entry::value).toList();
  }

  /** Adds all or none. */
  void add(List<Entry> more) throws IOException {
    entries.addAll(more);
    AtomicFile.replace(
        file,
        String.join("\n", entries.stream().map(Entry::line).toList()) + "\n",
        AtomicFile.PRIVATE);
  }

  /** The cluster runs again. */
  public void forget() throws IOException {
    entries.clear();
    Files.deleteIfExists(file);
  }
}
