package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Driver;
import io.understudy.testing.SystemTier;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Directives;
import io.understudy.v1.Engine;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Node;
import io.understudy.v1.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The growth of a, through a fake ssh that moves each host's paths into a folder. Its sudo wants a
 * password, and its install.sh only records what it is asked to do.
 */
@SystemTier
final class RolloutTest implements Control {
  private static final String PASSWORD = "password of sudo";
  private static final String SECRET = "password-at-ibkr";

  private static final String SSH =
      """
      export TOP=${0%/bin/ssh} HOST=$1; export ROOT=$TOP/$HOST PATH=$TOP/bin:$PATH
      line=$2; echo "$line" >>"$TOP/arguments"
      for path in /run/understudy /var/cache/understudy /etc/understudy; do line=${line//$path/$ROOT$path}; done
      line=${line//files$ROOT/files}
      exec sh -c "${line//=\\/etc/=$ROOT/etc}"
      """;
  private static final String SUDO =
      """
      [ "$2" = -S ] && read -r typed && [ "$typed" = '%s' ] || { echo 'Sorry, try again.'; exit 1; }
      shift 4; exec "$@"
      """
          .formatted(PASSWORD);
  private static final String DOCTOR =
      """
      others=Healthy level=ok
      [ ! -e "$TOP/a/due/understudy-zookeeper" ] || others=CoordinationGrowing
      [ ! -e "$ROOT/ill" ] || level=error
      say() { echo "{\\"level\\": \\"$level\\", \\"subject\\": \\"ZooKeeper on $1\\", \\"finding\\": \\"$2\\"}"; }
      echo "{\\"findings\\": [$(say a Healthy), $(say b "$others"), $(say c "$others")]}"
      """;
  private static final String INSTALL =
      """
      cd "$ROOT"; status=0 secret=etc/understudy/credentials/live-password
      case ${*: -1} in
        --check)
          [ ! -e foreign ] || { echo '@Failed WrongFolder\tinstall.sh: wrong folder: it trusts another authority'; exit 1; }
          [ -e done ] || { echo '@Differs File /etc/understudy/understudyd.yaml\tdiffers: file /etc/understudy/understudyd.yaml'; status=3; }
          [[ ! -e old || $* != *named/new.sh* ]] || { echo "@Differs Replacement\tdiffers: replacement for IBKR's program in /opt/x"; status=3; }
          cat engine 2>/dev/null
          [[ $HOST == c || -e $secret ]] || echo '@Differs Secret live-password\tdiffers: secret live-password' ;;
        --restart-zookeeper) echo "$HOST server" >>"$TOP/steps"; rm due/understudy-zookeeper ;;
        --restart) echo "$HOST daemon" >>"$TOP/steps"; rm due/understudyd ;;
        *)
          [ ! -e full ] || { echo '@Failed Other\tinstall.sh: the disk is full'; exit 4; }
          echo "$HOST install" >>"$TOP/steps"; echo "$*" >options; echo 'working: dpkg is installing'
          [ ! -e old ] || { rm old; touch due/understudyd; echo '@Due understudyd.service\trestart due: understudyd.service'; exit; }
          [[ $* != *--secrets* ]] || cp "${*: -1}/live-password" "$secret"
          [ ! -e etc/understudy/host.json ] || touch due/understudy-zookeeper due/understudyd
          touch done etc/understudy/host.json ;;
      esac
      for unit in $(ls due); do echo "@Due $unit.service\trestart due: $unit.service still runs"; done
      exit $status
      """;

  private final List<String> told = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private boolean agrees;
  @TempDir private Path top;
  private Instant now = Instant.EPOCH;
  private String leader = "a";
  private String version = "0.4.0";
  private boolean paused;
  private Optional<String> replaced = Optional.empty();
  private boolean loggedOut;
  private List<String> overruled = List.of();
  private boolean switchoverWorks = true;
  private int cutsOff;
  private int switchovers;
  private int ordersCutOff;
  private Instant standbyReadyAt = Instant.EPOCH;
  private boolean standbyAnswers = true;
  private boolean gateOpen = true;
  private Phase phase = Phase.PHASE_SERVING;
  private ImmutableList<Path> named = ImmutableList.of();

