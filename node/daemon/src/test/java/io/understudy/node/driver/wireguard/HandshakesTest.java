package io.understudy.node.driver.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import io.understudy.node.core.peers.TunnelStatus;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandshakesTest {
  private static final String ALLOWED =
      """
      wg0\tKEYB=\t10.77.0.2/32 fd00::2/128
      wg0\tKEYC=\t10.77.0.3/32
      wg0\tKEYN=\t10.99.0.0/24
      wg1\tKEYB2=\t10.77.0.2/32
      wg1\tKEYX=\t(none)
      """;
  private static final String LATEST =
      """
      wg0\tKEYB=\t1790000000
      wg0\tKEYC=\t0
      wg0\tKEYN=\t1790000000
      wg1\tKEYB2=\t1790000060
      nonsense
      """;

  @TempDir private Path directory;

  private static Instant at(long seconds) {
    return Instant.ofEpochSecond(seconds);
  }

  @Test
  void aPeerIsFoundByItsAddressAndTheLaterOfTwoTunnelsCounts() {
    Handshakes handshakes = Handshakes.of(ALLOWED, LATEST);
    assertThat(handshakes.of(InetAddresses.forString("10.77.0.2"))).contains(at(1_790_000_060));
    assertThat(handshakes.of(InetAddresses.forString("fd00::2"))).contains(at(1_790_000_000));
  }

  @Test
  void aTunnelThatNeverHadAHandshakeAndAWholeNetworkSayNothing() {
    Handshakes handshakes = Handshakes.of(ALLOWED, LATEST);
    assertThat(handshakes.of(InetAddresses.forString("10.77.0.3"))).isEmpty();
    assertThat(handshakes.of(InetAddresses.forString("10.99.0.1"))).isEmpty();
    assertThat(handshakes.of(InetAddresses.forString("10.77.0.4"))).isEmpty();
  }

  private Path program(String script) throws IOException {
    Path program = directory.resolve("wg");
    Files.writeString(program, "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    return program;
  }

  @Test
  @SystemTier
  void theProgramIsAskedForTwoTablesThatHoldNoSecret() throws IOException {
    Path program =
        program(
            """
            case "$*" in
              "show all allowed-ips") printf 'wg0\tKEYB=\t10.77.0.2/32\n' ;;
              "show all latest-handshakes") printf 'wg0\tKEYB=\t1790000000\n' ;;
              *) exit 1 ;;
            esac
            """);
    WireGuardTunnels tunnels = WireGuardTunnels.through(program.toString());
    assertThat(tunnels.lastHandshake("10.77.0.2:7443"))
        .isEqualTo(new TunnelStatus.Handshake(at(1_790_000_000)));
    assertThat(tunnels.lastHandshake("10.77.0.3:7443")).isEqualTo(new TunnelStatus.NoHandshake());
    assertThat(tunnels.lastHandshake("b.example:7443")).isEqualTo(new TunnelStatus.NoHandshake());
  }

  @Test
  @SystemTier
  void aHostThatDoesNotShowItsTunnelsHasNone() throws IOException {
    WireGuardTunnels refused = WireGuardTunnels.through(program("exit 1\n").toString());
    assertThat(refused.lastHandshake("10.77.0.2:7443")).isEqualTo(new TunnelStatus.Unreadable());
    WireGuardTunnels missing =
        WireGuardTunnels.through(directory.resolve("no-such-program").toString());
    assertThat(missing.lastHandshake("10.77.0.2:7443")).isEqualTo(new TunnelStatus.Unreadable());
  }

  @Test
  @SystemTier
  void whereTunnelsWereShownBeforeTheNextTryIsSoon() throws IOException {
    String shows =
        """
        case "$3" in
          allowed-ips) printf 'wg0\tKEYB=\t10.77.0.2/32\n' ;;
          *) printf 'wg0\tKEYB=\t1790000000\n' ;;
        esac
        """;
    AtomicLong nanos = new AtomicLong();
    WireGuardTunnels tunnels =
        new WireGuardTunnels(new WireGuardProgram(program("exit 1\n").toString()), nanos::get);
    assertThat(tunnels.lastHandshake("10.77.0.2:1")).isEqualTo(new TunnelStatus.Unreadable());
    Path _ = program(shows);
    nanos.addAndGet(Duration.ofSeconds(59).toNanos());
    assertThat(tunnels.lastHandshake("10.77.0.2:1")).isEqualTo(new TunnelStatus.Unreadable());
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    TunnelStatus shown = new TunnelStatus.Handshake(at(1_790_000_000));
    assertThat(tunnels.lastHandshake("10.77.0.2:1")).isEqualTo(shown);

    Path _ = program("exit 1\n");
    nanos.addAndGet(Duration.ofSeconds(10).toNanos());
    assertThat(tunnels.lastHandshake("10.77.0.2:1")).isEqualTo(new TunnelStatus.Unreadable());
    Path _ = program(shows);
    nanos.addAndGet(Duration.ofSeconds(30).toNanos());
    assertThat(tunnels.lastHandshake("10.77.0.2:1")).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "100, 1", "120, 2", "3600, 2", "-3600, 2"})
  void aHandshakeIsReadAgainOnlyWhenItsKeysAreDue(long ageSeconds, int readings) {
    long at = Instant.now().getEpochSecond() - ageSeconds;
    List<String> asked = new ArrayList<>();
    AtomicLong nanos = new AtomicLong();
    WireGuardTunnels tunnels =
        new WireGuardTunnels(
            table -> {
              asked.add(table);
              return "wg0\tKEYB=\t" + (table.equals("allowed-ips") ? "10.77.0.2/32" : at) + "\n";
            },
            nanos::get);

    for (int probe = 0; probe < 2; probe++) {
      assertThat(tunnels.lastHandshake("10.77.0.2:1"))
          .isEqualTo(new TunnelStatus.Handshake(at(at)));
      nanos.addAndGet(Duration.ofSeconds(10).toNanos());
    }

    assertThat(asked).filteredOn("latest-handshakes"::equals).hasSize(readings);
  }
}
