package io.understudy.node.loop;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.ports.Route;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.Phase;
import io.understudy.node.metrics.NodeMetrics;
import io.understudy.node.metrics.ScrapeFormat;
import io.understudy.node.status.VerdictText;
import io.understudy.node.testing.ClusterScript;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class TwoNodesTest extends LivePair {

  TwoNodesTest() {
    super(SecondFactorKind.TOTP);
  }

  private static Command.Meta meta(String reason) {
    return new Command.Meta(
        TestNode.LIVE, UUID.randomUUID().toString(), Epoch.NONE, reason, "tester", false);
  }

  private static Directives directives(TestNode node) {
    return node.loop.status().cluster().stream()
        .flatMap(snapshot -> snapshot.gateways().values().stream())
        .map(records -> records.directives().value())
        .findFirst()
        .orElse(Directives.NONE);
  }

  private static Optional<LoginAttempt.Verdict> newest(TestNode node) {
    return node.loop.status().cluster().stream()
        .flatMap(snapshot -> snapshot.gateways().values().stream())
        .flatMap(records -> records.ledger().value().attempts().reverse().stream())
        .map(LoginAttempt::verdict)
        .findFirst();
  }

  @Test
  void onlyANodeWhoseLastFenceIsCertainMayCloseItsSession() throws Exception {
    assertThat(b.loop.fenced()).as("while it runs").isFalse();
    b.gateway.cannotBeFenced(true);
    b.loop.stop();
    await("b has ended").until(() -> b.end().isPresent());
    assertThat(b.loop.fenced()).as("its gateway may still live").isFalse();

    a.stop();
    assertThat(a.loop.fenced()).isTrue();
  }

  @Test
  void aSwitchoverHandsOverAndTheFormerLeaderStandsByAgain() throws Exception {
    CommandAnswer answer = a.ask(new Command.Failover(meta("test"), Optional.of(b.id), false));
    assertThat(answer).isInstanceOf(CommandAnswer.Accepted.class);
    await("b serves").until(b::serves);
    await("a stands by").until(a::standsBy);
    assertThat(b.cell().epoch().isAfter(new Epoch(1))).isTrue();
    assertThat(broker.logins()).isEqualTo(2);
    await("the directive is gone").until(() -> directives(b).switchover().isEmpty());
  }

  @Test
  void aNodeThatStartsAfterAllOthersHaveEndedFindsTheirInterruptions() throws Exception {
    assertThat(a.ask(new Command.Failover(meta("test"), Optional.of(b.id), false)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("a knows that b serves").until(() -> leadsTo(a, b));
    await("a stands by").until(a::standsBy);
    nodes.remove(b.id);
    b.die();
    b.coordination().close();
    await("a serves again").until(a::serves);
    Instant served = Instant.now();
    await("a has seen that").until(() -> a.loop.interruptions(TestNode.LIVE).to().isAfter(served));
    a.stop();
    TestNode c = node("c");
    await("c serves").until(c::serves);

    List<Interruption> all =
        await("c has read them")
            .until(
                () -> c.loop.interruptions(TestNode.LIVE).interruptions(), list -> list.size() > 4);
    assertThat(all)
        .extracting(Interruption::code)
        .containsExactly("Switchover", "LeaderLost", "NodeStopped", "Unseen", "NodeStopped");
    assertThat(all.subList(0, 2)).extracting(Interruption::logins).containsOnly(1);
  }

  @Test
  void theRelayOfTheStandbyLeadsToTheNodeThatServesWhileItsGateIsOpen() throws Exception {
    await("b passes clients on to a").until(() -> leadsTo(b, a));
    assertThat(a.relay.route()).isEmpty();

    assertThat(a.ask(new Command.HaltTrading(meta("test"))))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("no gate is open").until(() -> b.relay.route().isEmpty());
    assertThat(a.ask(new Command.ResumeTrading(meta("test"))))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("b passes clients on again").until(() -> leadsTo(b, a));

    assertThat(a.ask(new Command.Failover(meta("test"), Optional.of(b.id), false)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("a passes clients on to b").until(() -> leadsTo(a, b));
    assertThat(b.relay.route()).isEmpty();
    assertThat(b.relay.isOpen()).isTrue();
  }

  @Test
  void theRefusalsOfOneRelayReachTheStatusOfTheOtherNode() {
    a.relay.refusedSoFar(3);

    await("b knows of them")
        .until(() ->
            b.loop.status().cluster().stream()
                .flatMap(cluster -> cluster.nodes().values().stream())
                .anyMatch(node -> node.cells().getFirst().relay().refusals().full() == 3));
  }

  private static boolean leadsTo(TestNode standby, TestNode leader) {
    return standby
        .relay
        .route()
        .equals(Optional.of(new Route(leader.id, leader.cell().epoch(), leader.id + ":4001")));
  }

  @Test
  void aRelayThatHasShutItselfOpensAgainOnlyWhileTheNodeServes() throws Exception {
    a.relay.shut();
    await("a serves by its relay again").until(a::serves);

    assertThat(a.ask(new Command.HaltTrading(meta("test"))))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("the gate is shut").until(() -> !a.relay.isOpen());
    await("the status says so").until(() -> !a.cell().gateOpen());
  }

  @Test
  void theStandbyTakesOverWhenTheLeaderDies() throws Exception {
    nodes.remove(a.id);
    a.die();
    a.coordination().close();
    await("b serves").until(b::serves);
    assertThat(broker.logins()).isEqualTo(2);
    assertThat(b.loop.status().cluster().orElseThrow().nodes()).doesNotContainKey(a.id);
    assertThat(b.loop.status().lastContact()).containsKey(a.id);
  }

  @Test
  void theHighWaterMarkOutlivesTheLeaderThatSetIt() throws Exception {
    a.gateway.isWorth("1000.50");
    await("a keeps the mark")
        .atMost(Duration.ofSeconds(60))
        .until(() -> b.loop.status().cluster().stream().anyMatch(TwoNodesTest::hasMark));
    nodes.remove(a.id);
    a.die();
    a.coordination().close();
    await("b serves").until(b::serves);
    assertThat(b.loop.status().cluster()).hasValueSatisfying(c -> assertThat(hasMark(c)).isTrue());
  }

  private static boolean hasMark(CoordinationSnapshot cluster) {
    return Objects.requireNonNull(cluster.gateways().get(TestNode.LIVE))
        .marks()
        .value()
        .of("U1")
        .filter(mark -> mark.netLiquidation().compareTo(new BigDecimal("1000.50")) == 0)
        .isPresent();
  }

  @Test
  void aRepeatedRequestIsNotCarriedOutTwice() throws Exception {
    Command halt = new Command.HaltTrading(meta("test"));
    assertThat(a.ask(halt)).isInstanceOf(CommandAnswer.Accepted.class);
    await("the gate is shut").until(() -> !a.relay.isOpen());
    assertThat(a.ask(new Command.ResumeTrading(meta("test"))))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("the gate is open").until(a.relay::isOpen);
    CommandAnswer again = a.ask(halt);
    assertThat(again)
        .isInstanceOfSatisfying(
            CommandAnswer.Accepted.class, accepted -> assertThat(accepted.repeated()).isTrue());
    assertThat(a.relay.isOpen()).isTrue();
  }

  @Test
  void aLoginThatIsCutShortHasItsVerdictWhenTheSuccessorBegins() throws Exception {
    b.gateway.stallsLogins(true);
    assertThat(a.ask(new Command.Failover(meta("test"), Optional.of(b.id), false)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("b logs in").until(() -> newest(b).equals(Optional.of(LoginAttempt.Verdict.OPEN)));
    assertThat(b.ask(new Command.Logout(meta("test")))).isInstanceOf(CommandAnswer.Accepted.class);
    await("b has given up").until(() -> b.cell().phase() == Phase.STANDBY);
    await("the attempt costs nothing")
        .until(() -> newest(b).equals(Optional.of(LoginAttempt.Verdict.NOT_SUBMITTED)));
    b.gateway.stallsLogins(false);
    assertThat(b.ask(new Command.Login(meta("test")))).isInstanceOf(CommandAnswer.Accepted.class);
    await("b serves").until(b::serves);
  }

  @Test
  void bothNodesSayThatALoginWaitsForATapUntilItComes() throws Exception {
    Semaphore taps = b.gateway.sendsPushes();
    assertThat(a.ask(new Command.Failover(meta("test"), Optional.of(b.id), false)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("both say it").until(() -> says(a, "waits for a tap") && says(b, "waits for a tap"));
    taps.release();
    await("b serves").until(() -> says(a, "Orders pass through node b"));
  }

  private static boolean says(TestNode node, String words) {
    return VerdictText.byGateway(node.loop.status()).values().stream()
        .anyMatch(text -> text.contains(words));
  }

  @Test
  void aStandbyRefusesCommandsAndNamesTheLeader() throws Exception {
    CommandAnswer answer = b.ask(new Command.ResumeTrading(meta("test")));
    assertThat(answer)
        .isInstanceOfSatisfying(
            CommandAnswer.Rejected.class,
            rejected ->
                assertThat(rejected.rejection())
                    .isInstanceOfSatisfying(
                        Rejection.NotLeader.class,
                        notLeader -> assertThat(notLeader.leader()).contains(a.id)));
  }

  @Test
  void afterALogoutNobodyLogsInUntilLoginAndTheLeaderHasNotChanged() throws Exception {
    try (NodeMetrics metrics =
        new NodeMetrics(
            a.loop,
            ImmutableList.of(ClusterScript.SETTINGS),
            ImmutableMap.of(),
            ImmutableMap.of(),
            Path.of("."),
            InstantSource.system())) {
      assertThat(a.ask(new Command.Logout(meta("test"))))
          .isInstanceOf(CommandAnswer.Accepted.class);
      await("a is logged out")
          .until(() ->
              a.cell().phase() == Phase.STANDBY
                  && a.cell().reason().code().equals("LoggedOutByOperator"));
      assertThat(broker.holder()).isEmpty();
      assertThat(a.ask(new Command.Login(meta("test")))).isInstanceOf(CommandAnswer.Accepted.class);
      String serving = "understudy_transitions_total{gateway=\"live\",phase=\"serving\"} 1.0";
      await("a serves").until(() -> metrics.scrape(ScrapeFormat.TEXT).contains(serving));
      assertThat(broker.logins()).isEqualTo(2);
      assertThat(metrics.scrape(ScrapeFormat.TEXT).lines())
          .filteredOn(line -> line.startsWith("understudy_leader_changes_total"))
          .isNotEmpty()
          .allMatch(line -> line.endsWith(" 0.0"));
    }
  }

  @Test
  void aDiscrepancyKeepsTheGateShutUntilItIsAccepted() throws Exception {
    b.expects(ImmutableList.of(new Position("U1", "265598", "STK", new BigDecimal("100"))));
    assertThat(a.ask(new Command.Failover(meta("test"), Optional.of(b.id), false)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("b needs an operator").until(() -> b.cell().phase() == Phase.NEEDS_OPERATOR);
    assertThat(b.relay.isOpen()).isFalse();
    ImmutableList<String> ids =
        b.cell().reconciliation().orElseThrow().discrepancies().stream()
            .map(Discrepancy::id)
            .collect(ImmutableList.toImmutableList());
    assertThat(b.ask(new Command.Reconcile(meta("known"), ids)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("b serves").until(b::serves);
  }

  @Test
  void threeRefusedLoginsLockUntilAnOperatorUnlocks() throws Exception {
    b.gateway.refuses(LoginResult.of(LoginResult.Kind.CREDENTIALS_REFUSED, "wrong password"));
    assertThat(a.ask(new Command.Failover(meta("test"), Optional.of(b.id), false)))
        .isInstanceOf(CommandAnswer.Accepted.class);
    await("b is locked").until(() -> b.cell().phase() == Phase.NEEDS_OPERATOR);
    assertThat(b.ask(new Command.Login(meta("test"))))
        .isInstanceOfSatisfying(
            CommandAnswer.Rejected.class,
            r -> assertThat(r.rejection()).isInstanceOf(Rejection.LoginBudgetSpent.class));
  }

  @Test
  void aStopGivesUpInGoodOrder() throws Exception {
    a.loop.stop();
    await("a has stopped").until(() -> a.end().isPresent());
    assertThat(a.end()).contains(ControlLoop.End.STOPPED);
    await("b serves").until(b::serves);
  }
}
