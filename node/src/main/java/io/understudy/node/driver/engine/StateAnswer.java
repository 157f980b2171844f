package io.understudy.node.driver.engine;

import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An answer of {@code state-agent.pl}, whose first lines describe its form.
 *
 * @param status what is on disk after the request; empty if the agent cannot read that
 * @param error why the request failed
 */
record StateAnswer(Optional<StateStatus> status, Optional<String> error) {
  private static final int LINES_MAX = 5;
  private static final Pattern STAMP =
      Pattern.compile("(live|copy) (\\d{1,18}) (\\d{1,18}) (\\d{1,15}) (final|running)");

  /** The agent's output. */
  interface Lines {
    String next() throws IOException;
  }

  static StateAnswer read(Lines lines) throws IOException {
    boolean seen = false;
    boolean empty = false;
    Optional<StateStamp> live = Optional.empty();
    Optional<StateStamp> copy = Optional.empty();
    for (int count = 0; count < LINES_MAX; count++) {
      String line = lines.next();
      boolean failed = line.startsWith(AgentConnection.ERROR);
      if (failed || line.equals("end")) {
        return new StateAnswer(
            seen ? Optional.of(new StateStatus(live, empty, copy)) : Optional.empty(),
            failed
                ? Optional.of(line.substring(AgentConnection.ERROR.length()))
                : Optional.empty());
      } else if (line.equals("seen")) {
        seen = true;
      } else if (line.equals("empty")) {
        empty = true;
      } else if (line.startsWith("live ")) {
        live = Optional.of(stamp(line));
      } else {
        copy = Optional.of(stamp(line));
      }
    }
    throw new IOException("its answer is too long");
  }

  private static StateStamp stamp(String line) throws IOException {
    Matcher words = STAMP.matcher(line);
    if (!words.matches()) {
      throw new IOException("its answer is not understood");
    }
    return new StateStamp(
        new Epoch(Long.parseLong(words.group(2))),
        Long.parseLong(words.group(3)),
        Instant.ofEpochMilli(Long.parseLong(words.group(4))),
        words.group(5).equals("final"));
  }
}
