package io.understudy.node.sim;

import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.model.SessionId;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.rules.NodeDecider;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides now and then what the core has decided once more, and compares; and sees that it comes to
 * rest.
 */
final class CoreJudge {
  /** So many phases one may go through while nothing new is seen. */
  private static final int AT_ONCE_MAX = 10;

  /** One pass in so many. */
  private static final int CHECK_EVERY_PASSES = 64;

  /** A core that wants to be woken within this has its turn at once. */
  private static final Duration AT_ONCE = Duration.ofNanos(1_000);

  private final Tally checks;
  private long passes;

  CoreJudge(Tally checks) {
    this.checks = checks;
  }

  void decided(
      NodeId node,
      NodeSettings settings,
      Observations seen,
      NodeState state,
      Now now,
      Decision decision) {
    passes++;
    if (passes % CHECK_EVERY_PASSES != 0) {
      return;
    }
    checks.add(Promise.PURITY, 1);
    if (!NodeDecider.decide(settings, seen, state, now).equals(decision)) {
      throw new PromiseBroken(Promise.PURITY, node + " decided differently on the same input");
    }
    Observations after = seen.after(decision);
    mustNotAskAgain(node, decision, NodeDecider.decide(settings, after, decision.next(), now));
    Duration rest = decision.wakeAt().since(now.monotonic()).dividedBy(2);
    if (rest.compareTo(AT_ONCE) > 0) {
      Now meanwhile = new Now(now.wall().plus(rest), now.monotonic().plus(rest));
      Decision early = NodeDecider.decide(settings, after, decision.next(), meanwhile);
      mustRest(node, rest, early.effects(), early);
    }
    decision.calmUntil().ifPresent(end -> mustStayCalm(node, settings, after, decision, now, end));
  }

  /** No rule of a calm node may rely on the passes that renewals and probes would cause. */
  private void mustStayCalm(
      NodeId node,
      NodeSettings settings,
      Observations seen,
      Decision decision,
      Now now,
      MonotonicTime end) {
    Duration rest = end.since(now.monotonic()).minus(AT_ONCE);
    Duration apart = settings.lease().renewInterval();
    if (rest.compareTo(apart.multipliedBy(2)) < 0) {
      return;
    }
    Now late = new Now(now.wall().plus(rest), now.monotonic().plus(rest));
    Observations renewed = seen;
    for (MonotonicTime at : List.of(late.monotonic().minus(apart), late.monotonic())) {
      SessionId session = seen.lease().orElseThrow().session();
      renewed = renewed.with(new Observation.LeaseRenewed(new EffectId(0), session, at, at), late);
    }
    Decision early = NodeDecider.decide(settings, renewed, decision.next(), late);
    mustRest(
        node,
        rest,
        early.effects().stream().filter(e -> !(e instanceof Effect.ReadCoordination)).toList(),
        early);
  }

  static boolean wantsToRest(Decision decision, Now now) {
    return decision.wakeAt().since(now.monotonic()).compareTo(AT_ONCE) > 0;
  }

  /**
   * Checks each pass.
   *
   * @param passesAtOnce in a row, without news, each of which wanted the next one at once
   */
  void mustComeToRest(NodeId node, int passesAtOnce) {
    if (passesAtOnce > AT_ONCE_MAX) {
      throw new PromiseBroken(Promise.WOKEN_IN_TIME, node + " wants to be woken at once for ever");
    }
  }

  private void mustNotAskAgain(NodeId node, Decision decision, Decision again) {
    checks.add(Promise.LEVEL_DRIVEN, 1);
    Set<String> asked = new HashSet<>();
    decision.effects().stream().filter(CoreJudge::guarded).forEach(e -> asked.add(kind(e)));
    again.effects().stream()
        .filter(CoreJudge::guarded)
        .filter(e -> asked.contains(kind(e)))
        .findFirst()
        .ifPresent(e -> {
          throw new PromiseBroken(Promise.LEVEL_DRIVEN, node + " asks again for " + e);
        });
  }

  /** A part of the time that the core wants to be left alone has gone by. */
  private void mustRest(NodeId node, Duration rest, List<Effect> effects, Decision early) {
    checks.add(Promise.WOKEN_IN_TIME, 1);
    if (!effects.isEmpty() || !early.transitions().isEmpty()) {
      throw new PromiseBroken(
          Promise.WOKEN_IN_TIME,
          node
              + " wants to be woken later, and would have after "
              + rest
              + " "
              + effects
              + " and "
              + early.transitions());
    }
  }

  private static boolean guarded(Effect effect) {
    return switch (effect) {
      case Effect.Write _,
          Effect.Login _,
          Effect.GrantCode _,
          Effect.ReopenSession _,
          Effect.OpenRelay _,
          Effect.RenewLease _,
          Effect.StartEngine _,
          Effect.StartGateway _ ->
          true;
      default -> false;
    };
  }

  private static String kind(Effect effect) {
    return switch (effect) {
      case Effect.Write write ->
          "Write "
              + write.write().gateway()
              + write.write().updates().stream().map(u -> u.getClass().getSimpleName()).toList();
      case Effect.Login login -> "Login " + login.gateway();
      case Effect.GrantCode grant -> "GrantCode " + grant.gateway();
      case Effect.ReopenSession reopen -> "ReopenSession " + reopen.gateway();
      case Effect.OpenRelay open -> "OpenRelay " + open.gateway();
      case Effect.StartGateway start -> "StartGateway " + start.gateway();
      case Effect.StartEngine start -> "StartEngine " + start.gateway();
      default -> effect.getClass().getSimpleName();
    };
  }
}
