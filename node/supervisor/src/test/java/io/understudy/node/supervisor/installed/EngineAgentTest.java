package io.understudy.node.supervisor.installed;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.bundle.cluster.Timings;
import io.understudy.bundle.doctor.check.AgentReport;
import io.understudy.bundle.render.RenderedFile;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Root's agent with its rendered files, beside scripts that play systemd and Docker: its checks,
 * and what one connection to {@code serve} shows. The story engine-follows of the hosts' lab has
 * the real ones.
 */
@SystemTier
class EngineAgentTest {
  private static final String UNITS = "engine: {units: [trader.service, job.timer]}";
  private static final String COMPOSE = AgentOnPlayedHost.COMPOSE;
  private static final String PRELUDE =
      """
      cd "$1" && mkdir -p bin opt/engine && touch bin/containers opt/engine/compose.yaml
      for program in systemctl docker; do install "$2/$program.sh" "bin/$program"; done
      echo '{"name": "engine", "networks": {"default": {"name": "engine_default"}}, "services": {
        "migrate": {"image": "a"}, "trader": {"image": "a", "restart": "always"}}}' >bin/project.json
      project() { jq "$1" bin/project.json >bin/next && mv bin/next bin/project.json; }
      as_root() { printf '#!/bin/sh\\necho 0\\n' >bin/id; chmod +x bin/id; }
      export UNDERSTUDY_HOME=$3 JAVA_HOME=$4 DOCKER_HOST=unix://$PWD/no-docker.sock
      PATH=$PWD/bin:$PATH RUN=run/understudy-engine/live
      agent() { INVOCATION_ID=$1 bash "$PWD/etc/understudy/engine-agent.sh" "${AGENT:-live}" "$2" 2>>journal; }
      hang_up() { [ ! -p requests ] || { exec 7>&- 8<&-; wait "$SERVER"; rm requests answers; }; }
      connect() { hang_up; mkfifo requests answers; agent "$1" serve <requests >answers & SERVER=$!; exec 7>requests 8<answers; }
      trap hang_up EXIT
      ask() { echo "$*" >&7; read -r -t 60 -u 8 || REPLY='no answer'; echo "$REPLY"; }
      once() { agent "$1" serve <<<"${*:2}"; }
      await() { for _ in {1..600}; do "$@" && return; sleep 0.05; done; echo "never: $*"; }
      start() { ask start "$1" "$2"; await [ ! -e $RUN/starting ]; }
      """;

  private static final String KEPT =
      COMPOSE
          + ", driver: external, external: {compose: /opt/engine/compose.yaml, other-ports: [6080], environment: [TWS_MASTER_CLIENT_ID=10007]}";

  /** Ends only what hangs. */
  private static final Duration SCRIPT_MAX = Duration.ofMinutes(5);

  @TempDir private Path root;