  @BeforeEach
  void oneMachineAndTwoEmptyOnes() throws IOException {
    script("bin/ssh", SSH);
    script("bin/sudo", SUDO);
    script("bin/ss", "cat $ROOT/sockets");
    script("bin/ufw", "exit 1");
    script("bin/wg", "exit 1");
    script("bin/id", "echo 1000");
    script("bin/understudy", DOCTOR);
    for (String host : List.of("a", "b", "c")) {
      script("bundles/" + host + "/install.sh", INSTALL);
      for (String folder : List.of("run", "var/cache", "etc/understudy/credentials", "due")) {
        Files.createDirectories(top.resolve(host).resolve(folder));
      }
    }
    Files.createFile(top.resolve("a/etc/understudy/host.json"));
    Files.writeString(top.resolve("a/etc/understudy/credentials/live-password"), SECRET);
    Files.createFile(top.resolve("steps"));
    Files.writeString(
        top.resolve("cluster.yaml"),
        """
        cluster: main
        tunnel: {subnet: 10.77.0.0/24}
        hosts:
          a: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
          b: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
          c: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
        gateways:
          live: {driver: client-portal, mode: live, second-factor: totp, relay-port: 4001}
        operators:
          anna: {role: operator, host: a}
        """);
  }

  @Test
  void itStopsAtAFailureContinuesAndThenHasNothingToDo() throws Exception {
    Path full = Files.createFile(top.resolve("c/full"));
    assertThatThrownBy(this::apply).hasMessageContaining("Stopped at c: install.sh: the disk");
    assertThat(steps()).containsExactly("b install");

    Files.delete(full);
    Files.writeString(
        top.resolve("a/engine"),
        "@Agent live\tChanges\tIt will run two files.\t-\n@Agent live.gateway\tChanges\tIt will run two files.\t-\n");
    List<String> plan = apply();
    assertThat(plan).hasSize(3).endsWith("a: It will run two files.");
    assertThat(plan.get(1)).contains("switch live over");
    assertThat(apply()).isEmpty();

    assertThat(steps())
        .containsExactly("b install", "c install", "a install", "a server", "a daemon");
    assertThat(told)
        .containsSubsequence(
            "a: dpkg is installing", "a: switching live over to b", "a: restarting the daemon");
    assertThat(top.resolve("b/etc/understudy/credentials/live-password")).hasContent(SECRET);
    assertThat(top.resolve("c/etc/understudy/credentials")).isEmptyDirectory();
    assertThat(told + Files.readString(top.resolve("arguments"))).doesNotContain(SECRET, PASSWORD);
    assertThat(top.resolve("b" + Shell.PRIVATE)).doesNotExist();

    Files.createFile(top.resolve("a/ill"));
    assertThatThrownBy(this::apply).hasMessageContaining("Stopped at a: the doctor reports");
  }

  @Test
  void thePlanNamesANewSessionTimeoutFirst() throws Exception {
    Files.writeString(top.resolve("a/engine"), "@Timeout\tnote: it changes\n");

    assertThat(apply().getFirst()).isEqualTo("all nodes: it changes");
  }

  @Test
  void theOthersRefuseAReplacedHostFirstAndRestartNothing() throws Exception {
    replaced = Optional.of("b");
    paused = true;

    assertThat(apply().getFirst()).startsWith("c: ").doesNotContain("switch");

    assertThat(steps()).containsExactly("c install", "a install", "b install");
    assertThat(leader).isEqualTo("a");
    assertThat(told).anyMatch(line -> line.startsWith("a: a restart is due"));
  }

  @Test
  void noHostIsReplacedWhileAnotherVoterDoesNotServe() throws Exception {
    replaced = Optional.of("b");
    Files.createFile(top.resolve("a/due/understudy-zookeeper"));

    assertThatThrownBy(this::apply).hasMessageContaining("server of c does not serve");
    assertThat(steps()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"TooOld", "NoDocker"})
  void aHostThatCannotGetThisVersionIsRefusedBeforeAnyChange(String code) throws Exception {
    Files.writeString(top.resolve("c/engine"), "@Failed " + code + "\tinstall.sh: it is unfit\n");

    assertThatThrownBy(this::apply).hasMessage("No host was changed. c says: it is unfit.");

    assertThat(steps()).isEmpty();
  }

