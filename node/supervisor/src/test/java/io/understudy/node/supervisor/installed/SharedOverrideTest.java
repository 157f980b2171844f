package io.understudy.node.supervisor.installed;

import static io.understudy.node.supervisor.played.PlayedCompose.GATEWAY;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.played.AgentUnit;
import io.understudy.node.supervisor.played.PlayedContainer;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/** The override that the owner's plain Compose reads too, and how it is attached to the project. */
@SystemTier
final class SharedOverrideTest extends AgentOnPlayedHost {
  private static final String UNIT = "understudy-override-live.service";
  private static final String OWN_ENV = "PASSWORD=hunter2\n";

  private Path inProject(String name) {
    return host.path("/opt/engine/" + name);
  }

  private Path link() {
    return inProject("compose.override.yaml");
  }

  private Path shared() {
    return host.path("/var/lib/understudy-compose/live/override.yaml");
  }

  private AgentUnit connect() throws IOException {
    install(SHARED_PROJECT);
    host.runLines(UNIT, "ExecStart");
    return host.connect(ENGINE_AGENT);
  }

  private AgentUnit lead() throws IOException {
    AgentUnit control = connect();
    assertThat(control.ask("start 7 clean")).isEqualTo("ok");
    control.awaitLook("running");
    return control;
  }

  /** Compose then takes no link. */
  private Path writeOwnersOverrideAndEnv() throws IOException {
    Files.writeString(inProject("compose.override.yml"), "services: {}\n");
    return Files.writeString(inProject(".env"), OWN_ENV);
  }

  private String markedLine() {
    return "COMPOSE_FILE=compose.yaml:compose.override.yml:" + shared() + "\n";
  }

  private void detach(AgentUnit control) throws IOException {
    control.disconnect();
    control.awaitEnd();
    host.runLines(UNIT, "ExecStop");
  }

  @IndependentTest
  void aLinkLeadsToOneOverrideForBothAndReturnsUntilTheUnitStops() throws IOException {
    AgentUnit control = lead();
    assertOverrideIs("shared");
    assertThat(Files.readSymbolicLink(link())).isEqualTo(shared());

    Files.delete(link());
    await("the link's return").until(() -> Files.isSymbolicLink(link()));

    detach(control);
    assertThat(inProject("").toFile().list()).containsExactly("compose.yaml");
  }

  @IndependentTest
  void aLineInEnvFollowsTheOwnersOverrideAndReturnsUntilTheUnitStops() throws IOException {
    Path env = writeOwnersOverrideAndEnv();
    AgentUnit control = lead();
    assertOverrideIs("shared");
    assertThat(Files.readString(env)).isEqualTo(OWN_ENV + markedLine());
    assertThat(link()).doesNotExist();

    Files.writeString(env, "PASSWORD=hunter3\n");
    await("the line's return")
        .until(() -> Files.readString(env).equals("PASSWORD=hunter3\n" + markedLine()));

    detach(control);
    assertThat(Files.readString(env)).isEqualTo("PASSWORD=hunter3\n");
  }

  @IndependentTest
  void aLineWithWholePathsIsRewritten() throws IOException {
    Path env = writeOwnersOverrideAndEnv();
    String installed =
        "COMPOSE_FILE=%s:%s:%s\n"
            .formatted(inProject("compose.yaml"), inProject("compose.override.yml"), shared());
    Files.writeString(env, OWN_ENV + installed);

    assertThat(connect().ask("lead no")).isEqualTo("ok");

    await("the relative names").until(() -> Files.readString(env).equals(OWN_ENV + markedLine()));
  }

  @IndependentTest
  void besideTheLineOnlyANodeThatMayNotStartHasALinkForSubfolders() throws IOException {
    Files.writeString(link(), "services: {}\n");
    Path standby = inProject("compose.override.yml");
    AgentUnit control = connect();

    assertThat(control.ask("lead no")).isEqualTo("ok");
    await("the standby's link").until(() -> Files.isSymbolicLink(standby));
    assertThat(standby).content().contains("only-the-leader-may-start-this");

    assertThat(control.ask("lead yes")).isEqualTo("ok");
    await("its removal").until(() -> !Files.isSymbolicLink(standby));

    control.disconnect();
    control.awaitEnd();
    await("its return without a daemon").until(() -> Files.isSymbolicLink(standby));

    host.runLines(UNIT, "ExecStop");
    assertThat(inProject("").toFile().list())
        .containsExactlyInAnyOrder("compose.yaml", "compose.override.yaml");
  }

