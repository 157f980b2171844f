package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.settings.ConfigException;
import io.understudy.testing.LongTier;
import io.understudy.testing.SystemTier;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who can read the project on b. On a, anna has the id 1000, and only her private folder /srv
 * guards her files. Containers run as 1000 or 1234.
 */
final class ProjectPrivacyTest extends ProjectNodes {
  private static final int ANNA = 1000;
  private static final int CONTAINER = 1234;
  private static final int NOBODY = 65_534;
  private static final String MOUNT_ALL =
      "edit '.services.trader.volumes += [{type: \"bind\", source: \"/srv/trading\", target: \"/all\", read_only: true}]'";

  @BeforeEach
  void annaHasTheProject() {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a file away");
    for (Shell node : List.of(a, b)) {
      var _ =
          on(
              node,
              "sed -i '/^[^:]*:[^:]*:1[0-9][0-9][0-9]:/d; /^docker:/d' /etc/passwd /etc/group");
    }
    addUser(a, "anna", ANNA);
    var _ = on(a, "chmod 755 .; chmod 644 .env; chown -hR 1000:1000 /srv; chmod 700 /srv");
  }

  private static void addUser(Shell node, String name, int id) {
    var _ =
        on(
            node,
            "echo %1$s:x:%2$d:%2$d::/home/%1$s:/bin/sh >>/etc/passwd; echo %1$s:x:%2$d: >>/etc/group"
                .formatted(name, id));
  }

  private boolean canRead(int user, String file) {
    return canRead(user, "/", "/srv/trading/" + file);
  }

  /** Docker has made the way to a mount, so a container begins there. */
  private boolean canRead(int user, String start, String file) {
    return b.run(
                "cd %s && setpriv --reuid %d --regid %2$d --clear-groups cat %s"
                    .formatted(start, user, file))
            .status()
        == 0;
  }

  /** Equal files below an open folder, as 0.4.0 has left a standby. */
  private void theStandbyIsFilled() {
    var _ = on(b, "project; cd /srv/trading; chmod 755 .; chmod 644 .env; chown -hR 1000:1000 .");
    var _ = on(b, "touch -d tomorrow notes.md");
  }

  /** A run of `apply` that restarts nothing. Returns its plan. */
  private List<String> apply() throws ConfigException {
    ProjectOffers offers = new ProjectOffers(told::add, new HashSet<>());
    offers.inspectPrivacy(cluster(), nodes(), status());
    offers.give("b");
    return offers.plan();
  }

  private void followAdvice(String sentence) {
    Matcher command = Pattern.compile("run `(sudo [^`]+)` there").matcher(sentence);
    assertThat(command.find()).as(sentence).isTrue();
    var _ = on(b, command.group(1).replace("sudo ", ""));
  }

  @Test
  @SystemTier
  void aFolderThatTheCopyCreatesGetsTheModeAndOwnerOfItsSource() throws Exception {
    String deeper = "sed -i s,/srv/trading,/srv/anna/trading,g /etc/understudy/engine-live*.conf";
    var _ = on(b, deeper);
    var _ =
        on(
            a,
            deeper
                + " compose.yaml; install -d -m 710 -o 1000 -g 1000 /srv/anna; mv /srv/trading /srv/anna; chmod 755 /srv");

    carryOut(compare());

    assertThat(on(b, "stat -c '%a %u:%g' /srv/anna /srv/anna/trading"))
        .isEqualTo("710 1000:1000\n755 1000:1000\n");
    assertThat(canRead(NOBODY, "/", "/srv/anna/trading/.env")).isFalse();
    assertThat(compare().plan()).isEmpty();
  }

  @Test
  @SystemTier
  void aFirstCopyGoesToNoStrangerButToTheOperatorUnderAnotherName() throws Exception {
    addUser(b, "debian", ANNA);
    String strange = "the owner of /srv/trading has the id 1000, which is the user debian here";

    assertThatThrownBy(this::compare).hasMessageContaining(strange);
    assertThatThrownBy(() ->
            new ProjectOffers(told::add, new HashSet<>())
                .inspect(cluster(), nodes(), status(), _ -> false, _ -> true))
        .hasMessageContaining(strange);
    assertThat(top.resolve("b/srv")).isEmptyDirectory();

    var _ = on(b, "sed -i '2i export SUDO_USER=debian' /etc/understudy/engine-agent.sh");
    carryOut(compare());
    assertThat(canRead(ANNA, ".env")).isTrue();
    assertThat(canRead(NOBODY, ".env")).isFalse();
  }

