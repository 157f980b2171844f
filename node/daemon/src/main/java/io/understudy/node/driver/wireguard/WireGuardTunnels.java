package io.understudy.node.driver.wireguard;

import com.google.common.collect.Range;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.understudy.node.core.peers.TunnelStatus;
import io.understudy.node.spi.Tunnels;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads WireGuard's tables at most every ten seconds, and only once a peer's keys are due for
 * renewal, because each reading starts two units. After a failure, because the program is missing
 * or the daemon lacks permission, it tries again after a minute, or after half a minute if it has
 * worked before. One log line says why.
 */
public final class WireGuardTunnels implements Tunnels {
  private static final Logger LOG = LoggerFactory.getLogger(WireGuardTunnels.class);
  private static final Duration KEPT = Duration.ofSeconds(10);
  private static final Duration KEPT_AFTER_FAILURE = Duration.ofSeconds(30);
  private static final Duration KEPT_WHERE_NEVER_SHOWN = Duration.ofMinutes(1);

  /** WireGuard's REKEY_AFTER_TIME. A tunnel counts as stale only long after that. */
  private static final Duration KEYS_RENEWED_AFTER = Duration.ofMinutes(2);

  private final WireGuardTables tables;
  private final LongSupplier nanoTime;
  private volatile Optional<Handshakes> latest = Optional.empty();
  private boolean everShown;
  private long nextRead;

  /** Reads the time from {@code nanoTime}. */
  WireGuardTunnels(WireGuardTables tables, LongSupplier nanoTime) {
    this.tables = tables;
    this.nanoTime = nanoTime;
    nextRead = nanoTime.getAsLong();
  }

  /** Reads the tables with {@code program}, a name or a path. */
  public static WireGuardTunnels through(String program) {
    return new WireGuardTunnels(new WireGuardProgram(program), System::nanoTime);
  }

  /** Reads the tables through the privileged helper. */
  public static WireGuardTunnels through(TunnelSocket socket) {
    return new WireGuardTunnels(socket, System::nanoTime);
  }

  @Override
  public TunnelStatus lastHandshake(String address) {
    TunnelStatus known = statusIn(latest, address);
    return known instanceof TunnelStatus.Handshake(Instant at) && isRecent(at)
        ? known
        : statusIn(current(), address);
  }

  private static boolean isRecent(Instant handshake) {
    return Range.closedOpen(Duration.ZERO, KEYS_RENEWED_AFTER)
        .contains(Duration.between(handshake, Instant.now()));
  }

  private static TunnelStatus statusIn(Optional<Handshakes> shown, String address) {
    if (shown.isEmpty()) {
      return new TunnelStatus.Unreadable();
    }
    String host = HostAndPort.fromString(address).getHost();
    Optional<Instant> at =
        InetAddresses.isInetAddress(host)
            ? shown.get().of(InetAddresses.forString(host))
            : Optional.empty();
    return at.isPresent() ? new TunnelStatus.Handshake(at.get()) : new TunnelStatus.NoHandshake();
  }

  private synchronized Optional<Handshakes> current() {
    if (nanoTime.getAsLong() - nextRead >= 0) {
      Duration kept = KEPT;
      try {
        latest =
            Optional.of(
                Handshakes.of(tables.shown("allowed-ips"), tables.shown("latest-handshakes")));
        everShown = true;
      } catch (IOException e) {
        latest = Optional.empty();
        kept = everShown ? KEPT_AFTER_FAILURE : KEPT_WHERE_NEVER_SHOWN;
        LOG.debug("Could not read the tunnels' handshakes reason=\"{}\"", e.getMessage());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        latest = Optional.empty();
      }
      nextRead = nanoTime.getAsLong() + kept.toNanos();
    }
    return latest;
  }
}
