package io.understudy.bundle.authority;

import io.understudy.bundle.PemFile;
import io.understudy.files.Pem;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;

/** A certificate and the private key that belongs to it. */
record KeyedCertificate(X509Certificate certificate, PrivateKey key) {
  String serial() {
    return certificate.getSerialNumber().toString(16);
  }

  Instant until() {
    return certificate.getNotAfter().toInstant();
  }

  /** In the form that bundles contain. */
  Identity identity() {
    return new Identity(Pem.certificateText(certificate), Pem.keyText(key), serial(), until());
  }

  @Override
  public String toString() {
    return "KeyedCertificate[serial=" + serial() + "]";
  }

  /** Key and certificate as one text, so that one rename replaces both. */
  String pem() {
    return Pem.keyText(key) + Pem.certificateText(certificate);
  }

  /**
   * Reads what {@link #pem} wrote.
   *
   * @throws IllegalArgumentException with a clause that says what is wrong, without any content
   */
  static KeyedCertificate parse(String text) {
    PemFile file;
    try {
      file = PemFile.parse(text);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (file.certificates().isEmpty()) {
      throw new IllegalArgumentException("it contains no certificate");
    }
    X509Certificate certificate = file.certificates().getFirst();
    PrivateKey key =
        file.key().orElseThrow(() -> new IllegalArgumentException("it contains no private key"));
    if (!Pem.matches(key, certificate)) {
      throw new IllegalArgumentException("its key does not belong to its certificate");
    }
    return new KeyedCertificate(certificate, key);
  }
}
