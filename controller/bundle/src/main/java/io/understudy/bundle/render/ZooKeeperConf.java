package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.authority.Identity;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Ports;
import io.understudy.bundle.cluster.Timings;
import java.time.Duration;
import java.util.Comparator;

/**
 * What a ZooKeeper server needs: {@code zoo.cfg}, {@code myid}, its certificate with its key, and
 * whom it trusts. All its ports are bound to the tunnel address and require a certificate.
 */
final class ZooKeeperConf {
  static final String USER = "understudy-zookeeper";
  static final String CONFIG = "/etc/understudy-zookeeper/zoo.cfg";
  static final String DATA = "/var/lib/understudy-zookeeper";
  private static final String IDENTITY = "/etc/understudy-zookeeper/server.pem";
  private static final String TRUST = "/etc/understudy-zookeeper/authority.pem";

  /** How long a new server may take to catch up; it copies a few records for each gateway. */
  private static final Duration INIT_SPAN = Duration.ofSeconds(5);

  /** How long the connection between two data centres may fail without an election, at most. */
  private static final Duration SYNC_SPAN_MAX = Duration.ofSeconds(2);

  private ZooKeeperConf() {}

  static ImmutableList<RenderedFile> of(Place place) {
    Identity identity = place.identity(place.material().coordinationServers());
    return ImmutableList.of(
        RenderedFile.open(CONFIG, config(place)),
        RenderedFile.open(DATA + "/myid", id(place, place.host()) + "\n"),
        RenderedFile.secret(IDENTITY, identity.key() + identity.certificate(), USER),
        RenderedFile.open(TRUST, place.material().coordinationTrust()));
  }

  private static String config(Place place) {
    Duration tick = place.cluster().timings().tick();
    Duration session = place.cluster().timings().sessionTimeout();
    return place.header()
        + """

        # Milliseconds per tick; the limits are in ticks. A server that has not heard from the others
        # for syncLimit disconnects its clients.
        tickTime=%1$d
        initLimit=%2$d
        syncLimit=%3$d
        # Every session timeout that a node may ask for, in milliseconds, so that nodes can differ.
        minSessionTimeout=%4$d
        maxSessionTimeout=%5$d
        """
            .formatted(
                tick.toMillis(),
                ticks(INIT_SPAN, tick),
                ticks(syncSpan(session), tick),
                Timings.SESSION_TIMEOUT_MIN.toMillis(),
                Timings.SESSION_TIMEOUT_MAX.toMillis())
        + """

        # No clientPort: it would accept connections without TLS.
        secureClientPort=%d
        secureClientPortAddress=%s
        quorumListenOnAllIPs=false
        # For election connections, so that half-open ones end eventually.
        tcpKeepAlive=true
        admin.enableServer=false
        4lw.commands.whitelist=srvr,mntr,ruok
        """
            .formatted(place.cluster().ports().coordination(), place.host().address())
        + """

        serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
        authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider
        ssl.clientAuth=need
        ssl.keyStore.location=%1$s
        ssl.trustStore.location=%2$s
        sslQuorum=true
        ssl.quorum.clientAuth=need
        ssl.quorum.keyStore.location=%1$s
        ssl.quorum.trustStore.location=%2$s
        # New certificates take effect without a restart.
        client.certReload=true
        sslQuorumReloadCertFiles=true
        # TLS sends a closing message even to a leader that no longer answers; the election must
        # not wait for that.
        learner.closeSocketAsync=true
        leader.closeSocketAsync=true
        """
            .formatted(IDENTITY, TRUST)
        + """

        dataDir=%s
        # Hours between two clean-ups.
        autopurge.purgeInterval=1
        autopurge.snapRetainCount=3
        """
            .formatted(DATA)
        + company(place)
        + servers(place);
  }

  /** What lets a single server get company without losing its records. */
  private static String company(Place place) {
    if (place.cluster().voters().size() == 1) {
      return """

      # A single server works as an ensemble does, so that others can join it later.
      standaloneEnabled=false
      """;
    }
    return place.material().lateServers().contains(place.host().id())
        ? """

        # It joined later: without data it copies those of the others first, and does not vote.
        db.autocreate=false
        """
        : "";
  }

  /**
   * T/4: if the ensemble's leader falls silent, the others start an election after this time, and
   * must finish it before a node fences itself, about T/2 after the silence began.
   */
  private static Duration syncSpan(Duration session) {
    Duration quarter = session.dividedBy(4);
    return quarter.compareTo(SYNC_SPAN_MAX) < 0 ? quarter : SYNC_SPAN_MAX;
  }

  /** Rounded up; fewer than two leave no room for one late ping. */
  private static long ticks(Duration span, Duration tick) {
    return Math.max(2, Math.ceilDiv(span.toMillis(), tick.toMillis()));
  }

  private static String servers(Place place) {
    Ports ports = place.cluster().ports();
    StringBuilder text =
        new StringBuilder("\n# A host keeps its id permanently; no other host gets it.\n");
    place.cluster().voters().stream()
        .sorted(Comparator.comparingInt(voter -> id(place, voter)))
        .forEach(voter ->
            text.append(
                "server.%d=%s:%d:%d\n"
                    .formatted(
                        id(place, voter), voter.address(), ports.quorum(), ports.election())));
    return text.toString();
  }

  private static int id(Place place, Host voter) {
    Integer id = place.material().serverIds().get(voter.id());
    if (id == null) {
      throw new IllegalArgumentException("the authority has no server id for " + voter.id());
    }
    return id;
  }
}
