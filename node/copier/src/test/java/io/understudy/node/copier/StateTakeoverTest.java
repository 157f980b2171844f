package io.understudy.node.copier;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a takeover needs beyond a sound copy: owners, room, the better state, and no logs. */
@SystemTier
final class StateTakeoverTest {
  @TempDir private Path directory;

  private String run(String script) throws Exception {
    return CopierNodes.run(directory, script);
  }

  @Test
  void ownersAreRightByNameAlsoIfTheUserComesAfterTheFirstCopy() throws Exception {
    assertThat(
            run(
                """
                user() { echo "$2:x:$3:0::/:/bin/sh" >>$1/passwd; }
                user alpha root 0 && user alpha trader 999 && user beta root 0 && user beta other 999
                echo 1 >$A/limits && chown -R 999 $A
                # A copy with the leader's numbers, as released versions made it.
                start alpha && start beta && follow alpha beta 1 && crash alpha && crash beta
                sed -i 's/^owners ids/owners names/' {alpha,beta}/settings && start alpha && start beta
                must alpha snapshot 1 2 && last beta pull alpha
                user beta trader 997 && follow alpha beta 1 final && place beta 1 && stat -c %u $B $B/limits | xargs
                follow beta alpha 2 final && place alpha 2 && stat -c %u $A $A/limits | xargs
                """))
        .isEqualTo(
            """
            error: from node alpha: this node lacks the user trader, which owns files of the state; create it here
            end
            997 997
            end
            999 999
            """);
  }

  @Test
  void theStateOfUnitsStaysPrivateBelowAFolderThatIsOpenOnTheStandby() throws Exception {
    assertThat(
            run(
                """
                modes() { stat -c %a {alpha,beta}/engine/state | xargs; }
                move() { follow alpha beta $1 final && must beta place $1 0 0 && modes; }
                mkdir $B && echo 1 >$A/token && chmod 700 alpha/engine
                start alpha && start beta && move 1 && crash alpha && crash beta
                sed -i 's/^owners ids/owners names/' {alpha,beta}/settings && start alpha && start beta
                echo 2 >$A/token && move 2
                echo 3 >$A/token && chmod 750 alpha/engine && move 3
                echo 4 >$A/token && chmod 700 beta/engine && move 4
                """))
        .as("with containers; with units; with a group; with a private folder on both")
        .isEqualTo("755 755\n755 700\n755 750\n755 755\n");
  }

  @Test
  void aRebootedLeaderFetchesTheBetterCopyOrTheStandbySetsItAside() throws Exception {
    assertThat(
            run(
                """
                reboot() { crash alpha && echo $1 >$A/orders && sed -i 's/^boot .*/boot former/' alpha/store/live && start alpha; }
                start alpha && start beta && last alpha fetch beta
                echo 2 >$A/orders && follow alpha beta 1 && reboot 1 && says alpha rebooted
                must alpha fetch beta && place alpha 1 && cat $A/orders alpha/store/set-aside/*-uncopied/mnt/engine/state/orders
                says alpha rebooted || echo whole
                echo 4 >$A/orders && follow alpha beta 2 && reboot 3 && follow alpha beta 3
                echo 5 >$A/orders && must alpha flush beta && cat beta/store/set-aside/*/mnt/engine/state/orders
                """))
        .isEqualTo(
            """
            error: from node beta: it has no copy of the state
            end
            2
            1
            whole
            4
            """);
  }

  @Test
  void aStandbyThatConfirmsHasRoomForTheTakeover() throws Exception {
    assertThat(
            run(
                """
                mv beta old && mkdir beta && mount -t tmpfs -o size=184m disk beta && cp -a old/. beta
                head -c 20M /dev/urandom >$A/orders && start alpha && start beta
                for epoch in {1..8}; do
                  must alpha snapshot $epoch 1 && ! fails beta pull alpha || break
                  must alpha flush beta && must beta place $epoch 0 0 && echo $epoch >>$B/orders
                done
                last beta pull alpha | cut -d: -f1-3 && on beta $PROGRAM --check /mnt/settings | cut -f1 | xargs
                echo $(($(ls beta/store/set-aside | wc -l) == epoch - 2))
                rm -r beta/store/set-aside/000001-* && must beta pull alpha
                head -c 20M /dev/zero >beta/ballast && until_true eval '! says alpha "linked beta"'
                """))
        .isEqualTo(
            """
            error: from node alpha: the disk of /mnt/store is full
            unusable aside
            1
            """);
  }

