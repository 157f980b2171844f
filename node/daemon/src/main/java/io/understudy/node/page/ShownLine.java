package io.understudy.node.page;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.v1.HealthLevel;
import java.util.Arrays;
import java.util.Optional;

/**
 * A line of the history as the timeline shows it. Pure.
 *
 * @param text a sentence that needs no code to be understood
 * @param code the line's kind, or a login's result
 * @param level critical for every kind that is not known to be less
 */
@Immutable
record ShownLine(String text, String code, HealthLevel level) {
  private static final String FILLS_EXPLAINED = "FillsExplained";

  /** What happens in a healthy cluster, and the end of a problem. */
  private static final ImmutableSet<String> HARMLESS =
      ImmutableSet.<String>builder()
          .addAll(Arrays.stream(HistoryKind.values()).map(HistoryKind::text).iterator())
          .addAll(
              Arrays.stream(PeerCondition.Type.values())
                  .map(PeerCondition.Type::overText)
                  .iterator())
          .add(FILLS_EXPLAINED, "SwitchoverDone", "AloneEnded")
          .add("EngineStarted", "EngineStopped", "EngineStateSwitched", "EngineInStep")
          .add("EngineStateAdded")
          .build();

  /** What an operator should check, although it stops no order by itself. */
  private static final ImmutableSet<String> WARNINGS =
      ImmutableSet.of(
          PeerCondition.Type.PEER_UNREACHABLE_BUT_REGISTERED.text(),
          PeerCondition.Type.CLOCK_SKEW.text(),
          PeerCondition.Type.TUNNEL_STALE.text(),
          PeerCondition.Type.VERSION_SKEW.text(),
          ReasonCode.LOGOUT_DOUBTED.text(),
          "PositionsNote",
          "SwitchoverAborted",
          "EngineOutOfStep",
          "EngineReset",
          "EngineJobSkipped");

  /** How the stored sentences begin whose subject is the node that wrote them. */
  private static final ImmutableSet<String> OWN_ACTIONS =
      ImmutableSet.of(
          "claimed ", "holds ", "started ", "aborted ", "gave up ", "set ", "could not ");

  private static final ImmutableSet<String> OWN_PROGRESS =
      ImmutableSet.of("handing over ", "logging out ", "restarting ");

  static ShownLine of(HistoryEntry entry) {
    if (entry.is(HistoryKind.LOGIN)) {
      return login(entry).orElseGet(() -> plain(entry));
    }
    return plain(entry);
  }

  private static ShownLine plain(HistoryEntry entry) {
    return new ShownLine(text(entry), entry.kind(), level(entry));
  }

  private static String text(HistoryEntry entry) {
    String sentence = entry.sentence();
    if (entry.is(HistoryKind.COMMAND)) {
      return entry.actor() + " requested " + sentence;
    }
    if (entry.is(HistoryKind.DEPLOYMENT)) {
      return sentence + " (by " + entry.actor() + ")";
    }
    if (entry.kind().equals(FILLS_EXPLAINED)) {
      return "fills explain a difference in positions: " + sentence;
    }
    if (OWN_ACTIONS.stream().anyMatch(sentence::startsWith)) {
      return "node " + entry.node() + " " + sentence;
    }
    return OWN_PROGRESS.stream().anyMatch(sentence::startsWith)
        ? "node " + entry.node() + " is " + sentence
        : sentence;
  }

  private static HealthLevel level(HistoryEntry entry) {
    if (entry.is(HistoryKind.COMMAND) || entry.is(HistoryKind.DEPLOYMENT)) {
      return HealthLevel.HEALTH_LEVEL_INFO;
    }
    if (HARMLESS.contains(entry.kind())) {
      return HealthLevel.HEALTH_LEVEL_WELL;
    }
    return WARNINGS.contains(entry.kind())
        ? HealthLevel.HEALTH_LEVEL_WARNING
        : HealthLevel.HEALTH_LEVEL_CRITICAL;
  }

  /** A login's line is stored as "RESULT: detail". Empty for a result of a later version. */
  private static Optional<ShownLine> login(HistoryEntry entry) {
    String[] parts = entry.sentence().split(": ", 2);
    return Enums.getIfPresent(LoginResult.Kind.class, parts[0])
        .toJavaUtil()
        .filter(_ -> parts.length == 2)
        .map(result -> {
          String text =
              "node %s %s: %s".formatted(entry.node(), outcome(result.verdict()), parts[1]);
          return new ShownLine(text, entry.kind() + " " + result, level(result.verdict()));
        });
  }

  private static String outcome(Verdict verdict) {
    return switch (verdict) {
      case SUCCEEDED -> "logged in";
      case UNKNOWN, OPEN -> "tried to log in";
      case NOT_SUBMITTED, REFUSED, FORGIVEN -> "did not log in";
    };
  }

  private static HealthLevel level(Verdict verdict) {
    return switch (verdict) {
      case SUCCEEDED -> HealthLevel.HEALTH_LEVEL_WELL;
      case NOT_SUBMITTED, UNKNOWN, OPEN, FORGIVEN -> HealthLevel.HEALTH_LEVEL_WARNING;
      case REFUSED -> HealthLevel.HEALTH_LEVEL_CRITICAL;
    };
  }
}