  private String run(String keys, String script) throws IOException {
    String gateway = keys.contains("external") ? keys : "second-factor: totp, " + keys;
    for (RenderedFile file :
        SupervisorFiles.render(root, gateway, Timings.DEFAULT.sessionTimeout())) {
      Path path = Path.of(root + file.target());
      Files.createDirectories(path.getParent());
      // The check asks the other nodes for their images.
      Files.writeString(
          path,
          file.content()
              .replaceAll("/((run|var/lib)/understudy-|opt/engine)", root + "$0")
              .replaceAll("10\\.77\\.0\\.\\d+:7480", "127.0.0.1:1"));
    }
    Path players =
        Path.of("src/test/resources/io/understudy/node/supervisor/engine").toAbsolutePath();
    Path output = root.resolve("output");
    Process bash =
        new ProcessBuilder(
                "bash",
                "-c",
                PRELUDE + script,
                "test",
                root.toString(),
                players.toString(),
                Path.of("../..").toRealPath().toString(),
                System.getProperty("java.home"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      bash.getOutputStream().close();
      await("the script's end").atMost(SCRIPT_MAX).until(() -> !bash.isAlive());
    } finally {
      bash.destroyForcibly();
    }
    return Files.readString(output);
  }

  @IndependentTest
  void unitsRunAsLongAsTheConnectionThatStartedThem() throws IOException {
    assertThat(
            run(
                UNITS,
                """
                connect old; start 7 clean; cat $RUN/environment; once new start 8 clean
                agent watcher release; ask look
                echo failed >bin/nightly.service; ask look
                echo failed >bin/trader.service; ask look
                await grep -qx active bin/trader.service; cat bin/trader.service; tail -n 1 $RUN/environment
                connect new; ask stop; start 8 unclean
                agent old release; ask look
                agent new release; ask look; head -n 4 bin/calls
                """))
        .isEqualTo(
            """
            ok
            UNDERSTUDY_RELAY=10.77.0.1:4001
            UNDERSTUDY_RELAY_HOST=10.77.0.1
            UNDERSTUDY_RELAY_PORT=4001
            UNDERSTUDY_EPOCH=7
            UNDERSTUDY_HANDOVER=clean
            error: its previous run has not ended yet
            running [Stopped 7 0 -]
            running nightly.service has failed (exit-code) [Stopped 7 0 -]
            running failing: trader.service has failed (exit-code) [Stopped 7 0 -]
            active
            UNDERSTUDY_HANDOVER=unclean
            ok
            ok
            running [Stopped 8 0 -]
            stopped [Stopped 8 0 -]
            start --no-block --job-mode=ignore-requirements job.timer
            start --no-block trader.service
            start --no-block trader.service
            stop --no-block trader.service job.timer nightly.service
            """);
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({
    "touch bin/pruned, rm bin/pruned, lacks the image a",
    "touch bin/lacks-hook, rm bin/lacks-hook, lacks the image hook",
    "rm password, touch password, /password is missing",
    "mv opt/engine aside, mv aside opt/engine, compose.yaml is missing",
    "mv bin/project.json aside, mv aside bin/project.json, Compose cannot read"
  })
  void theTrialOfAKeptContainerNamesWhatIsMissingAndThePortsOfThisHost(
      String damage, String repair, String named) throws IOException {
    String script =
        """
        AGENT=live.gateway; touch password; connect a
        project '.secrets.tws.file = env.PWD + "/password" | .services["ib-gateway"] = {image: "a", secrets: [{source: "tws"}],
          pre_start: [{image: "hook"}],
          ports: [{target: 5900, published: "5900", host_ip: "127.0.0.1"}, {target: 6080, published: "6080", host_ip: "192.0.2.77"}]}'
        %s; ask ready; %s; ask ready; grep -s ^up bin/calls
        """
            .formatted(damage, repair);

    assertThat(run(KEPT, script)).matches("error: .*" + named + ".*\nok \\S+ 127.0.0.1:5900 ?\n");
  }

  @IndependentTest
  void aPrunedImageOfTheEngineIsReportedUntilItIsBack() throws IOException {
    String script =
        """
        shows() { ask images | grep -o "$1"; }
        connect a; touch bin/pruned; await shows trader=missing
        rm bin/pruned; await shows 'trader=[0-9a-f]'
        """;

    assertThat(run(COMPOSE, script)).matches("trader=missing\ntrader=.\n");
  }

  @IndependentTest
  void aMissingImageIsReportedBehindManyServices() throws IOException {
    String script =
        """
        shows() { ask images | grep -o "$1"; }
        project '.services += ([range(40) | {key: "worker\\(.)", value: {image: "a"}}] | from_entries)
          | .services.zulu = {image: "last"}'
        touch bin/lacks-last; connect a; await shows zulu=missing
        """;

    assertThat(run(COMPOSE, script)).isEqualTo("zulu=missing\n");
  }

  @IndependentTest
  void aSkippedJobIsReportedWithoutState() throws Exception {
    assertThat(
            run(
                UNITS,
                """
                timer() { printf '%s\\n' Id=job.timer Persistent=no "LastTriggerUSec=$1" 'TimersCalendar={ OnCalendar=2020-01-01 12:00:00 UTC ; next_elapse=n/a }' >bin/job.timer.runs; }
                takeover() { rm -rf $RUN; connect a; { ask jobs_ran $(date -ud "2020-01-01 $1" +%s); start 1 clean; } >/dev/null; ask skipped; }
                timer '' && takeover 12:00 && takeover 11:59
                timer 'Fri 2100-01-01 00:00:00 UTC' && ask look && ask jobs_ran 0
                """))
        .isEqualTo(
            """
            ok
            ok skipped the job of job.timer, which was due on Wed 2020-01-01 12:00:00 UTC and lacks Persistent=true or engine.state
            running [Stopped 1 0 -]
            ok 4102444800
            """);
  }

  @IndependentTest
  void anOwnGatewayIsNeverRestartedAndStopsWhenTheDaemonFallsSilent() throws IOException {
    assertThat(
            run(
                "driver: external, external: {units: [ibc.service]}",
                """
                AGENT=live.gateway RUN=$RUN.gateway
                connect a; printf 'start 1 clean\\nhold 600000\\n' >&7; head -n 2 <&8 | xargs; await [ ! -e $RUN/starting ]
                ask look; echo failed >bin/ibc.service; ask look; ask look
                ask stop 1000; grep -c ^start bin/calls
                ask start 2 clean; wait $SERVER; agent a release; once b look
                """))
        .isEqualTo(
            """
            ok ok
            running
            failed ibc.service has failed (exit-code)
            failed ibc.service has failed (exit-code)
            ok
            1
            ok
            stopped
            """);
  }

  @IndependentTest
  void anEngineLeavesTheGatewayOfItsProjectAloneAndTheDoctorReadsItsSettings() throws IOException {
    String output =
        run(
            COMPOSE + ", driver: external, external: {compose: /opt/engine/compose.yaml}",
            """
            project '.services.trader.depends_on = {"ib-gateway": {}, migrate: {}} | .services["ib-gateway"] = {image: "a",
              ports: [{target: 4003, published: "4001"}], environment: {TWS_USERID: "trader", TWS_PASSWORD: "hunter2",
              EXISTING_SESSION_DETECTED_ACTION: "primary", RELOGIN_AFTER_TWOFA_TIMEOUT: "yes"}}'
            connect a; start 1 clean; grep ^up bin/calls; tr -d ' \\n' <$RUN/override.yaml; echo
            as_root; AGENT=live.gateway agent a check
            """);

    assertThat(output)
        .contains(" migrate trader\n", "\"depends_on\":!override{\"migrate\":{}}")
        .contains("ib-gateway:10.77.0.1", "\"ib-gateway\":{\"profiles\":!override")
        .doesNotContain("hunter2", "TWS_USERID=trader");
    assertThat(
            output
                .lines()
                .filter(line -> line.startsWith("Tool\t"))
                .flatMap(line -> AgentReport.findings("", line).stream())
                .map(each -> each.symptom().word() + ": " + each.remedy()))
        .containsExactly(
            "ToolUnsafe: set EXISTING_SESSION_DETECTED_ACTION=primaryoverride for that service",
            "ToolSetting: set TWS_MASTER_CLIENT_ID=10007 for that service",
            "ToolSetting: set RELOGIN_AFTER_TWOFA_TIMEOUT=no for that service");
  }

  @IndependentTest
  void aTimerThatWouldMakeUpForTheOtherNodesTimeIsDisabledFirst() throws IOException {
    assertThat(
            run(
                UNITS,
                """
                printf '%s\\n' 'TimersCalendar={ OnCalendar=*-*-* 15:00:00 ; next_elapse=(null) }' \\
                  Id=job.timer UnitFileState=enabled InactiveExitTimestampMonotonic=0 >bin/job.timer.shown
                connect a; start 1 clean; ask stop; sed -i s/=0/=4711/ bin/job.timer.shown
                start 3 clean; cut -d' ' -f1 bin/calls | xargs
                """))
        .isEqualTo("ok\nok\nok\nstart start stop disable start start\n");
  }

  @IndependentTest
  void whatWasStartedIsKilledIfNeedBeAlsoAfterANewBundle() throws IOException {
    assertThat(
            run(
                UNITS,
                """
                sed -i /^stop_seconds/s/10/0/ etc/understudy/engine-live.conf
                connect a; start 1 clean; touch bin/trader.service.stubborn
                sed -i 's/trader.service //' etc/understudy/engine-live.conf
                ask stop; tail -n 1 bin/calls; ask look
                """))
        .isEqualTo(
            "ok\nok\nkill --signal=KILL trader.service job.timer nightly.service\nstopped [Stopped 1 0 -]\n");
  }

  @IndependentTest
  void nothingStartsOnHalfAStateOrWithOtherValues() throws IOException {
    assertThat(
            run(
                UNITS,
                """
                once a start 1 clean x; once a start '$(id)' clean
                mkdir -p var/lib/understudy-state/live; touch var/lib/understudy-state/live/placing
                once a start 1 clean; ls bin
                """))
        .isEqualTo(
            """
            error: unknown request 'start 1 clean x' (expected: look, images, skipped, finish, stop, or start EPOCH clean|unclean)
            error: unknown request 'start $(id) clean' (expected: look, images, skipped, finish, stop, or start EPOCH clean|unclean)
            error: its state is only partly in place
            containers
            docker
            project.json
            systemctl
            """);
  }

  @IndependentTest
  void theCheckFindsMissingAndUnguardedUnits() throws IOException {
    assertThat(
            run(
                UNITS,
                """
                echo missing >bin/job.timer; agent a check | cut -f 1,2
                echo ConditionPathExists= >etc/systemd/system/trader.service.d/zz.conf
                agent a check | cut -f 1,2 | grep trader
                """))
        .isEqualTo(
            """
            EngineMissing\tsystemd cannot load job.timer, so the engine cannot start here.
            EngineUnguarded\tnightly.service is the job of a timer, and could start on a standby.
            EngineUnguarded\ttrader.service lacks the bundle's condition, so it could start on a standby.
            """);
  }

  @IndependentTest
  void aJobWithTheImageOfAGatewayIsNoFormerGateway() throws IOException {
    assertThat(
            run(
                COMPOSE,
                """
                project '.services.prepare = {image: "gnzsnz/ib-gateway", entrypoint: ["chown"]}
                  | .services.plain = {image: "gnzsnz/ib-gateway", command: null}
                  | .services.wrapped = {image: "gnzsnz/ib-gateway", command: ["mine"], environment: {TWS_USERID: "a"}}'
                as_root; agent a check | grep -o '[a-z]* is a former gateway' | cut -d' ' -f1 | sort | xargs
                """))
        .isEqualTo("plain wrapped\n");
  }

  @IndependentTest
  void theCheckFollowsWhatAUnitPullsIn() throws IOException {
    assertThat(
            run(
                UNITS,
                """
                echo Requires=nightly.service >bin/job.timer.needs; echo simple >bin/nightly.service.type
                printf 'Requires=ibc.service gone.service\\nWants=cache.service nightly.service\\n' >bin/trader.service.needs
                echo missing >bin/gone.service; agent a check | grep -v Unguarded | cut -f 1,2 | cut -d, -f1
                """))
        .isEqualTo(
            """
            EngineIncomplete\tAfter a takeover
            EngineStartsOthers\ttrader.service has Requires=ibc.service
            EngineMissing\ttrader.service has Requires=gone.service
            EngineStartsOthers\ttrader.service has Wants=cache.service
            EngineStartsOthers\ttrader.service has Wants=nightly.service
            """);
  }

  @IndependentTest
  void aStartLeavesOutTheContainerOfATimerWhoseJobGetsTheOverride() throws IOException {
    assertThat(
            run(
                COMPOSE.replace("}", ", units: [job.timer]}"),
                """
                project '.services.rebalance = {image: "a"}'; touch opt/engine/docker-compose.override.yml
                echo '{ argv[]=docker compose run --rm rebalance ; ignore_errors=no }' >bin/nightly.service.command
                connect a; start 1 clean; grep ^up bin/calls; grep ^COMPOSE_FILE $RUN/environment | sed "s|$PWD||g"
                """))
        .isEqualTo(
            """
            ok
            up migrate trader
            COMPOSE_FILE=/opt/engine/compose.yaml:/opt/engine/docker-compose.override.yml:/run/understudy-engine/live/override.yaml
            """);
  }

  @IndependentTest
  void aProjectThatMountsAnotherHomeThanThatOfItsStateDoesNotStart() throws IOException {
    assertThat(
            run(
                COMPOSE.replace("}", ", state: [/home/trader/data]}"),
                """
                printf '#!/bin/sh\\necho root:x:0:0::/root:\\n' >bin/getent; chmod +x bin/getent
                project '.services.trader.volumes = [{type: "bind", source: "/root/data", target: "/a"}]'
                connect a; start 1 clean; ask look; ask stop
                project '.services.trader.volumes += [{type: "bind", source: "/home/trader", target: "/b"}]'
                start 2 clean; ask look
                """))
        .isEqualTo(
            """
            ok
            failed it could not be started: The project mounts a folder in /root, but its state is in /home/trader/data. [Stopped 1 0 -]
            ok
            ok
            running [Stopped 2 0 -]
            """);
  }

  @IndependentTest
  void aStartFailsIfTheContainersOfTimersAreNotKnown() throws IOException {
    assertThat(
            run(
                COMPOSE.replace("}", ", units: [job.timer]}"),
                """
                sed -i '2i [ "$3" != ExecStart ] || exit 124' bin/systemctl
                connect a; start 1 clean; ask look; grep -s ^up bin/calls || echo nothing
                """))
        .isEqualTo(
            "ok\nfailed it could not be started: systemd does not say which containers belong to timers [Stopped 1 0 -]\nnothing\n");
  }

  @IndependentTest
  void theCheckNamesAFolderOfTheStateThatNoUnitNames() throws IOException {
    assertThat(
            run(
                UNITS.replace("}", ", state: [/opt/a/state, /var/lib/b, /var/lib/c, data]}"),
                """
                printf 'WorkingDirectory=/opt/a\\nStateDirectory=b\\n' >etc/systemd/system/trader.service.d/own.conf
                agent a check | grep Incomplete | cut -f 2 | cut -d, -f1
                """))
        .isEqualTo("No unit names /var/lib/c\nNo unit names /var/lib/docker/volumes/data/_data\n");
  }

  @IndependentTest
  void theCheckNamesWhatDoesNotMoveAndWhatDependsOnTheCaller() throws IOException {
    assertThat(
            run(
                COMPOSE.replace("}", ", state: [engine_ledger, /srv/unused]}"),
                """
                as_root
                project '.services.trader += {environment: {TOKEN: null}, volumes: [
                  {type: "volume", source: "ledger", target: "/a"}, {type: "volume", source: "cache", target: "/b"},
                  {type: "bind", source: "/srv/log", target: "/c"}, {type: "bind", source: "/srv/key", target: "/d", read_only: true}]}'
                agent a preview | grep -vE 'FormerGateway|^Place' | cut -f 1,2 | cut -d, -f1 | sed "s|$PWD||"
                """))
        .isEqualTo(
            """
            EngineDependsOnCaller\tThe project takes TOKEN from the shell of whoever starts it.
            EngineLeftBehind\ttrader may write to the volume engine_cache
            EngineLeftBehind\ttrader may write to /srv/log
            EngineIncomplete\tNo service mounts /srv/unused
            Changes\t/opt/engine gets the link compose.override.yaml
            """);
  }

  @IndependentTest
  void theCheckRefusesDockerAsASnap() throws IOException {
    assertThat(
            run(
                COMPOSE,
                """
                as_root; mkdir -p snap/bin; mv bin/docker snap/bin
                PATH=$PWD/snap/bin:$PATH agent a preview | grep -v FormerGateway | cut -f 1,2 | cut -d, -f1
                """))
        .isEqualTo("EngineMissing\tDocker is installed as a snap\n");
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({
    "podman version 5.4.2, true",
    // Behind a link, Podman takes the link's name.
    "docker version 5.4.2, true",
    "'Docker version 26.1.5+dfsg1, build a72d7cd', false"
  })
  void theCheckRefusesPodmanUnderDockersName(String version, boolean refused) throws IOException {
    String script =
        """
        as_root; sed -i '2i [ "$1" != --version ] || exec echo "%s"' bin/docker
        agent a preview | grep ^EngineMissing | cut -f 2
        """
            .formatted(version);

    assertThat(run(COMPOSE, script))
        .isEqualTo(
            refused ? "The engine needs Docker, but the program docker runs Podman here.\n" : "");
  }

  @IndependentTest
  void aComposeProjectLosesItsRestartPoliciesAndAnotherOneIsLeftAlone() throws IOException {
    assertThat(
            run(
                COMPOSE,
                """
                echo '/other|running|0|always|other|/a/other-compose.yaml' >bin/containers
                echo '/former|created|0|no|former|compose.yaml' >>bin/containers
                connect a; ask look; start 3 unclean; ask look; sed /^#/d $RUN/override.yaml | jq -Sc '.services.trader, .networks'
                sed -i '/^.trader/s/running|0|no/exited|0|always/' bin/containers; ask look
                await grep -q '^.trader|running' bin/containers; cat bin/calls; agent a release
                cut -d'|' -f1,2,4 bin/containers
                """))
        .isEqualTo(
            """
            stopped
            ok
            running [Stopped 3 0 -]
            {"environment":{"UNDERSTUDY_EPOCH":"3","UNDERSTUDY_HANDOVER":"unclean",\
            "UNDERSTUDY_RELAY":"10.77.0.1:4001","UNDERSTUDY_RELAY_HOST":"10.77.0.1","UNDERSTUDY_RELAY_PORT":"4001"},"restart":"no"}
            {"default":{"driver_opts":{"com.docker.network.bridge.name":"br-engine"}}}
            starting failing: trader has ended with status 0 [Stopped 3 0 -]
            up
            up --no-deps trader
            /other|running|always
            /former|created|no
            /migrate|exited|no
            /trader|exited|no
            """);
  }

  @IndependentTest
  void theWayBackStartsTheProjectAsItsOwnerDoes() throws IOException {
    assertThat(
            run(
                COMPOSE,
                """
                connect a; start 1 clean; ask stop; rm bin/calls
                agent a restore; echo $?; cat bin/calls; cut -d'|' -f1,2,6 bin/containers
                """))
        .isEqualTo(
            """
            ok
            ok
            0
            up --force-recreate migrate trader
            /migrate|exited|compose.yaml
            /trader|running|compose.yaml
            """);
  }

  @IndependentTest
  void aStandbyIsReadyOnlyIfTheGatewaysUserCanUseItsMounts() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can act as another user");
    assertThat(
            run(
                KEPT,
                """
                AGENT=live.gateway; connect a; echo 4242:4242 >bin/user; mkdir -m 700 private
                ready() { ask ready | sed "s|$PWD/private/||; s/^ok 10.*/ready/"; }
                project '.services["ib-gateway"] = {image: "a", volumes: [
                  {type: "bind", source: (env.PWD + "/private/settings"), target: "/home/ibgateway/tws_settings"},
                  {type: "bind", source: (env.PWD + "/private/scripts"), target: "/scripts"}]}'
                install -d private/scripts; ready
                install -D /dev/null private/settings/jts.ini; ready
                chown -R 4242 private/settings; ready
                chmod 700 private/scripts; ready
                echo ibg >bin/user; chgrp 4243 private/scripts; chmod 750 private/scripts; ready; ready; cat bin/calls
                rm -r private/settings; : >bin/user; ready
                """))
        .isEqualTo(
            """
            ok, but settings is missing: copy it from the leader, with its owner
            ok, but the gateway's user cannot write to settings: run chown -R 4242:4242 on it
            ready
            ok, but the gateway's user cannot read scripts: run chown -R 4242:4242 on it
            ready
            ready
            id
            ready
            """);
  }

  @IndependentTest
  void composeGetsExactlyTheRecordedProject() throws IOException {
    assertThat(
            run(
                KEPT.replace(
                    "other-ports",
                    "compose-variables: ['COMPOSE_FILE=/opt/engine/compose.yaml:/paper.yaml', COMPOSE_ENV_FILES=/bob.env, HOME=/home/bob], other-ports"),
                """
                sed -i '2i [[ $* != *" up "* ]] || echo "$HOME $COMPOSE_ENV_FILES $*" >>"${0%/*}/asked"' bin/docker
                touch opt/engine/compose.override.yaml; project '.services["ib-gateway"] = {image: "a"}'
                connect a; start 1 clean; AGENT=live.gateway; RUN=$RUN.gateway; connect a
                printf 'start 1 clean\\nhold 600000\\n' >&7; head -n 2 <&8 | uniq; await [ ! -e $RUN/starting ]; agent a restore
                sed "s|$PWD||g; s/ up .*//; s| -f /run/.*| and the override|" bin/asked
                """))
        .isEqualTo(
            """
            ok
            ok
            /home/bob /bob.env compose -f /opt/engine/compose.yaml -f /paper.yaml and the override
            /home/bob /bob.env compose -f /opt/engine/compose.yaml -f /paper.yaml and the override
            /home/bob /bob.env compose -f /opt/engine/compose.yaml -f /paper.yaml
            """);
  }

  @IndependentTest
  void withoutStateAnUpgradedNodeGoesOnNamingItsPlaces() throws IOException {
    assertThat(
            run(
                COMPOSE,
                """
                as_root; sed -i /^stays=/d etc/understudy/engine-live.conf
                project '.services.trader.volumes = ["/srv/a:/a", "b:/b", "/srv/c:/c:ro", "/etc/localtime:/d", "/srv/.env:/e"]
                  | .services.migrate = {image: "grafana/loki:3", volumes: ["logs:/loki"]}'
                known() { ask undeclared | grep -vx unknown; }
                connect a; ask undeclared; await known
                project '.services.trader.volumes += ["/srv/new:/f"]'; echo >>opt/engine/compose.yaml
                reports() { [ "$(ask undeclared)" = "$1" ]; }
                await reports 'ok /srv/new'
                """))
        .isEqualTo("unknown\nok, but /srv/a,/var/lib/docker/volumes/engine_b/_data\n");
  }

  @IndependentTest
  void onlyAPlaceFromAfterTheUpgradeIsReportedAndOnlyUntilItHasAnAnswer() throws IOException {
    assertThat(
            run(
                COMPOSE.replace("}", ", state: [engine_db]}"),
                """
                RECORD=var/lib/understudy-state/live/inherited-places; mkdir -p ${RECORD%/*}; echo '*' >$RECORD
                sed -i '2i [[ $* != *" config "* ]] || echo >>"${0%/*}/configs"' bin/docker
                reports() { [ "$(ask undeclared)" = "$1" ]; }
                project '.services.trader.volumes = ["/srv/old:/a", "db:/b"]'
                connect a; ask undeclared; await grep -qx /srv/old $RECORD; ask undeclared
                project '.services.trader.volumes += ["/srv/new:/c"]'; echo >>opt/engine/compose.yaml
                await reports 'ok /srv/new'
                before=$(cat bin/configs | wc -l); for _ in {1..20}; do ask images; ask undeclared; done >/dev/null
                [ "$(cat bin/configs | wc -l)" = "$before" ] || echo Compose ran again
                agent a places | grep trader | cut -f 3,4
                sed -i "s|^stays=.*|stays='/srv/n*'|" etc/understudy/engine-live.conf; ask undeclared
                """))
        .isEqualTo("ok\nok\n/srv/old\tinherited\n/srv/new\tnew\nok\n");
  }

  @IndependentTest
  void eachWritablePlaceOfAnyProfileNeedsAnAnswer() throws IOException {
    assertThat(
            run(
                KEPT.replaceFirst(
                    "}",
                    ", state: [/srv/state], code: [/srv/app], local: ['/srv/*/dumps', engine_graphs, 'trader:/tmp1']}"),
                """
                sed -i '2i [[ $* != *Config.Volumes*" db" ]] || exec echo /var/lib/db /a /in-memory' bin/docker
                sed -i '2i [[ $* != *" config "* || $* == *--profile* ]] || exec jq "del(.services.job)" "${0%/*}/project.json"' bin/docker
                project '.services.trader.volumes = ["/srv/state/a:/a", "/srv/app:/b", "/srv/app/pg:/c", "/srv/x/dumps:/d", "/srv/x/dumps/y:/i", "graphs:/e",
                    "/tmp1", "/tmp2", "/run", "/var/run/docker.sock:/f", "/srv/read:/g:ro", "nfs:/h"]
                  | .volumes.nfs = {driver_opts: {type: "nfs"}}
                  | .services.job = {image: "db", profiles: ["tools"], volumes: ["/srv/reports:/a"], tmpfs: ["/in-memory:size=1m"]}
                  | .services.migrate = {image: "grafana/loki:3", volumes: ["logs:/loki"]}
                  | .services["ib-gateway"] = {image: "a", volumes: ["/srv/jts:/a"]}'
                agent a places | grep -vP '^Place\\t- ' | cut -f 3
                """))
        .isEqualTo(
            """
            /var/lib/docker/volumes/engine_logs/_data
            /srv/app/pg
            /srv/x/dumps/y
            trader:/tmp2
            engine_nfs
            /srv/reports
            job:/var/lib/db
            """);
  }

  @IndependentTest
  void aVolumeOfTheStateThatOnlyTheNextVersionUsesIsMadeAndIsNoObstacle() throws IOException {
    assertThat(
            run(
                COMPOSE.replace("}", ", state: [ledger, engine_next]}"),
                """
                as_root; project '.services.trader.volumes = ["db:/a"] | .volumes.db.name = "ledger"'
                agent a volumes; agent a preview | grep -E '^Engine(Missing|Incomplete)' | cut -d, -f1
                """))
        .isEqualTo(
            "ledger engine db\nengine_next engine next\nEngineIncomplete\tNo service mounts the volume engine_next\n");
  }

  @IndependentTest
  void theCheckNamesWritersThatThePauseCannotReach() throws IOException {
    assertThat(
            run(
                UNITS.replace("}", ", state: [/opt/engine/state]}"),
                """
                unpaused() { agent a check | grep ^EngineUnpaused | cut -f2 | sed 's/ is not.*//; s/[0-9]\\+/N/'; }
                mkdir opt/engine/state; mkfifo opened
                echo '{ argv[]=/usr/bin/docker run --rm bot ; }' >bin/trader.service.command
                { : >opened; exec sleep 120; } >opt/engine/state/orders 2>&1 & : <opened
                unpaused | cut -d'(' -f1 | xargs; kill $!; wait
                sed -i 's/--rm/--cgroup-parent=understudy_live.slice/' bin/trader.service.command
                unpaused 3<opt/engine/state/orders
                """))
        .isEqualTo("The container of trader.service Process N\n");
  }
}
