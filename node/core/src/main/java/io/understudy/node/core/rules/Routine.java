package io.understudy.node.core.rules;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.node.core.cell.CellState;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.cell.NodeState;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Lease;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.peers.PeerProbe;
import io.understudy.node.core.peers.PeerWatch;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.rules.engine.EnginePass;
import io.understudy.node.core.rules.watch.CalmRules;
import io.understudy.node.core.rules.watch.PeerRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What happens between two passes. While the node is {@linkplain CalmRules calm}, the renewal and
 * the probes that the core has ordered are repeated at their rates, and an answer that changes
 * nothing is held back. To the rules these are effects that take long. Everything else is news, and
 * causes a pass at once.
 *
 * <p>It belongs to the thread that decides, so a loop that is stuck renews nothing.
 */
public final class Routine {
  /** The core never gives an effect this number, so a renewal with it ends none. */
  private static final EffectId UNASKED = new EffectId(0);

  /** A pass gets an unchanged answer this often. So a lost notification delays a read no longer. */
  private static final Duration HELD_MAX = Duration.ofSeconds(30);

  /** A renewal, read or probe that the core awaits. */
  private static final class Errand {
    final Effect effect;
    final MonotonicTime orderedAt;
    MonotonicTime begunAt;
    boolean underWay = true;
    @Nullable Observation answer;

    Errand(Effect effect, MonotonicTime now) {
      this.effect = effect;
      orderedAt = now;
      begunAt = now;
    }
  }

  private final NodeSettings settings;
  private final Map<EffectId, Errand> errands = new TreeMap<>();
  private final List<Observation> news = new ArrayList<>();

  /** The renewals that counted since the last pass. The lease depends on the last two only. */
  private final List<Observation> renewals = new ArrayList<>();

  private final Map<NodeId, PeerProbe> leased = new TreeMap<>();
  private Optional<Lease> lease = Optional.empty();
  private Decision decision;
  private Observations seen;
  private MonotonicTime decidedAt;

  /** Before the first pass. */
  public Routine(NodeSettings settings, Now now) {
    this.settings = settings;
    decidedAt = now.monotonic();
    seen = Observations.none(decidedAt);
    decision = NodeDecider.decide(settings, seen, NodeState.initial(settings, now), now);
  }

  /** After each pass, with the observations that the next one begins with. */
  public void decided(Decision next, Observations after, MonotonicTime now) {
    decision = next;
    seen = after;
    decidedAt = now;
    lease = after.lease();
    leased.keySet().retainAll(next.next().peers().keySet());
    for (Effect effect : next.effects()) {
      if (effect instanceof Effect.ReadCoordination || every(effect).isPresent()) {
        errands.put(effect.id(), new Errand(effect, now));
      }
    }
  }

  public boolean calm() {
    return decision.calmUntil().isPresent();
  }

  /** Whether no change is known that the records lack. A renewal's sync comes behind any. */
  public boolean upToDate() {
    return calm()
        && !seen.readWanted()
        && errands.values().stream()
            .noneMatch(e -> e.underWay && e.effect instanceof Effect.ReadCoordination);
  }

  /** The lease with all renewals so far. The next pass finds the same. */
  public Optional<Lease> lease() {
    return lease;
  }

  /** The other nodes, with the answers that are held back. */
  public ImmutableMap<NodeId, PeerWatch> peers(Now now) {
    return ImmutableMap.copyOf(
        Maps.transformValues(
            decision.next().peers(),
            peer ->
                peer.probe().map(errands::get).map(errand -> errand.answer).orElse(null)
                        instanceof Observation.PeerProbed held
                    ? peer.watch().probed(held.probe(), now)
                    : peer.watch()));
  }

  /** The last probe that found the node connected and with a lease, held back or not. */
  public Optional<PeerProbe> lastLeased(NodeId node) {
    return Optional.ofNullable(leased.get(node));
  }

  // ---- what comes in

  public void observed(Observation observation, Now now) {
    if (observation instanceof Observation.PeerProbed probed
        && probed
            .probe()
            .answer()
            .filter(answer -> answer.report().connected() && answer.leaseRemaining().isPresent())
            .isPresent()) {
      leased.put(probed.node(), probed.probe());
    }
    Errand errand = ended(observation).map(errands::get).orElse(null);
    if (errand == null) {
      news.add(observation);
    } else if (calm() && news.isEmpty() && unchanged(observation, now)) {
      errand.underWay = false;
      errand.answer = observation instanceof Observation.LeaseRenewed r ? count(r) : observation;
    } else {
      errands.remove(errand.effect.id());
      news.add(observation);
    }
  }

  private static Optional<EffectId> ended(Observation observation) {
    return switch (observation) {
      case Observation.LeaseRenewed end -> Optional.of(end.effect());
      case Observation.EffectFinished end -> Optional.of(end.effect());
      case Observation.CoordinationRead end -> Optional.of(end.effect());
      case Observation.GatewayProbed end -> Optional.of(end.effect());
      case Observation.PeerProbed end -> Optional.of(end.effect());
      case Observation.EngineProbed end -> Optional.of(end.effect());
      default -> Optional.empty();
    };
  }

