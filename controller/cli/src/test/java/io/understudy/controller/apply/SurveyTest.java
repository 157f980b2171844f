package io.understudy.controller.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Harness;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The real install.sh, in namespaces of its own with an empty /etc and /run, and beside a played
 * systemd.
 */
@SystemTier
final class SurveyTest {
  private static final String HOST =
      """
      cd "$1" && mkdir etc bin && mount -t tmpfs none etc && cp -aL /etc/{passwd,group,os-release} etc && cp -a /etc/alternatives etc
      printf '#!/bin/sh\\n[ "$3" != ActiveEnterTimestamp ] || echo 2020-01-01\\n' >bin/systemctl
      printf '#!/bin/sh\\nexit 1\\n' | tee bin/docker >bin/docker-compose; chmod +x bin/*
      mount --bind etc /etc && mount --bind bin /usr/local/sbin && mount -t tmpfs none /run || exit
      mkdir -p /run/systemd/system
      check() { bash "$1/alpha/install.sh" --check --codes --adopt --force-ssh "${@:2}"; }
      """;

  @TempDir private Path top;

  private void render(String name, String authority, String gateway) throws IOException {
    Path file =
        Files.writeString(
            top.resolve("cluster.yaml"),
            """
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            timings: {session-timeout: 12s}
            hosts: {alpha: {role: primary, address: 10.77.0.1}}
            gateways: {live: {mode: live, relay-port: 4001, %s}}
            operators: {anna: {role: operator, host: alpha}}
            """
                .formatted(gateway));
    try (Harness harness = new Harness(top)) {
      Harness.Run run =
          harness.runAsIs(
              "cluster",
              "render",
              "--file=" + file,
              "--authority=" + top.resolve(authority),
              "--out=" + top.resolve(name));
      assertThat(run.exitCode()).as(run.err()).isZero();
    }
  }

  private Survey survey(String script) throws IOException {
    Process shell =
        new ProcessBuilder(
                "unshare",
                "--map-root-user",
                "--mount",
                "--net",
                "bash",
                "-c",
                Checkout.exports(top) + HOST + script,
                "test",
                top.toString())
            .redirectErrorStream(true)
            .start();
    return Survey.of(false, new String(shell.getInputStream().readAllBytes(), UTF_8));
  }

  @Test
  void anotherDriverAndNewPackagesAreKnownByTheirCodes() throws IOException {
    render("old", "keys", "driver: external, external: {compose: /missing/compose.yaml}");
    render(
        "new",
        "keys",
        "driver: client-portal, second-factor: push, engine: {compose: /missing/compose.yaml}");
    Survey survey =
        survey(
            """
            cp -r old/alpha/files/etc /; mkdir -p debs p/DEBIAN; chmod 755 p/DEBIAN
            printf 'Package: understudy-runtime\\nVersion: 99\\nArchitecture: all\\n' >p/DEBIAN/control
            dpkg-deb --build p debs >/dev/null 2>&1
            sed -i 's/differs: /now in other words /; s/ is gone/ goes/; s/restart due/later/' new/alpha/*.sh
            check new --debs debs
            """);

    assertThat(survey)
        .matches(Survey::upgrades)
        .matches(Survey::retiresGateway)
        .matches(Survey::daemonDue)
        .matches(Survey::serverDue)
        .matches(each -> each.has("Differs File /etc/understudy/understudyd.yaml"));
    assertThat(survey.missingSecrets()).containsExactlyInAnyOrder("live-username", "live-password");
    assertThat(survey.lacksProgram()).contains("IBKR's gateway program is missing");
    assertThat(survey.engineErrors().orElseThrow()).contains("/missing/compose.yaml is missing");
  }

  @Test
  void anUpgradeRemovesATemplateUnitOfTheFormerBundleAndStopsNothing() throws IOException {
    render("new", "keys", "driver: web-api, engine: {units: [bot.service]}");
    Survey survey =
        survey(
            """
            cp -r new/alpha/files/etc /; unit=/etc/systemd/system/understudy-engine-live@.service; touch $unit
            sed -i "\\|system/understudy-engine-live.socket\\",|a \\"target\\" : \\"$unit\\"," /etc/understudy/host.json
            check new
            """);

    assertThat(survey.sentences("Differs Gone .*"))
        .containsExactly("file /etc/systemd/system/understudy-engine-live@.service is gone");
    assertThat(survey.sentences("Differs .*")).noneMatch(line -> line.contains("is stopped"));
  }