  @IndependentTest
  void aLeaderThatHasCrashedHasThatLinkAfterItsBoot() throws IOException {
    Files.writeString(link(), "services: {}\n");
    Path standby = inProject("compose.override.yml");
    assertThat(connect().ask("lead yes")).isEqualTo("ok");
    await("the spare link")
        .until(() -> Files.isSymbolicLink(shared().resolveSibling(standby.getFileName())));
    assertThat(standby).doesNotExist();

    // Another folder stands in, because this agent still leads and would remove the link.
    host.run("mkdir booted && ln -sfn ../../../../booted " + shared().resolveSibling("project"));
    host.runLines(UNIT, "ExecStart");

    assertThat(host.path("/booted/compose.override.yml"))
        .isSymbolicLink()
        .content()
        .contains("only-the-leader-may-start-this");
  }

  @IndependentTest
  void aSingleNodeHasNoSuchLink() throws IOException {
    Files.writeString(link(), "services: {}\n");
    Path standby = inProject("compose.override.yml");
    assertThat(connect().ask("lead no")).isEqualTo("ok");
    await("the standby's link").until(() -> Files.isSymbolicLink(standby));

    host.run("sed -i 's/^peers=.*/peers=()/' etc/understudy/engine-live.conf");

    await("its removal").until(() -> !Files.isSymbolicLink(standby));
  }

  @IndependentTest
  void nothingIsWrittenThroughALinkInGitsFolder() throws IOException {
    Path other = Files.writeString(host.path("/other"), "kept\n");
    host.run("git init -q opt && ln -sf ../../../other opt/.git/info/exclude");

    var _ = lead();

    assertThat(link()).isSymbolicLink();
    assertThat(other).hasContent("kept");
  }

  @IndependentTest
  void gitIgnoresTheLinkButNotAnOverrideThatTheOwnerPutsInItsPlace() throws IOException {
    String status = "git -C opt status --porcelain -uall engine/compose.override.yaml >status";
    host.run("git init -q opt && printf '*.log' >opt/.git/info/exclude");
    AgentUnit control = lead();

    host.run(status);
    assertThat(link()).isSymbolicLink();
    assertThat(host.path("/status")).isEmptyFile();

    Files.move(
        Files.writeString(host.path("/own"), "services: {}\n"),
        link(),
        StandardCopyOption.ATOMIC_MOVE);
    await("git's sight of the owner's file")
        .untilAsserted(() -> {
          host.run(status);
          assertThat(host.path("/status")).isNotEmptyFile();
        });

    detach(control);
    assertThat(Files.readString(host.path("/opt/.git/info/exclude"))).isEqualTo("*.log");
  }

  @IndependentTest
  void theOwnersScriptsStillLoadEnv() throws IOException {
    Path env = writeOwnersOverrideAndEnv();
    var _ = lead();

    for (String loading :
        List.of("export $(grep -v '^#' $ENV | xargs)", "export $(cat $ENV)", "set -a; . $ENV")) {
      host.run(
          "set -e; ENV=%s; %s; echo COMPOSE_FILE=$(printenv COMPOSE_FILE) >loaded"
              .formatted(env, loading));

      assertThat(host.path("/loaded")).as(loading).content().isEqualTo(markedLine());
    }
  }

  @IndependentTest
  void aLineThatTheOwnerHasExtendedLosesOnlyTheOverride() throws IOException {
    Path env = writeOwnersOverrideAndEnv();
    AgentUnit control = lead();
    control.disconnect();
    control.awaitEnd();
    String withVariables =
        "COMPOSE_FILE=\"${COMPOSE_FILE}${COMPOSE_PATH_SEPARATOR:-:}" + shared() + ":b.yaml\"\n";
    String extended = OWN_ENV + markedLine().strip() + ":gpu.yaml\n" + withVariables;
    Files.writeString(env, extended + markedLine());

    host.runLines(UNIT, "ExecStop");

    assertThat(Files.readString(env)).isEqualTo(extended.replace(shared() + ":", ""));
  }

  @IndependentTest
  void anEnvThatTheNodeHasMadeGoesWithItsLine() throws IOException {
    Path env = writeOwnersOverrideAndEnv();
    Files.delete(env);
    AgentUnit control = lead();
    assertThat(Files.readString(env)).isEqualTo(markedLine());

    detach(control);

    assertThat(env).doesNotExist();
  }