  private boolean unchanged(Observation answer, Now now) {
    return switch (answer) {
      case Observation.LeaseRenewed renewed ->
          lease.filter(held -> held.session().equals(renewed.session())).isPresent();
      case Observation.CoordinationRead read ->
          read.snapshot().isPresent()
              && !seen.readWanted()
              && seen.with(read, now).snapshot().equals(seen.snapshot());
      case Observation.GatewayProbed probed -> sameStatus(probed.gateway(), probed.status());
      case Observation.PeerProbed probed ->
          PeerRules.unchanged(settings, seen, decision.next(), probed, now);
      case Observation.EngineProbed probed ->
          decision.next().cells().values().stream().anyMatch(cell -> sameEngine(cell, probed));
      default -> false;
    };
  }

  private boolean sameStatus(GatewayId gateway, GatewayStatus status) {
    Observations.GatewayProbe last = seen.gateways().get(gateway);
    return last != null && last.status().sameAs(status);
  }

  private static boolean sameEngine(CellState cell, Observation.EngineProbed probed) {
    return cell.engine().looks().inFlight().equals(Optional.of(probed.effect()))
        && cell.engine().looks().last().filter(probed::sameAs).isPresent();
  }

  /** Prolongs the lease, and returns what ends the effect. */
  private Observation count(Observation.LeaseRenewed renewed) {
    Lease next = Lease.renewed(lease, renewed.session(), renewed.sentAt(), renewed.writtenAt());
    if (!lease.equals(Optional.of(next))) {
      lease = Optional.of(next);
      renewals.add(
          new Observation.LeaseRenewed(
              UNASKED, renewed.session(), renewed.sentAt(), renewed.writtenAt()));
      if (renewals.size() > 2) {
        renewals.removeFirst();
      }
    }
    return new Observation.EffectFinished(renewed.effect(), true, "");
  }

  // ---- the next pass

  /** When the core must decide again, unless there is news before. */
  public MonotonicTime passAt() {
    if (!news.isEmpty()) {
      return decidedAt;
    }
    if (!calm()) {
      return errands.values().stream().allMatch(e -> e.underWay) ? decision.wakeAt() : decidedAt;
    }
    MonotonicTime overdue =
        CalmRules.freshUntil(lease.orElseThrow(), settings.lease(), decision.self()).orElseThrow();
    return Comparators.min(overdue, decision.calmUntil().orElseThrow());
  }

  /** The observations of that pass. What was held back is older than any news, and comes first. */
  public ImmutableList<Observation> take(MonotonicTime now) {
    ImmutableList.Builder<Observation> all = ImmutableList.builder();
    all.addAll(renewals);
    renewals.clear();
    for (Errand errand : List.copyOf(errands.values())) {
      if (!errand.underWay && endsWithThisPass(errand, now)) {
        all.add(Objects.requireNonNull(errand.answer));
        errands.remove(errand.effect.id());
      }
    }
    all.addAll(news);
    news.clear();
    return all.build();
  }

  /** A renewal stays: the next one that the core orders would write the node's record. */
  private boolean endsWithThisPass(Errand errand, MonotonicTime now) {
    return !calm()
        || (errand.effect instanceof Effect.ReadCoordination && !news.isEmpty())
        || (!(errand.effect instanceof Effect.RenewLease)
            && !now.isBefore(errand.orderedAt.plus(HELD_MAX)));
  }

  // ---- what goes out

  /** The effects to carry out again now. Only if no pass is due. */
  public ImmutableList<Effect> repeats(MonotonicTime now) {
    ImmutableList.Builder<Effect> due = ImmutableList.builder();
    for (Errand errand : errands.values()) {
      if (againAt(errand).filter(at -> !now.isBefore(at)).isPresent()) {
        errand.underWay = true;
        errand.begunAt = now;
        due.add(errand.effect);
      }
    }
    return due.build();
  }

  /** When a pass or a repetition is due. */
  public MonotonicTime wakeAt() {
    MonotonicTime first = passAt();
    for (Errand errand : errands.values()) {
      first = Comparators.min(first, againAt(errand).orElse(first));
    }
    return first;
  }

  private Optional<MonotonicTime> againAt(Errand errand) {
    Optional<MonotonicTime> at =
        errand.underWay ? Optional.empty() : every(errand.effect).map(errand.begunAt::plus);
    return errand.effect instanceof Effect.RenewLease
        ? at.map(time -> Comparators.max(time, lease.map(Lease::spacedAt).orElse(time)))
        : at;
  }

  /** How often the effect is repeated; empty if it is not. */
  private Optional<Duration> every(Effect effect) {
    return switch (effect) {
      case Effect.RenewLease _ ->
          Optional.of(CalmRules.renewInterval(settings.lease(), decision.self()));
      case Effect.ProbeGateway probe when !probe.probeIbkr() ->
          settings.cells().stream()
              .filter(cell -> cell.gateway().equals(probe.gateway()))
              .map(cell -> cell.probeInterval())
              .findFirst();
      case Effect.ProbePeer probe when probe.held().isEmpty() -> Optional.of(PeerRules.INTERVAL);
      case Effect.ProbeEngine _ -> Optional.of(EnginePass.PROBE_EVERY);
      default -> Optional.empty();
    };
  }
}
