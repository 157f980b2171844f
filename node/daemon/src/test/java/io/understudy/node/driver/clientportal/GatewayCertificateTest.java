package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.TestAuthority;
import io.understudy.testing.SystemTier;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
final class GatewayCertificateTest {
  private final Instant now = Instant.now();
  @TempDir private Path folder;

  @Test
  void isMadeOnceAndKeptWhileItCanBeUsed() throws Exception {
    String made = GatewayCertificate.in(folder, now, () -> false).publicKeyHash();

    assertThat(GatewayCertificate.in(folder, now, () -> true).publicKeyHash())
        .as("nothing had to be made, or it would have been cut short")
        .isEqualTo(made);

    Instant late = now.plus(Duration.ofDays(9 * 365 + 30));
    assertThat(GatewayCertificate.in(folder, late, () -> false).publicKeyHash())
        .as("the last year has begun")
        .isNotEqualTo(made);
  }

  @Test
  void oneThatWasNotFinishedIsMadeAgain() throws Exception {
    String made = GatewayCertificate.in(folder, now, () -> false).publicKeyHash();
    Path keystore = folder.resolve(GatewayCertificate.KEYSTORE);
    Files.write(keystore, new byte[] {(byte) 0xfe, (byte) 0xed});

    assertThat(GatewayCertificate.in(folder, now, () -> false).publicKeyHash()).isNotEqualTo(made);
  }

  @Test
  void aConfiguredOneIsShownInAKeyStoreThatTheProgramReads() throws Exception {
    TestAuthority.PemFiles files = new TestAuthority(folder, "cluster").issue("localhost", "relay");
    ProgramCertificate.Pair pair =
        new ProgramCertificate(files.certificate(), files.key()).read(Instant.now());

    GatewayCertificate given = GatewayCertificate.given(folder.resolve("given"), pair);

    KeyStore store = KeyStore.getInstance("JKS");
    try (InputStream in =
        Files.newInputStream(folder.resolve("given").resolve(GatewayCertificate.KEYSTORE))) {
      store.load(in, given.password().toCharArray());
    }
    assertThat(store.getCertificate("gateway")).isEqualTo(pair.chain().getFirst());
    assertThat(store.getKey("gateway", given.password().toCharArray())).isEqualTo(pair.key());
    assertThat(given.clientContext()).isNotNull();
  }

  @Test
  void aFenceCutsItsMakingShort() {
    assertThatThrownBy(() -> GatewayCertificate.in(folder, now, () -> true))
        .isInstanceOf(DriverException.class)
        .hasMessageContaining("cut short");
  }
}
