package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import com.google.common.io.BaseEncoding;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.PrivateFiles;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificate of one gateway: made by us or configured, and the only one that our client and
 * our browser accept. Another program on the port is therefore recognised.
 *
 * <p>One of ours is kept from start to start: making one takes a JVM of its own, which a busy
 * machine may delay for longer than a takeover can wait.
 */
final class GatewayCertificate {
  static final String KEYSTORE = "gateway.jks";
  private static final String PASSWORD_FILE = "keystore.password";
  private static final String TRUST_STORE = "trust.p12";
  private static final String ALIAS = "gateway";
  private static final int VALID_DAYS = 3650;

  /** A program may run for this long with the certificate that it was started with. */
  private static final Duration VALID_MIN = Duration.ofDays(365);

  private static final Duration KEYTOOL_MAX = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

  private final Path directory;
  private final ProgramCertificate.Pair pair;
  private final X509Certificate certificate;
  private final String password;

  private GatewayCertificate(Path directory, ProgramCertificate.Pair pair, String password) {
    this.directory = directory;
    this.pair = pair;
    this.certificate = pair.chain().getFirst();
    this.password = password;
  }

  /**
   * Returns the certificate that the directory holds, or makes one where none can be used.
   *
   * @param directory private; holds keystore, password and trust store
   * @param isAborted asked while one is made; ends it
   */
  static GatewayCertificate in(Path directory, Instant now, BooleanSupplier isAborted)
      throws DriverException {
    try {
      PrivateFiles.directory(directory);
      Optional<GatewayCertificate> kept = kept(directory, now);
      GatewayCertificate usable = kept.isPresent() ? kept.get() : make(directory, isAborted);
      usable.writeTrustStore();
      return usable;
    } catch (IOException | GeneralSecurityException e) {
      throw DriverException.transientError(
          "The gateway's certificate could not be made in " + directory + ": " + e.getMessage(), e);
    }
  }

  /**
   * Takes a certificate that others can verify.
   *
   * @param directory private; holds keystore, password and trust store
   */
  static GatewayCertificate given(Path directory, ProgramCertificate.Pair pair)
      throws DriverException {
    try {
      PrivateFiles.directory(directory);
      String password = newPassword();
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setKeyEntry(
          ALIAS, pair.key(), password.toCharArray(), pair.chain().toArray(new X509Certificate[0]));
      try (OutputStream out =
          Files.newOutputStream(PrivateFiles.create(directory.resolve(KEYSTORE)))) {
        store.store(out, password.toCharArray());
      }
      GatewayCertificate given = new GatewayCertificate(directory, pair, password);
      given.writeTrustStore();
      return given;
    } catch (IOException | GeneralSecurityException e) {
      throw DriverException.transientError(
          "The gateway's certificate could not be written to " + directory + ": " + e.getMessage(),
          e);
    }
  }

  private static String newPassword() {
    byte[] random = new byte[16];
    new SecureRandom().nextBytes(random);
    return BaseEncoding.base16().lowerCase().encode(random);
  }

  /** The certificate that the directory holds, if it can still be used. */
  static Optional<GatewayCertificate> kept(Path directory, Instant now) {
    try {
      String password = Files.readString(directory.resolve(PASSWORD_FILE));
      ProgramCertificate.Pair pair = read(directory.resolve(KEYSTORE), password);
      X509Certificate certificate = pair.chain().getFirst();
      boolean lasts =
          certificate.getNotBefore().toInstant().isBefore(now)
              && certificate.getNotAfter().toInstant().isAfter(now.plus(VALID_MIN));
      return lasts
          ? Optional.of(new GatewayCertificate(directory, pair, password))
          : Optional.empty();
    } catch (IOException | GeneralSecurityException _) {
      // There is none yet, or it was not finished.
      return Optional.empty();
    }
  }

