package io.understudy.node.sim;

import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The kinds of runs in which mutants are looked for. Each plays the core that it was loaded with.
 */
public enum Search {
  GENERAL(1_500),
  /** With engines, which {@code ops/simulate} gives only to every fifth seed. */
  ENGINE(200),
  EMPTY_FOLDERS(60),
  LEASE(60),
  DRILLS(60),
  /** With reads in a halt and during a comparison. */
  GATE(100),
  HANDOVER(60),
  EXPIRY(300),
  DATA_LOSS(30),
  CROWD(3),
  COMPOSE(100),
  STOPPED_GATEWAY(100),
  STOPPED_SERVICE(100),
  LIVENESS(60),
  CONNECTIONS(20),
  LOGIN(90),
  OWN_FAILURES(60),
  WEEKLY_WINDOW(60),
  /** Every second seed has engines. */
  MANUAL_TAKEOVER(600),
  LOST_WRITES(60),
  ORDER_IDS(300),
  POSITIONS(300),
  TRUST(100),
  READ_ONLY(30);

  private static final long TROUBLED = 600 * World.SECOND;

  private final long seedsMax;

  Search(long seedsMax) {
    this.seedsMax = seedsMax;
  }

  /** Within these seeds, the search must find each of its mutants. */
  public LongStream seeds() {
    long step = this == ENGINE ? Plan.ENGINES_EVERY : 1;
    return LongStream.rangeClosed(1, seedsMax).map(number -> number * step);
  }

  /**
   * What went wrong in that run. The text begins with a promise's name and a colon only if a judge
   * saw that promise broken, and with an exception's class otherwise.
   */
  public Optional<String> failure(long seed) {
    try {
      play(seed);
      return Optional.empty();
    } catch (PromiseBroken broken) {
      return Optional.of(String.valueOf(broken.getMessage()));
    } catch (Simulation.Failure failure) {
      return Optional.of(
          failure.getCause() instanceof PromiseBroken
              ? failure.sentence()
              : String.valueOf(failure.getCause()));
    }
  }

  /** The first failure of the seeds from 1 to {@code last}, with its seed. */
  public Optional<String> firstFailure(long last) {
    return LongStream.rangeClosed(1, last)
        .boxed()
        .flatMap(seed -> failure(seed).map(text -> "seed " + seed + ", " + text).stream())
        .findFirst();
  }

  private void play(long seed) {
    switch (this) {
      case GENERAL -> simulate(Plan.of(seed));
      case ENGINE -> simulate(Plan.of(seed).withEngines());
      case EMPTY_FOLDERS -> EmptyFoldersHunt.play(seed);
      case LEASE -> LeaseHunt.play(seed);
      case DRILLS -> DrillHunt.play(seed);
      case GATE -> simulate(Plan.of(seed).withGateRules());
      case HANDOVER -> HandoverHunt.play(seed);
      case EXPIRY -> ExpiryHunt.play(seed);
      case DATA_LOSS -> DataLossHunt.play(seed);
      case CROWD -> CrowdHunt.play(seed);
      case COMPOSE -> ComposeHunt.play(seed);
      case STOPPED_GATEWAY -> ComposeHunt.playWithStops(seed);
      case STOPPED_SERVICE -> StoppedServiceHunt.play(seed);
      case LIVENESS -> LivenessHunt.play(seed);
      case CONNECTIONS -> LivenessHunt.playWithoutNewConnections(seed);
      case LOGIN -> LoginHunt.play(seed);
      case OWN_FAILURES -> LoginHunt.playWithOwnFailures(seed);
      case WEEKLY_WINDOW -> WeeklyWindow.hunt(seed);
      case MANUAL_TAKEOVER -> {
        Plan plan = Plan.of(seed).withGateRules().withManualTakeover();
        simulate(seed % 2 == 0 ? plan.withEngines() : plan);
      }
      case LOST_WRITES -> LostWriteHunt.play(seed);
      case ORDER_IDS -> OrderIdHunt.play(seed);
      case POSITIONS -> PositionHunt.play(seed);
      case TRUST -> TrustHunt.play(seed);
      case READ_ONLY -> ReadOnlyHunt.play(seed);
    }
  }

  private static void simulate(Plan plan) {
    var _ = new Simulation(plan.withTroubled(TROUBLED), new Coverage()).run();
  }
}