  @Test
  @SystemTier
  void aGroupWithOtherMembersGetsNoSecret() throws Exception {
    var _ =
        on(
            a,
            "chmod 755 /srv; echo traders:x:1500:anna >>/etc/group; chgrp 1500 .env; chmod 640 .env");
    addUser(b, "guest", 1500);

    assertThatThrownBy(this::compare)
        .hasMessageContaining("/srv/trading/.env has the id 1500, which includes the user guest");

    var _ = on(b, "echo docker:x:990:guest >>/etc/group");
    assertThat(compare().plan()).as("who may use Docker can read everything").isNotEmpty();
  }

  @Test
  @LongTier
  void syncRepairsAStandbyWithEqualFilesAtTheProjectsFolder() throws Exception {
    theStandbyIsFilled();
    addUser(b, "anna", ANNA);
    assertThat(canRead(NOBODY, ".env")).isTrue();

    ProjectSync sync = compare();
    assertThat(sync.plan())
        .containsExactly("b, in /srv/trading: make the folder itself as private as at the source");
    carryOut(sync);

    assertThat(canRead(NOBODY, ".env")).isFalse();
    assertThat(canRead(ANNA, ".env")).isTrue();
    assertThat(canRead(CONTAINER, "/srv/trading/strategy", "weights.bin")).isTrue();
    assertThat(on(b, "stat -c '%a %u' /srv /var/lib/understudy-sync")).isEqualTo("755 0\n700 0\n");
    assertThat(compare().plan()).isEmpty();
  }

  @Test
  @LongTier
  void applyTakesTheProjectFromAStrangerAndLeavesItToItsOwner() throws Exception {
    theStandbyIsFilled();
    addUser(b, "debian", ANNA);
    addUser(b, "anna", 1001);
    var _ = on(a, "echo 2 >app/main.py");

    assertThat(apply())
        .containsExactly("b, in /srv/trading: make the folder itself as private as at the source");

    assertThat(canRead(ANNA, ".env")).as("debian").isFalse();
    assertThat(canRead(NOBODY, ".env")).isFalse();
    assertThat(canRead(1001, ".env")).isTrue();
    assertThat(on(b, "cat app/main.py")).as("it copies nothing").isEqualTo("1\n");
    assertThat(apply()).isEmpty();
    carryOut(compare());
    assertThat(canRead(ANNA, ".env")).as("debian, after a copy").isFalse();
  }

  /** After a takeover, the source is a copy, on a node that may lack the owner's accounts. */
  @ParameterizedTest
  @ValueSource(strings = {"true", "echo traders:x:1500: >>/etc/group"})
  @LongTier
  void applyLeavesTheOriginalFolderToItsOwnerAndHerGroup(String accountsOfSource) throws Exception {
    theStandbyIsFilled();
    var _ = on(a, "sed -i /^anna:/d /etc/passwd /etc/group; " + accountsOfSource);
    addUser(b, "anna", ANNA);
    addUser(b, "bob", 1002);
    var _ = on(b, "echo traders:x:1500:bob >>/etc/group");
    for (Shell node : List.of(a, b)) {
      var _ = on(node, "chmod 755 /srv; chgrp 1500 .; chmod 770 .");
    }

    assertThat(apply()).isEmpty();
    assertThat(compare().plan()).isEmpty();

    assertThat(on(b, "stat -c '%a %u:%g' .")).isEqualTo("770 1000:1500\n");
  }

  @Test
  @LongTier
  void aRepairLeavesTheProjectToItsOwnerWhoeverHasLoggedIn() throws Exception {
    theStandbyIsFilled();
    addUser(b, "debian", ANNA);
    addUser(b, "anna", 1001);
    var _ = on(b, "sed -i '2i export SUDO_USER=debian' /etc/understudy/engine-agent.sh");

    var _ = apply();

    assertThat(canRead(1001, ".env")).isTrue();
    assertThat(canRead(NOBODY, ".env")).isFalse();
  }

