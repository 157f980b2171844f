package io.understudy.node.driver.engine;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An answer of the copier.
 *
 * @param status what is on disk after the request; empty if the agent cannot read that
 * @param error why the request failed
 */
record StateAnswer(Optional<StateStatus> status, Optional<String> error) {
  private static final int LINES_MAX = 16;
  private static final Pattern STAMP =
      Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,15}) (final|running)");
  private static final Pattern PAUSED = Pattern.compile("(\\d{1,9}) (\\d{1,9})");

  /** The copier's output. */
  interface Lines {
    String next() throws IOException;
  }

  static StateAnswer read(Lines lines) throws IOException {
    Map<String, String> said = new HashMap<>();
    for (int count = 0; count < LINES_MAX; count++) {
      String line = lines.next();
      boolean failed = line.startsWith(AgentConnection.ERROR);
      if (failed || line.equals("end")) {
        return new StateAnswer(
            said.containsKey("seen") ? Optional.of(status(said)) : Optional.empty(),
            failed
                ? Optional.of(line.substring(AgentConnection.ERROR.length()))
                : Optional.empty());
      }
      String[] words = line.split(" ", 2);
      said.put(words[0], words.length > 1 ? words[1] : "");
    }
    throw new IOException("its answer is too long");
  }

  private static StateStatus status(Map<String, String> said) throws IOException {
    Matcher paused = understood(PAUSED, said.getOrDefault("paused", "0 0"));
    return new StateStatus(
        stamp(said.get("live")),
        said.containsKey("empty"),
        stamp(said.get("copy")),
        new StateStatus.Copier(
            said.containsKey("offers"),
            Splitter.on(' ')
                .omitEmptyStrings()
                .splitToStream(said.getOrDefault("linked", ""))
                .map(NodeId::new)
                .collect(ImmutableSet.toImmutableSet()),
            Optional.ofNullable(said.get("emptied")),
            said.containsKey("rebooted"),
            Integer.parseInt(paused.group(1)),
            Integer.parseInt(paused.group(2)),
            Optional.ofNullable(said.get("slow")),
            said.containsKey("suspended")));
  }

  private static Optional<StateStamp> stamp(@Nullable String text) throws IOException {
    if (text == null) {
      return Optional.empty();
    }
    Matcher words = understood(STAMP, text);
    return Optional.of(
        new StateStamp(
            new Epoch(Long.parseLong(words.group(1))),
            Long.parseLong(words.group(2)),
            Instant.ofEpochMilli(Long.parseLong(words.group(3))),
            words.group(4).equals("final")));
  }

  private static Matcher understood(Pattern form, String text) throws IOException {
    Matcher words = form.matcher(text);
    if (!words.matches()) {
      throw new IOException("its answer is not understood");
    }
    return words;
  }
}
