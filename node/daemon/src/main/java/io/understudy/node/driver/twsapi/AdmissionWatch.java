package io.understudy.node.driver.twsapi;

import com.google.common.collect.Comparators;
import io.understudy.node.core.gateway.ConnectionTrouble;
import io.understudy.node.core.model.MonotonicTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Notices a gateway that keeps its clients and admits no new one. The relay shows which trading
 * programs get no greeting, accounts or order id. That may be their own mistake, so only a
 * <em>check</em> counts: a fresh connection of the node. Any thread; never blocks.
 */
public final class AdmissionWatch {
  /** A program that has waited so long is turned away, even if it goes on waiting. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  /** Programs count as being turned away for so long after their last try. */
  private static final Duration LATELY = Duration.ofMinutes(10);

  /** Checks are rare, because users report gateways that keep the remains of each connection. */
  private static final Duration CHECK_EVERY = Duration.ofMinutes(5);

  private static final Duration CHECK_IN_DOUBT_EVERY = Duration.ofSeconds(30);
  private static final Duration CONFIRM_AFTER = Duration.ofSeconds(10);

  /** Beside so many programs and the node's session, a check would take the last of 32 places. */
  private static final int PROGRAMS_MAX = 30;

  /** Why a check failed. */
  record Refusal(String sentence, boolean mayBeFull) {}

  private final Supplier<MonotonicTime> clock;
  private final InstantSource wall;
  private final Executor checks;
  private final Set<Program> programs = new HashSet<>();

  /** What began before this says nothing about the gateway as it is now. */
  private MonotonicTime clearedAt;

  private MonotonicTime checkedAt;
  private boolean checking;
  private boolean proven;
  private int failures;
  private Optional<Refusal> refusal = Optional.empty();
  private Optional<MonotonicTime> troubleBegan = Optional.empty();
  private Optional<MonotonicTime> turnedAwayAt = Optional.empty();
  private Optional<Instant> turnsAwaySince = Optional.empty();
  private Optional<Instant> lastAdmitted = Optional.empty();

  public AdmissionWatch() {
    this(
        () -> new MonotonicTime(System.nanoTime()),
        InstantSource.system(),
        check -> Thread.ofVirtual().name("tws-admission").start(check));
  }

  AdmissionWatch(Supplier<MonotonicTime> clock, InstantSource wall, Executor checks) {
    this.clock = clock;
    this.wall = wall;
    this.checks = checks;
    clearedAt = clock.get();
    checkedAt = clearedAt;
  }

  /** One connection through the relay. Only the relay's thread calls it. */
  final class Program {
    private final MonotonicTime begunAt = clock.get();
    private volatile boolean waits = true;
    private volatile boolean admitted;
    private volatile Optional<MonotonicTime> orderedAt = Optional.empty();

    /** Whether the gateway owes it an answer that it needs to begin. */
    void waits(boolean value) {
      waits = value && !admitted;
    }

    void admitted() {
      if (!admitted) {
        admitted = true;
        waits = false;
        noteAdmission();
      }
    }

    void ordered() {
      orderedAt = Optional.of(clock.get());
    }

    void ended() {
      forget(this);
    }
  }

  synchronized Program begin() {
    Program program = new Program();
    programs.add(program);
    return program;
  }

  private synchronized void noteAdmission() {
    lastAdmitted = Optional.of(wall.instant());
    clear(/* admits= */ true);
  }

  private synchronized void forget(Program program) {
    programs.remove(program);
    noteIfWaiting(program);
  }

  /** The next answer may come from another run of the gateway. */
  synchronized void reset() {
    clear(/* admits= */ false);
  }

  /**
   * Called by each probe that finds a session. Begins a check if one is due.
   *
   * @param check connects as a program would, and may take its time
   */
  synchronized Optional<ConnectionTrouble> poll(Supplier<Optional<Refusal>> check) {
    MonotonicTime now = clock.get();
    if (programs.stream().filter(program -> program.admitted).count() >= PROGRAMS_MAX) {
      return Optional.empty();
    }
    programs.stream()
        .filter(program -> !now.isBefore(program.begunAt.plus(WAIT_MAX)))
        .forEach(this::noteIfWaiting);
    boolean turnsAway = turnsAway(now);
    Duration pause = turnsAway || !proven ? CHECK_IN_DOUBT_EVERY : CHECK_EVERY;
    if (!checking && !now.isBefore(checkedAt.plus(failures == 1 ? CONFIRM_AFTER : pause))) {
      checking = true;
      checks.execute(() -> checked(now, check.get()));
    }
    return refusal
        .filter(_ -> failures > 1)
        .map(last ->
            new ConnectionTrouble(
                last.sentence(),
                last.mayBeFull(),
                turnsAway,
                othersTrade(),
                lastAdmitted,
                turnsAwaySince.filter(_ -> turnsAway)));
  }

  private boolean turnsAway(MonotonicTime now) {
    return turnedAwayAt.filter(at -> now.isBefore(at.plus(LATELY))).isPresent();
  }

  private boolean othersTrade() {
    return programs.stream()
        .filter(program -> program.admitted)
        .flatMap(program -> program.orderedAt.stream())
        .anyMatch(at -> !at.isBefore(troubleBegan.orElseThrow()));
  }

  private synchronized void checked(MonotonicTime begunAt, Optional<Refusal> result) {
    checking = false;
    if (result.isEmpty()) {
      clear(/* admits= */ true);
    } else if (!begunAt.isBefore(clearedAt)) {
      checkedAt = clock.get();
      failures++;
      refusal = result;
      noteTrouble(begunAt);
    }
  }

  private void noteIfWaiting(Program program) {
    if (program.waits && !program.begunAt.isBefore(clearedAt)) {
      MonotonicTime now = clock.get();
      if (!turnsAway(now)) {
        turnsAwaySince = Optional.of(wall.instant().minus(now.since(program.begunAt)));
      }
      turnedAwayAt = Optional.of(now);
      noteTrouble(program.begunAt);
    }
  }

  private void noteTrouble(MonotonicTime at) {
    troubleBegan = Optional.of(Comparators.min(troubleBegan.orElse(at), at));
  }

  private void clear(boolean admits) {
    clearedAt = clock.get();
    checkedAt = clearedAt;
    proven = admits;
    failures = 0;
    refusal = Optional.empty();
    troubleBegan = Optional.empty();
    turnedAwayAt = Optional.empty();
  }
}