  @Test
  void aDaemonFromBefore040IsRefusedBeforeAnyChange() throws Exception {
    version = "0.3.0";

    assertThatThrownBy(this::apply)
        .hasMessageContainingAll("No host was changed", "a runs Understudy 0.3.0", "0.4.0 first");

    assertThat(steps()).isEmpty();
  }

  @Test
  void aForeignFolderIsRefusedBeforeAnyChange() throws Exception {
    Files.createFile(top.resolve("c/foreign"));

    assertThatThrownBy(this::apply)
        .hasMessage("No host was changed. c says: it trusts another authority.");

    assertThat(steps()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "c, Differs Secret live-password,  the secret live-password",
    "c, NoProgram,                     IBKR's program",
    "c, Differs Replacement,           IBKR's program",
    "b, Differs Secret older-password, the secret older-password",
  })
  void aHostGetsOnlyWhatTheClusterFileGivesIt(String host, String code, String what)
      throws Exception {
    replaced = Optional.of(host);
    Files.writeString(top.resolve("a/etc/understudy/credentials/older-password"), SECRET);
    Files.writeString(top.resolve(host + "/engine"), "@" + code + "\tdiffers: file motd\n");

    assertThatThrownBy(this::apply)
        .hasMessageContainingAll(host + " asks for " + what, "newly installed machine");

    assertThat(steps()).isEmpty();
  }

  @Test
  void noNodeGetsASecretFromTheWitness() throws Exception {
    String secret = "/etc/understudy/credentials/live-password";
    Files.move(top.resolve("a" + secret), top.resolve("c" + secret));

    assertThatThrownBy(this::apply).hasMessage("asked for live-password");
  }

  @Test
  void aWitnessThatTheRecordsCallTheLeaderNeitherGivesNorGetsAProject() throws Exception {
    theEnginePublishesAPort("New\t/opt/t/compose.yaml\n");
    leader = "c";

    assertThat(apply()).hasSize(3);

    assertThat(top.resolve("arguments")).content().doesNotContain("engine-agent.sh");
  }

  @Test
  void aReceiverThatANodeRefusesStopsTheRunBeforeAnyChange() throws Exception {
    Path file = top.resolve("cluster.yaml");
    Files.writeString(file, Files.readString(file) + "alerts: {receiver: true}\n");
    Files.writeString(
        top.resolve("a/etc/understudy/credentials/alerts-receiver"), "https://x.invalid/" + SECRET);
    Files.writeString(
        top.resolve("b/engine"),
        "@Differs Secret alerts-receiver\tdiffers: secret alerts-receiver\n");

    assertThatThrownBy(this::apply)
        .hasMessageStartingWith(
            "No host was changed. On b, the secret alerts-receiver: names no channel");

    assertThat(steps()).isEmpty();
    assertThat(Files.readString(top.resolve("arguments"))).doesNotContain(SECRET);
  }

  @Test
  void aPlanSaysWhenOrdersCanStop() throws Exception {
    Files.writeString(
        top.resolve("a/engine"), "@Interrupts\tinterrupts: it gets a new tunnel key\n");

    assertThat(apply().getLast())
        .startsWith("a: it gets a new")
        .endsWith("orders can stop meanwhile");
  }

  @Test
  void aLeaderThatCouldNotHandOverKeepsRunning() throws Exception {
    switchoverWorks = false;

    assertThatThrownBy(this::apply).hasMessageContaining("did not reach its goal");

    assertThat(steps()).endsWith("a server");
  }

  @Test
  void aSwitchoverThatCutsOrdersOffIsCountedAndTheRunGoesOn() throws Exception {
    cutsOff = 134;

    assertThat(apply()).hasSize(3);

    assertThat(steps()).endsWith("a daemon");
    assertThat(ordersCutOff).isEqualTo(134);
  }

  @Test
  void cutOffOrdersDoNotExcuseASuccessorThatPassesNone() {
    cutsOff = 134;
    gateOpen = false;

    assertThatThrownBy(this::apply).hasMessageContaining("did not reach its goal");
  }

