package io.understudy.bundle.render;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.render.ServiceRules.Message;
import io.understudy.bundle.render.ServiceRules.Refusal;
import io.understudy.bundle.render.ServiceRules.Request;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Plays all services behind a proxy on loopback, because Alertmanager has no setting for Pushover's
 * address. The proxy answers each call itself: it resolves no name and opens no connection.
 */
final class StandInServices implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
  private final SSLContext tls = tls();
  private final List<Message> accepted = new CopyOnWriteArrayList<>();
  private final List<String> refused = new CopyOnWriteArrayList<>();

  StandInServices() throws IOException {
    Thread.startVirtualThread(this::listen);
  }

  int port() {
    return server.getLocalPort();
  }

  /** The start of a configuration in which each channel without HTTP settings comes here. */
  String global() {
    return """
    global:
      http_config: {proxy_url: "http://127.0.0.1:%d", tls_config: {insecure_skip_verify: true}}
    """
        .formatted(port());
  }

  ImmutableList<Message> accepted() {
    return ImmutableList.copyOf(accepted);
  }

  ImmutableList<String> refused() {
    return ImmutableList.copyOf(refused);
  }

  private void listen() {
    try {
      while (!server.isClosed()) {
        Socket client = server.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client) {
      Request first = read(client.getInputStream());
      if (!first.method().equals("CONNECT")) {
        // For Prometheus, a node that is down; for the trial, a program that runs.
        answer(client, first.path().equals("/-/ready") ? 200 : 503, "");
        return;
      }
      client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
      try (Socket secure = tls.getSocketFactory().createSocket(client, (InputStream) null, true)) {
        Request request = read(secure.getInputStream());
        try {
          accepted.add(ServiceRules.take(request));
          answer(secure, 200, ServiceRules.acceptance(request));
        } catch (Refusal refusal) {
          refused.add(request.host() + ": " + refusal.getMessage());
          answer(secure, refusal.status, String.valueOf(refusal.getMessage()));
        }
      }
    } catch (IOException _) {
      // The caller was stopped.
    }
  }

  /** The JDK's server refuses braces in an address, which ntfy takes. */
  private static Request read(InputStream in) throws IOException {
    List<String> words = Splitter.on(' ').splitToList(line(in));
    Map<String, String> headers = new HashMap<>();
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    List<String> target = Splitter.on('?').limit(2).splitToList(words.get(1));
    return new Request(
        words.getFirst(),
        headers.getOrDefault("host", ""),
        target.getFirst(),
        target.size() > 1 ? target.getLast() : "",
        headers.getOrDefault("content-type", ""),
        new String(
            in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0"))), UTF_8));
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  private static void answer(Socket client, int status, String body) throws IOException {
    client
        .getOutputStream()
        .write(
            "HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(status, body.length(), body)
                .getBytes(ISO_8859_1));
  }

  private static SSLContext tls() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair pair = generator.generateKeyPair();
      X500Name name = new X500Name("CN=stand-in");
      Date any = Date.from(Instant.EPOCH);
      Certificate certificate =
          new JcaX509CertificateConverter()
              .getCertificate(
                  new JcaX509v3CertificateBuilder(
                          name, BigInteger.ONE, any, any, name, pair.getPublic())
                      .build(
                          new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
      char[] password = "test".toCharArray();
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("key", pair.getPrivate(), password, new Certificate[] {certificate});
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(store, password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context;
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
