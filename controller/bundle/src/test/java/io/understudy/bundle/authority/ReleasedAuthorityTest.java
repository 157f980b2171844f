package io.understudy.bundle.authority;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.files.Pem;
import io.understudy.testing.Release;
import io.understudy.testing.Release.Stored;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The folder of each release must give what that release has put into the bundle of host alpha. */
final class ReleasedAuthorityTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void itsRotationsStandWhereTheyStood(Release release) throws IOException {
    try (Authority authority = open(release)) {
      assertThat(authority.progress())
          .extracting(Progress::what, Progress::stage)
          .containsExactly(
              tuple("tunnel", "introduced"),
              tuple("authorities", "trusted"),
              tuple("operator ben", "revoked"));
    }
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theTunnelsKeepTheirKeys(Release release) throws Exception {
    Material material = material(release);

    assertThat(material.tunnels())
        .extracting(TunnelKeys::interfaceName, TunnelKeys::preferred)
        .containsExactlyInAnyOrder(tuple("wg0", true), tuple("wg1", false));
    for (TunnelKeys tunnel : material.tunnels()) {
      List<String> keys = new ArrayList<>();
      tunnel
          .hosts()
          .forEach((host, key) -> {
            if (host.equals("alpha")) {
              keys.add("PrivateKey = " + key.privateKey());
            } else {
              keys.add("PublicKey = " + key.publicKey());
              keys.add("PresharedKey = " + tunnel.preSharedKey("alpha", host));
            }
          });
      assertThat(bundled("wireguard/" + tunnel.interfaceName() + ".conf").lines())
          .filteredOn(line -> line.contains("Key = "))
          .containsExactlyInAnyOrderElementsOf(keys);
    }
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theVotersKeepTheirIds(Release release) throws Exception {
    Material material = material(release);

    assertThat(material.serverIds())
        .containsExactly(entry("alpha", 1), entry("beta", 2), entry("gamma", 3));
    assertThat(material.lateServers())
        .isEqualTo(release.has(Stored.LATE_VOTERS) ? Set.of("gamma") : Set.of());
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void aRevokedOperatorStaysRevoked(Release release) throws Exception {
    Material material = material(release);
    String serial =
        Files.readString(folder.resolve("printed/revoked")).strip().replace("serial=", "");

    assertThat(material.operators()).containsOnlyKeys("anna");
    assertThat(material.revoked())
        .map(each -> new BigInteger(each, 16))
        .containsExactly(new BigInteger(serial, 16));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theSameAuthoritiesAreTrusted(Release release) throws Exception {
    Material material = material(release);

    assertThat(certificates(material.apiTrust()))
        .hasSize(2)
        .isEqualTo(certificates(bundled("tls/authority.crt")));
    assertThat(certificates(material.coordinationTrust()))
        .hasSize(2)
        .isEqualTo(certificates(bundled("tls/coordination-authority.crt")));
    if (release.has(Stored.FINGERPRINT_KEY)) {
      assertThat(bundled("tls/fingerprint.key").strip()).isEqualTo(material.fingerprintKey());
    } else {
      assertThat(folder.resolve("bundle/tls/fingerprint.key")).doesNotExist();
    }
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void aCertificateStaysOrIsReplacedByALastingOne(Release release) throws Exception {
    Material material = material(release);

    expectLasting(release, material.nodes().values().asList().getFirst(), "tls/node.crt");
    expectLasting(
        release,
        material.coordinationClients().values().asList().getFirst(),
        "tls/coordination.crt");
    expectLasting(
        release,
        material.coordinationServers().values().asList().getFirst(),
        "understudy-zookeeper/server.pem");
  }

  private void expectLasting(Release release, Identity identity, String file) throws IOException {
    X509Certificate former = certificates(bundled(file)).getFirst();
    X509Certificate present = certificates(identity.certificate()).getFirst();

    assertThat(present.equals(former)).isEqualTo(release.has(Stored.LASTING_CERTIFICATES));
    assertThat(present.getSubjectX500Principal()).isEqualTo(former.getSubjectX500Principal());
    assertThat(present.getIssuerX500Principal()).isEqualTo(former.getIssuerX500Principal());
    assertThat(identity.until()).isAfter(dayAfterMaking().plus(Duration.ofDays(3000)));
  }

  private Material material(Release release) throws Exception {
    try (Authority authority = open(release)) {
      return authority.material(ClusterFile.load(folder.resolve("grown.yaml")));
    }
  }

  private Authority open(Release release) throws IOException {
    Path path = release.unpack(folder).resolve("authority");
    return Authority.open(path, "only-for-tests", InstantSource.fixed(dayAfterMaking()));
  }

  /** So that no certificate expires under this test. */
  private Instant dayAfterMaking() throws IOException {
    X509Certificate node = certificates(bundled("tls/node.crt")).getFirst();
    return node.getNotBefore().toInstant().plus(Duration.ofDays(1));
  }

  private String bundled(String file) throws IOException {
    return Files.readString(folder.resolve("bundle").resolve(file));
  }

  private static List<X509Certificate> certificates(String text) {
    // A server's file begins with its key.
    return Pem.certificates(text.substring(text.indexOf("-----BEGIN CERT")).getBytes(UTF_8));
  }
}
