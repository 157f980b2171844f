package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.files.Pem;
import io.understudy.settings.Format;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/** Checks PEM files early, so that a bad one causes a clear message, not a failed handshake. */
final class PemFile {
  /** Ends the first line of a key of any kind. */
  private static final String ANY_KEY = "PRIVATE KEY-----";

  private static final long BYTES_MAX = 1 << 20;

  private PemFile() {}

  /** The certificates in the file, at least one, all of them valid now. */
  @CanIgnoreReturnValue // Callers that only check ignore them.
  static ImmutableList<X509Certificate> certificates(Path file, Instant now)
      throws Format.Rejected {
    ImmutableList<X509Certificate> all = certificates(file);
    for (X509Certificate certificate : all) {
      checkValidity(file, certificate, now);
    }
    return all;
  }

  /** Checks that the file holds a private key in the one form that every TLS library here reads. */
  @CanIgnoreReturnValue // Callers that only check ignore it.
  static Pem.Block checkedKey(Path file) throws Format.Rejected {
    Optional<Pem.Block> key = Pem.first(Pem.PRIVATE_KEY, SecretFile.checkedText(file));
    if (key.isEmpty()) {
      throw new Format.Rejected(
          "%1$s: holds no PKCS#8 private key in PEM form (run: openssl pkcs8 -topk8 -nocrypt -in %1$s -out %1$s.pkcs8, and name that file)"
              .formatted(file));
    }
    return key.get();
  }

  /** The key, if it is the one that the certificate was issued for. */
  static Optional<PrivateKey> key(Path keyFile, X509Certificate certificate)
      throws Format.Rejected {
    try {
      PrivateKey key =
          Pem.privateKey(certificate.getPublicKey().getAlgorithm(), checkedKey(keyFile).bytes());
      return Pem.matches(key, certificate) ? Optional.of(key) : Optional.empty();
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static ImmutableList<X509Certificate> certificates(Path file) throws Format.Rejected {
    if (!Files.isRegularFile(file)) {
      throw new Format.Rejected(file + ": no such file");
    }
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw new Format.Rejected(
            file + ": larger than 1 MiB (expected: certificates in PEM form)");
      }
      byte[] bytes = Files.readAllBytes(file);
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      if (text.contains(ANY_KEY)) {
        SecretFile.checkAccess(file);
        bytes = onlyCertificates(text).getBytes(StandardCharsets.ISO_8859_1);
      }
      return certificates(file, bytes);
    } catch (IOException e) {
      throw new Format.Rejected(SecretFile.denied(file, "readable"));
    }
  }

  private static ImmutableList<X509Certificate> certificates(Path file, byte[] bytes)
      throws Format.Rejected {
    ImmutableList<X509Certificate> all = ImmutableList.copyOf(Pem.certificates(bytes));
    if (all.isEmpty()) {
      throw new Format.Rejected(file + ": holds no certificate in PEM form");
    }
    return all;
  }

  /** Java's reader fails on other blocks beside certificates, such as their key. */
  private static String onlyCertificates(String text) {
    String rest = text;
    for (Pem.Block block : Pem.blocks(text)) {
      if (!block.label().endsWith(Pem.CERTIFICATE)) {
        rest = rest.replace(block.text(), "");
      }
    }
    return rest;
  }

  private static void checkValidity(Path file, X509Certificate certificate, Instant now)
      throws Format.Rejected {
    Instant begins = certificate.getNotBefore().toInstant();
    Instant ends = certificate.getNotAfter().toInstant();
    if (now.isAfter(ends)) {
      throw new Format.Rejected(file + ": a certificate expired at " + ends + " (issue a new one)");
    }
    if (now.isBefore(begins)) {
      throw new Format.Rejected(
          file + ": a certificate is not valid before " + begins + " (check this machine's clock)");
    }
  }
}
