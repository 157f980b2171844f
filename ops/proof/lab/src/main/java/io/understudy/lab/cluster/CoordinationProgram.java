package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.understudy.lab.process.JavaCommand;
import io.understudy.lab.process.LabProcess;
import java.nio.file.Path;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/**
 * Starts programs of the lab that speak to coordination as a node does: from its host, with its
 * certificate. A program by itself, for the sake of its TLS settings and its log.
 */
public final class CoordinationProgram {
  private static final int SESSION_TIMEOUT_MILLIS = 30_000;
  private static final int CONNECTION_TIMEOUT_MILLIS = 30_000;
  private static final int RETRY_MILLIS = 500;

  private CoordinationProgram() {}

  /** For such a program: a client that has been started. */
  public static CuratorFramework connect(String servers) {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(
            servers,
            SESSION_TIMEOUT_MILLIS,
            CONNECTION_TIMEOUT_MILLIS,
            new RetryOneTime(RETRY_MILLIS));
    client.start();
    return client;
  }

  /**
   * Starts a program on the host of that node.
   *
   * @param program what it is for; its log is named after it
   * @param main its first argument is how to connect, then come the others
   */
  public static LabProcess start(
      LabCluster cluster, LabNode node, String program, Class<?> main, String... arguments) {
    Identity identity = cluster.coordinationIdentity(node.id());
    Path log = cluster.directory().resolve(program + "-" + node.id() + ".log");
    ImmutableList<String> command =
        JavaCommand.of(
                "-Xmx64m",
                "-Dlogback.configurationFile=io/understudy/lab/zookeeper-logback.xml",
                "-Dzookeeper.client.secure=true",
                "-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty",
                "-Dzookeeper.ssl.keyStore.location=" + identity.keyAndCertificate(),
                "-Dzookeeper.ssl.trustStore.location=" + identity.authority())
            .classPath(System.getProperty("java.class.path"))
            .main(
                main.getName(),
                Lists.asList(cluster.zookeeper().connectString(node.id()), arguments)
                    .toArray(String[]::new));
    return cluster.processes().start(program + " on " + node.id(), node.host(), command, log);
  }
}
