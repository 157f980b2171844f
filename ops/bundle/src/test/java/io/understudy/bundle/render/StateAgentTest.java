package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.LongTier;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Root's part of copying an engine's state. */
class StateAgentTest {
  @TempDir private Path directory;

  private String run(String script) throws IOException {
    return StateNodes.run(directory, "units: [engine.service], state-max-mib: 8", script);
  }

  @Test
  @SystemTier
  void theStateMovesWithItsOwnersAndAnOpenDatabase() throws IOException {
    assertThat(
            run(
                """
                mkdir -p "$A/a b" $B && echo done >"$A/a b/#today" && echo stale >$B/ledger.db-wal
                ln -s /nonexistent/elsewhere $A/link && mkfifo $A/pipe
                coproc sqlite3 $A/ledger.db
                echo "PRAGMA journal_mode=WAL; CREATE TABLE t(x); INSERT INTO t VALUES ('committed');
                  BEGIN; INSERT INTO t VALUES ('open'); SELECT 1;" >&"${COPROC[1]}"
                read -ru "${COPROC[0]}" && read -ru "${COPROC[0]}"
                chown -hR 4711:4712 $A && chmod 640 $A/ledger.db* && chmod 2750 $A
                offer alpha
                ask alpha snapshot 7 1000
                ask beta pull alpha
                ask beta place 7 1 1000
                (cd $B && find . -printf '%y %U:%G %m %p %l\\n' | LC_ALL=C sort)
                sqlite3 $B/ledger.db 'SELECT * FROM t'
                cat beta/$STORE/set-aside/*-epoch-0-uncopied/mnt/engine/state/ledger.db-wal
                stat -c %a alpha/$STORE
                """))
        .isEqualToIgnoringWhitespace(
            """
            seen|live 7 1 1000 running|end
            seen|copy 7 1 1000 running|end
            seen|live 7 1 1000 running|copy 7 1 1000 running|end
            d 4711:4712 2750 .
            d 4711:4712 755 ./a b
            f 4711:4712 640 ./ledger.db
            f 4711:4712 644 ./a b/#today
            l 4711:4712 777 ./link /nonexistent/elsewhere
            committed
            stale
            700
            """);
  }

  @Test
  @LongTier
  void unchangedFilesAreSharedAndTheLastSnapshotTrustsNoTime() throws IOException {
    assertThat(
            run(
                """
                echo old >$A/file && sqlite3 $A/quiet.db 'CREATE TABLE t(x)'
                touch -d @1000 $A/*
                must alpha snapshot 1 1 && must alpha snapshot 1 2
                stat -c %h alpha/$STORE/copies/1-2-2/mnt/engine/state/*
                offer alpha && must beta pull alpha
                echo new >$A/file && touch -d @1000 $A/file
                ask alpha snapshot 1 3 final
                must beta pull alpha
                cat beta/$STORE/copies/*/mnt/engine/state/file
                ls {alpha,beta}/$STORE/copies/*/mnt -d | cut -d/ -f1,7
                """))
        .isEqualTo(
            """
            2
            2
            seen|live 1 3 3 final|end
            new
            alpha/1-2-2
            alpha/1-3-3
            beta/1-3-3
            """);
  }

  @Test
  @LongTier
  void whatCannotBeCopiedIsNamedAndTheLastSnapshotStays() throws IOException {
    assertThat(
            run(
                """
                sqlite3 $A/x.db 'CREATE TABLE t(x)' && must alpha snapshot 1 1
                coproc sqlite3 $A/x.db
                echo 'BEGIN EXCLUSIVE; SELECT 1;' >&"${COPROC[1]}" && read -ru "${COPROC[0]}"
                last alpha snapshot 1 2
                echo .quit >&"${COPROC[1]}" && wait
                yes | dd of=$A/x.db bs=1 seek=100 count=2000 conv=notrunc status=none || true
                last alpha snapshot 1 2
                rm $A/x.db && truncate -s 9M $A/large
                last alpha snapshot 1 2
                rm $A/large && mkdir $A/pg && touch $A/pg/{PG_VERSION,postmaster.pid}
                last alpha snapshot 1 2
                rm -r $A/pg && mkdir $A/inner && mount -t tmpfs disk $A/inner
                last alpha snapshot 1 2
                umount $A/inner && rm -r $A
                last alpha snapshot 1 2
                ln -s more $A
                last alpha snapshot 1 2
                last alpha 'pull ../x' && last alpha pull gamma && last alpha place 1 9 9
                ask alpha observe
                on alpha $AGENT --check $SETTINGS | cut -f 1,2
                """))
        .isEqualTo(
            """
            error: the database /mnt/engine/state/x.db is locked; let the engine use WAL mode without an exclusive lock
            error: the database /mnt/engine/state/x.db is damaged; repair it, or move it out of the folder
            error: the engine's state has 9 MiB, and the limit is 8 MiB; move logs and market data out of its folders, or raise engine.state-max-mib
            error: /mnt/engine/state/pg/ holds a running PostgreSQL, which cannot be copied as files; keep the database outside engine.state
            error: /mnt/engine/state/inner is a mount point within /mnt/engine/state; mount it elsewhere, and name both in engine.state
            error: cannot open the folder /mnt/engine/state: No such file or directory; create it, or correct engine.state
            error: /mnt/engine/state leads through a symbolic link; if /mnt/engine/more is the engine's folder, name that in engine.state
            error: unknown request 'pull ../x' (expected: observe, snapshot EPOCH TIME [final], pull NODE or place EPOCH SEQUENCE TIME)
            error: gamma is not another node in this host's bundle; install the newest bundle
            error: copy 9 of epoch 1 is not the newest one on this node
            seen|live 1 1 1 running|end
            unusable\t/mnt/engine/state
            sound\t/mnt/engine/more
            """);
  }

