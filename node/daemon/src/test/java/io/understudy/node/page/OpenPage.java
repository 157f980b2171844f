package io.understudy.node.page;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.api.InProcessApi;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.node.testing.TestAuthority;
import io.understudy.node.testing.TestAuthority.PemFiles;
import io.understudy.node.tls.TlsMaterial;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A status page on loopback, its authority, and clients of it. */
final class OpenPage implements AutoCloseable {
  static final String TOKEN = "a-token-of-viewers-that-is-long";

  final TestAuthority authority;
  final AtomicReference<Optional<Secret>> token =
      new AtomicReference<>(Optional.of(Secret.of(TOKEN)));
  final AtomicReference<ImmutableSet<BigInteger>> revoked =
      new AtomicReference<>(ImmutableSet.of());
  final PemFiles own;
  private final NodeControl control;
  private final Path signIns;
  private PageServer server;
  final InProcessApi api;

  OpenPage(Path folder, NodeControl control) throws DriverException {
    this(new TestAuthority(folder, "page-authority"), control);
  }

  private OpenPage(TestAuthority authority, NodeControl control) throws DriverException {
    this(
        authority,
        authority.issue("a", "node"),
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        control);
  }

  private OpenPage(
      TestAuthority authority, PemFiles own, InetSocketAddress address, NodeControl control)
      throws DriverException {
    this.authority = authority;
    this.own = own;
    api = new InProcessApi(control);
    this.control = control;
    signIns = own.key().resolveSibling("sign-ins-" + UUID.randomUUID());
    server = serve(address);
  }

  private PageServer serve(InetSocketAddress address) throws DriverException {
    return PageServer.start(
        new PageServer.Settings(address, own.material(), revoked::get, token::get, signIns),
        control,
        api.desk());
  }

  /** As after a restart of the daemon: only its files remain. */
  void restartDaemon() throws DriverException {
    InetSocketAddress address = address();
    server.close();
    server = serve(address);
  }

  /** The page of another node on this host, as in the demo. */
  OpenPage onAnotherPort(NodeControl other) throws DriverException {
    return new OpenPage(authority, own, new InetSocketAddress(address().getAddress(), 0), other);
  }

  static String pass(PemFiles holder) throws Exception {
    return pass(holder, holder);
  }

  static String pass(PemFiles certificate, PemFiles key) throws Exception {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(
        KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(content(key.key()))));
    signature.update(OperatorPasses.SIGNED.getBytes(StandardCharsets.UTF_8));
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    return OperatorPasses.PREFIX
        + base64.encodeToString(content(certificate.certificate()))
        + "."
        + base64.encodeToString(signature.sign());
  }

  /** Without the daemon's reader, which refuses an expired certificate. */
  private static byte[] content(Path pem) throws IOException {
    return Base64.getMimeDecoder().decode(Files.readString(pem).replaceAll("-----.*-----", ""));
  }

  InetSocketAddress address() {
    return server.address();
  }

  URI at(String path) {
    return URI.create("https://127.0.0.1:" + server.address().getPort() + path);
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(at(path)).timeout(Duration.ofSeconds(20));
  }

  HttpRequest.Builder withToken(String path, String offered) {
    return request(path).header("Authorization", "Bearer " + offered);
  }

  /** A client without a certificate. */
  HttpClient stranger() {
    return client(context(Optional.empty()));
  }

  /** A client that shows this certificate. */
  HttpClient client(PemFiles certificate) {
    return client(context(Optional.of(certificate)));
  }

  /** The same, which comes from that address. */
  HttpClient client(PemFiles certificate, String from) throws UnknownHostException {
    return builder(context(Optional.of(certificate)))
        .localAddress(InetAddress.getByName(from))
        .build();
  }

  private static HttpClient client(SSLContext context) {
    return builder(context).build();
  }

  private static HttpClient.Builder builder(SSLContext context) {
    return HttpClient.newBuilder().sslContext(context).version(HttpClient.Version.HTTP_1_1);
  }

  SSLContext context(Optional<PemFiles> shown) {
    try {
      KeyStore trusted = empty();
      trusted.setCertificateEntry("authority", own.material().current().authorities().getFirst());
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          shown.isPresent() ? keys(shown.get().material().current()) : new KeyManager[0],
          trust.getTrustManagers(),
          new SecureRandom());
      return context;
    } catch (GeneralSecurityException | IOException | DriverException e) {
      throw new IllegalStateException("no TLS for the test", e);
    }
  }

  private static KeyManager[] keys(TlsMaterial material)
      throws GeneralSecurityException, IOException {
    KeyStore store = empty();
    store.setKeyEntry(
        "own", material.key(), new char[0], material.chain().toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    return keys.getKeyManagers();
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, new char[0]);
    return store;
  }

  @Override
  public void close() {
    server.close();
    api.close();
  }
}
