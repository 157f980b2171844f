package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.SecretFingerprint;
import io.understudy.node.driver.totp.TotpCodeSource;
import io.understudy.node.driver.totp.TotpVerify;
import io.understudy.node.spi.CodeSource;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LoginSecrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that change while the daemon runs are looked at again before a login. */
final class ConfiguredSecretsTest {
  @TempDir private Path directory;
  private ConfigFixture fixture;
  private LoginSecrets secrets;

  @BeforeEach
  void loaded() throws Exception {
    fixture = ConfigFixture.create(directory);
    NodeConfig config = fixture.load(ConfigFixture.MINIMAL);
    GatewayConfig live = Iterables.getOnlyElement(config.gateways().values());
    CodeSource codes =
        new TotpCodeSource(() -> SecretFile.readText(directory.resolve("live-totp")));
    secrets =
        new ConfiguredSecrets(live, TotpVerify::remark, Optional.of(codes), config.api().tls());
  }

  private List<String> fingerprints() {
    return secrets.held().all().stream()
        .flatMap(secret -> secret.fingerprint().stream())
        .map(SecretFingerprint::fingerprint)
        .toList();
  }

  @Test
  void withoutALongKeyNothingIsPublished() throws Exception {
    assertThat(fingerprints()).isEmpty();
    fixture.secret("fingerprint.key", "short");
    assertThat(fingerprints()).isEmpty();
  }

  @Test
  void aFingerprintDependsOnValueAndKeyButNotOnTheSpelling() throws Exception {
    String totp = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
    fixture.secret("fingerprint.key", "k".repeat(64));
    fixture.secret("live-username", "anna");
    fixture.secret("live-password", "one");
    fixture.secret("live-totp", totp);
    List<String> first = fingerprints();

    fixture.secret("live-username", " Anna");
    fixture.secret("live-password", "one\r\n");
    fixture.secret("live-totp", "otpauth://totp/IBKR:anna?secret=" + totp);
    assertThat(fingerprints()).hasSize(3).isEqualTo(first);

    fixture.secret("live-password", "two");
    assertThat(fingerprints()).contains(first.get(0), first.get(2)).doesNotContain(first.get(1));

    fixture.secret("fingerprint.key", "l".repeat(64));
    assertThat(fingerprints()).hasSize(3).doesNotContainAnyElementsOf(first);
  }

  @Test
  void keysOfTheWebApiAreComparedWithoutLineEndsAndComments() throws Exception {
    String first = comparedKeys("consumer-key=A\naccess-token=B\n");

    assertThat(comparedKeys("# for b\r\nconsumer-key=A\r\naccess-token=B\r\n")).isEqualTo(first);
    assertThat(comparedKeys("consumer-key=A\naccess-token=C\n")).isNotEqualTo(first);
  }

  private String comparedKeys(String text) throws Exception {
    fixture.secret("live-keys", text);
    return ConfiguredSecrets.repacked(directory.resolve("live-keys")).reveal();
  }

  @Test
  void withoutABundleTheRemedyNamesTheFile() {
    assertThat(secrets.held().all())
        .extracting(HeldSecret::remedy)
        .contains("correct " + directory.resolve("live-password"));
  }

  @Test
  void soundOnesPass() {
    assertThatCode(secrets::check).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "live-username, user name, contains a space",
    "live-password, '', empty",
    "live-totp, 123456, The TOTP secret is a one-time code"
  })
  void anyOtherIsRefusedByItsName(String name, String text, String cause) throws Exception {
    fixture.secret(name, text);

    assertThatThrownBy(secrets::check)
        .isInstanceOf(DriverException.class)
        .hasMessageStartingWith(directory.resolve(name) + ": " + cause);
  }
}