  @Test
  @LongTier
  void eachSnapshotOfABusyDatabaseIsConsistent() throws IOException {
    assertThat(
            run(
                """
                for mode in wal delete; do
                  sqlite3 $A/$mode.db "PRAGMA journal_mode=$mode; CREATE TABLE t(n, fill);
                    INSERT INTO t SELECT 0, randomblob(3000) FROM generate_series(1, 300)" >/dev/null
                  while sleep 0.02; do
                    echo 'BEGIN IMMEDIATE; UPDATE t SET n = n + 1 WHERE rowid = 1; UPDATE t SET n = n - 1 WHERE rowid = 300; COMMIT;'
                  done | sqlite3 -cmd '.timeout 60000' $A/$mode.db &
                  moved() { [ "$(sqlite3 -cmd '.timeout 60000' $A/$mode.db 'SELECT max(n) > 0 FROM t')" = 1 ]; }
                  until_true moved
                done
                for time in 1 2 3; do
                  must alpha snapshot 1 $time
                  for copy in alpha/$STORE/copies/1-$time-$time/mnt/engine/state/*; do
                    sqlite3 "file:$copy?immutable=1" 'PRAGMA integrity_check; SELECT sum(n), max(n) > 0 FROM t' | xargs
                  done
                done
                """))
        .isEqualTo("ok 0|1\n".repeat(6));
  }

  @Test
  @LongTier
  void aClosedDatabaseInAPrivateVolumeGetsNoFilesOfRoot() throws IOException {
    assertThat(
            run(
                """
                sqlite3 "$A/50% ?.db" 'PRAGMA journal_mode=WAL; CREATE TABLE t(x)' >/dev/null
                chown -R 4711:4711 $A && chmod 700 alpha/engine $A
                must alpha snapshot 1 1
                stat -c '%u %n' $A/* alpha/$STORE/copies/1-1-1/mnt/engine/state/* | sed 's, .*/, ,'
                """))
        .isEqualTo("4711 50% ?.db\n4711 50% ?.db\n");
  }

  @Test
  @LongTier
  void aFileThatChangesIsCopiedAgainUnlessItNeverRests() throws IOException {
    assertThat(
            run(
                """
                printf 'first half,' >$A/state.json && echo 1 >$A/log && echo kept >$A/before
                echo 'echo " second half" >>alpha/engine/state/state.json; mv alpha/engine/state/{before,after}' >once
                around_rsync '$RSYNC "$@"; s=$?; . ./once; : >once; echo 1 >>alpha/engine/state/log; . ./always; exit $s'
                : >always
                must alpha snapshot 1 1
                (cd alpha/$STORE/copies/1-1-1/mnt/engine/state && ls && cat state.json after)
                echo 'date +%s%N >alpha/engine/state/state.json' >always
                last alpha snapshot 1 2
                """))
        .isEqualTo(
            """
            after
            log
            state.json
            first half, second half
            kept
            error: /mnt/engine/state/state.json is rewritten faster than it can be copied; let the engine write a new file and rename it, or move it out of the folder
            """);
  }

