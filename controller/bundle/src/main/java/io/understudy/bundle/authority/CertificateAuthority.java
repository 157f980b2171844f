package io.understudy.bundle.authority;

import com.google.common.collect.Comparators;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Issues certificates: EC P-256, but RSA for relays, since IBKR's program presents them. Subjects
 * are {@code CN=name,OU=unit,O=cluster}; the authority's own is {@code CN=cluster api
 * 1,OU=authority,O=cluster}, with the number of its generation, so that two of them side by side
 * have different names.
 */
final class CertificateAuthority {
  static final Duration OWN_LIFE = Duration.ofDays(3650);

  /** An authority is renewed so long before its end. */
  private static final Duration OWN_NOTICE = Duration.ofDays(365);

  /** Apple's devices refuse a server certificate that lasts for years, whoever has issued it. */
  private static final Duration PAGE_LIFE = Duration.ofDays(395);

  /** The rest of a page certificate's life is longer than the month in which the status warns. */
  private static final Duration PAGE_PERIOD = Duration.ofDays(350);

  /** Certificates are valid from shortly before they were issued, for hosts whose clocks differ. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

  private static final int RSA_BITS = 2048;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final KeyedCertificate own;

  /** An existing authority. */
  CertificateAuthority(KeyedCertificate own) {
    this.own = own;
  }

  static CertificateAuthority create(String cluster, Scope scope, int generation, Instant now) {
    X500Name name = name(cluster + " " + scope.word() + " " + generation, "authority", cluster);
    return selfSigned(name, newSerial(), now.minus(CLOCK_TOLERANCE), now, newKeys());
  }

  /**
   * The same authority with a later end, once that is due. Name, key and serial number stay, so a
   * host with either certificate accepts what was issued under the other.
   */
  Optional<CertificateAuthority> renewed(Instant now) {
    X509Certificate former = own.certificate();
    return now.plus(OWN_NOTICE).isBefore(own.until())
        ? Optional.empty()
        : Optional.of(
            selfSigned(
                ownName(),
                former.getSerialNumber(),
                former.getNotBefore().toInstant(),
                now,
                new KeyPair(former.getPublicKey(), own.key())));
  }

  private static CertificateAuthority selfSigned(
      X500Name name, BigInteger serial, Instant from, Instant now, KeyPair keys) {
    try {
      X509v3CertificateBuilder builder =
          builder(name, name, serial, from, now.plus(OWN_LIFE), keys.getPublic());
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
      builder.addExtension(
          Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      return new CertificateAuthority(
          new KeyedCertificate(signed(builder, keys.getPrivate()), keys.getPrivate()));
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException("The JDK cannot make an EC P-256 certificate", e);
    }
  }

  /**
   * When a certificate ends that is issued now: with the authority, unless browsers see it. Those
   * of all pages end on the same day, so the warning of one node holds for the others.
   */
  Instant endOf(CertificateKind kind, Instant now) {
    Instant start = own.certificate().getNotBefore().toInstant();
    long periods = Math.floorDiv(Duration.between(start, now).toSeconds(), PAGE_PERIOD.toSeconds());
    return kind == CertificateKind.PAGE
        ? Comparators.min(
            start.plus(PAGE_PERIOD.multipliedBy(periods)).plus(PAGE_LIFE), own.until())
        : own.until();
  }

  /** Issues a certificate with a key of its own. */
  KeyedCertificate issue(Leaf leaf, Instant now) {
    try {
      KeyPair keys = leaf.kind() == CertificateKind.RELAY ? newRsaKeys() : newKeys();
      X509v3CertificateBuilder builder =
          builder(
              ownName(),
              X500Name.getInstance(subject(leaf).getEncoded()),
              newSerial(),
              now.minus(CLOCK_TOLERANCE),
              endOf(leaf.kind(), now),
              keys.getPublic());
      extend(builder, leaf);
      return new KeyedCertificate(signed(builder, own.key()), keys.getPrivate());
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException("The JDK cannot make an EC P-256 certificate", e);
    }
  }

  /** Whether this authority issued it. */
  boolean issued(X509Certificate certificate) {
    try {
      certificate.verify(own.certificate().getPublicKey());
      return certificate
          .getIssuerX500Principal()
          .equals(own.certificate().getSubjectX500Principal());
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  KeyedCertificate own() {
    return own;
  }

  private X500Name ownName() {
    return X500Name.getInstance(own.certificate().getSubjectX500Principal().getEncoded());
  }

  private void extend(X509v3CertificateBuilder builder, Leaf leaf)
      throws GeneralSecurityException, IOException {
    builder.addExtension(
        Extension.authorityKeyIdentifier,
        false,
        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(own.certificate()));
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    List<KeyPurposeId> purposes = new ArrayList<>();
    if (leaf.kind().serves()) {
      purposes.add(KeyPurposeId.id_kp_serverAuth);
    }
    if (leaf.kind().calls()) {
      purposes.add(KeyPurposeId.id_kp_clientAuth);
    }
    builder.addExtension(
        Extension.extendedKeyUsage,
        false,
        new ExtendedKeyUsage(purposes.toArray(new KeyPurposeId[0])));
    if (!leaf.names().isEmpty()) {
      GeneralName[] names =
          leaf.names().stream()
              .map(name ->
                  new GeneralName(
                      InetAddresses.isInetAddress(name)
                          ? GeneralName.iPAddress
                          : GeneralName.dNSName,
                      name))
              .toArray(GeneralName[]::new);
      builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    }
  }

  /** The name that a certificate has to carry. */
  static X500Principal subject(Leaf leaf) {
    try {
      return new X500Principal(name(leaf.commonName(), leaf.unit(), leaf.cluster()).getEncoded());
    } catch (IOException e) {
      throw new IllegalStateException("The JDK cannot encode a name", e);
    }
  }

  private static X500Name name(String commonName, String unit, String organisation) {
    return new X500NameBuilder(BCStyle.INSTANCE)
        .addRDN(BCStyle.O, organisation)
        .addRDN(BCStyle.OU, unit)
        .addRDN(BCStyle.CN, commonName)
        .build();
  }

  private static BigInteger newSerial() {
    return new BigInteger(127, RANDOM).add(BigInteger.ONE);
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The JDK cannot make an EC P-256 key", e);
    }
  }

  private static KeyPair newRsaKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(RSA_BITS, RANDOM);
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder builder(
      X500Name issuer,
      X500Name subject,
      BigInteger serial,
      Instant from,
      Instant until,
      PublicKey key)
      throws GeneralSecurityException, IOException {
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            issuer,
            serial,
            Date.from(from.truncatedTo(ChronoUnit.SECONDS)),
            Date.from(until.truncatedTo(ChronoUnit.SECONDS)),
            subject,
            key);
    builder.addExtension(
        Extension.subjectKeyIdentifier,
        false,
        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    return builder;
  }

  private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey issuer)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(
            builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer)));
  }
}
