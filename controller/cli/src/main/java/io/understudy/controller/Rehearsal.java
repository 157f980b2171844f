package io.understudy.controller;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.okhttp.OkHttpServerBuilder;
import io.grpc.stub.StreamObserver;
import io.understudy.controller.verb.Environment;
import io.understudy.files.AtomicFile;
import io.understudy.files.Pem;
import io.understudy.v1.Advice;
import io.understudy.v1.BrokerageSession;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Confirmations;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.Custody;
import io.understudy.v1.Gateway;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.HealthLevel;
import io.understudy.v1.HealthVerdict;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Node;
import io.understudy.v1.Phase;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Runs a typical call, so that the JVM can keep its classes in a start-up cache: it shows and halts
 * a cluster that this class simulates on loopback, over mutual TLS. Run by the start script.
 */
final class Rehearsal {
  private static final String NAME = "rehearsal";
  private static final String AUTHORITY = "authority";

  private final Path folder;

  private Rehearsal(Path folder) {
    this.folder = folder;
  }

  /**
   * The argument is a private folder with the key store {@code rehearsal.p12}; files are left
   * there.
   */
  public static void main(String[] arguments) throws Exception {
    Main.configureJava();
    Path folder = Path.of(arguments[0]);
    boolean hasBundles = "cluster".equals(System.getProperty("understudy.rehearsal"));
    System.exit(new Rehearsal(folder).run() + (hasBundles ? ClusterRehearsal.run(folder) : 0));
  }

  private int run() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream file = Files.newInputStream(folder.resolve(NAME + ".p12"))) {
      store.load(file, NAME.toCharArray());
    }
    write("certificate.pem", "CERTIFICATE", store.getCertificate(NAME).getEncoded());
    write("authority.pem", "CERTIFICATE", store.getCertificate(AUTHORITY).getEncoded());
    write("key.pem", "PRIVATE KEY", store.getKey(NAME, NAME.toCharArray()).getEncoded());
    Server server =
        OkHttpServerBuilder.forPort(loopback(), InsecureServerCredentials.create())
            .addService(new Stage())
            .build()
            .start();
    try (SSLServerSocket listener = listener(store)) {
      Thread.ofVirtual().start(() -> forward(listener, server.getPort()));
      Path config = folder.resolve("config.yaml");
      Files.write(
          config,
          List.of(
              "current-context: rehearsal",
              "contexts:",
              "  rehearsal:",
              "    endpoints: [\"127.0.0.1:" + listener.getLocalPort() + "\"]",
              "    certificate: certificate.pem",
              "    key: key.pem",
              "    authority: authority.pem"));
      Environment environment = Main.system(Map.of("UNDERSTUDY_CONFIG", config.toString()));
      return Commands.execute(environment, "status")
          + Commands.execute(environment, "status", "-o", "json")
          + Commands.execute(environment, "halt", "--reason", NAME, "--yes");
    } finally {
      server.shutdownNow();
    }
  }

  /** The server of okhttp does not support TLS 1.3, so this socket accepts the connections. */
  private static SSLServerSocket listener(KeyStore store)
      throws IOException, GeneralSecurityException {
    // The authority has a key there too, which could be presented instead.
    KeyStore own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    own.setKeyEntry(
        NAME,
        store.getKey(NAME, NAME.toCharArray()),
        NAME.toCharArray(),
        store.getCertificateChain(NAME));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(own, NAME.toCharArray());
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry(AUTHORITY, store.getCertificate(AUTHORITY));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLSv1.3");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    SSLServerSocket listener = (SSLServerSocket) tls.getServerSocketFactory().createServerSocket();
    SSLParameters parameters = listener.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    parameters.setNeedClientAuth(true);
    listener.setSSLParameters(parameters);
    listener.bind(loopback());
    return listener;
  }

  /** Forwards each connection, until the socket is closed. */
  private static void forward(SSLServerSocket listener, int port) {
    while (!listener.isClosed()) {
      try {
        Socket outside = listener.accept();
        Socket inside = new Socket(InetAddress.getLoopbackAddress(), port);
        Thread.ofVirtual().start(() -> pass(outside, inside));
        Thread.ofVirtual().start(() -> pass(inside, outside));
      } catch (IOException e) {
        return;
      }
    }
  }

  private static void pass(Socket from, Socket to) {
    try (from;
        to) {
      var _ = from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side is gone, which closes the other.
    }
  }

  private static InetSocketAddress loopback() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  private void write(String name, String label, byte[] encoded) throws IOException {
    AtomicFile.replace(folder.resolve(name), Pem.text(label, encoded), AtomicFile.PRIVATE);
  }

  /** The cluster that is shown. */
  private static final class Stage extends ControlPlaneGrpc.ControlPlaneImplBase {
    @Override
    public void haltTrading(MutationRequest request, StreamObserver<Progress> observer) {
      Progress.Builder progress =
          Progress.newBuilder()
              .setGateway(NAME)
              .setNode(NAME)
              .setPhase(Phase.PHASE_SERVING)
              .setSince(Timestamps.now());
      observer.onNext(progress.build());
      observer.onNext(
          progress
              .setResult(
                  Result.newBuilder()
                      .setOutcome(Result.Outcome.OUTCOME_DONE)
                      .setSentence("Trading is halted")
                      .putPhaseMillis("SERVING", 1)
                      .setConfirmations(
                          Confirmations.newBuilder().setRecorded(true).addConfirmed(NAME)))
              .build());
      observer.onCompleted();
    }

    @Override
    public void getCluster(GetClusterRequest request, StreamObserver<Cluster> observer) {
      Timestamp now = Timestamps.now();
      Gateway.Builder gateway =
          Gateway.newBuilder()
              .setId(NAME)
              .setLeader(NAME)
              .addCells(
                  Cell.newBuilder()
                      .setNode(NAME)
                      .setLeader(true)
                      .setPhase(Phase.PHASE_SERVING)
                      .setEpoch(1)
                      .setGateOpen(true)
                      .setSession(BrokerageSession.BROKERAGE_SESSION_ESTABLISHED))
              .setCustody(Custody.newBuilder().setNode(NAME).setEpoch(1).setSince(now))
              .setLastLogin(now)
              .setVerdict(
                  HealthVerdict.newBuilder()
                      .setLevel(HealthLevel.HEALTH_LEVEL_WELL)
                      .setSentence("Orders pass")
                      .addAdvice(
                          Advice.newBuilder().setSentence("since " + Timestamps.toString(now))))
              .setLastTransition(HistoryEntry.newBuilder().setAt(now).setKind("Serving"));
      Node.Builder node =
          Node.newBuilder()
              .setId(NAME)
              .setRegistered(true)
              .setLeaseRemaining(Durations.fromMillis(4_800));
      observer.onNext(
          Cluster.newBuilder()
              .setName(NAME)
              .setAnsweredBy(NAME)
              .setAt(now)
              .addNodes(node)
              .addGateways(gateway)
              .build());
      observer.onCompleted();
    }
  }
}