  /** The JDK's keytool gets the password by file, never as an argument. */
  private static GatewayCertificate make(Path directory, BooleanSupplier isAborted)
      throws IOException, GeneralSecurityException, DriverException {
    String password = newPassword();
    Path passwordFile = PrivateFiles.write(directory.resolve(PASSWORD_FILE), password);
    Path keystore = directory.resolve(KEYSTORE);
    Files.deleteIfExists(keystore);
    runKeytool(keystore, passwordFile, isAborted);
    Files.setPosixFilePermissions(keystore, PrivateFiles.FILE);
    return new GatewayCertificate(directory, read(keystore, password), password);
  }

  /** Puts the keystore where the gateway program reads it. */
  void copyKeystoreTo(Path root) throws IOException {
    Files.write(
        PrivateFiles.create(root.resolve(KEYSTORE)),
        Files.readAllBytes(directory.resolve(KEYSTORE)));
  }

  /** With its key, for the endpoint, which shows trading programs the same. */
  ProgramCertificate.Pair pair() {
    return pair;
  }

  /** What the gateway must be told to open its keystore. */
  String password() {
    return password;
  }

  /** A store that holds this certificate alone, with the same password. */
  Path trustStore() {
    return directory.resolve(TRUST_STORE);
  }

  /** Base64 of the SHA-256 of the public key, as Chromium wants it. */
  String publicKeyHash() {
    try {
      byte[] encoded = certificate.getPublicKey().getEncoded();
      return Base64.getEncoder()
          .encodeToString(MessageDigest.getInstance("SHA-256").digest(encoded));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }

  /** For a client that trusts this certificate and no other. */
  SSLContext clientContext() {
    try {
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("a store with one certificate is always usable", e);
    }
  }

  private KeyStore trusted() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry(ALIAS, certificate);
    return store;
  }

  private void writeTrustStore() throws IOException, GeneralSecurityException {
    try (OutputStream out = Files.newOutputStream(PrivateFiles.create(trustStore()))) {
      trusted().store(out, password.toCharArray());
    }
  }

  private static ProgramCertificate.Pair read(Path keystore, String password)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    try (InputStream in = Files.newInputStream(keystore)) {
      store.load(in, password.toCharArray());
    }
    if (store.getCertificate(ALIAS) instanceof X509Certificate certificate
        && store.getKey(ALIAS, password.toCharArray()) instanceof PrivateKey key) {
      return new ProgramCertificate.Pair(key, ImmutableList.of(certificate));
    }
    throw new KeyStoreException("no certificate in " + keystore);
  }

  private static void runKeytool(Path keystore, Path passwordFile, BooleanSupplier isAborted)
      throws IOException, DriverException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-noprompt",
                "-alias",
                ALIAS,
                "-keyalg",
                "RSA",
                "-keysize",
                "2048",
                "-sigalg",
                "SHA256withRSA",
                "-startdate",
                "-1d",
                "-validity",
                Integer.toString(VALID_DAYS),
                "-dname",
                "CN=localhost, O=Understudy",
                "-ext",
                "SAN=dns:localhost,ip:127.0.0.1",
                // The genuine program reads this old format; keytool's warning is not for us.
                "-storetype",
                "JKS",
                "-keystore",
                keystore.toString(),
                "-storepass:file",
                passwordFile.toString(),
                "-keypass:file",
                passwordFile.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    Countdown deadline = Countdown.of(KEYTOOL_MAX);
    while (process.isAlive()) {
      boolean interrupted = !deadline.pause(POLL_INTERVAL);
      if (interrupted || isAborted.getAsBoolean() || deadline.isOver()) {
        process.destroyForcibly();
        throw DriverException.transientError(
            deadline.isOver()
                ? "keytool did not make the gateway's certificate within "
                    + KEYTOOL_MAX.toSeconds()
                    + " s: the machine is too busy"
                : "Making the gateway's certificate was cut short");
      }
    }
    if (process.exitValue() != 0) {
      throw DriverException.transientError(
          "keytool ended with " + process.exitValue() + " instead of making a certificate");
    }
  }
}