  @IndependentTest
  void anEnvThatGitTracksIsNotChanged() throws IOException {
    Path env = writeOwnersOverrideAndEnv();
    host.run("git init -q opt/engine && git -C opt/engine add -f .env");

    var _ = lead();

    assertThat(Files.readString(env)).isEqualTo(OWN_ENV);
    assertThat(link()).doesNotExist();
    assertThat(host.compose.override())
        .contains("run-by-understudy")
        .doesNotContain("only-the-leader");
  }

  @IndependentTest
  void theOwnersUpChangesNothingOnTheLeaderAndStartsNothingOnAStandby() throws IOException {
    AgentUnit control = lead();
    PlayedContainer trader = host.docker.container(TRADER);

    host.compose.upByHand(DATABASE, TRADER);
    assertThat(host.docker.container(TRADER)).isSameAs(trader);

    assertThat(control.ask("stop")).isEqualTo("ok");
    host.compose.upByHand(DATABASE, TRADER, GATEWAY);
    assertThat(host.docker.running()).isEmpty();

    assertThat(control.ask("lead yes")).isEqualTo("ok");
    host.compose.upByHand(TRADER, GATEWAY);
    assertThat(host.docker.running()).as("each agent has its own permit").containsExactly(TRADER);

    host.docker.stopByHand(TRADER);
    control.disconnect();
    control.awaitEnd();
    host.compose.upByHand(TRADER);
    assertThat(host.docker.running()).as("without a daemon").isEmpty();
  }

  @IndependentTest
  void aContainerThatItsOwnerHasMadeThroughALinkToTheFolderIsWatchedAndStopped()
      throws IOException {
    AgentUnit control = lead();
    Path elsewhere = Files.createSymbolicLink(host.path("/engine"), inProject(""));
    host.compose.edit(project -> project.withObject("/services/trader").put("image", "newer"));

    host.compose.upByHandIn(elsewhere, TRADER);
    host.docker.flushEvents();
    control.awaitLook("running");

    host.compose.edit(project -> project.withObject("/services").remove(TRADER));
    assertThat(control.ask("stop")).isEqualTo("ok");
    assertThat(host.docker.running()).isEmpty();
  }

  @IndependentTest
  void aContainerThatACopyWithTheSameProjectNameHasMadeIsReplaced() throws IOException {
    AgentUnit control = lead();
    host.run("cp -a opt/engine engine");
    var _ = host.compose.takeUps();
    host.compose.edit(project -> project.withObject("/services/trader").put("image", "paper"));

    host.compose.upByHandIn(host.path("/engine"), TRADER);
    PlayedContainer ofCopy = host.docker.container(TRADER);
    host.docker.flushEvents();

    await("its replacement")
        .until(() ->
            control.look().equals("running") && !host.docker.container(TRADER).equals(ofCopy));
    assertThat(host.compose.takeUps()).containsExactly("up --force-recreate --no-deps trader");
  }

  @IndependentTest
  void aJobOfSuchACopyIsKilledAndThatOfTheOwnerRunsOn() throws IOException {
    AgentUnit control = lead();
    host.run("cp -a opt/engine engine");
    PlayedContainer trader = host.docker.container(TRADER);

    PlayedContainer own = host.compose.runByHandIn(inProject(""), TRADER);
    PlayedContainer ofCopy = host.compose.runByHandIn(host.path("/engine"), TRADER);
    host.docker.flushEvents();

    await("its end").until(() -> control.look().equals("running") && !ofCopy.runs());
    control.awaitLook("running");
    assertThat(List.of(trader, own)).allMatch(each -> each.runs() && each.starts() == 1);
  }

  @IndependentTest
  void nothingIsAttachedBeforeTheFirstLogin() throws IOException {
    Path marker = host.markUnadopted();
    assertThat(connect().ask("lead yes")).isEqualTo("ok");

    await("longer than the agent waits between two checks")
        .during(Duration.ofSeconds(6))
        .pollInterval(Duration.ofMillis(200))
        .untilAsserted(
            () -> assertThat(inProject("").toFile().list()).containsExactly("compose.yaml"));

    Files.delete(marker);
    await("the link").until(() -> Files.isSymbolicLink(link()));
  }

  @IndependentTest
  void dockerStartsNothingOnceTheDaemonThatSaidItLeadsIsGone() throws IOException {
    AgentUnit watch = connect();
    AgentUnit lead = host.connect(ENGINE_AGENT);
    assertThat(lead.ask("lead yes")).isEqualTo("ok");
    await("the link").until(() -> Files.isSymbolicLink(link()));

    lead.disconnect();
    lead.awaitEnd();
    host.compose.upByHand(TRADER);
    assertThat(host.docker.running()).isEmpty();
    assertThat(watch.look()).startsWith("stopped");
  }
}
