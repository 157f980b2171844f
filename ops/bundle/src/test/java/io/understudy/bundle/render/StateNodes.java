package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a shell script beside the nodes alpha and beta, each with its rendered files and the real
 * rsync and SQLite, in namespaces of their own. A node sees its folder as {@code /mnt}.
 */
final class StateNodes {
  private static final String PRELUDE =
      """
      set -euo pipefail
      cd "$1"
      A=alpha/engine/state B=beta/engine/state STORE=var/lib/understudy-state/live
      mkdir -p $A alpha/engine/more beta/engine
      ip link set lo up && ip addr add 10.77.0.1/32 dev lo && ip addr add 10.77.0.2/32 dev lo
      ip route replace table local local 10.77.0.1 dev lo src 10.77.0.2
      ip route replace table local local 10.77.0.2 dev lo src 10.77.0.1
      cp /usr/bin/rsync real-rsync
      on() { unshare --mount sh -c 'mount --rbind "$0" /mnt && exec "$@"' "$PWD/$1" "${@:2}"; }
      AGENT=/mnt/etc/understudy/state-agent.pl SETTINGS=/mnt/etc/understudy/state-live.conf
      ask() { on "$1" $AGENT $SETTINGS <<<"${*:2}" 2>>journal | paste -sd '|'; }
      must() { local answer; answer=$(ask "$@"); [[ $answer == *'|end' ]] || { echo "$*: $answer"; exit 1; }; }
      last() { ask "$@" | sed 's/.*|//'; }
      until_true() { for _ in {1..3000}; do if "$@"; then return; fi; sleep 0.01; done; echo "never: $*"; exit 1; }
      listens() { [ -n "$(ss -Hlnt src "$1")" ]; }
      offer() { # NODE, as its units say
        local units=$1/etc/systemd/system address
        address=$(sed -n 's/^ListenStream=//p' "$units/understudy-copies.socket")
        on "$1" systemd-socket-activate --inetd --accept --listen "$address" \\
          $(sed -n 's/^ExecStart=-//p' "$units/understudy-copies@.service") 2>/dev/null &
        until_true listens "$address"
      }
      around_rsync() { # COMMANDS that replace the agent's rsync, and call it as $RSYNC
        printf '#!/bin/bash\\nRSYNC=%s; cd %s\\n%s\\n' "$PWD/real-rsync" "$PWD" "$1" >wrapper
        chmod +x wrapper && mount --bind wrapper /usr/bin/rsync
      }
      """;

  private StateNodes() {}

  /** The output of the script, which must succeed. */
  static String run(Path directory, String engine, String script) throws IOException {
    Tool.assumeNamespaces();
    Tool.assumeInstalled("rsync", "rsync");
    Tool.assumeInstalled("sqlite3", "sqlite3");
    Tool.assumeInstalled("ss", "iproute2");
    Tool.assumeInstalled("systemd-socket-activate", "systemd");
    ClusterFile cluster =
        Clusters.withGateway(
            "second-factor: totp, engine: {state: [/mnt/engine/state, /mnt/engine/more], %s}"
                .formatted(engine));
    for (Host node : List.of(Clusters.ALPHA, Clusters.BETA)) {
      for (RenderedFile file : StateUnits.of(new Place(cluster, Materials.ROTATING, node))) {
        Path path = directory.resolve(node.id() + file.target());
        Files.createDirectories(path.getParent());
        Files.writeString(
            path, file.content().replaceAll("/(etc|var/lib|run)/understudy", "/mnt$0"));
        Files.setPosixFilePermissions(path, file.permissions());
      }
    }
    Tool.Ended ended =
        Tool.run(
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
            directory.toString());
    assertThat(ended.status()).as("%s", ended.output()).isZero();
    return ended.output();
  }
}