  @Test
  void aStandbyThatIsReadyOnlyByItsOldRecordIsAwaited() throws Exception {
    standbyReadyAt = now.plusSeconds(6);

    assertThat(apply()).hasSize(3);

    assertThat(told).anyMatch(line -> line.contains("b says that it is not ready"));
    assertThat(leader).isEqualTo("b");
  }

  @Test
  void aStandbyThatTheOperatorCannotReachTakesOver() throws Exception {
    standbyAnswers = false;

    assertThat(apply()).hasSize(3);

    assertThat(leader).isEqualTo("b");
  }

  @Test
  void aPausedLeaderIsRefusedBeforeAnyChange() throws Exception {
    paused = true;

    assertThatThrownBy(this::apply).hasMessageContaining("live is paused");

    assertThat(steps()).isEmpty();
  }

  @Test
  void anEngineThatWouldRunDifferentlyIsRefusedBeforeAnyChange() throws Exception {
    Files.writeString(
        top.resolve("a/engine"),
        "@Agent live\tEngineDependsOnCaller\tIt uses HOME.\twrite it in full\n");

    assertThatThrownBy(this::apply).hasMessageContainingAll("No host was changed", "It uses HOME.");

    assertThat(steps()).isEmpty();
  }

  @Test
  void theLeadersProgramIsReplacedOnlyAfterTheNewOneHasServed() throws Exception {
    bothNodesHaveAnOldProgram();

    assertThat(apply()).allMatch(line -> line.contains("replace IBKR's program")).hasSize(2);

    assertThat(steps()).containsExactly("b install", "b daemon", "a install", "a daemon");
    assertThat(told)
        .containsSubsequence(
            "b: restarting the daemon", "a: switching live over to b", "a: installing");
  }

  @Test
  void aProgramThatCannotLogInNeverReachesTheLeader() throws Exception {
    bothNodesHaveAnOldProgram();
    switchoverWorks = false;
    assertThatThrownBy(this::apply)
        .hasMessageStartingWith(
            "b did not serve live with IBKR's new program: it has crashed. a keeps the former"
                + " program, and orders pass again.");

    // Neither does a later run replace it, whoever leads then.
    leader = "b";
    phase = Phase.PHASE_LOGGING_IN;
    assertThatThrownBy(this::apply).hasMessageContaining("IBKR's new program on b does not serve");
    phase = Phase.PHASE_SERVING;
    gateOpen = false;
    assertThatThrownBy(this::apply).hasMessageContaining("IBKR's new program on b does not serve");
    loggedOut = true;
    assertThatThrownBy(this::apply).hasMessageContaining("must serve first");

    assertThat(steps()).containsExactly("b install", "b daemon");
  }

  @Test
  void noSecondNodeComesBeforeTheOwnerHasSaidWhatMoves() throws Exception {
    Path file = top.resolve("cluster.yaml");
    String text =
        Files.readString(file).replace("4001}", "4001, engine: {compose: /opt/t/compose.yaml}}");
    Files.writeString(file, text);
    assertThatThrownBy(this::apply).hasMessageContaining("no host could list");
    Files.writeString(
        top.resolve("a/engine"),
        "@Agent live\tPlace\tbot bot\t/opt/t/state\tnew\t/s\n@Agent live\tPlace\tgraphs grafana/grafana\t/opt/t/graphs\tinherited\t/g\n");
    assertThatThrownBy(this::apply)
        .hasMessageContaining("can write to /opt/t/state, /opt/t/graphs, and would");
    assertThat(steps()).isEmpty();

    Files.writeString(file, text.replace("yaml}", "yaml, state: []}"));
    loggedOut = true;
    assertThatThrownBy(this::apply).hasMessageContaining("state: [\"/opt/t/state\"]");

    // The agent names no place that has an answer.
    Files.delete(top.resolve("a/engine"));
    assertThat(apply()).hasSize(3);
  }

  @Test
  void noSecondNodeComesBesideTheOwnersGateway() throws Exception {
    Files.writeString(
        top.resolve("a/engine"), "@Agent live.gateway\tUnadopted\tIt runs.\tunderstudy login\n");
    assertThatThrownBy(this::apply)
        .hasMessageContainingAll("No host was changed", "understudy login");
    assertThat(steps()).isEmpty();
  }

