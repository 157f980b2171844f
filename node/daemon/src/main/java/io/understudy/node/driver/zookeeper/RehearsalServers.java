package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.config.TlsFiles;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.program.LoopbackPorts;
import io.understudy.node.spi.DriverException;
import io.understudy.node.wire.StoredRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * An ensemble of two ZooKeeper servers in this process, for the rehearsals that make the start-up
 * caches. Each needs the other, so both ends of their connections are used. They run until the
 * process ends.
 */
public final class RehearsalServers {
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(20);

  private RehearsalServers() {}

  /**
   * Starts them; they answer somewhat later.
   *
   * @param folder private, for their files
   * @param tls for both servers
   * @return for a client's {@code connect}
   */
  public static String start(Path folder, TlsFiles tls) throws IOException {
    Path identity = folder.resolve("identity.pem");
    Files.writeString(identity, Files.readString(tls.key()) + Files.readString(tls.certificate()));
    String members =
        """
        server.1=127.0.0.1:%d:%d
        server.2=127.0.0.1:%d:%d
        """
            .formatted(
                LoopbackPorts.reserve(),
                LoopbackPorts.reserve(),
                LoopbackPorts.reserve(),
                LoopbackPorts.reserve());
    return start(folder.resolve("zookeeper-1"), 1, members, identity, tls.authority())
        + ","
        + start(folder.resolve("zookeeper-2"), 2, members, identity, tls.authority());
  }

  /** Opens a session, as soon as they answer, and ends it; false when the limit was too short. */
  public static boolean visit(String connect, TlsFiles tls, Duration limit)
      throws IOException, InterruptedException, DriverException {
    return visit(connect, tls, limit, ImmutableMap.of());
  }

  /**
   * The same, and records that an operator has let this gateway log in: a new one stays logged out.
   */
  public static boolean letLogIn(
      String connect, TlsFiles tls, Duration limit, String cluster, GatewayId gateway)
      throws IOException, InterruptedException, DriverException {
    ClusterPaths paths = new ClusterPaths(cluster);
    Directives directives =
        Directives.NONE.withCompleted(
            new CompletedRequest(
                "rehearsal", "login", "rehearsal", "rehearsal", Epoch.NONE, Instant.EPOCH));
    ImmutableMap.Builder<String, byte[]> records = ImmutableMap.builder();
    String directivesPath = paths.record(gateway, RecordName.DIRECTIVES);
    for (String path : paths.permanent(ImmutableList.of(gateway))) {
      records.put(
          path, path.equals(directivesPath) ? StoredRecords.encode(directives) : new byte[0]);
    }
    return visit(connect, tls, limit, records.buildOrThrow());
  }

  /**
   * @param records by path, each after its parent
   */
  private static boolean visit(
      String connect, TlsFiles tls, Duration limit, ImmutableMap<String, byte[]> records)
      throws IOException, InterruptedException, DriverException {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client =
        new ZooKeeper(
            connect,
            Math.toIntExact(SESSION_TIMEOUT.toMillis()),
            event -> {
              if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                connected.countDown();
              }
            },
            ClientSecurity.of(Optional.of(tls.reloaded("rehearsal", InstantSource.system())))
                .config());
    try {
      if (!connected.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        return false;
      }
      for (Map.Entry<String, byte[]> record : records.entrySet()) {
        var _ =
            client.create(
                record.getKey(),
                record.getValue(),
                ImmutableList.of(EnsembleConnection.CREATOR_ONLY),
                CreateMode.PERSISTENT);
      }
      return true;
    } catch (KeeperException e) {
      throw new IOException("The servers refuse a record: " + e.getMessage(), e);
    } finally {
      client.close();
    }
  }

  private static String start(Path data, int id, String members, Path identity, Path authority)
      throws IOException {
    int port = LoopbackPorts.reserve();
    Files.createDirectory(data);
    Files.writeString(data.resolve("myid"), id + "\n");
    // As in a bundle, with more patience.
    Path config =
        Files.writeString(
            data.resolve("zoo.cfg"),
            """
            tickTime=500
            initLimit=120
            syncLimit=60
            minSessionTimeout=2000
            maxSessionTimeout=60000
            secureClientPort=%1$d
            secureClientPortAddress=127.0.0.1
            quorumListenOnAllIPs=false
            tcpKeepAlive=true
            admin.enableServer=false
            serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
            authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider
            ssl.clientAuth=need
            ssl.keyStore.location=%2$s
            ssl.trustStore.location=%3$s
            sslQuorum=true
            ssl.quorum.clientAuth=need
            ssl.quorum.keyStore.location=%2$s
            ssl.quorum.trustStore.location=%3$s
            client.certReload=true
            sslQuorumReloadCertFiles=true
            learner.closeSocketAsync=true
            leader.closeSocketAsync=true
            dataDir=%4$s
            autopurge.purgeInterval=24
            %5$s
            """
                .formatted(port, identity, authority, data, members));
    Thread _ =
        Thread.ofPlatform()
            .daemon()
            .name("zookeeper-" + id)
            .start(() -> QuorumPeerMain.main(new String[] {config.toString()}));
    return "127.0.0.1:" + port;
  }
}
