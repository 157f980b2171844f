package io.understudy.node.metrics;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static io.understudy.node.testing.DriverWaits.await;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.core.drill.DrillStage;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.gateway.RequestCount;
import io.understudy.node.core.gateway.RequestCount.Outcome;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.TradingRelay.Traffic;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.testing.SampleDrill;
import io.understudy.node.testing.SampleEngine;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The metrics of a node of which everything is known that there is to know. */
final class BusyNode implements AutoCloseable {
  private final ClusterScript cluster = new ClusterScript();
  private final FakeNodeControl control = new FakeNodeControl(cluster.status());
  private final NodeMetrics metrics =
      new NodeMetrics(
          control,
          ImmutableList.of(ClusterScript.SETTINGS),
          ImmutableMap.of(LIVE, () -> new Traffic(3, 1_000, 2_000, 1, 2, 4, 5, 0, 6)),
          ImmutableMap.of("api", cluster::now),
          Path.of("."),
          cluster::now);

  BusyNode() {
    metrics.watchOrders(LIVE, _ -> 1).accept(Duration.ofMillis(12));
    metrics.watchSilences(() ->
        ImmutableList.of(
            ImmutableMap.of("alertname", "Drawdown", "limit", "5"),
            ImmutableMap.of("alertname", "Drawdown", "limit", "10")));
    metrics.watchOrderIds(LIVE, _ -> 1);
    metrics.watchCancellations(LIVE, _ -> 1);
    metrics.watch(() ->
        ImmutableList.of(
            new RequestCount(LIVE, "read", Outcome.TOO_MANY, 2, Duration.ofMillis(1500))));
  }

  String scrape(ScrapeFormat format) {
    return metrics.scrape(format);
  }

  ClusterScript cluster() {
    return cluster;
  }

  void publish() {
    control.publish(cluster.status());
  }

  /** Node b was lost under epoch 6, and this one has come to serving under epoch 7. */
  void takesOver() {
    cluster.custody(B, 6);
    enters(Phase.CLAIMING, 0);
    enters(Phase.FENCING, 7);
    cluster.custody(A, 7);
    enters(Phase.LOGGING_IN, 7);
    enters(Phase.VERIFYING, 7);
    enters(Phase.RECONCILING, 7);
    enters(Phase.SERVING, 7);
    cluster
        .account(worth("1000"))
        .peer(
            new PeerView(
                B,
                true,
                cluster.now(),
                Optional.of(Duration.ofMillis(12)),
                Optional.of(Duration.ofMillis(-250)),
                Optional.of(Duration.ofSeconds(40)),
                Optional.of("0.1.0"),
                ImmutableList.of(
                    new PeerCondition(PeerCondition.Type.SPLIT_VIEW, "b says that b leads")),
                ImmutableList.of()))
        .servers(new ServerView("10.0.0.1:2281", true, "leader"))
        .drill(SampleDrill.of("drill-1", DrillStage.PASSED, cluster.now()));
    publish();
    await("the takeover is counted")
        .until(() -> scrape(ScrapeFormat.TEXT).contains("ib_last_reconnect_unix{"));
  }

  /** It leads, and IBKR takes no login. */
  void meetsAnOutage() {
    cluster.cell(A, Phase.LOGGING_IN, 8);
    cluster.notReady(A, "IbkrAway", "servers not ready");
    publish();
  }

  /** Five holdings differ, and one has a symbol that should not be. */
  void findsDifferences() {
    cluster.cell(A, Phase.NEEDS_OPERATOR, 8);
    cluster.reconciled(
        A,
        new ReconciliationReport(
            9,
            Stream.of("AAPL", "", "a\"\n\u001b<b>", "KO", "VT")
                .map(symbol ->
                    new Discrepancy(
                        "id",
                        "U7654321",
                        "8314",
                        "STK",
                        BigDecimal.ONE,
                        BigDecimal.TEN,
                        BigDecimal.ZERO,
                        Optional.of(symbol)))
                .collect(ImmutableList.toImmutableList()),
            0,
            -1));
    publish();
  }

  /** It stands by again, and could not take over. */
  void losesItsProgram() {
    cluster.cell(A, Phase.STANDBY, 0);
    cluster.notReady(A, "GatewayDoesNotStart", "there is no program");
    publish();
  }

  /** It leads with an old copy of the engine's state, and the next copy has failed. */
  void holdsItsEngineBack() {
    cluster.cell(A, Phase.SERVING, 9);
    cluster.engine(
        A,
        SampleEngine.copied(Condition.NEEDS_OPERATOR, cluster.now().minusSeconds(90), "no space"));
    publish();
  }

  void hasAnEngineLike(EngineRecord engine) {
    cluster.engine(A, engine);
    publish();
  }

  /** Its own digests are files/x=1. */
  void seesTheProjectOfB(String digests) {
    cluster.engine(A, SampleEngine.runningWith(SampleEngine.reporting("files/x=1")));
    cluster.engine(B, SampleEngine.runningWith(SampleEngine.reporting(digests)));
    publish();
  }

  private void enters(Phase phase, long epoch) {
    cluster.after(Duration.ofSeconds(1)).cell(A, phase, epoch);
    publish();
  }

  static AccountReading worth(String netLiquidation) {
    return worth(netLiquidation, "USD");
  }

  static AccountReading worth(String netLiquidation, String currency) {
    return new AccountReading(
        ImmutableList.of(
            new AccountFigures(
                "U7654321",
                currency,
                new BigDecimal(netLiquidation),
                Optional.of(new BigDecimal("1500")),
                Optional.of(new BigDecimal("-500")))),
        new OrderCounts(5, 3, 1),
        true);
  }

  @Override
  public void close() {
    metrics.close();
  }
}
