package io.understudy.node.undertaker;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;

/**
 * Runs the undertaker once against a simulated coordination server, so that the JVM can store the
 * loaded classes in a start-up cache: {@code undertaker --make-cache}.
 */
final class UndertakerRehearsal {
  private static final String NAME = "rehearsal";
  private static final long SESSION = 4_711;
  private static final String PASSWORD = "00".repeat(16);
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  private final Path folder;

  private UndertakerRehearsal(Path folder) {
    this.folder = folder;
  }

  /** Expects a private folder with the key store {@code rehearsal.p12}, and writes files there. */
  public static void main(String[] arguments) throws Exception {
    System.exit(new UndertakerRehearsal(Path.of(arguments[0])).run());
  }

  private int run() throws IOException, GeneralSecurityException {
    DaemonRecord.Tls tls = RehearsalIdentity.in(folder);
    try (SSLServerSocket server =
        (SSLServerSocket) Pem.context(tls).getServerSocketFactory().createServerSocket()) {
      SSLParameters parameters = server.getSSLParameters();
      parameters.setNeedClientAuth(true);
      server.setSSLParameters(parameters);
      server.bind(loopback());
      Thread _ = Thread.ofPlatform().daemon().start(() -> serve(server));
      new DaemonRecord(
              new DaemonRecord.Life("a previous boot", 1, 1),
              List.of(
                  new DaemonRecord.Gateway(
                      NAME,
                      List.of("-D" + folder),
                      folder.resolve("gateway.pid"),
                      closedPort(),
                      Optional.of(folder.resolve("closing")))),
              new DaemonRecord.Session(
                  "127.0.0.1:" + server.getLocalPort(),
                  SESSION,
                  PASSWORD,
                  TIMEOUT,
                  Optional.of(tls)))
          .write(folder);
      Undertaker.Report report =
          Undertaker.run(new String[] {"--state", folder.toString()}, Map.of());
      System.out.println(report.sentence());
      return report.status();
    }
  }

  /** Answers one client like a coordination server. */
  private static void serve(ServerSocket server) {
    try (var client = server.accept()) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      DataOutputStream out = new DataOutputStream(client.getOutputStream());
      in.skipNBytes(in.readInt());
      out.writeInt(37);
      out.writeInt(0);
      out.writeInt(Math.toIntExact(TIMEOUT.toMillis()));
      out.writeLong(SESSION);
      out.writeInt(16);
      out.write(new byte[16]);
      out.writeBoolean(false);
      in.skipNBytes(in.readInt());
      out.writeInt(16);
      out.writeInt(1);
      out.writeLong(0);
      out.writeInt(0);
      out.flush();
    } catch (IOException _) {
      // The undertaker reports the failure, and no cache is made.
    }
  }

  private static int closedPort() throws IOException {
    try (ServerSocket free = new ServerSocket()) {
      free.bind(loopback());
      return free.getLocalPort();
    }
  }

  private static InetSocketAddress loopback() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }
}
