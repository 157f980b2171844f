package io.understudy.node.copier;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
final class CopierTest {
  @TempDir private Path directory;

  private String run(String script) throws Exception {
    return CopierNodes.run(directory, "start alpha && start beta\n" + script);
  }

  @Test
  void whatWasFlushedSurvivesTheLossOfBothCopiers() throws Exception {
    assertThat(
            run(
                """
                mkdir -p "$A/a b" $B alpha/timers && echo stale >$B/ledger.db-wal
                ln -s /nonexistent/elsewhere $A/link && mkfifo $A/pipe
                follow alpha beta 7
                echo done >"$A/a b/"$'\\xff\\n' && touch -d @1234 alpha/timers/stamp-{a,other}.timer
                coproc engine "exec sqlite3 $A/ledger.db"
                echo "PRAGMA journal_mode=WAL; CREATE TABLE t(x); INSERT INTO t VALUES ('committed');
                  BEGIN; INSERT INTO t VALUES ('open'); SELECT 1;" >&"${COPROC[1]}"
                read -ru "${COPROC[0]}" && read -ru "${COPROC[0]}"
                chown -hR 4711:4712 $A && chmod 4640 $A/ledger.db* && chmod 2750 $A
                must alpha flush beta && crash alpha && crash beta && start beta
                place beta 7
                (cd $B && find . -printf '%y %U:%G %m %p %l\\n' | tr -cd '\\n -~' | LC_ALL=C sort)
                sqlite3 $B/ledger.db 'SELECT * FROM t' && cat "$B/a b/"$'\\xff\\n'
                cat beta/store/set-aside/*-epoch-0-uncopied/mnt/engine/state/ledger.db-wal
                stat -c '%a' beta/store && stat -c '%Y' beta/timers/*
                """))
        .isEqualToIgnoringWhitespace(
            """
            end
            d 4711:4712 2750 .
            d 4711:4712 755 ./a b
            f 4711:4712 640 ./ledger.db
            f 4711:4712 640 ./ledger.db-shm
            f 4711:4712 640 ./ledger.db-wal
            f 4711:4712 644 ./a b/
            l 4711:4712 777 ./link /nonexistent/elsewhere
            committed done stale 700 1234
            """);
  }

  @Test
  void eachCopyOfBusyFilesIsOfOneInstant() throws Exception {
    assertThat(
            run(
                """
                for mode in wal delete; do
                  sqlite3 $A/$mode.db "PRAGMA journal_mode=$mode; CREATE TABLE t(n, fill);
                    INSERT INTO t SELECT 0, randomblob(3000) FROM generate_series(1, 300)" >/dev/null
                  engine "yes 'BEGIN; UPDATE t SET n = n + 1 WHERE rowid = 1; UPDATE t SET n = n - 1 WHERE rowid = 300; COMMIT;' | sqlite3 $A/$mode.db" &
                done
                engine "for ((n = 1; ; n++)); do echo \\$n >>$A/first; echo \\$n >>alpha/engine/more/second; sleep 0.001; done" &
                until_true test -s alpha/engine/more/second
                must alpha snapshot 1 1
                for _ in {1..8}; do
                  must beta pull alpha
                  sent=$(tail -n 1 $A/first)
                  until_true eval '! fails alpha flush beta'
                  [ "$(place beta 1)" = end ]
                  first=$(tail -n 1 $B/first) second=$(tail -n 1 beta/engine/more/second)
                  echo $((first >= sent && first - second >= 0 && first - second <= 1)) $(for mode in wal delete; do
                    sqlite3 $B/$mode.db 'PRAGMA integrity_check; SELECT sum(n) FROM t'; done)
                done
                """))
        .isEqualTo("1 ok 0 ok 0\n".repeat(8));
  }

  @Test
  void aQuietEngineIsNotPausedAndAMappedFileIsReadForEachOrder() throws Exception {
    assertThat(
            run(
                """
                head -c 4096 /dev/zero >$A/mapped
                follow alpha beta 1
                coproc engine "exec python3 -uc '
                import mmap, sys
                memory = mmap.mmap(__import__(\\"os\\").open(sys.argv[1], 2), 0)
                for line in sys.stdin: memory[:3] = line[:3].encode(); print()' $A/mapped"
                write() { echo $1 >&"${COPROC[1]}" && read -ru "${COPROC[0]}" && must alpha flush beta; }
                copy() { ask beta status | grep -o 'copy [^|]*'; }
                write one && write two
                before=$(copy) && must alpha flush beta && must alpha flush beta && [ "$(copy)" = "$before" ]
                place beta 1 && head -c 3 $B/mapped
                """))
        .isEqualTo("end\ntwo");
  }