  @Test
  @LongTier
  void whatHasBecomePrivateAtTheSourceBecomesSoOnTheStandby() throws Exception {
    var _ = on(a, "chmod 755 /srv; mkdir old docs; echo 1 | tee old/.env docs/keys");
    carryOut(compare());
    List<String> files = List.of(".env", "notes.md", "old/.env", "docs/keys", "jts/jts.ini");
    assertThat(files).allMatch(file -> canRead(NOBODY, file));
    var _ = on(a, "chmod 600 .env notes.md; chmod 700 old jts; chmod 750 docs");

    var _ = apply();

    assertThat(files).noneMatch(file -> canRead(NOBODY, file));
  }

  @Test
  @SystemTier
  void aPrivateFolderOfACloneLetsItsOwnerAndTheContainerIn() throws Exception {
    var _ = on(a, "chmod 755 /srv; chmod 700 strategy");
    addUser(b, "ann", 1001);
    var _ = on(b, "mkdir -p /srv/trading/strategy; chown -R 1001:1001 /srv/trading");

    carryOut(compare());

    assertThat(canRead(NOBODY, "strategy/weights.bin")).isFalse();
    assertThat(canRead(1001, "strategy/weights.bin")).isTrue();
    assertThat(canRead(ANNA, "/srv/trading/strategy", "weights.bin")).isTrue();
    assertThat(on(b, "stat -c '%a %u' .")).isEqualTo("755 1001\n");
    assertThat(compare().plan()).isEmpty();
  }

  @Test
  @LongTier
  void aRepairGivesWayToAContainerOnceTheOwnerHasClosedTheFolderAbove() throws Exception {
    theStandbyIsFilled();
    addUser(b, "anna", ANNA);
    var _ = apply();
    var _ = on(a, MOUNT_ALL);

    String refusal = String.valueOf(catchThrowable(this::compare));
    assertThat(refusal).contains("every user can read /srv/trading");
    assertThat(apply()).isEmpty();
    assertThat(told.getLast()).startsWith("Warning: b: every user can read /srv/trading");
    assertThat(canRead(NOBODY, ".env")).isFalse();

    followAdvice(refusal);
    carryOut(compare());

    assertThat(canRead(CONTAINER, "/srv/trading", "app/config.json")).isTrue();
    assertThat(canRead(ANNA, ".env")).isTrue();
    assertThat(canRead(NOBODY, ".env")).isFalse();
  }

  @Test
  @LongTier
  void aCopyThatIsUndoneTakesItsRepairsBack() throws Exception {
    theStandbyIsFilled();
    String before = on(b, EVERYTHING);
    var _ = on(a, "chmod 700 strategy; echo 2 >app/main.py; build me/trader 2");
    hook(
        b,
        "tag",
        "[ -e /var/lib/understudy-sync/live/placing ] || exit 0; rm $0; stat -c %a /srv/trading /srv/trading/strategy >/run/modes; exit 1");

    assertThatThrownBy(() -> carryOut(compare())).hasMessageContaining("could not be put in place");

    assertThat(on(b, "cat /run/modes"))
        .as("while the new files were there")
        .isEqualTo("700\n700\n");
    assertThat(on(b, EVERYTHING)).isEqualTo(before);
  }

  @Test
  @SystemTier
  void stateOutsideTheProjectIsNamedWithTheCommandThatGuardsIt() throws Exception {
    var _ =
        on(
            a,
            """
            sed -i 's,^state=(,state=(/var/cache/anna/state ,' /etc/understudy/engine-live.conf
            mkdir -p /var/cache/anna/state; chmod 700 /var/cache/anna
            """);
    var _ = on(b, "mkdir /var/cache/anna");

    String note = compare().notes().getFirst();
    assertThat(note).startsWith("b: every user can read /var/cache/anna/state");

    followAdvice(note);
    assertThat(compare().notes()).noneMatch(each -> each.contains("can read"));
  }

  @Test
  @LongTier
  void anOfferOfAnOlderVersionIsRefusedWithItsRemedy() {
    theStandbyIsFilled();
    var _ =
        on(
            b,
            "sed -i '2i [ \"$3\" != plan ] || exec < <(sed s/^rule/scope/ | grep -av ^real)' /etc/understudy/engine-agent.sh");

    assertThatThrownBy(this::compare)
        .hasMessage(
            "On b, Understudy is newer than on the other node (run understudy cluster apply).");
  }
}
