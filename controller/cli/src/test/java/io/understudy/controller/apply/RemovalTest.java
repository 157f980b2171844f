package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.controller.client.Failure;
import io.understudy.v1.Cluster;
import io.understudy.v1.EngineFolders;
import io.understudy.v1.EngineSnapshot;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Node;
import io.understudy.v1.Phase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The order of a removal from a, while the engine runs on b. {@code ClusterRemoveVerbTest} runs the
 * steps themselves.
 */
final class RemovalTest implements Control {
  private static final EngineSnapshot LAST =
      EngineSnapshot.newBuilder().setEpoch(2).setSequence(9).setLast(true).build();
  private static final String FILE =
      """
      cluster: main
      tunnel: {subnet: 10.77.0.0/24}
      timings: {session-timeout: 12s}
      hosts:
        a: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
        b: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
        c: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
      gateways:
        live: {mode: live, relay-port: 4001, engine: {compose: /opt/t/compose.yaml, state: [/opt/t/state]},
          driver: external, external: {compose: /opt/t/compose.yaml}}
      operators:
        anna: {role: operator, host: a}
      """;
  private static final ImmutableList<String> ALL =
      ImmutableList.of(
          "logout",
          "a place",
          "b stop",
          "c stop",
          "a stop",
          "b uninstall",
          "c uninstall",
          "a uninstall",
          "a start");

  @TempDir private Path top;
  private final Gateway.Builder gateway =
      Gateway.newBuilder().setId("live").putUsedOrderIds(1, 398);
  private final EngineFolders.Builder here = cell("a");
  private final EngineFolders.Builder there = cell("b").setHolder(true);
  private final List<String> steps = new ArrayList<>();
  private String file = FILE;
  private boolean silent;
  private boolean outdated;
  private String failing = "";
  private String places = "";
  private EngineSnapshot arrives = LAST;

