package io.understudy.node.core.rules.watch;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.cell.Stage;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GuardedWrite;
import io.understudy.node.core.records.Phase;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads the account once a minute, while this node serves and nothing else is asked of the gateway,
 * and keeps the high-water marks. A failed read is simply followed by the next, but {@code
 * MakeWayRules} act on a gateway that stays silent.
 */
public final class AccountRules {
  private static final Duration EVERY = Duration.ofMinutes(1);

  /**
   * The pause after the reconciliation, whose calls count against the same limits of IBKR. Also the
   * pause after a read that only made IBKR load the orders, and between two writes of marks.
   */
  private static final Duration SOON = Duration.ofSeconds(10);

  /** How long a silence has lasted, on average, when a read finds it. */
  public static final Duration UNNOTICED = EVERY.dividedBy(2);

  private AccountRules() {}

  public static void apply(CellPass cell) {
    if (cell.phase() != Phase.SERVING && cell.accountPoll().silent()) {
      cell.poll(cell.accountPoll().withSilent(false));
    }
    if (!readIsOver(cell)) {
      return;
    }
    if (!serves(cell)) {
      return;
    }
    keepMarks(cell);
    MonotonicTime earliest = cell.since().plus(SOON);
    MonotonicTime at = cell.accountPoll().nextAt();
    if (cell.due(at.isAfter(earliest) ? at : earliest)) {
      EffectId read = cell.effect(id -> new Effect.ReadAccount(id, cell.gateway(), cell.epoch()));
      cell.poll(cell.accountPoll().reading(read));
    }
  }

  /** False in the pass that sees the end of a read, also for the rules that run before these. */
  public static boolean isReading(CellPass cell) {
    return cell.accountPoll().read().filter(read -> !cell.finished(read)).isPresent();
  }

  private static boolean readIsOver(CellPass cell) {
    Optional<EffectId> read = cell.accountPoll().read();
    if (read.isEmpty()) {
      return true;
    }
    if (!cell.finished(read.orElseThrow())) {
      return false;
    }
    Optional<Boolean> told =
        cell.outcome(read.orElseThrow()).orElseThrow() instanceof Observation.AccountRead end
            ? end.reading().map(reading -> reading.ordersKnown())
            : Optional.empty();
    boolean before = cell.accountPoll().ordersAwaited();
    boolean awaited = told.map(known -> !known).orElse(before);
    boolean silent =
        cell.outcome(read.orElseThrow()).orElseThrow() instanceof Observation.AccountRead end
            && end.silent()
            && cell.phase() == Phase.SERVING;
    Duration pause = silent || (awaited && !before) ? SOON : EVERY;
    cell.poll(
        cell.accountPoll().polled(cell.now.monotonic().plus(pause), awaited).withSilent(silent));
    return true;
  }

  private static boolean serves(CellPass cell) {
    return cell.stage() instanceof Stage.Serving serving
        && serving.recheck().isEmpty()
        && cell.watch().last().recheck().isEmpty()
        && cell.status().session() == SessionState.ESTABLISHED
        && cell.switchover().isEmpty()
        && cell.mayUseSession();
  }

  /** Records what was read last in this epoch, where it is above the recorded marks. */
  private static void keepMarks(CellPass cell) {
    if (!cell.settled(cell.accountPoll().write())) {
      return;
    }
    cell.poll(cell.accountPoll().writing(Optional.empty(), cell.accountPoll().writeNotBefore()));
    Optional<Observations.AccountSnapshot> snapshot =
        Optional.ofNullable(cell.seen.accounts().get(cell.gateway()))
            .filter(last -> last.at().isAfter(cell.since()));
    Optional<GatewayRecords> fresh =
        cell.freshRecords()
            .filter(cell::claimIsOurs)
            .filter(
                r -> r.custody().value().filter(c -> c.epoch().equals(cell.epoch())).isPresent());
    if (snapshot.isEmpty() || fresh.isEmpty()) {
      return;
    }
    GatewayRecords records = fresh.orElseThrow();
    HighWaterMarks marks = records.marks().value();
    HighWaterMarks raised =
        marks.raisedBy(
            snapshot.orElseThrow().reading().accounts(), snapshot.orElseThrow().readAt());
    if (!raised.equals(marks) && cell.due(cell.accountPoll().writeNotBefore())) {
      Optional<EffectId> write =
          cell.write(
              records,
              cell.stillEntitled(records),
              ImmutableList.of(new GuardedWrite.MarksUpdate(raised, records.marks().version())),
              Optional.empty());
      cell.poll(cell.accountPoll().writing(write, cell.now.monotonic().plus(SOON)));
    }
  }
}
