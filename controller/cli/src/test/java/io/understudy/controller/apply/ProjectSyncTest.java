package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import io.understudy.testing.LongTier;
import io.understudy.testing.SystemTier;
import io.understudy.v1.Advice;
import io.understudy.v1.HealthVerdict;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProjectSyncTest extends ProjectNodes {
  /** What the daemon is told. A run of sync has renewed that. */
  private static List<String> digests(Shell host) {
    return Splitter.on(' ')
        .splitToList(on(host, "cat /run/understudy-engine/live/project").strip());
  }

  private static List<String> renewed(Shell host) {
    var _ = on(host, AGENT + "sync digests");
    return digests(host);
  }

  private static List<String> changed(List<String> before, Shell host) {
    return renewed(host).stream()
        .filter(word -> word.contains("/"))
        .filter(word -> !before.contains(word))
        .map(word -> word.replaceFirst("/.*", ""))
        .toList();
  }

  @Test
  @SystemTier
  void aNodeWithOnlyDockerGetsTheProjectButNoStateAndNothingElse() throws Exception {
    // Only root can give a file away.
    var _ = on(a, "chown -R 1234:99 . 2>/dev/null || true");
    ProjectSync sync = compare();
    assertThat(top.resolve("b/srv")).as("after the plan").isEmptyDirectory();
    assertThat(sync.leaders()).isEmpty();
    assertThat(sync.notes())
        .map(note -> note.replaceFirst(",.*", ""))
        .containsExactly("b: it lacks /srv/shared", "b: it has another /srv/shared/a.py");

    carryOut(sync);

    String listing = "find /srv -mindepth 1 -printf '%P %m %U:%G\\n' | LC_ALL=C sort";
    assertThat(on(b, listing).lines())
        .isSubsetOf(on(a, listing).lines().toList())
        .map(line -> line.replaceAll("^trading/?| \\S+ \\S+$", ""))
        .containsExactly(
            "",
            ".env",
            "app",
            "app/config.json",
            "app/main.py",
            "compose.yaml",
            "jts",
            "jts/jts.ini",
            "jts/user",
            "jts/user/ibg.xml",
            "logs",
            "notes.md",
            "strategy",
            "strategy/current",
            "strategy/old one.py",
            "strategy/weights.bin",
            "trader.vars");
    assertThat(on(b, "cat /var/lib/docker/names/*; ls /var/lib/docker/volumes"))
        .isEqualTo("ibga 1\nme/trader 1\ntrading_db\n");

    var _ = on(a, "build me/trader 2");
    ProjectSync next = compare();
    assertThat(next.plan()).containsExactly("b, in /srv/trading: copy the image me/trader");
    carryOut(next);
    assertThat(digests(b)).hasSize(9).isEqualTo(digests(a));
    assertThat(on(b, AGENT + "serve <<<project"))
        .isEqualTo("ok " + String.join(" ", digests(a)) + "\n");
  }

  @Test
  @SystemTier
  void digestsFollowTheVersionAndNeedTheKeyOfTheNodes() {
    List<String> first = renewed(a);
    var _ =
        on(
            a,
            """
            echo 2 | tee state/book.yaml logs/* app/fills.json jts/jts.ini strategy/__pycache__/a.pyc notes.md /srv/shared/a.py
            echo UNDERSTUDY_EPOCH=9 >/run/understudy-engine/live/environment; chmod 644 .env app/main.py
            """);
    assertThat(changed(first, a)).isEmpty();

    var _ = on(a, "echo 2 >app/main.py; build ibga 2");
    assertThat(changed(first, a)).containsOnly("files", "images");

    var _ = on(a, "echo 1 >app/main.py; build ibga 1; echo SIZE=2 >trader.vars");
    assertThat(changed(first, a)).containsExactly("settings", "settings");

    var _ = on(b, "project; echo 5.0.0 >/var/lib/docker/version");
    assertThat(renewed(b))
        .as("another Compose has another basis, and the same text")
        .noneMatch(word -> word.startsWith(first.get(4).replaceFirst("=.*", "")))
        .containsAll(first.subList(5, 9));

    var _ = on(b, "echo other >>/etc/understudy/tls/fingerprint.key");
    assertThat(renewed(b).subList(4, 9))
        .flatMap(word -> Splitter.onPattern("[/=]").splitToList(word).subList(1, 3))
        .noneMatch(String.join(" ", first)::contains);
  }

  @Test
  @LongTier
  void theAttachmentOfTheOverrideChangesNoDigestAndIsNotCopied() throws Exception {
    List<String> first = renewed(a);
    String override = "/var/lib/understudy-compose/live/override.yaml";
    var _ =
        on(
            a,
            """
            mkdir -p "$(dirname %1$s)"; echo 'services: {}' >%1$s; ln -s %1$s compose.override.yaml
            echo 'COMPOSE_FILE=/srv/trading/compose.yaml:%1$s' >>.env
            """
                .formatted(override));
    assertThat(renewed(a)).hasSize(9).isEqualTo(first);

    carryOut(compare());

    assertThat(on(b, "cat .env; ls"))
        .startsWith("PASSWORD=hunter2\napp\n")
        .doesNotContain("override");
    assertThat(digests(b)).isEqualTo(digests(a)).isEqualTo(first);
  }

  @Test
  @SystemTier
  void aNewVersionReplacesTheFormerOneWhichIsKept() throws Exception {
    bothHaveTheProjectAndTheFirstANewVersion();
    String own = "state/book.yaml logs/report.html app/fills.json jts/jts.ini notes.md";
    var _ = on(b, "touch compose.override.yaml; echo own | tee " + own);
    gateway.setLeader("b");

    ProjectSync sync = compare();
    assertThat(sync.leaders()).containsExactly("b");
    assertThat(sync.plan())
        .startsWith(
            "b, in /srv/trading: replace .env, app/main.py",
            "b, in /srv/trading: add strategy/new/one.py",
            "b, in /srv/trading: remove compose.override.yaml, strategy/old one.py",
            "b, in /srv/trading: create the folder strategy/new",
            "b, in /srv/trading: copy the image me/trader");
    gateway.setVerdict(
        HealthVerdict.newBuilder()
            .addAdvice(Advice.newBuilder().setCode("ProjectDiffers").setSentence("b differs; do")));
    assertThatThrownBy(() -> carryOut(sync)).hasMessageContaining("are copied, but b differs.");

    assertThat(digests(b)).isEqualTo(digests(a));
    assertThat(on(b, "sort -u " + own)).isEqualTo("own\n");
    assertThat(on(b, "cd /var/lib/understudy-sync/live/replaced/*; cat .env app/* strategy/*"))
        .isEqualTo("PASSWORD=hunter2\n1\n1\n");
    assertThat(told.toString()).contains("its former files are in").doesNotContain("hunter");
  }

  @Test
  @SystemTier
  void aRunThatCannotEndLeavesTheFormerVersionWhole() throws Exception {
    bothHaveTheProjectAndTheFirstANewVersion();
    String before = on(b, EVERYTHING);
    ProjectSync sync = compare();

    hook(a, "save", "echo half an image; exit 1");
    assertThatThrownBy(() -> carryOut(sync)).hasMessageStartingWith("On a, ");
    var _ = on(a, "rm /var/lib/docker/before-save; echo 3 >app/main.py");
    assertThatThrownBy(() -> carryOut(sync)).hasMessageContaining("has changed since the plan");
    var _ = on(a, "echo 2 >app/main.py");
    var _ = on(b, "install -D /dev/null /run/understudy-engine/live.gateway/wanted");
    assertThatThrownBy(() -> carryOut(sync)).hasMessageContaining("has begun to lead");
    var _ = on(b, "rm /run/understudy-engine/live.gateway/wanted");
    assertThat(on(b, EVERYTHING)).isEqualTo(before);

    // As a power cut, after the files and before the image.
    hook(
        b,
        "tag",
        "[ ! -e /var/lib/understudy-sync/live/placing ] || { rm $0; kill-step; kill -KILL 0; }");
    assertThatThrownBy(() -> carryOut(sync)).hasMessageStartingWith("On b, ");
    assertThat(on(b, EVERYTHING)).isNotEqualTo(before);
    start(b);
    assertThat(on(b, EVERYTHING)).isEqualTo(before);
  }

  @Test
  @SystemTier
  void aNodeGetsOnlyWhatBelongsToTheProjectWhateverItsPlanNames() throws Exception {
    var _ = on(a, "echo key | tee /srv/private-{1,2,3}; build private 1; echo 1 >$'app/\\xe4.py'");
    var _ =
        on(
            b,
            """
            sed -i 's/^exec //' /etc/understudy/engine-agent.sh
            cat >>/etc/understudy/engine-agent.sh <<'END'
            status=$?; [ "${3:-}" = plan ] || exit $status
            printf 'Add\\t/srv/private-1\\nSettings\\t./jts/../../private-2\\nA\\0dd\\t/srv/private-3\\n'
            printf 'Spare\\t./state/book.yaml\\nSettings\\t./logs\\nImage\\tprivate\\n'
            END
            """);

    carryOut(compare());

    assertThat(on(b, "LC_ALL=C ls -Rb /srv; cat /var/lib/docker/names/*"))
        .contains("\\344.py", "jts.ini", "me/trader")
        .doesNotContain("private", "book.yaml", "report.html");
  }

  @Test
  @SystemTier
  void nothingOutsideTheFolderIsWrittenAndAProjectThatNeedsItIsTakenBack() throws Exception {
    bothHaveTheProjectAndTheFirstANewVersion();
    var _ = on(b, "mv app /srv/app; ln -s /srv/app app");
    assertThatThrownBy(this::compare).hasMessageContaining("/srv/trading/app is a symbolic link");

    var _ = on(b, "rm app; mv /srv/app app");
    String before = on(b, EVERYTHING);
    var _ = on(a, "mv trader.vars /srv; sed -i s,trader.vars,../trader.vars, compose.yaml");
    assertThatThrownBy(() -> carryOut(compare())).hasMessageContaining("could not read the new");
    assertThat(on(b, EVERYTHING)).isEqualTo(before);
    assertThat(top.resolve("b/srv/trader.vars")).doesNotExist();
  }

  @Test
  @LongTier
  void anotherProcessorGetsNoImageAndANodeWithoutItsImagesIsNoSource() throws Exception {
    var _ = on(b, "echo 'echo riscv64' | install /dev/stdin /usr/local/sbin/uname");
    ProjectSync sync = compare();
    assertThat(sync.plan()).noneMatch(line -> line.contains("image"));
    assertThat(sync.notes().getFirst()).contains("pull or build ibga, me/trader there");

    var _ = on(a, "docker rmi ibga");
    assertThatThrownBy(this::compare).hasMessageStartingWith("On a, Docker lacks the image ibga");
  }

  @Test
  @LongTier
  void aStandbyGetsTheSourcesOfEachBuildAndTheJobsOfEachProfile() throws Exception {
    var _ =
        on(
            a,
            """
            edit '.services.trader.build = {context: "/srv/trading"}
              | .services.job = {image: "job", profiles: ["jobs"],
                  volumes: [{type: "bind", source: "/srv/trading/jobs", target: "/jobs", read_only: true}]}
              | .services.debug = {image: "absent", profiles: ["debug"]}'
            mkdir src jobs .git; build job 1; printf 'FROM x\\nCOPY src state /\\n' >Dockerfile; echo '**/*.tmp' >.dockerignore
            echo 1 | tee src/{main.c,old.c,a.tmp} jobs/run .git/HEAD
            """);
    carryOut(compare());
    assertThat(on(b, "find . -type f; ls /var/lib/docker/names").lines())
        .contains("./Dockerfile", "./.dockerignore", "./src/main.c", "./jobs/run", "job")
        .doesNotContain("./src/a.tmp", "./.git/HEAD", "./state/book.yaml");

    List<String> before = digests(a);
    var _ = on(a, "echo 2 | tee dump.bin src/a.tmp state/book.yaml");
    assertThat(changed(before, a)).isEmpty();
    var _ = on(a, "rm src/old.c");
    assertThat(changed(before, a)).containsOnly("files");
    assertThat(digests(a)).contains("edited=yes");
    assertThat(renewed(b)).contains("edited=no");

    carryOut(compare());
    assertThat(on(b, "ls src; ls /var/lib/understudy-sync/live/replaced/*/src"))
        .isEqualTo("main.c\nold.c\n");
    assertThat(digests(b)).isEqualTo(digests(a)).contains("edited=no");
  }

  @Test
  @SystemTier
  void aNodeThatNeverGotTheSourcesRemovesNoneFromTheCheckout() throws Exception {
    String build = "edit '.services.trader.build = {context: \"/srv/trading\"}'";
    var _ = on(a, build);
    var _ =
        on(
            b,
            "project; cd /srv/trading; echo 'COPY . .' | tee Dockerfile .dockerignore main.c; "
                + build);

    ProjectSync sync = compare();

    assertThat(sync.plan()).noneMatch(line -> line.contains("remove"));
    assertThat(sync.notes())
        .anyMatch(note -> note.startsWith("a: /srv/trading/Dockerfile is missing"));
  }

  @Test
  @SystemTier
  void aDumpRaisesNoWarningAndIsNeverRemovedOrReplaced() throws Exception {
    var _ =
        on(
            a,
            """
            edit '.services.trader.volumes += [{type: "bind", source: "/srv/trading/backups", target: "/backups"}]'
            mkdir backups archive; echo a | tee backups/monday.sql nightly.sql app/schema.sql; touch -d yesterday nightly.sql
            truncate -s 20M archive/ticks; install -m 600 /dev/null unused.key
            """);
    carryOut(compare());
    List<String> before = digests(b);
    String dumps = "backups/tuesday.sql nightly.sql other.sql";
    var _ = on(b, "echo b | tee " + dumps);
    var _ = on(a, "truncate -s 0 nightly.sql; touch -d tomorrow nightly.sql");

    assertThat(changed(before, b)).isEmpty();
    assertThat(compare().plan()).isEmpty();
    assertThat(on(b, "ls . app")).contains("schema.sql").doesNotContain("archive", "unused.key");
    var _ = on(b, "echo b >app/schema.sql");
    assertThat(changed(before, b)).containsOnly("files");
  }

  @Test
  @SystemTier
  void anImageThatGivesNoContainerDoesNotReplaceOneThatDoes() throws Exception {
    bothHaveTheProjectAndTheFirstANewVersion();
    String before = on(b, EVERYTHING);
    var _ = on(b, "touch /var/lib/docker/full");

    assertThatThrownBy(() -> carryOut(compare())).hasMessageContaining("no space left on device");
    assertThat(on(b, EVERYTHING)).isEqualTo(before);

    var _ = on(b, "rm /var/lib/docker/full");
    carryOut(compare());
    assertThat(on(b, "ls /var/lib/docker")).doesNotContain("container");
  }

  @Test
  @LongTier
  void foldersThatExposeNothingStayAsTheyAreAndTheLastThreeVersionsAreKept() throws Exception {
    String listing = "stat -c '%a %u:%g' . app jts";
    var _ = on(b, "mkdir -p -m 700 /srv/trading{,/app,/jts}; chown -R 1001 /srv/trading || true");
    String folders = on(b, listing);
    var _ = on(b, "mkdir -p /var/lib/understudy-sync/live/replaced/mine");

    for (int version = 1; version <= 5; version++) {
      var _ = on(a, "echo %d >app/main.py".formatted(version));
      compare().copy(told::add, false);
    }

    assertThat(on(b, listing)).isEqualTo(folders);
    assertThat(
            on(
                b,
                "cat jts/jts.ini; cd /var/lib/understudy-sync/live/replaced; cat */app/*; ls -d mine"))
        .isEqualTo("1\n2\n3\n4\nmine\n");
  }

  @Test
  @SystemTier
  void theGatewaysVolumeIsSeededOnceWithoutItsSessionAndCountsForReadiness() throws Exception {
    String volume = "/var/lib/docker/volumes/trading_vnc/_data";
    String ready = "bash /etc/understudy/engine-agent.sh live.gateway serve <<<ready";
    String edit =
        """
        edit '.volumes.vnc.name = "trading_vnc"
          | .services["ib-gateway"].volumes += [{type: "volume", source: "vnc", target: "/Jts"}]'
        """;
    var _ = on(b, "project; cd /srv/trading; " + edit);
    var _ =
        on(
            a,
            edit
                + """
                mkdir -p %s/{user,logs}; cd %1$s; echo 1 | tee user/{ibg.xml,autorestart,api.ibgzenc} launcher.log logs/ibc.txt
                chmod 770 .; chown -R 1000:1234 . || true
                """
                    .formatted(volume));
    assertThat(on(b, ready)).startsWith("ok, but the gateway's volume trading_vnc is missing");

    ProjectSync sync = compare();
    assertThat(sync.plan()).containsExactly("b, in /srv/trading: copy the gateway's trading_vnc");
    carryOut(sync);

    String access = "cd " + volume + "; stat -c '%a %u:%g' . user user/ibg.xml";
    assertThat(on(b, access)).isEqualTo(on(a, access));
    assertThat(on(b, "cd " + volume + "; find . -type f")).isEqualTo("./user/ibg.xml\n");
    assertThat(on(b, ready)).doesNotContain("but").startsWith("ok ");
    var _ = on(a, "echo 2 >" + volume + "/user/ibg.xml");
    assertThat(compare().plan()).isEmpty();
  }

  @Test
  @SystemTier
  void aProjectThatIsItsOwnStateGivesOnlyWhatComposeReads() throws Exception {
    String whole =
        "sed -i 's,^state=(/srv/trading/state,state=(/srv/trading,' /etc/understudy/engine-live.conf";
    whole += "; sed -i /^code=/d /etc/understudy/engine-live.conf";
    var _ = on(b, whole);
    var _ =
        on(
            a,
            whole
                + """
                ; echo secret >password.txt; rm -r app/.git; git init -q; git add strategy/weights.bin
                edit '.secrets.password.file = "/srv/trading/password.txt"
                  | .services.trader.command = "run state/book.yaml"
                  | .services.trader.volumes += [{type: "bind", source: "/srv/trading", target: "/all"}]'
                """);

    assertThat(on(a, AGENT + "preview").lines())
        .contains("Place\t- -\t/srv/trading/trader.vars", "Place\t- -\t/srv/trading/password.txt");
    carryOut(compare());

    assertThat(on(b, "ls -A").lines())
        .containsExactlyInAnyOrder(".env", "compose.yaml", "password.txt", "trader.vars");
    gateway.setLeader("b");
    ProjectSync toLeader = compare();
    assertThatThrownBy(() -> new ProjectDeploy(toLeader, this, List.of()))
        .hasMessageContainingAll("strategy/weights.bin", "lies in engine.state", "failover --to a");
  }

  @Test
  @LongTier
  void aHomeFolderGivesOnlyWhatComposeNamesAndATooLargeProjectIsRefused() throws Exception {
    var _ = on(a, "echo 'anna:x:1000:1000::/srv/trading:/bin/sh' >>/etc/passwd");
    carryOut(compare());
    assertThat(on(b, "ls")).contains("strategy").doesNotContain("notes.md");

    var _ = on(a, "truncate -s 5G strategy/weights.bin");
    assertThatThrownBy(this::compare).hasMessageContaining("more than 100000 files or 4 GiB");
  }

  @Test
  @SystemTier
  void doneMeansThatTheStandbyLacksNothingToStart() throws Exception {
    var _ =
        on(
            a,
            """
            edit '.networks.proxy = {external: true, name: "proxy"} | .services.trader.networks = {proxy: null}'
            """);

    assertThatThrownBy(() -> carryOut(compare()))
        .hasMessageContainingAll("b cannot start it", "The external network proxy");
  }
}