  @Test
  void whatIsExcludedNeitherMovesNorCausesACopyAndStaysOnEachNode() throws Exception {
    assertThat(
            run(
                """
                mkdir -p $A/ticks $B/gone && echo 1 | tee $A/{orders,a.log,ticks/a} alpha/engine/more/a.log >/dev/null
                start alpha && start beta && follow alpha beta 1 && crash alpha && crash beta
                printf 'except %s\\n' '*.log' /mnt/engine/state/ticks | tee -a alpha/settings >>beta/settings
                echo own | tee $B/{a.log,gone/b.log,gone/old} >/dev/null && truncate -s 1G $A/a.log
                mkdir $B/moved && touch $B/moved/c.log && ln -s /elsewhere $A/moved
                mount -t tmpfs ticks $A/ticks && start alpha && start beta && follow alpha beta 2
                copy() { must alpha flush beta && ask beta status | grep -o 'copy [^|]*'; }
                before=$(copy) && echo 2 | tee -a $A/{a.log,new.log,ticks/b} >/dev/null && [ "$(copy)" = "$before" ] && echo same
                place beta 2 && (cd $B && find * | tr -d 0-9 | LC_ALL=C sort | xargs) && cat $B/a.log && find beta/store -name '*.log' | wc -l
                """))
        .isEqualTo(
            """
            same
            end
            a.log gone gone/b.log moved moved.former- moved.former-/c.log orders ticks
            own
            0
            """);
  }

  @Test
  void aVolumeThatIsAddedWhileEmptyFirstOnTheStandbyMovesOnceItHasFiles() throws Exception {
    assertThat(
            run(
                """
                add() { mkdir -p $1/engine/two/_data && echo 'folder /mnt/engine/two/_data' >>$1/settings && crash $1 && start $1; }
                echo 1 >$A/orders && start alpha && start beta && follow alpha beta 1
                add beta && must beta pull alpha && must alpha flush beta
                add alpha && must alpha snapshot 1 2 && until_true eval '! fails beta pull alpha'
                echo row >alpha/engine/two/_data/table && until_true eval '! fails alpha flush beta' && crash alpha
                place beta 1 && cat $B/orders beta/engine/two/_data/table
                """))
        .isEqualTo("end\n1\nrow\n");
  }

  @Test
  void aStandbyThatExcludesLessThanTheLeaderGetsNoCopy() throws Exception {
    assertThat(
            run(
                """
                echo 1 | tee $A/{orders,a.log} >/dev/null && echo 'except *.log' >>alpha/settings
                start alpha && start beta && must alpha snapshot 1 1 && last beta pull alpha
                """))
        .contains("error: from node alpha: it has other folders or exclusions");
  }

  @Test
  void aLogThatOverrunsEachPauseIsNamedAndTheLastCopyStillArrives() throws Exception {
    assertThat(
            run(
                """
                # The hole needs no room, but a takeover is taken to need it.
                mv beta old && mkdir beta && mount -t tmpfs -o size=8g disk beta && cp -a old/. beta
                mount -t tmpfs -o size=8g disk $A && sed -i 's/^mib-max.*/mib-max 8000/' {alpha,beta}/settings
                echo 1 >$A/orders && start alpha && start beta && follow alpha beta 1
                engine "until [ -e stop ]; do echo line >>$A/a.log; sleep 0.02; done" &
                truncate -s 3G $A/a.log
                until says alpha 'slow /mnt/engine/state/a.log makes orders wait'; do ask alpha flush beta >/dev/null; done
                until fails beta pull alpha; do sleep 0.5; done
                last beta pull alpha && says beta suspended && echo suspended
                touch stop && wait $! && echo 2 >$A/orders && fails beta pull alpha && echo still
                follow alpha beta 1 final && until_true grep -qx 2 $COPY/orders
                """))
        .isEqualTo(
            """
            error: from node alpha: /mnt/engine/state/a.log cannot be read in a pause of 200 ms, so only a switchover copies the state; name it in engine.state-except if it is market data or a text log
            suspended
            still
            """);
  }

  @Test
  void aStateThatIsTooBusyToCopyNeedsItsRoomAndOwnersOnTheStandby() throws Exception {
    assertThat(
            run(
                """
                mkdir beta/store && mount -t tmpfs -o size=4g disk beta/store && mount -t tmpfs -o size=2g disk beta/engine
                mount -t tmpfs -o size=8g disk $A && sed -i 's/^mib-max.*/mib-max 8000/; s/^owners.*/owners names/' {alpha,beta}/settings
                user() { echo "$2:x:$3:0::/:/bin/sh" >>$1/passwd; }
                user alpha root 0 && user alpha trader 999 && user beta root 0
                echo 1 >$A/orders && truncate -s 3G $A/a.log && start alpha && start beta && must alpha snapshot 1 1
                engine "until [ -e stop ]; do echo line >>$A/a.log; sleep 0.02; done" &
                try() { last beta pull alpha | sed 's/ is full.*/ is full/; s/ of 200 ms.*//'; says beta suspended && echo ready || echo unready; }
                try
                mount -o remount,size=4g beta/engine && try
                mount -o remount,size=7g beta/store && try
                chown 999 $A/orders && try
                user beta trader 997 && try
                touch stop && wait $! && follow alpha beta 1 final && place beta 1 && stat -c %u $B/orders
                """))
        .isEqualTo(
            """
            error: from node alpha: the disk of /mnt/engine is full
            unready
            error: from node alpha: the disk of /mnt/store is full
            unready
            error: from node alpha: /mnt/engine/state/a.log cannot be read in a pause
            ready
            error: from node alpha: this node lacks the user trader, which owns files of the state; create it here
            unready
            error: from node alpha: /mnt/engine/state/a.log cannot be read in a pause
            ready
            end
            997
            """);
  }
}
