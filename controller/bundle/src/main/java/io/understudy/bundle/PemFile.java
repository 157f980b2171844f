package io.understudy.bundle;

import com.google.common.collect.ImmutableList;
import io.understudy.files.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * What a PEM file holds: certificates in their order, and a private key if there is one.
 *
 * @param certificates may be empty
 */
public record PemFile(ImmutableList<X509Certificate> certificates, Optional<PrivateKey> key) {
  /**
   * Reads the text of a file.
   *
   * @throws IOException when a block is damaged, with a clause that shows nothing of the content
   */
  public static PemFile parse(String text) throws IOException {
    ImmutableList.Builder<X509Certificate> certificates = ImmutableList.builder();
    Optional<PrivateKey> key = Optional.empty();
    if (Pem.isTruncated(text)) {
      throw damaged();
    }
    try {
      for (Pem.Block block : Pem.blocks(text)) {
        switch (block.label()) {
          case Pem.CERTIFICATE, "X509 CERTIFICATE" ->
              certificates.add(Pem.certificates(block.bytes()).getFirst());
          case Pem.PRIVATE_KEY, Pem.RSA_PRIVATE_KEY, "EC PRIVATE KEY" -> {
            // This header marks a key with a pass phrase.
            if (!block.body().contains("Proc-Type:")) {
              key = Optional.of(new JcaPEMKeyConverter().getPrivateKey(keyInfo(block)));
            }
          }
          default -> {
            // Parameters of a curve, for instance: not needed here.
          }
        }
      }
    } catch (IOException | RuntimeException _) {
      // Bouncy Castle throws many kinds, and their messages may quote the content.
      throw damaged();
    }
    return new PemFile(certificates.build(), key);
  }

  private static IOException damaged() {
    return new IOException("a PEM block is damaged");
  }

  /** Decodes a key in PKCS#8, PKCS#1 or SEC1 form. */
  private static PrivateKeyInfo keyInfo(Pem.Block block) throws IOException {
    return switch (block.label()) {
      case Pem.PRIVATE_KEY -> PrivateKeyInfo.getInstance(block.bytes());
      case Pem.RSA_PRIVATE_KEY -> PrivateKeyInfo.getInstance(Pem.pkcs8OfRsa(block.bytes()));
      default -> {
        ECPrivateKey sec1 = ECPrivateKey.getInstance(block.bytes());
        yield new PrivateKeyInfo(
            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, sec1.getParametersObject()),
            sec1);
      }
    };
  }

  /** Reads a file. */
  public static PemFile read(Path file) throws IOException {
    return parse(Files.readString(file, StandardCharsets.ISO_8859_1));
  }

  @Override
  public String toString() {
    return "PemFile[certificates=" + certificates.size() + ", key=" + key.isPresent() + "]";
  }
}
