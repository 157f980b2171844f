package io.understudy.node.config;

import static io.understudy.node.config.ConfigFixture.MINIMAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.oauth.KeyFile;
import io.understudy.oauth.PackedKeys;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.simulator.InstallWebApiKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway with the driver web-api. */
final class WebApiConfigTest {
  private static final String WEB_API =
      MINIMAL
          .replace("driver: client-portal", "driver: web-api")
          .replaceAll("(?m)^ +(password-file|second-factor|kind|secret-file):.*\n", "")
          .replace("client-portal:\n      program: gateway", "web-api:\n      keys: keys");

  @TempDir static Path made;
  @TempDir Path directory;
  private ConfigFixture fixture;

  @BeforeAll
  static void makeKeys() throws IOException {
    var _ = InstallWebApiKeys.install(made.resolve("keys"), "TESTCONS");
  }

  @BeforeEach
  void files() throws IOException {
    fixture = ConfigFixture.create(directory);
    try (Stream<Path> keys = Files.walk(made.resolve("keys"))) {
      for (Path key : keys.toList()) {
        Files.copy(
            key, directory.resolve(made.relativize(key)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  @Test
  void needsKeysInPlaceOfPasswordAndSecondFactor() throws Exception {
    GatewayConfig live = fixture.load(WEB_API).gateways().values().iterator().next();

    assertThat(live.path(GatewayKeys.WEB_KEYS)).isEqualTo(directory.resolve("keys"));
    assertThat(live.get(GatewayKeys.WEB_UPSTREAM)).isEqualTo(URI.create("https://api.ibkr.com"));
    assertThat(live.find(GatewayKeys.PASSWORD_FILE)).isEmpty();
    assertThat(live.secondFactor()).isEqualTo(SecondFactorKind.NONE);
    assertThat(fixture.load(WEB_API).missingPrograms()).isEmpty();
  }

  @Test
  void namesTheKeyThatCannotBeUsed() throws Exception {
    Files.writeString(directory.resolve("keys/access-token"), "no token\n");

    assertThat(fixture.problemsOf(WEB_API))
        .singleElement()
        .asString()
        .contains("gateways.live.web-api.keys", "access-token: not an access token");
  }

  @Test
  void takesAllKeysFromOneFile() throws Exception {
    Path packed = directory.resolve("live-keys");
    pack(packed);
    GatewayConfig live =
        fixture
            .load(WEB_API.replace("keys: keys", "keys: live-keys"))
            .gateways()
            .values()
            .asList()
            .getFirst();
    assertThat(ConsumerKeyFiles.read(live.path(GatewayKeys.WEB_KEYS)).name()).isEqualTo("TESTCONS");

    Files.writeString(packed, "let-me-in\n");
    assertThat(fixture.problemsOf(WEB_API.replace("keys: keys", "keys: live-keys")))
        .singleElement()
        .asString()
        .contains("holds no keys of the Web API", "understudy webapi pack");
  }

  private void pack(Path file) throws IOException {
    Map<KeyFile, String> texts = new EnumMap<>(KeyFile.class);
    for (KeyFile key : KeyFile.OF_CONSUMER) {
      texts.put(key, Files.readString(directory.resolve("keys").resolve(key.fileName())));
    }
    Files.writeString(file, PackedKeys.of(texts));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void refusesWhatItDoesNotUse() throws Exception {
    assertThat(
            fixture.problemsOf(
                WEB_API.replace("  mode: live", "  mode: live\n    password-file: live-password")))
        .singleElement()
        .asString()
        .contains("password-file", "not used with driver web-api");
  }
}