  @Test
  void aFileThatIsHalfRewrittenIsWaitedFor() throws Exception {
    assertThat(
            run(
                """
                follow alpha beta 1
                engine "exec 3>$A/state.json; printf '{' >&3; touch begun; sleep 0.2; printf '}' >&3" &
                until_true test -e begun && must alpha flush beta
                place beta 1 && cat $B/state.json
                """))
        .isEqualTo("end\n{}");
  }

  @Test
  void aCopierThatHangsOrDiesLeavesNoEnginePaused() throws Exception {
    assertThat(
            run(
                """
                engine "while :; do echo x >>$A/busy; done" &
                follow alpha beta 1
                paused() { read -r state <$GROUP/cgroup.freeze; [ $state = 1 ]; }
                for signal in STOP KILL; do
                  until paused && kill -STOP $(<alpha/pid) && paused; do kill -CONT $(<alpha/pid); done
                  kill -$signal $(<alpha/pid)
                  until_true eval '! paused' && echo goes on
                done
                """))
        .isEqualTo("goes on\ngoes on\n");
  }

  @Test
  void whatCannotBeCopiedIsNamedAndTheLastCopyStays() throws Exception {
    assertThat(
            run(
                """
                echo good >$A/file && last beta pull alpha
                follow alpha beta 1
                truncate -s 65M $A/large && until_true fails beta pull alpha && last beta pull alpha
                rm $A/large && mv $A $A.away && ln -s state.away $A && last alpha snapshot 1 2
                rm $A && mv $A.away $A
                echo wrong >beta/password && last beta pull alpha
                last alpha 'pull ../x' && last alpha pull gamma && last beta place 9 9 9
                cat $COPY/file && ls $COPY
                rm -r alpha/engine/more && ln -s state alpha/engine/more
                on alpha $PROGRAM --check /mnt/settings | cut -f 1,2 | sort
                """))
        .isEqualTo(
            """
            error: from node alpha: it offers no state at the moment
            error: from node alpha: the engine's state has 66 MiB, and the limit is 64 MiB; its largest file is /mnt/engine/state/large; name it in engine.state-except if it is market data or a text log, or raise engine.state-max-mib
            error: /mnt/engine/state leads through a symbolic link; if /mnt/engine/state.away is the engine's folder, name that in engine.state
            error: from node alpha: it does not admit this node; install the bundles of one cluster.yaml on both nodes
            error: unknown request 'pull ../x'
            error: gamma is not another node in this host's bundle; install the newest bundle
            error: copy 9 of epoch 9 is not on this node
            good
            file
            sound\t/mnt/engine/state
            unusable\t/mnt/engine/more
            """);
  }

  @Test
  void aFolderThatIsSuddenlyEmptyIsNotCopiedUntilAnOperatorAcceptsIt() throws Exception {
    assertThat(
            run(
                """
                echo good >$A/file && echo other >alpha/engine/more/file && follow alpha beta 1
                rm $A/file && until_true fails beta pull alpha
                last beta pull alpha && cat $COPY/file beta/store/set-aside/*-uncopied/mnt/engine/state/file
                crash alpha && start alpha && says alpha 'emptied /mnt/engine/state' && last alpha snapshot 2 2
                must alpha accept && follow alpha beta 2 && place beta 2 && ls $B
                """))
        .isEqualTo(
            """
            error: from node alpha: /mnt/engine/state had files and is empty or new, so it is not copied; mount or restore it
            good
            good
            error: /mnt/engine/state had files and is empty or new, so it is not copied; mount or restore it
            end
            """);
  }