  @Test
  void aSessionTimeoutThatAServerDoesNotGrantIsRefusedBeforeAnyChange() throws IOException {
    render("new", "keys", "driver: web-api");
    Survey steps =
        survey(
            """
            cp -r new/alpha/files/etc /
            sed -i 's/-millis" : 12000/-millis" : 6000/' /etc/understudy/host.json
            cat >bin/understudy <<'END'
            #!/bin/sh
            echo '{"finding": "Healthy", "subject": "ZooKeeper on alpha"}'
            echo '{"finding": "SessionTimeoutOther", "subject": "ZooKeeper on alpha"}'
            END
            chmod +x bin/understudy
            check new; bash new/alpha/install.sh --codes --force-ssh
            """);

    assertThat(steps.sentences("Timeout")).singleElement().asString().contains("to 12000");
    assertThat(steps.sentences("Failed .*"))
        .hasSize(2)
        .allMatch(line -> line.contains("on alpha does not grant"));
    assertThat(steps.sentences("Changed .*")).isEmpty();
  }

  @Test
  void anUpgradeSaysOnceThatAStopNoLongerDeploys() throws IOException {
    render("new", "keys", "driver: web-api, engine: {units: [bot.service]}");
    Survey runs =
        survey(
            """
            check new
            cp -r new/alpha/files/etc/understudy /etc; check new
            sed -i s/keeps_stopped=true/keeps_stopped=false/ /etc/understudy/engine-live.conf; check new
            """);

    assertThat(runs.sentences("StopsStay")).singleElement().isIn(runs.engineChanges());
  }

  @Test
  void thePreviewListsTheCronLinesOfTheProjectWithoutTheirSecrets() throws IOException {
    String project = "{compose: /home/anna/t/compose.yaml}";
    render("new", "keys", "driver: external, external: %1$s, engine: %1$s".formatted(project));
    Survey survey =
        survey(
            """
            install '%s' bin/docker && mount -t tmpfs none /home && mount -t tmpfs none /var/spool || exit
            mkdir -p /home/anna/t /etc/cron.d /var/spool/cron/crontabs; touch /home/anna/t/compose.yaml
            echo '0 3 * * 0 root /usr/bin/docker system prune -af' >/etc/cron.d/clean
            cat >/var/spool/cron/crontabs/anna <<'END'
            # 0 1 * * * docker ps
            PATH=/opt/docker/bin:/usr/bin
            0 2 * * * docker exec -e PGPASSWORD=hunter2 db pg_dump
            0 3 * * * /home/anna/t/weekly.sh --token hunter2
            0 4 * * * ~/t/backup.sh
            0 5 * * * /home/anna/taxes/report.sh
            0 6 * * * cd /home/anna/t && [ -e /run/understudy-engine/live/wanted ] && docker compose run job
            END
            check new
            """
                .formatted(
                    Path.of("src/test/resources/io/understudy/controller/remove/docker.sh")
                        .toAbsolutePath()));

    assertThat(survey.advice().stream().map(Survey.Advice::text))
        .noneMatch(note -> note.contains("hunter2"))
        .anyMatch(note -> note.contains("deletes your images on a standby"))
        .anyMatch(note -> note.contains("weekly.sh") && note.contains("may cost a login"))
        .filteredOn(note -> note.startsWith("Line "))
        .map(note -> note.substring(0, note.indexOf(" stays on this machine")))
        .containsExactly(
            "Line 1 of /etc/cron.d/clean (docker system prune)",
            "Line 3 of /var/spool/cron/crontabs/anna (docker exec)",
            "Line 4 of /var/spool/cron/crontabs/anna (/home/anna/t/weekly.sh)",
            "Line 5 of /var/spool/cron/crontabs/anna (/home/anna/t/backup.sh)",
            "Line 7 of /var/spool/cron/crontabs/anna (docker compose run)");
    assertThat(survey.findings(Survey::isObstacle)).noneMatch(each -> each.contains("cron"));
  }

