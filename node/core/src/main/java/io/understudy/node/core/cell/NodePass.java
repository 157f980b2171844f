package io.understudy.node.core.cell;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.NodeRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the passes over a node's cells share: numbers for effects, the effects, the next time to
 * wake.
 */
public final class NodePass {
  /**
   * The longest time between two passes. A rule that waits longer for a time of the wall clock
   * relies on it, since that clock may be stepped.
   */
  static final Duration WAKE_MAX = Duration.ofSeconds(10);

  public final NodeSettings settings;
  public final Observations seen;
  public final Now now;

  /** The nodes that have a record in coordination, as last read. */
  public final ImmutableMap<NodeId, NodeRecord> nodes;

  /** When the right to lead ends; empty without a lease. The same for all cells. */
  public final Optional<MonotonicTime> leaseEnd;

  /** When self-fencing must begin; empty without a lease. */
  public final Optional<MonotonicTime> selfFenceAt;

  /** The lease runs, and self-fencing need not begin yet. */
  public final boolean leaseHeld;

  /** The other nodes as of this pass. */
  public ImmutableMap<NodeId, WatchedPeer> peers = ImmutableMap.of();

  private ImmutableMap<GatewayId, HeldProhibitions> holdings;
  private final List<Effect> effects = new ArrayList<>();
  private final List<Decision.Transition> transitions = new ArrayList<>();
  private final List<Long> answered = new ArrayList<>();
  private long nextEffect;
  private MonotonicTime wakeAt;
  private Optional<MonotonicTime> calmUntil;

  public NodePass(NodeSettings settings, Observations seen, Now now, NodeState state) {
    this.settings = settings;
    this.seen = seen;
    this.now = now;
    nodes = seen.snapshot().map(CoordinationSnapshot::nodes).orElse(ImmutableMap.of());
    leaseEnd = seen.lease().flatMap(lease -> lease.end(settings.lease()));
    selfFenceAt = seen.lease().flatMap(lease -> lease.selfFenceAt(settings.lease()));
    leaseHeld = selfFenceAt.filter(end -> now.monotonic().isBefore(end)).isPresent();
    holdings = state.holdings();
    nextEffect = state.nextEffect();
    wakeAt = now.monotonic().plus(WAKE_MAX);
    calmUntil = Optional.of(wakeAt);
  }

  @CanIgnoreReturnValue
  public EffectId effect(Function<EffectId, Effect> make) {
    Effect effect = make.apply(new EffectId(nextEffect));
    nextEffect++;
    effects.add(effect);
    return effect.id();
  }

  /** Only for gateways with a prohibition that is held, or was until a moment ago. */
  public ImmutableMap<GatewayId, HeldProhibitions> holdings() {
    return holdings;
  }

  public HeldProhibitions holding(GatewayId gateway) {
    HeldProhibitions holding = holdings.get(gateway);
    return holding == null ? HeldProhibitions.empty(now.monotonic()) : holding;
  }

  ImmutableList<Prohibition> held(GatewayId gateway) {
    HeldProhibitions holding = holdings.get(gateway);
    return holding == null ? ImmutableList.of() : holding.held();
  }

  public void hold(GatewayId gateway, HeldProhibitions next) {
    ImmutableMap.Builder<GatewayId, HeldProhibitions> all = ImmutableMap.builder();
    all.putAll(Maps.filterKeys(holdings, other -> !other.equals(gateway)));
    if (!next.isIdle() || !next.recordedHalts().isEmpty()) {
      all.put(gateway, next);
    }
    holdings = all.buildOrThrow();
  }

  public void wakeAt(MonotonicTime time) {
    wakeUnlessCalmAt(time);
    if (calmUntil.isPresent() && time.isBefore(calmUntil.orElseThrow())) {
      calmUntil = Optional.of(time);
    }
  }

  /** For what a calm node does not need: its lease is renewed, and it hears of each change. */
  public void wakeUnlessCalmAt(MonotonicTime time) {
    wakeAt = time.isBefore(wakeAt) ? time : wakeAt;
  }

  /** A rule awaits an answer, even one that is the same as the last. */
  void stayAwake() {
    calmUntil = Optional.empty();
  }

  public Optional<MonotonicTime> calmUntil() {
    return calmUntil;
  }

  void transitioned(Decision.Transition transition) {
    transitions.add(transition);
  }

  public void answer(long call, CommandAnswer answer) {
    answered.add(call);
    effect(id -> new Effect.AnswerCommand(id, call, answer));
  }

  public void answered(long call) {
    answered.add(call);
  }

  public long nextEffect() {
    return nextEffect;
  }

  public MonotonicTime wakeAt() {
    return wakeAt;
  }

  public ImmutableList<Effect> effects() {
    return ImmutableList.copyOf(effects);
  }

  public ImmutableList<Decision.Transition> transitions() {
    return ImmutableList.copyOf(transitions);
  }

  public ImmutableSet<Long> answeredCalls() {
    return ImmutableSet.copyOf(answered);
  }
}