  @Test
  void aNewPortOfAnInstalledHostsTunnelMustBeFree() throws Exception {
    Files.writeString(top.resolve("a/sockets"), "udp UNCONN 0 0 *:51821 *:*\n");
    Files.writeString(top.resolve("a/engine"), "@Differs File /etc/wireguard/wg1.conf\tdiffers\n");

    assertThatThrownBy(this::apply).hasMessageContaining("on a WireGuard needs UDP port 51821");
    assertThat(steps()).isEmpty();
  }

  @Test
  void whatSeveralHostsAndTheirDoctorsSayIsShownOnceAndFirst() throws Exception {
    for (String host : List.of("a", "b")) {
      Files.writeString(
          top.resolve(host + "/engine"),
          """
          @Agent live\tEngineTimer\tA job stays.\tmove it
          @Agent live\tEngineIncomplete\tA unit is missing.\tinstall it
          """);
    }
    String warning =
        "{\\\"level\\\": \\\"warning\\\", \\\"subject\\\": \\\"x\\\", \\\"sentence\\\": \\\"%s\\\"}, ";
    script(
        "bin/understudy",
        DOCTOR.replace(
            "[$(say a",
            "["
                + warning.formatted("A unit is missing.")
                + warning.formatted("It is late.")
                + "$(say a"));

    assertThat(apply()).noneMatch(line -> line.contains("Remedy"));

    assertThat(told)
        .startsWith(
            "b, a: A unit is missing. Remedy: install it", "b, a: A job stays. Remedy: move it")
        .filteredOn(line -> line.contains("the doctor warns"))
        .containsExactly(
            "a, b, c: the doctor warns of x: It is late. Remedy: ",
            "c: the doctor warns of x: A unit is missing. Remedy: ");
  }

  @Test
  void aDoctorThatWasTooSlowBesideTheOthersIsAskedAgain() throws Exception {
    String slow =
        """
        echo '{"findings": [{"level": "warning", "subject": "x", "finding": "ToolHangs"}]}'
        """;
    var _ = apply();
    told.clear();
    script(
        "bin/understudy", "if mkdir \"$ROOT/asked\" 2>&-; then\n" + slow + "exit; fi\n" + DOCTOR);

    var _ = apply();

    assertThat(top.resolve("a/asked")).exists();
    assertThat(told).noneMatch(line -> line.contains("the doctor warns"));
  }

  @Test
  void afterAWaitForOneHostTheOthersAreAskedAgain() throws Exception {
    var _ = apply();
    String firstAnswer =
        """
        if mkdir "$ROOT/asked" 2>&-; then [ "$HOST" != a ] || exit 1; else [ "$HOST" != c ] || touch "$ROOT/ill"; fi
        """;
    script("bin/understudy", firstAnswer + DOCTOR);

    assertThatThrownBy(this::apply).hasMessageContaining("the doctor reports");
  }

  @Test
  void aNewHostKeepsWhatItServesAndAnInstalledOneItsFirewall() throws Exception {
    Files.writeString(top.resolve("b/sockets"), "tcp LISTEN 0 9 *:5000 *:*\n");
    assertThatThrownBy(this::apply)
        .hasMessageContainingAll("on b tcp *:5000 is in use", "program-port");
    Files.writeString(top.resolve("b/sockets"), "tcp LISTEN 0 9 *:2222 *:*\n");

    assertThat(apply().getFirst()).contains("guards only the cluster's own ports", "tcp 2222");
    assertThat(top.resolve("b/options")).content().contains("--firewall own-ports");
    assertThat(top.resolve("c/options")).content().contains("--firewall nftables");
    assertThat(top.resolve("a/options")).content().doesNotContain("--firewall");
  }

