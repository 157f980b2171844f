package io.understudy.controller.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.settings.ConfigException;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Engine;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Phase;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With three played nodes. The owner deploys from a, while b leads. */
final class ProjectDeployTest implements Control {
  private final List<String> steps = new CopyOnWriteArrayList<>();
  private final List<String> history = new ArrayList<>();
  private final List<String> told = new ArrayList<>();
  private final Engine.Builder engine =
      Engine.newBuilder().setCondition("running").setHealth("healthy");
  private final Gateway.Builder gateway = Gateway.newBuilder().setId("live").setLeader("b");
  @TempDir private Path top;
  private String plan = "Scope\tyes\nReplace\t./.env\n";
  private List<String> job = List.of();
  private String jobResult = "Ran\tmigrate\n";
  private Duration waited = Duration.ZERO;
  private String failingStep = "";
  private Runnable meanwhile = () -> {};

  private String deploy(String... others)
      throws IOException, ConfigException, InterruptedException {
    Path file =
        Files.writeString(
            top.resolve("cluster.yaml"),
            """
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            hosts:
              a: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
              b: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
              c: {role: standby, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
            gateways:
              live: {driver: client-portal, mode: live, second-factor: totp, relay-port: 4001,
                engine: {compose: /opt/t/compose.yaml, state: []}}
            operators:
              anna: {role: operator, host: a}
            """);
    ProjectSync sync =
        new ProjectSync(
            ClusterFile.load(file),
            host("a"),
            Stream.of(others).map(this::host).toList(),
            this,
            Choices.NONE);
    return new ProjectDeploy(sync, this, job)
        .carryOut(
            told::add,
            time -> {
              waited = waited.plus(time);
              meanwhile.run();
            },
            Duration.ofMinutes(1));
  }

  private SyncHost host(String id) {
    return new SyncHost(id, new Played(id), "agent", "");
  }

  @Test
  void theLeaderGetsItLastAndEachNodeIsToldWhatStaysStopped() throws Exception {
    engine.addStopped("web");

    assertThat(deploy("b", "c")).contains("the new version trades", "web stays stopped");

    assertThat(steps)
        .containsSubsequence(
            "c place", "b place running", "a up 'web'", "b up 'web'", "c up 'web'");
    assertThat(waited).isEqualTo(Duration.ofSeconds(10));
    assertThat(told).anyMatch(line -> line.contains("on b, /srv/ticks (bot) has too many files"));
  }

