package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.positions.Leniency;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.spi.PositionSource;
import io.understudy.node.testing.SampleCell;
import io.understudy.node.wire.StoredRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Does with what a driver has read what a leader does, but without {@link ReadingBugs}, so that
 * each bug shows. What it would publish must be small, and readable for the other nodes.
 */
public final class ReadValues {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final NodeId NODE = new NodeId("a");
  private static final Epoch EPOCH = new Epoch(1);
  private static final int RECORD_BYTES_MAX = 4_000;

  private ReadValues() {}

  static CellDrivers cell(GatewayDriver gateway, Optional<PositionSource> books) {
    return PlainDrivers.of(
        LIVE,
        gateway,
        SecondFactorKind.NONE,
        Optional.empty(),
        books,
        Tolerances.EXACT,
        new FakeRelay(),
        Duration.ZERO,
        Duration.ZERO);
  }

  /** Compares with books that are an hour old, and keeps the explanations. */
  public static ReconciliationReport compare(
      ImmutableList<Position> rows,
      ImmutableList<Position> held,
      Orders orders,
      Executions fills,
      Instant now)
      throws DriverException {
    FakeGateway gateway = new FakeGateway(NODE, new FakeBroker());
    gateway.holds(held);
    gateway.lists(Optional.of(orders.open()));
    gateway.doubts(orders.doubt());
    gateway.executed(Optional.of(fills));
    gateway.listsOnlyTheDaysExecutions();
    PositionSource.Expected books =
        new PositionSource.Expected(
            rows, OptionalInt.of(1), Optional.of(now.minus(Duration.ofHours(1))));
    CellDrivers cell = cell(gateway, Optional.of(() -> books));
    // One that only alerts does not wait for fills that lag.
    Effect.ComparePositions compare =
        new Effect.ComparePositions(
            new EffectId(1),
            LIVE,
            EPOCH,
            /* strict= */ true,
            /* givesWay= */ false,
            /* lastKnownMayDiffer= */ true,
            /* onlyAlerts= */ true,
            Leniency.EXPLAINED,
            ImmutableList.of(),
            ImmutableList.of());
    ReconciliationReport report =
        new Comparer(cell, () -> now)
            .compare(compare, new Comparer.WaitPolicy(() -> true, () -> () -> true, _ -> true))
            .report();
    new ExplanationKeeper(cell, () -> now).update(() -> true);
    publish(report, now);
    return report;
  }

  private static void publish(ReconciliationReport report, Instant now) {
    NodeRecord.CellRecord cell =
        SampleCell.plain(
            LIVE,
            Phase.SERVING,
            EPOCH,
            now,
            new Reason("Serving", "serving"),
            false,
            true,
            GatewayStatus.ProcessState.LISTENING,
            GatewayStatus.SessionState.ESTABLISHED,
            "",
            Optional.of(report));
    byte[] stored =
        StoredRecords.encode(
            new NodeRecord(
                NODE,
                new InstanceId("run"),
                "a:1",
                "test",
                now,
                Optional.empty(),
                ImmutableList.of(cell)));
    assertThat(stored.length).as("bytes of the node's record").isLessThan(RECORD_BYTES_MAX);
    assertThatCode(() -> StoredRecords.decodeNode(stored)).doesNotThrowAnyException();
  }

  /** Records the high-water marks, which the core does, where a bug would stop the node. */
  public static void keep(AccountReading reading) {
    byte[] stored =
        StoredRecords.encode(HighWaterMarks.NONE.raisedBy(reading.accounts(), Instant.EPOCH));
    assertThat(stored.length).as("bytes of the marks").isLessThan(RECORD_BYTES_MAX);
    assertThat(StoredRecords.decodeMarks(stored).readable()).as("the marks can be read").isTrue();
  }
}