  /** An agent whose plan is the host's file of that name. ProjectSyncTest runs the real one. */
  private void theEnginePublishesAPort(String planOfB) throws IOException {
    Path file = top.resolve("cluster.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("4001}", "4001, engine: {compose: /opt/t/compose.yaml, state: []}}"));
    for (String host : List.of("a", "b")) {
      for (String name : List.of("agent.sh", "sync.sh", "live.conf")) {
        script(
            "bundles/%s/files/etc/understudy/engine-%s".formatted(host, name),
            """
            case $3 in
              describe) echo 'port	5000 (web)'; printf 'file\t%s\\n' ./compose.yaml ./.env ;;
              plan) cat "$ROOT/plan" ;;
              place) echo "$HOST project $4" | xargs >>"$TOP/steps" ;;
              protect) echo "$HOST protect" >>"$TOP/steps" ;;
            esac
            """);
      }
    }
    Files.writeString(top.resolve("b/plan"), planOfB);
  }

  @Test
  void aNewNodeGetsTheProjectAndTheFormerLeaderItsPortsBack() throws Exception {
    theEnginePublishesAPort("New\t/opt/t/compose.yaml\nAdd\t./compose.yaml\nReplace\t./.env\n");
    agrees = true;

    assertThat(apply())
        .endsWith(
            "b: copy the project /opt/t and its images from a",
            "b, in /opt/t: replace .env",
            "live: the engine's ports answer only on the leader, and on the standby's address after"
                + " a takeover: 5000 (web)",
            "live: switch back to a: no order passes during that login");

    assertThat(asked).singleElement().asString().startsWith("Switch back to a");
    assertThat(steps())
        .containsExactly(
            "b install", "b project", "c install", "a install", "a server", "a daemon");
    assertThat(told).containsSubsequence("a: restarting the daemon", "live: switching back to a");
    assertThat(leader).isEqualTo("a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anotherVersionIsReplacedBeforeTheSwitchoverOnlyIfTheOperatorAgrees(boolean answer)
      throws Exception {
    theEnginePublishesAPort("Replace\t./.env\nDiffers\t./.env\n");
    bothNodesHaveAnOldProgram();
    agrees = answer;
    if (!answer) {
      assertThatThrownBy(this::apply).hasMessageContaining("--overrule PROJECT_DIFFERS");
      assertThat(steps()).isEmpty();
      overruled = List.of("PROJECT_DIFFERS");
    }

    List<String> plan = apply();

    assertThat(told)
        .contains("Warning: b has another version of /opt/t than a. A copy would replace .env.");
    assertThat(steps().getFirst()).isEqualTo(answer ? "b project" : "b install");
    assertThat(steps().contains("b project")).isEqualTo(answer);
    assertThat(plan.toString().contains("understudy cluster sync --from a")).isEqualTo(!answer);
    assertThat(leader).isEqualTo(answer ? "a" : "b");
  }

  @Test
  void aRunThatChangesNothingElseRepairsTheStandbysCopyAndLeavesItsVersion() throws Exception {
    theEnginePublishesAPort("Replace\t./.env\nRights\t.\nProtect\t./secrets\n");
    bothNodesHaveAnOldProgram();
    named = ImmutableList.of();

    assertThat(apply()).containsExactly("b, in /opt/t: make secrets as private as at the source");

    assertThat(steps()).containsExactly("b protect");
    assertThat(asked).isEmpty();
  }

  private void bothNodesHaveAnOldProgram() throws IOException {
    named = ImmutableList.of(Files.writeString(top.resolve("new.sh"), "#!"));
    for (String file :
        List.of(
            "a/old",
            "b/old",
            "a/done",
            "b/done",
            "c/done",
            "b/etc/understudy/host.json",
            "b/etc/understudy/credentials/live-password")) {
      Files.createFile(top.resolve(file));
    }
  }

  @Test
  void aSecondInspectionCopiesOnlyWhatHasChanged() throws IOException {
    Path deb = Files.writeString(top.resolve("understudy_1_all.deb"), "package");
    Path program = Files.writeString(top.resolve("new.sh"), "first");
    Sources sources =
        new Sources(
            top.resolve("bundles"),
            ImmutableList.of(deb),
            true,
            ImmutableList.of(program),
            ImmutableSet.of(Driver.IB_GATEWAY));
    try (Shell shell = open("b", PASSWORD)) {
      Runnable inspection =
          () -> new Target("b", HostRole.STANDBY, "", shell).stage(sources, told::add);
      inspection.run();
      inspection.run();
      assertThat(told).containsExactly("copying the packages", "copying IBKR's download");

      Files.writeString(program, "other");
      inspection.run();
      assertThat(told).hasSize(3);
      assertThat(top.resolve("b" + Shell.LARGE + "/named/new.sh")).hasContent("other");
    }
  }

  @Test
  void aWrongPasswordASecondRunAndAHangingCommandAreReported() {
    assertThatThrownBy(() -> open("a", "wrong")).hasMessageContaining("a: sudo refused");
    try (Shell shell = open("a", PASSWORD)) {
      assertThatThrownBy(() -> open("a", PASSWORD)).hasMessageContaining("Another");
      assertThat(shell.run("sleep 600", Duration.ofSeconds(1), _ -> {}, _ -> {}).lastLine())
          .isEqualTo("a command did not end within 1 s");
    }
  }

  private List<String> apply() throws ConfigException, InterruptedException {
    ClusterFile cluster = ClusterFile.load(top.resolve("cluster.yaml"));
    Rollout rollout =
        new Rollout(
            cluster,
            new Sources(
                top.resolve("bundles"),
                ImmutableList.of(),
                false,
                named,
                named.isEmpty() ? ImmutableSet.of() : ImmutableSet.of(Driver.CLIENT_PORTAL)),
            this,
            told::add,
            new HashSet<>(),
            () -> now,
            _ -> now = now.plus(Duration.ofHours(1)));
    rollout.overrule(overruled);
    replaced.ifPresent(rollout::replaces);
    List<Shell> shells = new ArrayList<>();
    try {
      List<Target> targets = new ArrayList<>();
      for (Host host : cluster.voters()) {
        shells.add(open(host.id(), PASSWORD));
        targets.add(new Target(host.id(), host.role(), "", shells.getLast()));
      }
      rollout.inspect(targets);
      List<String> plan = rollout.plan(question -> asked.add(question) && agrees);
      rollout.carryOut(name -> {
        throw new AssertionError("asked for " + name);
      });
      ordersCutOff = rollout.ordersCutOff();
      return plan;
    } finally {
      shells.forEach(Shell::close);
    }
  }

  private Shell open(String host, String password) {
    return new SshShell(host, ImmutableList.of(top + "/bin/ssh", host), ImmutableList.of())
        .open(_ -> password);
  }

  @Override
  public Cluster status() {
    return Cluster.newBuilder()
        .addNodes(Node.newBuilder().setId("a").setRegistered(true).setVersion(version))
        .addGateways(
            Gateway.newBuilder()
                .setId("live")
                .setLeader(leader)
                .setDirectives(Directives.newBuilder().setPaused(paused).setLoggedOut(loggedOut))
                .addCells(
                    Cell.newBuilder()
                        .setNode(leader)
                        .setPhase(phase)
                        .setGateOpen(gateOpen)
                        .setEngine(
                            Engine.newBuilder().setCondition("running").setHealth("unchecked")))
                .addCells(
                    Cell.newBuilder()
                        .setNode(leader.equals("a") ? "b" : "a")
                        .setReady(true)
                        .setCutOffRequest("r" + switchovers)
                        .setCutOffOrders(cutsOff)))
        .build();
  }

  @Override
  public Optional<Cluster> statusOn(String node) {
    Cluster.Builder own = status().toBuilder();
    own.getGatewaysBuilder(0).getCellsBuilder(1).setReady(!now.isBefore(standbyReadyAt));
    return standbyAnswers ? Optional.of(own.build()) : Optional.empty();
  }

  @Override
  public List<HistoryEntry> history(String gateway) {
    return List.of(
        HistoryEntry.newBuilder().setNode("a").setKind("Login").setSentence("SUBMITTED").build(),
        HistoryEntry.newBuilder()
            .setNode("b")
            .setKind("Ceded")
            .setSentence("handing over to node a: it has crashed")
            .build());
  }

  @Override
  public void recordDeployment(String gateway, String sentence) {}

  @Override
  public boolean switchOver(String gateway, String to) {
    boolean works = switchoverWorks && !now.isBefore(standbyReadyAt);
    leader = works ? to : leader;
    switchovers++;
    return works && cutsOff == 0;
  }

  private List<String> steps() throws IOException {
    return Files.readAllLines(top.resolve("steps"));
  }

  private void script(String name, String text) throws IOException {
    Path file = top.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, "#!/usr/bin/env bash\n" + text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
