package io.understudy.bundle.authority;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.testing.ComputeTier;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What trading programs verify, whichever relay they use and whichever node serves. */
@ComputeTier
final class RelayCertificateTest {
  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-07-29T12:00:00Z"));

  @TempDir private Path temporary = Path.of("");

  @ParameterizedTest
  @EnumSource(names = {"CLIENT_PORTAL", "WEB_API"})
  void eachNodeHasOneThatIsValidForTheRelaysOfAll(Driver driver) throws Exception {
    ClusterFile cluster = cluster(driver, "beta=198.51.100.2");
    try (Authority authority = Authority.create(temporary.resolve("a"), "main", CLOCK)) {
      Material material = authority.material(cluster);

      assertThat(material.relays().keySet()).containsExactly("alpha", "beta");
      X509Certificate certificate = certificate(material, "beta");
      certificate.verify(parsed(material.apiTrust()).getPublicKey());
      assertThat(names(certificate))
          .containsExactlyInAnyOrder(
              "alpha", "10.77.0.1", "beta", "10.77.0.2", "localhost", "127.0.0.1");
      assertThat(certificate.getNotAfter()).isEqualTo(parsed(material.apiTrust()).getNotAfter());
      assertThat(certificate.getExtendedKeyUsage())
          .as("it opens no door of the API")
          .containsExactly("1.3.6.1.5.5.7.3.1");
      assertThat(authority.material(cluster)).isEqualTo(material);
    }
  }

  @Test
  void aFurtherNodeIsAddedToAllOfThemWithoutARotation() throws Exception {
    try (Authority authority = Authority.create(temporary.resolve("a"), "main", CLOCK)) {
      var _ = authority.material(cluster(Driver.CLIENT_PORTAL, "beta=198.51.100.2"));

      Material grown =
          authority.material(
              cluster(Driver.CLIENT_PORTAL, "beta=198.51.100.2", "delta=198.51.100.4"),
              VoterChange.ALLOWED);

      assertThat(names(certificate(grown, "alpha"))).contains("delta", "10.77.0.3");
    }
  }

  @Test
  void ibGatewayNeedsNone() {
    try (Authority authority = Authority.create(temporary.resolve("a"), "main", CLOCK)) {
      ClusterFile cluster = cluster(Driver.IB_GATEWAY, "beta=198.51.100.2");
      assertThat(authority.material(cluster).relays()).isEmpty();
    }
  }

  private static ClusterFile cluster(Driver driver, String... standbys) {
    try {
      ImmutableList.Builder<ClusterDraft.PublicHost> hosts = ImmutableList.builder();
      for (String standby : standbys) {
        hosts.add(ClusterDraft.PUBLIC_HOST.parse(standby));
      }
      ImmutableList<ClusterDraft.PublicHost> witnesses =
          standbys.length % 2 == 0
              ? ImmutableList.of()
              : ImmutableList.of(ClusterDraft.PUBLIC_HOST.parse("gamma=198.51.100.3"));
      return new ClusterDraft(
              "main",
              ClusterDraft.SUBNET_DEFAULT,
              ClusterDraft.PUBLIC_HOST.parse("alpha=198.51.100.1"),
              hosts.build(),
              witnesses,
              "desk",
              ImmutableList.of("anna"),
              ImmutableList.of(),
              ImmutableList.of(GatewayDraft.of("live", driver, Mode.LIVE, SecondFactor.TOTP)))
          .check("cluster.yaml");
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static List<String> names(X509Certificate certificate) throws Exception {
    return certificate.getSubjectAlternativeNames().stream()
        .map(name -> String.valueOf(name.get(1)))
        .toList();
  }

  private static X509Certificate certificate(Material material, String node) throws Exception {
    return parsed(Objects.requireNonNull(material.relays().get(node)).certificate());
  }

  private static X509Certificate parsed(String pem) throws Exception {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
  }
}