  @Test
  @LongTier
  void aFolderThatBecomesALinkDuringASnapshotIsNotFollowed() throws IOException {
    assertThat(
            run(
                """
                mkdir $A/sub alpha/other && echo mine >$A/sub/file && echo foreign >alpha/other/file
                around_rsync 'cd alpha/engine/state; [ -L sub ] || { rm -r sub; ln -s /mnt/other sub; }
                  cat /dev/shm/live/mnt/engine/state/sub/file >>/mnt/read 2>/dev/null; exec $RSYNC "$@"'
                ask alpha snapshot 1 1 >/dev/null
                must alpha snapshot 1 2
                grep -r foreign alpha/$STORE alpha/read || echo nothing foreign
                """))
        .isEqualTo("nothing foreign\n");
  }

  @Test
  @LongTier
  void aPullThatFailsLeavesTheLastWholeCopy() throws IOException {
    assertThat(
            run(
                """
                mkdir -p beta/var && mount -t tmpfs -o size=70m disk beta/var
                echo 1 >$A/file && must alpha snapshot 1 1
                last beta pull alpha | cut -d: -f1-3
                offer alpha && must beta pull alpha
                head -c 2M /dev/urandom >$A/file && must alpha snapshot 1 2
                fill='cat /dev/zero >beta/var/full 2>/dev/null || true'
                eval "$fill" && last beta pull alpha && rm beta/var/full
                around_rsync '[[ $* != *--recursive* ]] || . ./fault; exec $RSYNC "$@"'
                echo "$fill" >fault && last beta pull alpha && rm beta/var/full
                echo '$RSYNC "$@"; kill -9 $PPID; exit' >fault && { ask beta pull alpha >/dev/null || true; } 2>/dev/null
                : >fault && rm alpha/$STORE/copies/1-2-2/mnt/engine/state/file && last beta pull alpha
                echo wrong >beta/etc/understudy/copies-alpha.password && last beta pull alpha
                ask beta observe && cat beta/$STORE/copies/*/mnt/engine/state/file && ls beta/$STORE
                """))
        .isEqualTo(
            """
            error: rsync from alpha failed: failed to connect to 10.77.0.1 (10.77.0.1)
            error: the disk of /mnt/var/lib/understudy-state/live is full: 0 MiB are free, and the engine's state needs 66 MiB; free some space
            error: rsync from alpha failed: the disk is full; free some space
            error: rsync from alpha failed: a part of the copy is missing there
            error: rsync from alpha failed: auth failed on module state-live
            seen|empty|copy 1 1 1 running|end
            1
            copies
            set-aside
            """);
  }

  @Test
  @LongTier
  void aCopyThatIsBeingReadOutlivesNewerSnapshots() throws IOException {
    assertThat(
            run(
                """
                echo 1 >$A/file && must alpha snapshot 1 1 && offer alpha
                exec 5<>/dev/tcp/10.77.0.1/874 && read -ru 5
                for time in 2 3 4; do must alpha snapshot 1 $time; done
                ls alpha/$STORE/copies | xargs
                exec 5>&- && until_true flock -n alpha/$STORE/copies/1-1-1 true
                must alpha snapshot 1 5 && ls alpha/$STORE/copies | xargs
                """))
        .isEqualTo("1-1-1 1-3-3 1-4-4 newest\n1-4-4 1-5-5 newest\n");
  }

  @Test
  @LongTier
  void aPullEndsWithItsConnection() throws IOException {
    assertThat(
            run(
                """
                around_rsync 'echo $$ >hanging; exec sleep 1000'
                on beta systemd-socket-activate --inetd --accept --listen 127.0.0.1:9 $AGENT $SETTINGS 2>/dev/null &
                until_true listens 127.0.0.1:9
                exec 5<>/dev/tcp/127.0.0.1/9 && echo pull alpha >&5
                until_true test -s hanging
                flock -n beta/$STORE true || echo busy
                exec 5>&- && until_true flock -n beta/$STORE true
                kill -0 $(<hanging) 2>/dev/null || echo ended
                """))
        .isEqualTo("busy\nended\n");
  }

