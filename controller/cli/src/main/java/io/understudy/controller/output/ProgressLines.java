package io.understudy.controller.output;

import io.understudy.controller.text.Spans;
import io.understudy.controller.text.Words;
import io.understudy.v1.Progress;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of an operation on standard error: on a screen a line that is redrawn with the
 * time that the phase has taken so far, in a pipe a plain line for each step, for programs the
 * messages as JSON lines.
 */
public final class ProgressLines {
  private static final String ERASE_LINE = "\r\u001b[K";
  private static final String SPINNER = "|/-\\";

  /** Reasons that only lead from one step to the next. */
  private static final Set<String> BETWEEN_STEPS =
      Set.of("Accepted", "PermitAsked", "SwitchoverElsewhere");

  private final PrintStream stream;
  private final Mode mode;
  private final Optional<Integer> columns;
  private final LongSupplier nanos;

  private @Nullable Progress shown;
  private String last = "";
  private long shownSince;
  private int turn;

  /** How the lines are shown. */
  public enum Mode {
    LIVE,
    PLAIN,
    JSON
  }

  /**
   * @param columns the width of the screen: a line that wraps could not be redrawn
   */
  public ProgressLines(
      PrintStream stream, Mode mode, Optional<Integer> columns, LongSupplier nanos) {
    this.stream = stream;
    this.mode = mode;
    this.columns = columns;
    this.nanos = nanos;
  }

  public void show(Progress progress) {
    if (mode == Mode.JSON) {
      stream.println(DocumentPrinter.line(progress.toBuilder().clearResult().build()));
      return;
    }
    if (progress.hasResult()) {
      finish();
      return;
    }
    // A node appends a step to its state, and reports the bare state again when the step ends.
    if (last.startsWith(text(progress)) || BETWEEN_STEPS.contains(progress.getReason().getCode())) {
      return;
    }
    finish();
    shown = progress;
    last = text(progress);
    shownSince = nanos.getAsLong();
    if (mode == Mode.PLAIN) {
      stream.println(last);
    } else {
      redraw();
    }
  }

  /** Shows the passing time on a screen. */
  public void redraw() {
    if (mode == Mode.LIVE && shown != null) {
      turn = (turn + 1) % SPINNER.length();
      String line = SPINNER.charAt(turn) + " " + text(shown) + taken();
      int width = columns.orElse(Integer.MAX_VALUE);
      stream.print(ERASE_LINE + Words.broken(line, width - 1).getFirst());
      stream.flush();
    }
  }

  /** Leaves the line of the current phase on the screen. */
  public void finish() {
    if (mode == Mode.LIVE && shown != null) {
      stream.println(ERASE_LINE + "  " + text(shown) + taken());
    }
    shown = null;
  }

  private String taken() {
    return "  " + Spans.text(Duration.ofNanos(nanos.getAsLong() - shownSince));
  }

  private static String text(Progress progress) {
    return Words.visible(
        progress.getGateway()
            + ": "
            + PhaseWords.name(progress.getPhase())
            + (progress.getNode().isEmpty() ? "" : " on " + progress.getNode())
            + (progress.hasPercent() ? " " + progress.getPercent() + " %" : "")
            + (progress.getReason().getSentence().isEmpty()
                ? ""
                : ", " + clause(progress.getReason().getSentence())));
  }

  /** Drivers begin their steps with a capital. Names such as IBKR keep theirs. */
  private static String clause(String sentence) {
    return sentence.matches("(The|[A-Z][a-z]+ing) .*")
        ? Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1)
        : sentence;
  }
}
