package io.understudy.node.supervisor.sim;

import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * What one seed makes happen. All times are milliseconds.
 *
 * @param hasPermit Docker starts a container only while the supervisor allows that
 * @param isStubborn the programs ignore the signal to stop
 */
record Scenario(
    long seed,
    boolean isGateway,
    boolean hasUnits,
    boolean hasPermit,
    boolean isStubborn,
    List<Fault> faults) {
  static final long TROUBLE_END = 360_000;
  static final long END = TROUBLE_END + 180_000;
  static final long FAULT_MAX = 30_000;

  static final long HOLD = 3_000;
  static final long FENCE = 6_000;
  static final long LOGOUT = 25_000;
  static final long STOP_TIMEOUT = 10_000;

  enum Kind {
    SWITCHOVER,
    DAEMON_DIES,
    DAEMON_FREEZES,
    SUPERVISOR_DIES,
    SUPERVISOR_FREEZES,
    /** Docker, or systemd. */
    HOST_HANGS,
    /** Docker hangs once it has taken the next start, and the daemon dies soon after. */
    START_HANGS,
    DOCKER_RESTARTS,
    EVENTS_ARE_LATE,
    EVENTS_ARE_LOST,
    OWNERS_FILES_HANG,
    PROGRAM_CRASHES,
    MIGRATION_FAILS,
    HOOK_RUNS,
    OWNER_STOPS,
    OWNER_STOPS_DATABASE,
    OWNER_STARTS,
    OWNER_RESTARTS,
    OWNER_RESTARTS_IN_VAIN,
    OWNER_REPLACES,
    OWNER_INTERRUPTS_REPLACEMENT,
    OWNER_SETS_POLICY,
    DEPLOYMENT_IS_INTERRUPTED
  }

  record Fault(long at, Kind kind, long length) {}

  /** Faults that chance brings together too seldom. They follow each other within moments. */
  private static final List<List<Kind>> COMBINATIONS =
      List.of(
          List.of(Kind.START_HANGS, Kind.PROGRAM_CRASHES),
          List.of(Kind.EVENTS_ARE_LATE, Kind.OWNER_SETS_POLICY, Kind.HOST_HANGS, Kind.DAEMON_DIES),
          List.of(Kind.HOST_HANGS, Kind.SWITCHOVER),
          List.of(Kind.EVENTS_ARE_LOST, Kind.OWNER_REPLACES),
          List.of(Kind.DAEMON_DIES, Kind.OWNER_RESTARTS),
          List.of(Kind.SWITCHOVER, Kind.DAEMON_FREEZES),
          List.of(Kind.DEPLOYMENT_IS_INTERRUPTED),
          List.of(Kind.OWNER_STOPS));

  /** Faults come in bursts, because most holes need two at once. */
  static Scenario of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Fault> faults = new ArrayList<>();
    for (long burst = random.nextLong(30_000);
        burst < TROUBLE_END - 30_000;
        burst += random.nextLong(20_000, 90_000)) {
      boolean isCombination = random.nextInt(3) == 0;
      List<Kind> kinds =
          isCombination
              ? COMBINATIONS.get(random.nextInt(COMBINATIONS.size()))
              : random
                  .ints(random.nextInt(1, 5), 0, Kind.values().length)
                  .mapToObj(index -> Kind.values()[index])
                  .toList();
      long at = burst;
      for (Kind kind : kinds) {
        faults.add(new Fault(at, kind, random.nextLong(500, FAULT_MAX)));
        at += random.nextLong(isCombination ? 400 : random.nextBoolean() ? 1_000 : 8_000);
      }
    }
    return new Scenario(
        seed,
        random.nextBoolean(),
        random.nextInt(5) == 0,
        random.nextInt(4) > 0,
        random.nextInt(3) == 0,
        faults);
  }

  Scenario without(Fault fault) {
    return new Scenario(
        seed, isGateway, hasUnits, hasPermit, isStubborn, Copies.without(faults, fault::equals));
  }

  /** Whether no other fault is near, so that the node can tell what the owner wants. */
  boolean isCalmAround(Fault fault) {
    return faults.stream()
        .allMatch(other ->
            other.equals(fault)
                || other.at > fault.at + 20_000
                || other.at + other.length + 30_000 < fault.at);
  }

  /** On a busy host, what the kernel has shown or done is reported late. */
  boolean isBusy() {
    return seed % 4 == 0;
  }

  /** The service or unit without which nothing trades. */
  String program() {
    return (isGateway ? "gateway" : "trader") + (hasUnits ? ".service" : "");
  }

  /** In the order in which they start. */
  List<String> services() {
    return isGateway || hasUnits
        ? List.of(program())
        : List.of(Host.DATABASE, Host.MIGRATION, program());
  }

  Plan plan() {
    return new Plan(
        services(),
        List.of(Host.MIGRATION),
        List.of(Host.DATABASE, program()),
        List.of("default"),
        Map.of(program(), Copies.without(services(), program()::equals)));
  }

  Declaration declared() {
    return Declaration.parse(
        isGateway ? "live.gateway" : "live",
        String.join(
            "\n",
            "run=/run/live",
            hasUnits ? "units=(" + program() + ")" : "compose=" + Host.COMPOSE,
            isGateway && !hasUnits ? "own_service=gateway" : "",
            hasPermit && !hasUnits ? "shared_override=/shared" : "",
            "stop_seconds=" + (isGateway ? LOGOUT : STOP_TIMEOUT) / 1_000,
            "fence_millis=" + FENCE,
            "hang_millis=30000"));
  }
}
