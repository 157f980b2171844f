package io.understudy.node.sim;

import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.GatewayId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * IBKR as one username sees it: one brokerage session, which the newcomer takes; codes that work
 * once; a lock after too many failures; and faults.
 */
final class Username {
  static final int LOCK_AFTER = 10;

  private final World world;
  final GatewayId gateway;
  final SecondFactorKind secondFactor;
  private final Set<TotpStep> usedSteps = new HashSet<>();
  private Optional<GatewayProgram> holder = Optional.empty();
  private boolean human;
  private final List<Instant> failures = new ArrayList<>();

  /** The passwords since the last success. It is not known which of them IBKR counts as failed. */
  private final List<Instant> submitted = new ArrayList<>();

  /** How long IBKR's clock lags behind true time never matters to us: it is true time. */
  boolean up = true;

  /** IBKR answers each password with a server fault, and counts it towards its lock. */
  boolean serversFail;

  /** While its servers fail, IBKR gives no answer at all. */
  boolean failsSilently;

  /** What a probe finds instead of the truth. */
  Optional<Reachability> probeLies = Optional.empty();

  /** How many passwords IBKR has seen while it worked. */
  int passwordsJudged;

  boolean wrongPassword;
  boolean wrongSecret;
  boolean missesFactor;
  boolean neverEstablishes;

  /** The brokerage session begins only when it is asked for. */
  boolean onlyWhenAsked;

  /** The login page comes back empty after a submission. */
  boolean formReturns;

  /** Now and then the answer to a login that worked gets lost. */
  boolean losesAnswers = true;

  final Portfolio portfolio;
  boolean positionsDiffer;
  boolean positionsSlow;
  Optional<Instant> lockedUntil = Optional.empty();

  Username(World world, GatewayId gateway, SecondFactorKind secondFactor) {
    this.world = world;
    this.gateway = gateway;
    this.secondFactor = secondFactor;
    portfolio = new Portfolio(world, gateway, 0.3);
    positionsSlow = world.chance("positions", gateway.hashCode()).of(0.2);
  }

  /** Books that agree, quick lists, and an answer to each login: for figures. */
  void beOrdinary() {
    portfolio.mend();
    positionsSlow = false;
    losesAnswers = false;
  }

  Instant wall() {
    return world.wall();
  }

  Reachability reach() {
    return probeLies.orElse(
        serversFail ? Reachability.OUTAGE : up ? Reachability.UP : Reachability.UNREACHABLE);
  }

  boolean locked() {
    return lockedUntil.filter(until -> until.isAfter(wall())).isPresent();
  }

  void failed() {
    failures.removeIf(at -> at.isBefore(wall().minus(Duration.ofDays(1))));
    failures.add(wall());
    if (failures.size() >= LOCK_AFTER) {
      lockedUntil = Optional.of(wall().plusSeconds(24 * 3600));
    }
  }

  void succeeded() {
    failures.clear();
    submitted.clear();
  }

  /** Returns how many passwords without a success that makes within a day. */
  long submits(int times) {
    submitted.addAll(Collections.nCopies(times, wall()));
    return submitted.stream().filter(wall().minus(Duration.ofDays(1))::isBefore).count();
  }

  /** Failed logins in a row within that time before now. */
  long failuresWithin(Duration time) {
    return failures.stream().filter(wall().minus(time)::isBefore).count();
  }

  /** Whether the code of that step is accepted now; a step that was seen once never is again. */
  boolean accepts(TotpStep step) {
    boolean fresh = usedSteps.add(step);
    long apart = Math.abs(TotpStep.at(wall()).number() - step.number());
    return fresh && apart <= 1 && !wrongSecret;
  }

  boolean wasUsed(TotpStep step) {
    return usedSteps.contains(step);
  }

  /** The newcomer insists and wins. */
  void take(GatewayProgram program) {
    if (holder.filter(program::equals).isEmpty()) {
      holder.ifPresent(GatewayProgram::displaced);
    }
    holder = Optional.of(program);
    human = false;
    world.note(() -> gateway + " brokerage session of " + program.machine());
  }

  /** Someone logs in on a phone. */
  void takenByHuman() {
    holder.ifPresent(GatewayProgram::displaced);
    holder = Optional.empty();
    human = true;
    world.note(() -> gateway + " brokerage session of a person");
  }

  void humanLeaves() {
    human = false;
  }

  boolean heldByHuman() {
    return human;
  }

  /** IBKR drops the brokerage session; the single sign-on stays valid. */
  void drop() {
    holder = Optional.empty();
  }

  void release(GatewayProgram program) {
    if (holds(program)) {
      holder = Optional.empty();
    }
  }

  /** Another program has the session. */
  boolean isHeldElsewhere(GatewayProgram program) {
    return human || holder.filter(other -> !other.equals(program)).isPresent();
  }

  boolean holds(GatewayProgram program) {
    return holder.filter(program::equals).isPresent();
  }
}
