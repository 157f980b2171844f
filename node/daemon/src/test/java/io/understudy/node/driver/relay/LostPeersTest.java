package io.understudy.node.driver.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import io.understudy.node.driver.relay.LostPeers.Silence;
import io.understudy.node.driver.relay.SocketTable.Ends;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LostPeersTest {
  @ParameterizedTest
  @CsvSource({
    "retransmissions,          0 3 4 5 5 5 6 6 6 6 6 6, true",
    "one poll too few,         0 0 3 4 5 5 5 6 6 6 6 6, false",
    "probes of a quiet peer,   1 1 1 2 2 3 3 3 4 4 5,   true",
    "an answer in between,     3 4 5 5 5 6 3 4 5 5 5 6, false",
    "two rare probes are lost, 1 1 1 1 1 1 2 2 2 2 2 2, false"
  })
  void aPeerIsLostAfterOneLongSilence(String name, String polls, boolean lost) {
    Silence silence = Silence.NONE;
    for (String unanswered : Splitter.on(' ').split(polls)) {
      assertThat(silence.meansLost()).isFalse();
      silence = silence.after(Integer.parseInt(unanswered));
    }
    assertThat(silence.meansLost()).as(name).isEqualTo(lost);
  }

  @Test
  void theTableNamesThePeersThatOweAnAnswer(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("tcp"),
        """
          sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
           0: 0100007F:0FA1 0900007F:C350 01 00000040:00000000 01:00000100 0000000A     0        2 77 2
           1: 0100007F:0FA1 0800007F:C350 01 00100000:00000000 04:00000100 00000000     0        0 78 2
        """);
    Files.writeString(
        folder.resolve("tcp6"),
        """
          sl  local_address remote_address st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
           0: 0000000000000000FFFF000001004D0A:0FA1 0000000000000000FFFF000002004D0A:C350 01 00000000:00000000 02:00000100 00000000     0        3 79 2
        """);
    assertThat(SocketTable.unanswered(folder))
        .isEqualTo(Map.of(ends("127.0.0.1", "127.0.0.9"), 12, ends("10.77.0.1", "10.77.0.2"), 3));

    Files.writeString(folder.resolve("tcp"), "heading\nsomething else\n");
    assertThatThrownBy(() -> SocketTable.unanswered(folder)).hasMessageContaining("unknown form");
  }

  private static Ends ends(String local, String remote) {
    return new Ends(new InetSocketAddress(local, 4001), new InetSocketAddress(remote, 50_000));
  }

  @Test
  @LongTier
  void cutPathsAreResetAndLivingClientsAreNot(@TempDir Path folder) throws Exception {
    Path output = folder.resolve("output");
    assumeTrue(
        run(output, "sh", "-c", "unshare --net sh -c 'ip link set lo up && nft list ruleset'") == 0,
        "needs root, unshare, ip and nft");
    int status =
        run(
            output,
            "unshare",
            "--net",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "--sun-misc-unsafe-memory-access=allow",
            "-cp",
            System.getProperty("java.class.path"),
            CutPaths.class.getName());
    System.out.println(Files.readString(output));
    assertThat(status).as(Files.readString(output)).isZero();
  }

  private static int run(Path output, String... command) throws Exception {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(4, TimeUnit.MINUTES)).as("has ended").isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }
}
