package io.understudy.node.driver.journal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.rules.NodeDecider;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs a journal through the core again, pass by pass, and compares the decisions with the recorded
 * ones. Ends at the first difference. Needs no lock: a journal may be replayed while it is written.
 *
 * <p>Lines and decisions change from version to version, and an upgrade appends to the same file.
 * So a difference in a run of another version ends only that run, and the result names its version.
 */
public final class JournalReplay {
  private static final int SHOWN_MAX = 400;
  private static final String CORE_FAILS = "the core fails: ";

  private final String version;

  /** The version that wrote the present run. */
  private String writer;

  private Optional<JournalLine.Resume> point = Optional.empty();

  /** The first run of another version that this one could not repeat. */
  private Optional<Difference> foreign = Optional.empty();

  /** Whether the rest of the present run is left out, because it is such a run. */
  private boolean skipping;

  /** A line that could not be read: it was cut off if no later line depends on it. */
  private Optional<Difference> broken = Optional.empty();

  private int lives;
  private long passes;
  private long ownPasses;
  private long cutOff;

  private JournalReplay(String version) {
    this.version = version;
    this.writer = version;
  }

  /**
   * The first decision that differs from the journal, or the first line that cannot be read.
   *
   * @param line counted from 1
   */
  public record Difference(Path file, long line, String sentence) {}

  /**
   * The result of a replay.
   *
   * @param lives how many runs began in it
   * @param passes how many were replayed
   * @param cutOff lines that a crash or a full disk cut off
   */
  public record Result(int lives, long passes, long cutOff, Optional<Difference> difference) {
    /** Whether all decisions were the same. */
    public boolean exact() {
      return difference.isEmpty();
    }

    /** The result as a sentence. */
    public String sentence() {
      return difference
          .map(found -> found.file() + ", line " + found.line() + ": " + found.sentence())
          .orElseGet(() ->
              "Replayed "
                  + passes
                  + " passes of "
                  + lives
                  + " runs, and every decision was the same"
                  + (cutOff == 0 ? "" : " (lines that were cut off: " + cutOff + ")"));
    }
  }

  /**
   * Replays a journal.
   *
   * @param journal a journal's directory, or one of its files
   * @param version of the program that replays it
   * @throws IOException if it cannot be read
   */
  public static Result replay(Path journal, String version) throws IOException {
    ImmutableList<Path> files =
        Files.isDirectory(journal) ? JournalFiles.inOrder(journal) : ImmutableList.of(journal);
    JournalReplay replay = new JournalReplay(version);
    for (Path file : files) {
      Optional<Difference> difference = replay.file(file);
      if (difference.isPresent()) {
        return replay.result(difference);
      }
    }
    return replay.result(replay.foreign.map(replay::withOwnPasses));
  }

  private Result result(Optional<Difference> difference) {
    return new Result(lives, passes, cutOff, difference);
  }

  private Difference withOwnPasses(Difference found) {
    return ownPasses == 0
        ? found
        : new Difference(
            found.file(),
            found.line(),
            "%s. In the %d passes that version %s wrote, every decision was the same"
                .formatted(found.sentence(), ownPasses, version));
  }

  private boolean own() {
    return writer.equals(version);
  }

  private void skipRun(Difference found) {
    if (foreign.isEmpty()) {
      String sentence =
          "version %s wrote this run, so replay it with that version (this is %s; %s)"
              .formatted(writer, version, found.sentence());
      foreign = Optional.of(new Difference(found.file(), found.line(), sentence));
    }
    skipping = true;
  }

  private Optional<Difference> file(Path file) throws IOException {
    try (BufferedReader lines = JournalFiles.reader(file)) {
      long number = 0;
      for (String text = lines.readLine(); text != null; text = lines.readLine()) {
        number++;
        Optional<Difference> difference = line(file, number, text);
        if (difference.isPresent() && own()) {
          return difference;
        }
        difference.ifPresent(this::skipRun);
      }
    }
    return Optional.empty();
  }

  private Optional<Difference> line(Path file, long number, String text) {
    JournalLine line;
    try {
      line = JournalCodec.decode(text);
    } catch (MalformedLineException e) {
      writer = JournalCodec.version(text).orElse(writer);
      if (!own()) {
        return Optional.of(new Difference(file, number, "it cannot read the line"));
      }
      skipping = false;
      Difference unreadable = new Difference(file, number, "cannot be read: " + e.getMessage());
      broken = Optional.of(broken.orElse(unreadable));
      cutOff++;
      return Optional.empty();
    }
    return switch (line) {
      case JournalLine.Begin begin -> {
        lives++;
        yield from(begin.start());
      }
      case JournalLine.Resume resume -> from(resume);
      case JournalLine.Pass _, JournalLine.Failure _ when skipping -> Optional.empty();
      case JournalLine.Pass pass ->
          broken.or(() -> pass(pass).map(sentence -> new Difference(file, number, sentence)));
      case JournalLine.Failure failure ->
          broken.or(() -> failure(failure).map(sentence -> new Difference(file, number, sentence)));
    };
  }

  private Optional<Difference> from(JournalLine.Resume begin) {
    broken = Optional.empty();
    skipping = false;
    writer = begin.settings().version();
    point = Optional.of(begin);
    return Optional.empty();
  }

  /** Decides one pass again; returns the difference as a sentence. */
  private Optional<String> pass(JournalLine.Pass pass) {
    if (point.isEmpty()) {
      return Optional.of("a pass with no start record before it");
    }
    JournalLine.Resume before = point.orElseThrow();
    passes++;
    ownPasses += own() ? 1 : 0;
    Observations seen =
        before.seeing(UnchangedRecords.putBack(pass, before.seen()).observations(), pass.now());
    Decision decision;
    try {
      decision = NodeDecider.decide(before.settings(), seen, before.state(), pass.now());
    } catch (RuntimeException bug) {
      return Optional.of(CORE_FAILS + bug);
    }
    point = Optional.of(before.after(seen, decision));
    return difference("effect", pass.effects(), decision.effects())
        .or(() -> difference("transition", pass.transitions(), decision.transitions()));
  }

  /** Repeats the pass that a bug had ended; a core that no longer fails has been fixed. */
  private Optional<String> failure(JournalLine.Failure failure) {
    return pass(new JournalLine.Pass(
            failure.now(),
            failure.observations(),
            ImmutableList.of(),
            ImmutableList.of(),
            ImmutableList.of()))
        .filter(sentence -> sentence.startsWith(CORE_FAILS));
  }

  private static Optional<String> difference(String what, List<?> kept, List<?> decided) {
    for (int i = 0; i < Math.max(kept.size(), decided.size()); i++) {
      String first = i < kept.size() ? kept.get(i).toString() : "none";
      String second = i < decided.size() ? decided.get(i).toString() : "none";
      if (i >= kept.size() || i >= decided.size() || !kept.get(i).equals(decided.get(i))) {
        return Optional.of(
            "%s %d differs: the journal has %s, the core decides %s"
                .formatted(what, i + 1, shorten(first), shorten(second)));
      }
    }
    return Optional.empty();
  }

  private static String shorten(String text) {
    return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
  }
}
