package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.testing.LongTier;
import io.understudy.testing.SystemTier;
import io.understudy.v1.Cell;
import io.understudy.v1.Phase;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the nodes record of a version, what a sync keeps, and the way back. */
final class ProjectVersionsTest extends ProjectNodes {
  private static final String COMMIT =
      "git add -A; git -c user.name=o -c user.email=o@localhost commit -qm next";

  private static String word(Shell host, String key) {
    return on(
            host,
            "tr ' ' '\\n' </run/understudy-engine/live/project | sed -n s/^%s=//p".formatted(key))
        .strip();
  }

  @Test
  @SystemTier
  void aSyncLosesNoChangeOfEitherNode() throws Exception {
    carryOut(compare());
    var _ = on(b, "echo PASSWORD=new >.env; echo b | tee app/config.json app/extra.py notes.md");
    var _ = on(a, "echo a | tee app/config.json app/main.py notes.md");
    String before = on(b, EVERYTHING);

    ProjectSync sync = compare();
    assertThatThrownBy(() -> carryOut(sync))
        .hasMessageContainingAll("Both a and b have changed app/config.json in", "--take NAME");
    assertThat(on(b, EVERYTHING)).isEqualTo(before);

    sync.settleConflicts((name, _, _) -> !name.equals("app/config.json"));
    assertThat(sync.plan()).containsExactly("b, in /srv/trading: replace app/main.py");
    assertThat(String.join("\n", sync.notes()))
        .contains(
            "b keeps its own .env, app/config.json, app/extra.py:", "notes.md, which nothing");
    carryOut(sync);
    assertThat(on(b, "cat .env app/{config.json,extra.py,main.py} notes.md"))
        .isEqualTo("PASSWORD=new\nb\nb\na\nb\n");
    assertThat(word(b, "version")).matches("[0-9a-f]{8}").isEqualTo(word(a, "version"));
    assertThat(List.of(word(a, "edited"), word(b, "edited"))).containsExactly("no", "yes");

    assertThat(compare(a, new Choices(List.of("app/config.json"), List.of())).plan())
        .containsExactly("b, in /srv/trading: replace app/config.json");
    assertThat(compare(b, Choices.NONE).plan())
        .containsExactly(
            "a, in /srv/trading: replace .env, app/config.json, notes.md",
            "a, in /srv/trading: add app/extra.py");
  }

  @Test
  @LongTier
  void theWayBackNeedsNoBuildAndKeepsSecretsStateAndEdits() throws Exception {
    var _ =
        on(
            a,
            "rm -r app/.git; git init -q; printf '.env\\nstate\\njts\\n' >.gitignore; mkdir .ci; echo 1 >.ci/run; "
                + COMMIT);
    String first = on(a, "git rev-parse --short=7 HEAD").strip();
    carryOut(compare());
    assertThat(word(b, "version")).isEqualTo(first);
    assertThat(on(b, "cat .ci/run")).isEqualTo("1\n");
    assertThatThrownBy(this::goBack).hasMessageContaining("No node has kept a former version");

    var _ =
        on(
            a,
            """
            echo 2 | tee app/main.py app/config.json strategy/new.py; git rm -q 'strategy/old one.py' .ci/run
            echo PASSWORD=new >.env; build me/trader 2
            """
                + COMMIT);
    carryOut(compare());
    assertThat(on(b, "find .ci -type f")).isEmpty();
    gateway.setLeader("b");
    var _ =
        on(
            b,
            "echo 10 >app/config.json; mkdir state; echo rows >state/book.yaml; docker image prune");
    var _ = on(a, "docker image prune");
    hook(b, "save", "exit 1");

    assertThat(String.join("\n", goBack()))
        .contains(
            "to " + first, "keep .env, which differs", "keep app/config.json, which was edited");
    for (Shell node : List.of(a, b)) {
      assertThat(
              on(
                  node,
                  "cat .env app/{main.py,config.json} .ci/run /var/lib/docker/names/me*; ls strategy"))
          .startsWith("PASSWORD=new\n1\n10\n1\nme/trader 1\n")
          .contains("old one.py")
          .doesNotContain("new.py");
      assertThat(word(node, "version")).startsWith(first + "+");
    }
    assertThat(
            on(
                b,
                "cat state/book.yaml; grep -rl hunter2 /var/lib/understudy-sync/live/versions || true"))
        .isEqualTo("rows\n");
    assertThat(on(b, "stat -c %a /var/lib/understudy-sync")).isEqualTo("700\n");

    assertThat(planRollback().plan().getFirst()).contains("goes back no further");
  }

  @Test
  @LongTier
  void neitherAFailedDeploymentNorAnEditOnTheLeaderUsesUpTheWayBack() throws Exception {
    var _ = on(a, AGENT + "sync digests; echo 2 | tee app/{main.py,config.json}");
    compare().copy(told::add, /* isDeployed= */ true);
    var _ = on(a, AGENT + "sync digests; echo 3 >strategy/weights.bin");
    ProjectSync good = compare();
    good.copy(told::add, /* isDeployed= */ true);
    good.approve();
    var _ =
        on(a, "echo 10 >app/config.json; install -D /dev/null /run/understudy-engine/live/wanted");
    compare().copy(told::add, /* isDeployed= */ false);

    assertThat(String.join("\n", planRollback().plan()))
        .contains("replace app/main.py, strategy/weights.bin\n", "keep app/config.json, which was");
  }

