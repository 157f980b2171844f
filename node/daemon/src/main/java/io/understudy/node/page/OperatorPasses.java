package io.understudy.node.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.api.CallerSource.Identification;
import io.understudy.node.api.CertificateCallers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A pass is a client certificate and a signature by its key. It has the name, role, expiry and
 * revocation of that certificate, so every node can check it and none stores it. Any thread.
 *
 * <p>Browsers send cookies to all ports of a host. So a cookie never holds the pass, only the id of
 * a sign-in, which allows reading but no commands.
 */
final class OperatorPasses {
  static final String PREFIX = "pass1.";
  static final String SIGNED = "understudy status page pass 1";
  private static final String CLIENT_AUTHENTICATION = "1.3.6.1.5.5.7.3.2";

  private final CertificateCallers callers;
  private final Supplier<List<X509Certificate>> authorities;

  OperatorPasses(CertificateCallers callers, Supplier<List<X509Certificate>> authorities) {
    this.callers = callers;
    this.authorities = authorities;
  }

  /** The certificate whose key made the pass; {@link #identify} says whether it counts. */
  static Optional<X509Certificate> signer(String pass) {
    List<String> parts = Splitter.on('.').splitToList(pass);
    if (!pass.startsWith(PREFIX) || parts.size() != 3) {
      return Optional.empty();
    }
    try {
      Base64.Decoder base64 = Base64.getUrlDecoder();
      X509Certificate certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(base64.decode(parts.get(1))));
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initVerify(certificate.getPublicKey());
      signature.update(SIGNED.getBytes(UTF_8));
      return signature.verify(base64.decode(parts.get(2)))
          ? Optional.of(certificate)
          : Optional.empty();
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Checks what a handshake would check of a client certificate. */
  Identification identify(X509Certificate certificate) {
    try {
      PKIXParameters trust =
          new PKIXParameters(
              authorities.get().stream()
                  .map(authority -> new TrustAnchor(authority, null))
                  .collect(Collectors.toSet()));
      // The cluster has its own list of revoked certificates.
      trust.setRevocationEnabled(false);
      X509CertSelector ofClient = new X509CertSelector();
      ofClient.setExtendedKeyUsage(ImmutableSet.of(CLIENT_AUTHENTICATION));
      trust.setTargetCertConstraints(ofClient);
      var _ =
          CertPathValidator.getInstance("PKIX")
              .validate(
                  CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)),
                  trust);
    } catch (GeneralSecurityException | IOException _) {
      return new Identification.Unknown(
          "This pass has expired or belongs to another cluster: get a new one with `understudy cluster pass`");
    }
    return callers.identify(certificate);
  }
}