  @Test
  @LongTier
  void aReplacementThatWasCutOffIsKnownAndIsFinished() throws IOException {
    assertThat(
            run(
                """
                mkdir -p $B beta/engine/more && mount -t tmpfs -o size=1m volume beta/engine/more
                mkdir beta/engine/more/lost+found
                for folder in state more; do echo new >alpha/engine/$folder/file; echo old >beta/engine/$folder/file; done
                must alpha snapshot 2 1 && offer alpha && must beta pull alpha
                mkdir -p beta/run/understudy-engine/live && touch beta/run/understudy-engine/live/{lock,started.conf}
                last beta place 2 1 1 && rm beta/run/understudy-engine/live/started.conf
                cat /dev/zero >beta/engine/more/lost+found/full 2>/dev/null || true
                last beta place 2 1 1 && cat beta/engine/*/file | xargs && rm beta/engine/more/lost+found/full
                around_rsync '$RSYNC "$@"; [[ $* != *--delete* ]] || kill -9 $PPID'
                { ask beta place 2 1 1 >/dev/null || true; } 2>/dev/null
                umount /usr/bin/rsync
                cat beta/engine/*/file | xargs && ask beta observe && last beta snapshot 3 2
                ask beta place 2 1 1
                cat beta/engine/*/file | xargs && cat beta/$STORE/set-aside/*/mnt/engine/*/file | xargs
                ls beta/engine/more | xargs
                """))
        .isEqualTo(
            """
            error: the engine still runs, so its folders are not replaced
            error: the disk of /mnt/engine/more is full: 0 MiB are free, and the engine's state needs 1 MiB; free some space
            old old
            old new
            seen|empty|copy 2 1 1 running|end
            error: the engine's folders are partly replaced, so they are not copied
            seen|live 2 1 1 running|copy 2 1 1 running|end
            new new
            old old
            file lost+found
            """);
  }

  @Test
  @LongTier
  void aFolderThatOnlyALaterCopyHasIsSetAsideToo() throws IOException {
    assertThat(
            run(
                """
                rmdir alpha/engine/more && mkdir beta/engine/more && echo old >beta/engine/more/file
                echo new >$A/file && must alpha snapshot 2 1 && offer alpha && must beta pull alpha
                around_rsync '[[ $* != *--delete* ]] && exec $RSYNC "$@"'
                last beta place 2 1 1 && umount -l /usr/bin/rsync
                mkdir alpha/engine/more && must alpha snapshot 2 2 && must beta pull alpha
                must beta place 2 2 2 && find beta/$STORE/set-aside -type f -exec cat {} +
                """))
        .isEqualTo(
            "error: cannot put the engine's state into /mnt/engine/state: exit status 1\nold\n");
  }

  @Test
  @LongTier
  void whatAFormerLeaderHadIsSetAsideAndOnlyTheOldestIsDropped() throws IOException {
    assertThat(
            run(
                """
                move() { must $2 pull $1 && must $2 place $3 1 $3; }
                aside() { ls $1/$STORE/set-aside | sed 's/-[0-9TZ]*-/-/' | xargs; }
                offer alpha && offer beta
                echo 1 >$A/file && must alpha snapshot 1 1 final && move alpha beta 1
                echo 2 >$B/file && must beta snapshot 2 2 final
                must alpha pull beta && ask alpha observe && cat $A/file
                must alpha place 2 1 2 && aside alpha
                echo by hand >$B/file && mkdir beta/$STORE/set-aside/0000{01..10}-0Z-epoch-0-uncopied
                must alpha snapshot 3 3 && move alpha beta 3
                aside beta | cut -d' ' -f1,10- && cat beta/$STORE/set-aside/000011*/mnt/engine/state/file
                grep -c '^<4>Removed state that was never copied.*/000001-' journal
                on beta $AGENT --check $SETTINGS | cut -f1 | xargs
                """))
        .isEqualTo(
            """
            seen|live 1 1 1 final|copy 2 1 2 final|end
            1
            000001-epoch-1-copied
            000002-epoch-0-uncopied 000011-epoch-2-uncopied
            by hand
            1
            sound sound crowded
            """);
  }

  @Test
  @LongTier
  void ownersFollowTheirNamesForUnits() throws IOException {
    assertThat(run(OTHER_IDS)).isEqualTo("4712:4714\n");
  }

  @Test
  @LongTier
  void ownersKeepTheirIdsForContainers() throws IOException {
    assertThat(StateNodes.run(directory, "compose: /opt/engine/compose.yaml", OTHER_IDS))
        .isEqualTo("4711:4713\n");
  }

  private static final String OTHER_IDS =
      """
      ids() { printf 'root:x:0:0::/:\\nengine:x:%s:%s::/:\\n' $1 $2 >users; printf 'root:x:0:\\nengine:x:%s:\\n' $2 >groups; }
      ids 4711 4713 && mount --bind users /etc/passwd && mount --bind groups /etc/group
      echo 1 >$A/file && chown -R engine:engine $A && must alpha snapshot 1 1
      ids 4712 4714 && offer alpha && must beta pull alpha && must beta place 1 1 1
      stat -c %u:%g $B $B/file | uniq
      """;
}