  @Test
  void aVersionThatCrashesAfterItsStartDoesNotTrade() {
    meanwhile = () -> engine.setFailingService(waited.toSeconds() > 6 ? "trader has ended" : "");

    assertThatThrownBy(() -> deploy("b", "c"))
        .hasMessageContaining("does not trade yet: a service on b is failing")
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.DEGRADED));
    assertThat(waited).isEqualTo(Duration.ofMinutes(1));
    assertThat(steps).doesNotContain("b approve");
  }

  @Test
  void aJobRunsOnceOnTheLeaderBeforeAnythingStartsAndTheHistoryHasTheOutcome() throws Exception {
    job = List.of("migrate", "up");

    assertThat(deploy("b", "c")).contains("the new version trades", "version 3f9c2ab");

    assertThat(steps)
        .containsSubsequence(
            "a record", "b place running", "b run 'migrate' 'up'", "b up", "b approve")
        .doesNotContain("c run 'migrate' 'up'");
    assertThat(history).hasSize(2).first().isEqualTo("began to deploy version 3f9c2ab");
    assertThat(history.getLast()).startsWith("deployed version 3f9c2ab: it trades");
  }

  @Test
  void aJobThatFailsOrCannotRunStartsNothing() {
    job = List.of("migrate", "up");
    jobResult = "Failed\tstatus 1: password=hunter2\nRunning\ttrader\nRunning\tdb\n";
    assertThatThrownBy(() -> deploy("b", "c"))
        .hasMessageContainingAll("migrate has failed on b", "still run as before: db, trader");
    assertThat(history.getLast()).startsWith("failed to deploy version").doesNotContain("hunter2");

    jobResult = "";
    assertThatThrownBy(() -> deploy("b", "c")).hasMessageContaining("migrate could not run");
    job = List.of("typo");
    assertThatThrownBy(() -> deploy("b", "c")).hasMessageContaining("No host was changed");
    assertThat(steps).noneMatch(step -> step.matches(". up.*"));
  }

  @Test
  void theDigestsAreRenewedAfterTheStartAndBeforeTheApproval() throws Exception {
    assertThat(deploy("b", "c")).contains("the new version trades");

    assertThat(steps).containsSubsequence("c up", "b report", "b approve");
  }

  @Test
  void aReportThatFailsReachesTheHistoryAndApprovesNothing() {
    failingStep = "c report";

    assertThatThrownBy(() -> deploy("b", "c")).hasMessage("On c, no space.");

    assertThat(history.getLast()).startsWith("failed to deploy version");
    assertThat(steps).noneMatch(step -> step.endsWith("approve"));
  }

  @Test
  void aReportThatFailsDoesNotHideAFailedJob() {
    failingStep = "c report";
    job = List.of("migrate", "up");
    jobResult = "Failed\tstatus 1\n";
    assertThatThrownBy(() -> deploy("b", "c")).hasMessageContaining("migrate has failed on b");
    assertThat(told).contains("Warning: On c, no space.");
  }

  @Test
  void aStartThatFailsStillRenewsTheDigests() {
    failingStep = "b up";

    assertThatThrownBy(() -> deploy("b", "c")).hasMessage("On b, no space.");

    assertThat(steps).contains("a report", "b report", "c report");
  }

  @Test
  void withoutAHealthCheckAVersionHasOnlyStarted() throws Exception {
    engine.setHealth("unchecked");

    assertThat(deploy("b", "c"))
        .startsWith("Done: the new version has started")
        .contains("no program is connected");
  }

  @Test
  void aDownStays() {
    gateway.setEngineTakenDown(true);

    assertThatThrownBy(() -> deploy("b", "c")).hasMessageContaining("your `down` stays");
    assertThat(steps).contains("b place running").noneMatch(step -> step.contains(" up"));
  }

  @Test
  void nothingIsChangedIfTheLeaderCouldNotGetTheVersion() {
    assertThatThrownBy(() -> deploy("c")).hasMessageContaining("b leads, so do not skip it");
    plan += "Foreign\ttrader\n";
    assertThatThrownBy(() -> deploy("b", "c")).hasMessageContaining("another processor");

    assertThat(steps).allMatch(step -> step.matches(". (describe|plan)"));
  }

  @Override
  public Cluster status() {
    Cell.Builder leader =
        Cell.newBuilder().setNode("b").setPhase(Phase.PHASE_SERVING).setGateOpen(true);
    return Cluster.newBuilder()
        .addGateways(gateway.clone().addCells(leader.setEngine(engine)))
        .build();
  }

  @Override
  public Optional<Cluster> statusOn(String node) {
    return Optional.empty();
  }

  @Override
  public List<HistoryEntry> history(String id) {
    return List.of();
  }

  @Override
  public void recordDeployment(String id, String sentence) {
    history.add(sentence);
  }

  @Override
  public boolean switchOver(String id, String to) {
    throw new AssertionError("that would cost a login");
  }

  private final class Played implements Shell {
    private final String host;

    Played(String host) {
      this.host = host;
    }

    @Override
    public Reply run(String script, Duration limit, Input input, Consumer<String> lines) {
      assertThat(script).endsWith("'places'");
      return new Reply(0, "");
    }

    @Override
    public Reply copy(String script, Input input, OutputStream output) {
      String step = script.replaceFirst("(?s).* live sync ", "").strip();
      steps.add(host + " " + step);
      Map<String, String> answers =
          Map.of(
              "describe",
              "version\t3f9c2ab\nservice\tmigrate\nfile\t./.env\n",
              "plan",
              plan,
              "up 'web'",
              host.equals("b") ? "Unlisted\t/srv/ticks (bot)\n" : "",
              "run 'migrate' 'up'",
              host.equals("b") ? jobResult : "");
      try {
        output.write(answers.getOrDefault(step, "").getBytes(UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return failingStep.equals(host + " " + step) ? new Reply(1, "no space") : new Reply(0, "");
    }

    @Override
    public void close() {}
  }
}
