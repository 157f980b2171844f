package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** When a node entered the phases of the lab's gateway, by the log of its daemon. */
public final class PhaseLog {
  private static final Pattern CHANGE =
      Pattern.compile(
          "(\\S+) INFO +ControlLoop Changed phase gateway="
              + LabCluster.GATEWAY
              + " from=\\S+ to=(\\S+) .*");

  private static final String LOGIN_PAGE = " ReadyBrowser ";

  private PhaseLog() {}

  /** When the node entered each phase for the first time after the given moment, in that order. */
  public static ImmutableMap<String, Instant> phasesAfter(LabNode node, Instant moment) {
    return phasesAfter(node.daemon().log(), moment);
  }

  /** Whether the node has tried to open a login page since it last became a standby. */
  public static boolean preparedLoginPage(LabNode node) {
    return preparedLoginPage(node.daemon().log());
  }

  static boolean preparedLoginPage(Path log) {
    try (Stream<String> lines = Files.lines(log)) {
      return lines
          .filter(line -> line.contains(LOGIN_PAGE) || line.contains(" to=STANDBY "))
          .reduce((_, later) -> later)
          .filter(last -> last.contains(LOGIN_PAGE))
          .isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + log, e);
    }
  }

  /** How often the node has entered the phase. */
  public static long entries(LabNode node, String phase) {
    Path log = node.daemon().log();
    try (Stream<String> lines = Files.lines(log)) {
      return lines
          .map(CHANGE::matcher)
          .filter(change -> change.matches() && change.group(2).equals(phase))
          .count();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + log, e);
    }
  }

  static ImmutableMap<String, Instant> phasesAfter(Path log, Instant moment) {
    Map<String, Instant> entered = new LinkedHashMap<>();
    try (Stream<String> lines = Files.lines(log)) {
      lines
          .map(CHANGE::matcher)
          .filter(Matcher::matches)
          .filter(change -> !Instant.parse(change.group(1)).isBefore(moment))
          .forEach(change -> entered.putIfAbsent(change.group(2), Instant.parse(change.group(1))));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + log, e);
    }
    return ImmutableMap.copyOf(entered);
  }
}
