package io.understudy.node.copier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Runs a shell script beside the real copiers of the nodes alpha and beta, in namespaces of their
 * own. A node sees its folder as {@code /mnt}. What the script starts with {@code engine} lies in a
 * control group that alpha pauses.
 */
final class CopierNodes {
  private static final String PRELUDE =
      """
      set -euo pipefail
      cd "$1"
      A=alpha/engine/state B=beta/engine/state
      COPY=beta/store/copy/mnt/engine/state
      GROUP=$2 PROGRAM=$3
      mkdir -p $A alpha/engine/more beta/engine $GROUP
      ip link set lo up
      on() { unshare --mount sh -c 'mount --rbind "$0" /mnt && exec "$@"' "$PWD/$1" "${@:2}"; }
      engine() { bash -c "echo 0 >$GROUP/cgroup.procs; $1"; }
      until_true() { for _ in {1..3000}; do if "$@"; then return; fi; sleep 0.01; done; echo "never: $*"; exit 1; }
      describe() { # NODE NUMBER OTHER NUMBER
        printf '%s\\n' 'gateway live' 'socket /mnt/socket' 'socket-owner root' 'store /mnt/store' 'engine /mnt/run' "group $GROUP" \\
          'mib-max 64' 'owners ids' "address 127.0.0.$2" 'port 874' 'passwords /mnt/passwords' 'folder /mnt/engine/state' \\
          'folder /mnt/engine/more' 'stamp /mnt/timers/stamp-a.timer' "node $3 127.0.0.$4 $1.wg0 /mnt/password" >$1/settings
        echo "of-$1" >$1/password && echo "$3.wg0:of-$3" >$1/passwords
      }
      describe alpha 1 beta 2 && describe beta 2 alpha 1
      start() {
        rm -f $1/socket
        on $1 sh -c 'echo $$ >/mnt/pid; [ ! -e /mnt/passwd ] || mount --bind /mnt/passwd /etc/passwd; exec "$0" /mnt/settings' $PROGRAM 2>>journal &
        disown
        until_true test -S $1/socket
      }
      ended() { ! kill -0 $1 2>/dev/null; }
      crash() { kill -KILL $(<$1/pid) && until_true ended $(<$1/pid); }
      ask() { nc -NU $1/socket <<<"${*:2}" | paste -sd '|'; }
      last() { ask "$@" | sed 's/.*|//'; }
      must() { [ "$(last "$@")" = end ] || { echo "$*: $(last "$@")"; exit 1; }; }
      says() { [[ $(ask $1 status) == *"$2"* ]]; }
      fails() { [ "$(last "$@")" != end ]; }
      follow() { must $1 snapshot $3 1000 ${4:-} && must $2 pull $1; } # FROM TO EPOCH [final]
      place() { last $1 place $2 0 0; }
      """;

  private CopierNodes() {}

  /** The output of the script, which must succeed. */
  static String run(Path directory, String script) throws IOException, InterruptedException {
    Path groups =
        Stream.of(Path.of("/sys/fs/cgroup"), Path.of("/sys/fs/cgroup/unified"))
            .filter(folder -> Files.exists(folder.resolve("cgroup.controllers")))
            .findFirst()
            .orElse(Path.of("/nonexistent"));
    assumeTrue(Files.isWritable(groups), "needs root, and control groups of version 2");
    assumeTrue(Files.exists(Path.of("/usr/bin/sqlite3")), "install the package sqlite3 for this");
    assumeTrue(Files.exists(Path.of("/usr/bin/nc")), "install the package netcat-openbsd for this");
    Path group = groups.resolve("understudy-test-" + directory.getFileName());
    ProcessBuilder nodes =
        new ProcessBuilder(
                "timeout",
                "-s",
                "KILL",
                "300",
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--kill-child",
                "--mount-proc",
                "bash",
                "-c",
                PRELUDE + script,
                "nodes",
                directory.toString(),
                group.toString(),
                Path.of("../bin/understudy-copier").toAbsolutePath().toString())
            .redirectErrorStream(true);
    nodes.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = nodes.start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.waitFor())
          .as("%s%s", output, Files.readString(directory.resolve("journal")))
          .isZero();
      return output;
    } finally {
      Files.deleteIfExists(group);
    }
  }
}