  private EngineFolders.Builder cell(String node) {
    return gateway
        .addCellsBuilder()
        .setNode(node)
        .setPhase(Phase.PHASE_STANDBY)
        .getEngineBuilder()
        .setActivity("stopped")
        .getFoldersBuilder()
        .setObserved(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a place", "b stop", "a stop", "c uninstall", "a uninstall", "a start"})
  void itContinuesAfterAFailureOfAnyStep(String step) throws Exception {
    failing = step;
    assertThatThrownBy(() -> remove("a", "b", "c")).hasMessageContaining("continues from here");
    failing = "";
    assertThat(remove("a", "b", "c"))
        .contains("was started on a", "client 1 up to 398", "What remains");
    assertThat(remove("a")).contains("an earlier run has started");
    assertThat(steps).isEqualTo(ALL);
  }

  @Test
  void nothingIsUninstalledWithoutTheLastState() {
    arrives = LAST.toBuilder().setSequence(8).build();
    assertThatThrownBy(() -> remove("a", "b", "c")).hasMessageContaining("nothing was uninstalled");
    assertThat(steps).containsExactly("logout");
  }

  @Test
  void tradingGoesOnIfTheStateCannotCome() {
    here.setFailure("the disk is full");
    assertThatThrownBy(() -> remove("a", "b", "c")).hasMessageContaining("the disk is full");
    here.clearFailure();
    gateway.removeCells(1);
    assertThatThrownBy(() -> remove("a", "c")).hasMessageContaining("does not report on its state");
    assertThat(steps).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOperatorsHaltOrLogoutHoldsEvenIfItComesBetweenTwoRuns(boolean halt) throws Exception {
    failing = "c stop";
    assertThatThrownBy(() -> remove("a", "b", "c")).isInstanceOf(Failure.class);
    gateway.removeCells(1);
    if (halt) {
      gateway.getDirectivesBuilder().setTradingHalted(true);
    } else {
      logOut("by-anna");
    }
    failing = "a uninstall";
    assertThatThrownBy(() -> remove("a", "b", "c")).isInstanceOf(Failure.class);
    failing = "";
    assertThat(remove("a"))
        .contains(
            "Nothing was started", "`cd /opt/t && sudo docker compose up -d --force-recreate`");
    assertThat(steps).endsWith("a uninstall");
  }

  @Test
  void nothingStartsWhileAnotherNodeCouldLogIn() throws Exception {
    assertThat(remove("a", "c")).contains("b could still log in");
    assertThat(steps).endsWith("a uninstall");
    assertThat(remove("a", "b")).contains("was started on a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "web-api",
        "ib-gateway, second-factor: totp",
        "client-portal, second-factor: totp"
      })
  void withTheClustersOwnGatewayTheStateComesAndNothingStarts(String driver) throws Exception {
    file = FILE.replace("external, external: {compose: /opt/t/compose.yaml}", driver);
    assertThat(remove("a", "b", "c")).contains("start a gateway of your own");
    assertThat(steps).isEqualTo(ALL.subList(0, ALL.indexOf("a start")));
  }

  @Test
  void anOldRecordCountsForNothingWhileTheDaemonMayRun() {
    failing = "b stop";
    assertThatThrownBy(() -> remove("a", "b", "c")).hasMessageContaining("continues from here");
    failing = "";
    silent = true;
    assertThatThrownBy(() -> remove("a", "b", "c")).hasMessageContaining("cannot be brought here");
  }

  @Test
  void anOutdatedFolderIsRefused() throws IOException {
    file = FILE.replace(", state: [/opt/t/state]", "");
    assertThatThrownBy(() -> remove("a")).hasMessageContaining("put engine.state back");
    outdated = true;
    Files.writeString(
        Files.createDirectories(top.resolve("a/files/etc/understudy")).resolve("revisions"),
        "older");
    assertThatThrownBy(() -> remove("a")).hasMessageContaining("this folder lacks");
    assertThat(steps).isEmpty();
  }

  @Test
  void aLastCopyOfAnEarlierEpochIsNotTheNewestState() {
    arrives = LAST.toBuilder().setEpoch(1).setSequence(20).build();
    assertThatThrownBy(() -> remove("a", "b", "c")).hasMessageContaining("nothing was uninstalled");
    assertThat(steps).containsExactly("logout");
  }

  @Test
  void anEngineThatWasTakenDownIsNotStarted() throws Exception {
    gateway.setEngineTakenDown(true);
    assertThat(remove("a", "b", "c"))
        .contains("Nothing was started, because the engine of live was taken down");
    assertThat(steps).endsWith("a uninstall");
  }

  @Test
  void anEngineThatWaitsForAnotherReasonIsStarted() throws Exception {
    gateway.getCellsBuilder(1).getEngineBuilder().setCondition("needs_operator");
    assertThat(remove("a", "b", "c")).contains("Your project was started");
  }

  @Test
  void nothingStartsDuringAPause() throws Exception {
    gateway.getDirectivesBuilder().setPaused(true);
    assertThat(remove("a", "b", "c")).contains("Nothing was started, because live is paused");
    assertThat(steps).endsWith("a uninstall");
  }

  @Test
  void thePlanWarnsIfAnotherVersionWouldStart() throws Exception {
    gateway
        .getVerdictBuilder()
        .addAdviceBuilder()
        .setCode("ProjectDiffers")
        .setSentence("a has an older one");
    assertThat(removal("a", "b", "c").plan(top).getLast()).contains("version of a", "an older one");
  }

  @Test
  void thePlanNamesTheOrderIdsAlsoWhenItContinues() throws Exception {
    assertThat(removal("a", "b", "c").plan(top)).anyMatch(line -> line.contains("1 up to 398"));
    failing = "b uninstall";
    assertThatThrownBy(() -> remove("a", "b", "c")).hasMessageContaining("continues from here");
    assertThat(removal("a", "b", "c").plan(top)).anyMatch(line -> line.contains("1 up to 398"));
  }

  @Test
  void thePlanNamesOnlyDataThatAnotherNodeKeeps() throws Exception {
    // The node names no state, but what engine.local names within it.
    places =
        """
        Data\t/opt/t/state/cache
        Data\t/opt/t/state-old
        Data\t/var/lib/docker/volumes/t_ledger/_data
        Data\t/var/lib/docker/volumes/t_ledger/_data
        Data\ta volume without a name at /data
        """;

    assertThat(removal("a", "b", "c").plan(top))
        .filteredOn(line -> line.startsWith("Warning"))
        .map(line -> line.replaceFirst(", which.*", ""))
        .containsExactly(
            "Warning: b keeps its data in /opt/t/state/cache",
            "Warning: b keeps its data in /opt/t/state-old",
            "Warning: b keeps its data in t_ledger",
            "Warning: b keeps its data in a volume without a name at /data");
  }

  /** These are lines as version 0.2.0 wrote them, except for the last one. */
  @ParameterizedTest
  @CsvSource({
    "stopped a, Your project was started on a, true",
    "held trading on live is halted, 'because trading on live is halted. When it shall', false",
    "held your containers were never stopped, because your containers were never stopped., false",
    "held an earlier run has started your project, an earlier run has started your project., false",
    "frozen a, had a line that this version does not know, false"
  })
  void itContinuesTheRecordOfAnotherVersion(String line, String report, boolean starts)
      throws Exception {
    String record =
        """
        settled 2 true
        note Order ids of live: client 1 up to 12.
        local a
        stopped b
        stopped c
        stopped a
        removed b
        """;
    Files.writeString(top.resolve("cluster.yaml.removal"), record + line + "\n");
    steps.add("a stop");

    assertThat(remove("a", "c")).contains(report, "client 1 up to 12.");

    assertThat(steps).startsWith("a stop", "c uninstall", "a uninstall").hasSize(starts ? 4 : 3);
    assertThat(top.resolve("cluster.yaml.removal")).content().startsWith(record);
  }

  private Removal removal(String... reached) throws Exception {
    return new Removal(
        ClusterFileEditor.check(file, ""),
        "a",
        Maps.toMap(List.of(reached), Played::new),
        new RemovalRecord(top.resolve("cluster.yaml")),
        this,
        _ -> {});
  }

  private String remove(String... reached) throws Exception {
    Removal removal = removal(reached);
    assertThat(removal.plan(top)).isNotEmpty();
    removal.settle((_, id) -> logOut(id), _ -> {});
    return String.join("\n", removal.uninstall());
  }

  private void logOut(String requestId) {
    steps.add("logout");
    gateway.getDirectivesBuilder().setLoggedOut(true);
    gateway.getCellsBuilder(0).getComplianceBuilder().addKnown(requestId);
    there.setOffer(LAST);
    here.setCopy(arrives);
  }

  private final class Played implements Shell {
    private final String host;

    Played(String host) {
      this.host = host;
    }

    @Override
    public Reply run(String script, Duration limit, Input input, Consumer<String> lines) {
      Optional<String> step =
          Stream.of("place", "stop", "uninstall", "start")
              .filter(verb -> script.contains("/remove.sh " + verb + " "))
              .findFirst()
              .map(word -> host + " " + word);
      if (script.contains("/remove.sh places ")) {
        return new Reply(0, places);
      }
      if (script.contains("revisions") && outdated) {
        return new Reply(0, "newer");
      }
      if (step.equals(Optional.of(failing))
          || script.matches(".*(unadopted|revisions|host.json).*")
          || (script.contains("is-enabled") && !steps.contains("a stop"))) {
        return new Reply(1, "no");
      }
      step.ifPresent(steps::add);
      if (step.equals(Optional.of("a place"))) {
        here.setLive(LAST);
      }
      return new Reply(0, "");
    }

    @Override
    public Reply copy(String script, Input input, OutputStream output) {
      throw new AssertionError("a removal copies no project");
    }

    @Override
    public void close() {}
  }

  @Override
  public Cluster status() {
    if (silent || steps.contains("a stop")) {
      throw Failure.usage("No node answers.");
    }
    return Cluster.newBuilder().addGateways(gateway).addNodes(Node.newBuilder().setId("b")).build();
  }

  @Override
  public Optional<Cluster> statusOn(String node) {
    return Optional.of(status());
  }

  @Override
  public List<HistoryEntry> history(String id) {
    return List.of();
  }

  @Override
  public void recordDeployment(String id, String sentence) {}

  @Override
  public boolean switchOver(String id, String to) {
    throw new AssertionError("that would cost a login");
  }
}