  @Test
  @LongTier
  void anImageThatAKeptVariableChoosesIsNoWayBack() throws Exception {
    var _ = on(a, "edit '.services.trader.image = \"${BOT}\"'; echo BOT=me/trader >>.env");
    var _ = on(a, AGENT + "sync digests; echo BOT=next >>.env; build next 2; echo 2 >app/main.py");
    compare().copy(told::add, /* isDeployed= */ true);

    assertThatThrownBy(this::goBack)
        .hasMessageContainingAll("name the image next", "change ./.env");
    assertThat(on(a, "cat app/main.py")).isEqualTo("2\n");
  }

  @Test
  @LongTier
  void applyRefusesToSwitchOverToAnOlderVersionUnlessThatIsOverruled() throws Exception {
    bothHaveTheProjectAndTheFirstANewVersion();
    gateway.addCells(Cell.newBuilder().setNode("a").setPhase(Phase.PHASE_SERVING));
    ProjectOffers offers = new ProjectOffers(told::add, new HashSet<>());

    assertThatThrownBy(() -> offers.inspect(cluster(), nodes(), status(), _ -> true, _ -> false))
        .hasMessageContainingAll("switch over to b", "without --yes", "--overrule PROJECT_DIFFERS");

    offers.overrule(List.of("PROJECT_DIFFERS"));
    offers.inspect(cluster(), nodes(), status(), _ -> true, _ -> false);
    assertThat(offers.plan()).anyMatch(line -> line.startsWith("b: its own version"));
  }

  @Test
  @SystemTier
  void noPasswordInTheComposeFileGoesBack() throws Exception {
    String password = "edit '.services[\"ib-gateway\"].environment.IB_PASSWORD = \"%s\"'";
    var _ = on(a, password.formatted("old") + "; " + AGENT + "sync digests");
    var _ = on(a, password.formatted("new"));
    carryOut(compare());
    String before = on(a, EVERYTHING);

    assertThatThrownBy(this::planRollback)
        .hasMessageContainingAll("the gateway's IB_PASSWORD. ", "--overrule GATEWAY_LOGIN");
    assertThat(on(a, EVERYTHING)).isEqualTo(before);
  }

  @Test
  @LongTier
  void aFileChangesWithoutItsSizeOrTimeAndAFolderBecomesALink() throws Exception {
    var _ =
        on(a, "mkdir -p strategy/v1/deep; echo 1 | tee strategy/v1/deep/a.py $'strategy/a\\tb.py'");
    ProjectSync first = compare();
    assertThat(first.notes()).anyMatch(note -> note.endsWith("in its name: strategy/a?b.py"));
    first.copy(told::add, false);
    var _ =
        on(
            a,
            "cp -p app/main.py /run/time; echo 2 >app/main.py; touch -r /run/time app/main.py; rm -r strategy/v1; ln -s . strategy/v1");

    compare().copy(told::add, false);

    assertThat(on(b, "cat app/main.py; readlink strategy/v1")).isEqualTo("2\n.\n");
  }

  @Test
  @LongTier
  void aChangeInALargeFolderThatIsNotCopiedCountsForItsService() {
    String digest = AGENT + "sync digests; grep trader /run/understudy-engine/live/mounted";
    String before = on(a, "truncate -s 300M /srv/shared/prices; " + digest);

    assertThat(on(a, digest)).isEqualTo(before);
    assertThat(on(a, "echo 22 >/srv/shared/a.py; " + digest)).isNotEqualTo(before);
  }

  @Test
  @SystemTier
  void aProgramThatOutlivesItsStepCannotMixTheVersions() throws Exception {
    bothHaveTheProjectAndTheFirstANewVersion();
    String before = on(b, EVERYTHING);
    // It writes only once the next step waits for it, or has undone the placement.
    var _ =
        on(
            b,
            """
            install /dev/stdin /usr/local/sbin/rsync <<'END'
            #!/bin/bash
            [[ $* == */next/* ]] || exec /usr/bin/rsync "$@"
            kill-step
            until [ ! -e /var/lib/understudy-sync/live/placing ] || grep -q -- "-> FLOCK.*:$(stat -c %i /var/lib/understudy-sync/live/writers.lock) " /proc/locks; do sleep 0.05; done
            /usr/bin/rsync "$@"; touch /run/ended
            END
            """);

    assertThatThrownBy(() -> carryOut(compare())).hasMessageStartingWith("On b, ");
    var _ = on(b, AGENT + "sync settle; until [ -e /run/ended ]; do sleep 0.05; done");

    assertThat(on(b, EVERYTHING)).isEqualTo(before);
  }
}