  @Test
  void noSecondNodeIsInstalledWhileTheOwnerRunsTheGateway() throws IOException {
    render("new", "keys", "driver: external, external: {compose: /missing/compose.yaml}");
    Survey survey =
        survey(
            """
            mount -t tmpfs none /var/lib && install -D /dev/null /var/lib/understudy-unadopted/live
            sed -i 's/^peers=()/peers=(beta=10.77.0.2:7480)/' new/alpha/files/etc/understudy/engine-live.gateway.conf
            echo '[[ $3 == *Version* ]] && echo 999 || echo installed' >bin/dpkg-query
            chmod +x bin/dpkg-query; bash new/alpha/install.sh --codes --adopt --force-ssh --no-start --no-packages
            """);

    assertThat(survey.sentences("Failed .*"))
        .singleElement()
        .asString()
        .contains("run understudy login before you add a node");
    assertThat(survey.sentences("Changed .*")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0.3.0,           check new --debs debs, has Understudy 0.3.0",
    "0.3.0,           bash new/alpha/install.sh --codes --force --force-ssh --debs debs, has Understudy 0.3.0",
    "0.4.0~2027.0a1b, check new, has Understudy 0.4.0~2027.0a1b",
    "0.4.0,           sed -i /MEMORY_MIB/d /etc/systemd/system/*.service; check new, has a bundle from before 0.4.0",
    "0.4.0,           check new --debs debs,",
    "0.4.0+2027.0a1b, check new,",
    "0.3.0,           rm -r /etc/understudy* /etc/systemd /etc/wireguard; check new --debs debs,",
  })
  void aHostFromBefore040IsRefusedBeforeAnyChange(
      String installed, String script, @Nullable String refusal) throws IOException {
    render("new", "keys", "driver: web-api");
    Survey survey =
        survey(
            """
            cp -r new/alpha/files/etc /; mkdir -p debs p/DEBIAN; chmod 755 p/DEBIAN
            printf 'Package: understudy-node\\nVersion: 0.5.0\\nArchitecture: all\\n' >p/DEBIAN/control
            dpkg-deb --build p debs >/dev/null 2>&1
            cat >bin/dpkg-query <<'END'
            #!/bin/bash
            case $3$4 in
              *Version*systemd) echo 257 ;;
              *Version*) echo '%s' ;;
              *) echo installed ;;
            esac
            END
            chmod +x bin/dpkg-query; mount -t tmpfs none /var/lib; mkdir -p /var/lib/dpkg/info
            %s
            """
                .formatted(installed, script));

    assertThat(survey.sentences("Changed .*")).isEmpty();
    if (refusal == null) {
      assertThat(survey.has("ByHand")).as("it has ended: %s", survey).isTrue();
    } else {
      assertThat(survey.sentences("Failed TooOld"))
          .singleElement()
          .asString()
          .contains(refusal, "upgrade the cluster to 0.4.0 first");
    }
  }

  @Test
  void aProjectUnderPodmanIsRefusedBeforeAnyChange() throws IOException {
    render("new", "keys", "driver: web-api, engine: {compose: /missing/compose.yaml}");
    Survey survey =
        survey(
            """
            cp -r new/alpha/files/etc /; echo 'echo podman version 5.4.2' >bin/docker
            echo '[[ $3 == *Version* ]] && echo 999 || echo installed' >bin/dpkg-query; chmod +x bin/*
            mount -t tmpfs none /var/lib; check new; bash new/alpha/install.sh --codes --force-ssh --no-start --no-packages
            """);

    assertThat(survey.sentences("Failed NoDocker"))
        .hasSize(2)
        .allMatch(sentence -> sentence.contains("needs Docker"));
    assertThat(survey.sentences("Changed .*")).isEmpty();
  }

  @Test
  void aForeignFolderHasItsCode() throws IOException {
    render("old", "keys", "driver: web-api");
    render("new", "others", "driver: web-api");
    assertThat(survey("cp -r old/alpha/files/etc /; check new").sentences("Failed WrongFolder"))
        .singleElement()
        .asString()
        .startsWith("this host trusts another authority");
  }

  @Test
  void onlyTheFirstInstallationLeavesTheGatewayToItsOwnerAndAHostKeepsItsFirewall()
      throws IOException {
    render("new", "keys", "driver: external, external: {compose: /missing/compose.yaml}");
    Survey twice =
        survey(
            """
            check new --firewall own-ports; cp -r new/alpha/files/etc /
            echo 'accept comment "own-ports"' >/etc/understudy/firewall-own-ports.nft; check new
            """);
    assertThat(twice.sentences("ByHand")).as("both have ended").hasSize(2);
    assertThat(twice.sentences("Differs .*"))
        .filteredOn(line -> line.matches(".*(unadopted|own-ports).*"))
        .containsExactly(
            "file /var/lib/understudy-unadopted/live",
            "file /etc/understudy/firewall-own-ports.nft");
  }
}
