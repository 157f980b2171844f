package io.understudy.node.driver.engine;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An agent's answer to "look": a word, a detail, and the codes for what the owner has done. */
public record AgentLook(
    String word,
    String detail,
    Optional<ComposeAct> byOwner,
    Optional<StoppedServices.Report> stopped) {
  private static final Pattern CODE =
      Pattern.compile(" \\[Compose (busy|down|up|stopped|restarted) (\\d{1,18}) (\\d{1,11})]$");
  private static final Pattern STOPPED =
      Pattern.compile(" \\[Stopped (\\d{1,18}) (\\d{1,11}) (\\S+)]$");

  public static AgentLook of(String answer) {
    Matcher code = CODE.matcher(answer);
    Optional<ComposeAct> act = code.find() ? Optional.of(act(code)) : Optional.empty();
    Matcher stops = STOPPED.matcher(code.replaceFirst(""));
    Optional<StoppedServices.Report> stopped =
        stops.find() ? Optional.of(report(stops)) : Optional.empty();
    String[] words = stops.replaceFirst("").split(" ", 2);
    return new AgentLook(words[0], words.length > 1 ? words[1].strip() : "", act, stopped);
  }

  private static StoppedServices.Report report(Matcher code) {
    String names = code.group(3).equals("-") ? "" : code.group(3);
    return new StoppedServices.Report(
        new Epoch(Long.parseLong(code.group(1))),
        new StoppedServices(
            Instant.ofEpochSecond(Long.parseLong(code.group(2))),
            ImmutableList.copyOf(Splitter.on(',').omitEmptyStrings().split(names))));
  }

  private static ComposeAct act(Matcher code) {
    return new ComposeAct(
        ComposeAct.Kind.valueOf(code.group(1).toUpperCase(Locale.ROOT)),
        new Epoch(Long.parseLong(code.group(2))),
        Instant.ofEpochSecond(Long.parseLong(code.group(3))));
  }
}
