package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.understudy.controller.apply.Rules.Server;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Custody;
import io.understudy.v1.Directives;
import io.understudy.v1.Engine;
import io.understudy.v1.EngineFolders;
import io.understudy.v1.Gateway;
import io.understudy.v1.Node;
import io.understudy.v1.Phase;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RulesTest {
  /** Node b leads, and its engine waits on empty folders; a has these. */
  private static Gateway.Builder waitingBeside(EngineFolders.Builder folders) {
    Engine.Builder waiting = Engine.newBuilder().setCondition("needs_operator").setSentence("why");
    waiting.getFoldersBuilder().setObserved(true).setLiveEmpty(true);
    return Gateway.newBuilder()
        .setId("live")
        .setLeader("b")
        .addCells(
            Cell.newBuilder()
                .setNode("a")
                .setReady(true)
                .setEngine(Engine.newBuilder().setFolders(folders)))
        .addCells(Cell.newBuilder().setNode("b").setEngine(waiting));
  }

  @Test
  void aNewEngineGoesToItsStateAndOneThatHasRunIsNotMoved() {
    EngineFolders.Builder files = EngineFolders.newBuilder().setObserved(true);
    Gateway.Builder gateway = waitingBeside(files);
    assertThat(Rules.engineRuns(gateway.build())).isEqualTo(new Rules.Switch("live", "a"));
    assertThat(Rules.engineRuns(waitingBeside(files.setHolder(true)).build()))
        .isInstanceOf(Rules.Wait.class);
    assertThat(Rules.engineRuns(waitingBeside(files.clear()).build()))
        .isInstanceOf(Rules.Wait.class);

    gateway.getCellsBuilder(1).getEngineBuilder().setCondition("running").setHealth("unhealthy");
    assertThat(Rules.engineRuns(gateway.build())).isInstanceOf(Rules.Wait.class);
    gateway.getCellsBuilder(1).getEngineBuilder().setHealth("healthy");
    assertThat(Rules.engineRuns(gateway.build())).isInstanceOf(Rules.Go.class);
  }

  @Test
  void theFirstStateRestartsOnlyTheEngineAndIsAwaited() {
    String file = "/etc/understudy/understudyd.yaml";
    Survey survey = Survey.of(false, "@Differs Answers %s\tdiffers: file %1$s".formatted(file));
    assertThat(Rules.describe("a", survey, true, 2, ledByA("serving+engine")))
        .endsWith("also the engine, without a login");
    assertThat(Rules.describe("b", survey, true, 2, ledByA("serving+engine")))
        .endsWith("older files");

    Gateway.Builder gateway = waitingBeside(EngineFolders.newBuilder());
    gateway.getCellsBuilder(1).getEngineBuilder().clearFolders();
    assertThat(Rules.stateKnown(gateway.build())).isInstanceOf(Rules.Wait.class);
    gateway.getCellsBuilder(1).getEngineBuilder().setFolders(EngineFolders.getDefaultInstance());
    assertThat(Rules.stateKnown(gateway.build())).isInstanceOf(Rules.Go.class);
  }

  @Test
  void aSwitchoverMayEndWithoutTheEngineOnlyIfTheFormerLeaderDoesNotKnowItsState() {
    Gateway.Builder gateway = waitingBeside(EngineFolders.newBuilder());
    Rules.Switch done = new Rules.Switch("live", "b");
    assertThat(Rules.awaitsRestartOf("a", done, Cluster.newBuilder().addGateways(gateway).build()))
        .isFalse();

    gateway.getCellsBuilder(0).clearEngine();
    assertThat(Rules.awaitsRestartOf("a", done, Cluster.newBuilder().addGateways(gateway).build()))
        .isTrue();
  }

  /** A gateway for each state, which a has in custody; b is the other node. */
  private static Cluster ledByA(String states) {
    Cluster.Builder cluster = Cluster.newBuilder().setStale(states.equals("stale"));
    for (String state : Splitter.on('+').split(states)) {
      Cell.Builder a = Cell.newBuilder().setNode("a").setPhase(Phase.PHASE_SERVING);
      Gateway.Builder gateway =
          Gateway.newBuilder()
              .setId("g" + cluster.getGatewaysCount())
              .setLeader("a")
              .setCustody(Custody.newBuilder().setNode("a"));
      Directives.Builder directives = gateway.getDirectivesBuilder();
      directives.setPaused(state.startsWith("paused"));
      switch (state) {
        case "halted" -> directives.setTradingHalted(true);
        case "logged out" -> directives.setLoggedOut(true);
        case "switching" -> directives.setSwitchoverTo("b");
        case "stuck" -> a.setPhase(Phase.PHASE_NEEDS_OPERATOR);
        case "refusing" -> a.setRefusesOrders(true);
        case "paused without a login" -> a.setPhase(Phase.PHASE_STANDBY);
        case "engine" -> a.setEngine(Engine.getDefaultInstance());
        case "alone" -> gateway.clearLeader();
        case "led by b" -> gateway.setLeader("b").setCustody(Custody.newBuilder().setNode("b"));
        case "removed" -> gateway.setId("removed");
        default -> {}
      }
      cluster.addGateways(
          gateway
              .addCells(a)
              .addCells(Cell.newBuilder().setNode("b").setReady(!state.equals("unready"))));
    }
    return cluster.build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a | 2 | serving                | Switch[gateway=g0, to=b]
          b | 2 | serving                | Go
          a | 1 | unready                | Go
          a | 2 | unready                | Wait
          b | 2 | stale                  | Wait
          b | 2 | switching              | Wait
          a | 2 | alone                  | Wait
          a | 2 | stuck                  | Go
          a | 2 | refusing               | Go
          a | 2 | engine                 | Switch
          a | 2 | halted                 | Switch
          a | 2 | logged out             | Go
          a | 2 | paused                 | Stop
          a | 1 | paused                 | Stop
          b | 2 | paused                 | Go
          a | 2 | paused without a login | Go
          a | 2 | removed                | Go
          a | 2 | led by b+serving       | Switch[gateway=g1, to=b]
          a | 2 | led by b+logged out    | Go
          a | 2 | serving+unready        | Wait
          a | 2 | serving+paused         | Stop
          """)
  void aDaemonRestartsWhenItLeadsNothing(String host, int nodes, String states, String verdict) {
    assertThat(Rules.daemonRestart(host, nodes, Set.of("g0", "g1"), ledByA(states)))
        .asString()
        .startsWith(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/wireguard/wg0.conf,2,serving,older files",
    "/etc/understudy/understudyd.yaml,1,serving,until it has logged in again",
    "/etc/understudy/understudyd.yaml,2,logged out,also the daemon",
    "/etc/understudy/engine-g1.conf,2,serving+engine,g1 over with its engine: no order passes during that login"
  })
  void thePlanSaysWhenNoOrderPasses(String file, int nodes, String states, String end) {
    Survey survey = Survey.of(false, "@Differs File " + file + "\tdiffers: file " + file);

    assertThat(Rules.describe("a", survey, true, nodes, ledByA(states))).endsWith(end);
  }

  @ParameterizedTest
  @CsvSource({
    "SERVES,SERVES,SERVES,Go", "SERVES,SERVES,SILENT,Wait", "SERVES,SERVES,WAITS,Wait",
    "SERVES,WAITS,WAITS,Go", "SERVES,WAITS,SILENT,Wait", "SILENT,SILENT,SILENT,Wait"
  })
  void aServerRestartsWhenTheQuorumStays(Server a, Server b, Server c, String verdict) {
    assertThat(Rules.serverRestart("a", Map.of("a", a, "b", b, "c", c)).getClass().getSimpleName())
        .isEqualTo(verdict);
  }

  @Test
  void newHostsComeFirstAndTheLeaderLast() {
    Survey changed = Survey.of(false, "@Differs File x\tdiffers: file x");
    Map<String, Survey> hosts =
        Map.of(
            "a",
            changed,
            "b",
            changed,
            "c",
            Survey.of(true, "@Differs File x\tdiffers: file x"),
            "d",
            Survey.of(false, ""));

    assertThat(Rules.order(new TreeMap<>(hosts), ledByA("serving"))).containsExactly("c", "b", "a");
  }

  @ParameterizedTest
  @CsvSource({
    "0.1.0-SNAPSHOT,                true,  true",
    "0.3.0+20270104120000.d86625f9, true,  true",
    "0.4.0~20270105120000.0a1b2c3d, true,  true",
    "0.4.0,                         true,  false",
    "0.4.0+maven,                   true,  false",
    "0.5.0~20270106120000.0a1b2c3d, true,  false",
    "0.10.0,                        true,  false",
    "development,                   true,  false",
    "0.3.0,                         false, false",
  })
  void onlyADaemonThatRunsAVersionBefore040IsTooOld(String version, boolean runs, boolean old) {
    Node.Builder node = Node.newBuilder().setId("a").setRegistered(runs).setVersion(version);

    assertThat(Rules.tooOld(Cluster.newBuilder().addNodes(node).build()).isPresent())
        .isEqualTo(old);
  }
}
