package io.understudy.node.desk;

import com.google.common.util.concurrent.Uninterruptibles;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.rules.commands.DeskRules;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.ProgramRestart;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Restarts the program of one gateway for an operator. Any thread; blocks. */
public final class RestartDesk {
  private static final Duration SERVICE_MAX = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * What a restart would do.
   *
   * @param wholeLogin whether it needs the password and the second factor
   */
  public record Forecast(Epoch epoch, boolean wholeLogin, String sentence) {}

  /** What has come of it. */
  public record End(boolean restarted, boolean serves, String sentence) {}

  private final GatewayId id;
  private final GatewayDriver gateway;
  private final SecondFactorKind secondFactor;
  private final Supplier<Optional<CellRecord>> leased;
  private final Supplier<Optional<GatewayRecords>> records;
  private final Supplier<Now> clock;
  private final WindowDesk.History history;
  private final Lock restarting = new ReentrantLock();

  /**
   * @param leased this node's cell, while its lease runs
   * @param records empty while coordination does not answer
   */
  public RestartDesk(
      GatewayId id,
      GatewayDriver gateway,
      SecondFactorKind secondFactor,
      Supplier<Optional<CellRecord>> leased,
      Supplier<Optional<GatewayRecords>> records,
      Supplier<Now> clock,
      WindowDesk.History history) {
    this.id = id;
    this.gateway = gateway;
    this.secondFactor = secondFactor;
    this.leased = leased;
    this.records = records;
    this.clock = clock;
    this.history = history;
  }

  /**
   * Changes nothing.
   *
   * @throws DriverException if there can be no restart now
   */
  public Forecast forecast() throws DriverException {
    Epoch epoch = leased.get().map(CellRecord::epoch).orElse(Epoch.NONE);
    Optional<String> obstacle = obstacle(epoch);
    if (obstacle.isPresent()) {
      throw DriverException.transientError(obstacle.get());
    }
    boolean keeps = program().keepsSession();
    return new Forecast(epoch, !keeps, sentence(keeps, secondFactor));
  }

  static String sentence(boolean keepsSession, SecondFactorKind factor) {
    String login =
        switch (factor) {
          case TOTP, NONE -> ", which the node makes by itself.";
          case PUSH -> ": somebody must confirm it on the phone.";
          case PASSKEY -> ": the authenticator on the node must confirm it.";
          case OPERATOR -> " with a one-time code.";
        };
    return "IB Gateway restarts within 75 s, and trading programs must connect again. "
        + (keepsSession
            ? "It continues its session without a second factor, unless IBKR has revoked its token."
            : "Its token ends on Sunday at 01:00 in New York, so a whole login follows" + login)
        + (factor == SecondFactorKind.OPERATOR
            ? " The node starts a login only when you run 'understudy login'."
            : "");
  }

  /**
   * Restarts the program, and waits until the node serves again or needs an operator.
   *
   * @throws DriverException if nothing was changed
   */
  public End restart(Forecast accepted, String operator, String reason) throws DriverException {
    if (!restarting.tryLock()) {
      throw DriverException.transientError("a restart is under way already");
    }
    try {
      ProgramRestart program = program();
      Consumer<String> record = line -> history.add(accepted.epoch(), operator, line);
      record.accept("restart the program: " + reason);
      End end = carryOut(program, accepted.epoch());
      record.accept("result of the restart: " + end.sentence());
      return end;
    } finally {
      restarting.unlock();
    }
  }

  private End carryOut(ProgramRestart program, Epoch epoch) {
    Optional<Instant> served = leased.get().map(CellRecord::phaseSince);
    try {
      program.run(epoch, () -> obstacle(epoch).isEmpty());
    } catch (DriverException e) {
      return new End(/* restarted= */ false, /* serves= */ false, "no restart: " + e.getMessage());
    }
    MonotonicTime limit = clock.get().monotonic().plus(SERVICE_MAX);
    while (true) {
      Optional<CellRecord> cell = DeskRules.leading(leased.get(), epoch);
      boolean later = !cell.map(CellRecord::phaseSince).equals(served);
      Phase phase = cell.map(CellRecord::phase).orElse(Phase.STANDBY);
      if (later && phase == Phase.SERVING) {
        return new End(/* restarted= */ true, /* serves= */ true, "restarted, and serves again");
      }
      if (cell.isEmpty()
          || phase == Phase.NEEDS_OPERATOR
          || limit.isBefore(clock.get().monotonic())) {
        String why = cell.map(own -> own.reason().sentence()).orElse("the node no longer leads");
        return new End(
            /* restarted= */ true, /* serves= */ false, "restarted, and does not serve: " + why);
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  private ProgramRestart program() throws DriverException {
    return gateway
        .restart()
        .orElseThrow(() ->
            DriverException.permanentError(
                "only a running program of the driver ib-gateway can restart within its session"));
  }

  private Optional<String> obstacle(Epoch epoch) {
    return DeskRules.againstRestart(id, leased.get(), epoch, records.get(), clock.get().wall());
  }
}