  /** The removal is as slow as on a busy host, and the next `up` fills the new volume at once. */
  @Test
  void aVolumeThatIsRemovedAndMadeAgainNeverReplacesTheCopy() throws Exception {
    assertThat(
            CopierNodes.run(
                directory,
                """
                sed -i s,engine/more,engine/db/_data, {alpha,beta}/settings; V=alpha/engine/db/_data
                mkdir -p $V beta/engine/db && touch $V/{1..5} && start alpha && start beta && follow alpha beta 1
                for file in $V/*; do rm $file; sleep 0.1; done
                rm -r ${V%/*} && mkdir -p $V && touch $V/fresh
                until_true fails beta pull alpha && last beta pull alpha && ls beta/store/copy/mnt/engine/db/_data | xargs
                crash alpha && start alpha && says alpha 'emptied /mnt/engine/db/_data'
                must alpha accept && follow alpha beta 2 && place beta 2 && ls beta/engine/db/_data
                """))
        .isEqualTo(
            """
            error: from node alpha: /mnt/engine/db/_data had files and is empty or new, so it is not copied; mount or restore it
            1 2 3 4 5
            end
            fresh
            """);
  }

  @Test
  void aCopyLeavesRoomOnItsDisk() throws Exception {
    assertThat(
            CopierNodes.run(
                directory,
                """
                mkdir beta/store && mount -t tmpfs -o size=80m disk beta/store
                start alpha && start beta
                echo good >$A/file && follow alpha beta 1
                head -c 30M /dev/urandom >$A/large && until_true fails beta pull alpha
                last beta pull alpha | cut -d: -f1-3
                echo $(($(stat -f -c '%a * %S' beta/store) >> 20 >= 64))
                place beta 1 && cat $B/file
                """))
        .isEqualTo("error: from node alpha: the disk of /mnt/store is full\n1\nend\ngood\n");
  }

  @Test
  void noLinkIsFollowedOrWrittenThrough() throws Exception {
    assertThat(
            run(
                """
                mkdir -p $A/sub $B {alpha,beta}/other && echo mine | tee $A/{sub/file,file} >/dev/null
                echo foreign | tee {alpha,beta}/other/file >/dev/null
                ln -s /mnt/other $B/sub && ln beta/other/file $B/file
                follow alpha beta 1 && place beta 1 && cat beta/other/file $B/{sub/file,file}
                must beta pull alpha && rm -r $A/sub && ln -s /mnt/other $A/sub && must alpha flush beta
                place beta 1 && grep -r foreign beta/store/copy || readlink $B/sub
                """))
        .isEqualTo("end\nforeign\nmine\nmine\nend\n/mnt/other\n");
  }

  @Test
  void whatAFormerLeaderHadIsSetAsideAndOnlyTheOldestIsDropped() throws Exception {
    assertThat(
            run(
                """
                move() { follow "$@" && [ "$(place $2 $3)" = end ]; }
                aside() { ls $1/store/set-aside | sed 's/-[0-9TZ]*-/-/' | xargs; }
                echo 1 >$A/file && move alpha beta 1 final
                echo 2 >$B/file && move beta alpha 2 final && aside alpha
                echo by hand >$B/file && mkdir -p beta/store/set-aside/0000{01..10}-0Z-epoch-0-uncopied
                follow alpha beta 3 && touch beta/run/started.conf && place beta 3 && rm beta/run/started.conf
                place beta 3
                aside beta | cut -d' ' -f1,10- && cat beta/store/set-aside/000011*/mnt/engine/state/file $B/file
                grep -c '^<4>Removed state that was never copied.*/000001-' journal
                on beta $PROGRAM --check /mnt/settings | cut -f1 | xargs
                """))
        .isEqualTo(
            """
            000001-epoch-1-copied
            error: the engine still runs, so its folders are not replaced
            end
            000002-epoch-0-uncopied 000011-epoch-2-uncopied
            by hand
            2
            1
            sound sound crowded
            """);
  }

  @Test
  void theCopiesOfAVersionWithRsyncAreTakenOver() throws Exception {
    assertThat(
            CopierNodes.run(
                directory,
                """
                snapshot() { # NODE NAME OWN TEXT
                  mkdir -p $1/store/copies/$2/mnt/engine/state && echo $4 >$1/store/copies/$2/mnt/engine/state/file
                  printf '%s\\n' "name $2" 'kind final' "own $3" 'bytes 4' 'entries 4' 'folder /mnt/engine/state' >$1/store/copies/newest
                }
                snapshot beta 3-8-900 0 old && snapshot alpha 3-9-1000 1 new
                start beta && ask beta status && cat $COPY/file
                echo new >$A/file && start alpha && ask alpha status
                """))
        .isEqualTo(
            """
            seen|empty|copy 3 8 900 final|linked|paused 0 0|end
            old
            seen|live 3 9 1000 final|copy 3 9 1000 final|linked|paused 0 0|end
            """);
  }
}
