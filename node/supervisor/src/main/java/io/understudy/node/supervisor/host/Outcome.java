package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Words;
import java.util.Optional;

/** How a program has ended. Its output may contain secrets. */
public record Outcome(int status, String output, String errors) {
  /** It has exceeded its time, or its work was cancelled. */
  static final int KILLED = 137;

  public boolean succeeded() {
    return status == 0;
  }

  public boolean wasKilled() {
    return status == KILLED;
  }

  /** Its output, if it has succeeded. */
  public Optional<String> text() {
    return succeeded() ? Optional.of(output.strip()) : Optional.empty();
  }

  public String complaint() {
    return wasKilled() ? "it has not ended in time" : Words.lastLine(output + "\n" + errors);
  }

  @Override
  public String toString() {
    return "status " + status;
  }
}
