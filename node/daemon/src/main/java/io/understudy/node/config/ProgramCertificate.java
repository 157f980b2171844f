package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.Format;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * What a gateway program shows to its clients, as PEM files. It must be valid for this machine's
 * loopback, too, because the daemon and its browser are clients.
 *
 * @param certificate followed by intermediate ones
 * @param key PKCS#8, a secret file
 */
@Immutable
@SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
public record ProgramCertificate(Path certificate, Path key) {
  private static final ImmutableSet<String> OWN_CLIENTS = ImmutableSet.of("localhost", "127.0.0.1");

  /** The content of both files. */
  public record Pair(PrivateKey key, ImmutableList<X509Certificate> chain) {
    @Override
    public String toString() {
      return "certificate of " + chain.getFirst().getSubjectX500Principal().getName();
    }
  }

  /** Reads and checks the files. */
  public Pair read(Instant now) throws DriverException {
    return FileReading.orFail(() -> checked(now));
  }

  private Pair checked(Instant now) throws Format.Rejected {
    ImmutableList<X509Certificate> chain = PemFile.certificates(certificate, now);
    if (!names(chain.getFirst()).containsAll(OWN_CLIENTS)) {
      throw new Format.Rejected(
          certificate
              + ": not valid for localhost and 127.0.0.1, where the daemon connects (issue one with"
              + " these names, too)");
    }
    PrivateKey own =
        PemFile.key(key, chain.getFirst())
            .orElseThrow(() ->
                new Format.Rejected(
                    key + ": not the key of " + certificate + " (name the matching pair)"));
    return new Pair(own, chain);
  }

  private static ImmutableSet<String> names(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? ImmutableSet.of()
          : names.stream()
              .map(name -> String.valueOf(name.get(1)))
              .collect(ImmutableSet.toImmutableSet());
    } catch (CertificateParsingException _) {
      return ImmutableSet.of();
    }
  }
}
