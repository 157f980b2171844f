package io.understudy.lab.cluster;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabProcesses;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTier
final class ZooKeeperEnsembleTest {
  private static final int ONE_GATEWAY_MIB = 320;
  private static final int SEVERAL_GATEWAYS_MIB = 512;
  private static final String RECORD = "/record";

  private final Pki pki = Pki.create("lab");

  @TempDir Path directory;

  @Test
  void threeServersElectALeaderAndElectAnotherWhenItDies() {
    try (LabProcesses processes = new LabProcesses()) {
      ZooKeeperEnsemble ensemble = start(processes);
      String first = ensemble.leader().orElseThrow();

      ensemble.server(first).kill();

      await().until(() -> ensemble.leader().filter(name -> !name.equals(first)).isPresent());
    }
  }

  @Test
  void theServerWithTheHighestIdLeadsWhenItIsAskedFor() {
    try (LabProcesses processes = new LabProcesses()) {
      ZooKeeperEnsemble ensemble = start(processes);
      ensemble.server("witness").kill();
      await().until(() -> ensemble.leader().filter(l -> !l.equals("witness")).isPresent());
      ensemble.restart("witness");
      ensemble.placeLeader("witness");

      assertThat(ensemble.leader()).contains("witness");
    }
  }

  @Test
  void aClientWithACertificateOfAnotherAuthorityIsNotServed() {
    try (LabProcesses processes = new LabProcesses()) {
      ZooKeeperEnsemble ensemble = start(processes);
      Identity stranger = issue(Pki.create("lab"), "stranger", Pki.Role.NODE);
      int port =
          Integer.parseInt(ensemble.connectString().split(",", -1)[0].replaceFirst(".*:", ""));

      assertThatThrownBy(
              () -> {
                try (Socket socket =
                    stranger.sslContext().getSocketFactory().createSocket("127.0.0.1", port)) {
                  socket.getOutputStream().write(new byte[4]);
                  assertThat(socket.getInputStream().read()).isEqualTo(-1);
                }
              })
          .isInstanceOf(SSLException.class);
    }
  }

  /** A server keeps the last 500 writes in its heap, and can delete only whole logs. */
  @Test
  void theLargestRecordOfANodeFillsNeitherTheHeapNorOneLog() throws Exception {
    try (LabProcesses processes = new LabProcesses()) {
      ZooKeeperEnsemble ensemble =
          start(processes, ZooKeeperEnsemble.Timing.ZOOKEEPER_SAMPLE, SEVERAL_GATEWAYS_MIB);

      rewrite(ensemble, 600, client -> client.setData(RECORD, new byte[256 << 10], -1));

      expectWithin(ensemble, SEVERAL_GATEWAYS_MIB);
      assertThat(ensemble.dataOf("witness").resolve("version-2").toFile().listFiles())
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file.length()).isLessThan(32 << 20));
    }
  }

  /** Each such order rewrites a record of at most this size, and leaves the former as garbage. */
  @Test
  void ordersWithoutAnIdDoNotTakeAServerBeyondItsMemoryLimit() throws Exception {
    try (LabProcesses processes = new LabProcesses()) {
      ZooKeeperEnsemble ensemble =
          start(processes, ZooKeeperEnsemble.Timing.ZOOKEEPER_SAMPLE, ONE_GATEWAY_MIB);

      rewrite(
          ensemble,
          1_300,
          client -> client.multi(List.of(Op.setData(RECORD, new byte[70_000], -1))));

      expectWithin(ensemble, ONE_GATEWAY_MIB);
    }
  }

  private static void expectWithin(ZooKeeperEnsemble ensemble, int memory) {
    for (String host : ensemble.hosts()) {
      assertThat(ensemble.server(host).isAlive()).as(host).isTrue();
      assertThat(ensemble.server(host).residentKilobytesMax() / 1024)
          .as(host)
          .isLessThanOrEqualTo(memory);
    }
  }

  private void rewrite(ZooKeeperEnsemble ensemble, int times, ThrowingConsumer<ZooKeeper> write)
      throws Exception {
    ZooKeeper client = connect(ensemble);
    try {
      await().until(() -> client.getState().isConnected());
      List<ACL> anyone = Arrays.asList(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone")));
      client.create(RECORD, new byte[0], anyone, CreateMode.EPHEMERAL);
      for (int i = 0; i < times; i++) {
        write.accept(client);
      }
    } finally {
      client.close();
    }
  }

  private ZooKeeper connect(ZooKeeperEnsemble ensemble) throws IOException {
    Identity identity = issue(pki, "client", Pki.Role.NODE);
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty("zookeeper.client.secure", "true");
    config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
    config.setProperty("zookeeper.ssl.keyStore.location", identity.keyAndCertificate().toString());
    config.setProperty("zookeeper.ssl.trustStore.location", identity.authority().toString());
    return new ZooKeeper(ensemble.connectString(), 60_000, _ -> {}, config);
  }

  private ZooKeeperEnsemble start(LabProcesses processes) {
    return start(processes, new ZooKeeperEnsemble.Timing(500, 4), ONE_GATEWAY_MIB);
  }

  private ZooKeeperEnsemble start(
      LabProcesses processes, ZooKeeperEnsemble.Timing timing, int memory) {
    return ZooKeeperEnsemble.start(
        processes,
        Installation.find(),
        directory,
        timing,
        memory,
        ImmutableMap.of(
            Host.loopback("a"),
            issue(pki, "a", Pki.Role.NODE),
            Host.loopback("b"),
            issue(pki, "b", Pki.Role.NODE),
            Host.loopback("witness"),
            issue(pki, "witness", Pki.Role.WITNESS)));
  }

  private Identity issue(Pki pki, String name, Pki.Role role) {
    return pki.issue(
        directory.resolve("certificates-" + name),
        name,
        role,
        Pki.Validity.lasting(Duration.ofDays(1)));
  }
}
