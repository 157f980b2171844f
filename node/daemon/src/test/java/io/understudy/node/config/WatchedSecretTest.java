package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.spi.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A password on a host that a bundle has installed. */
final class WatchedSecretTest {
  private static final String STORED = "etc/understudy/credentials/live-password";
  private static final String AT_START = "run/credentials/understudyd.service/live-password";
  private static final String RENEWED = "run/understudy-secrets/run2.live-password";
  private static final Instant START = Instant.parse("2025-03-02T10:00:00Z");
  private static final Instant BEFORE = START.minusSeconds(60);
  private static final Instant AFTER = START.plusSeconds(60);

  @TempDir private Path root;

  @BeforeEach
  void started() throws IOException {
    write(STORED, BEFORE);
    write(AT_START, START);
  }

  private void write(String path, Instant at) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, "secret"), FileTime.from(at));
  }

  private Map<String, String> systemd() {
    return Map.of(
        "INVOCATION_ID",
        "run2",
        "CREDENTIALS_DIRECTORY",
        root.resolve("run/credentials/understudyd.service").toString());
  }

  private WatchedSecret watched(Map<String, String> environment) {
    return new WatchedSecret(
        HeldSecret.Kind.PASSWORD, root.resolve(AT_START), () -> Secret.of("x"), environment);
  }

  private static HeldSecret check(WatchedSecret secret) {
    return secret.check(Optional.empty());
  }

  private Path read() {
    return InstalledSecret.of(root.resolve(AT_START), systemd()).orElseThrow().current();
  }

  @Test
  void itsTimeIsThatOfTheStoredFileAndItsRemedyTheCommand() {
    assertThat(check(watched(systemd())))
        .isEqualTo(
            new HeldSecret(
                HeldSecret.Kind.PASSWORD,
                Optional.of(BEFORE),
                Optional.empty(),
                false,
                "run 'sudo understudy secret set live-password'"));
  }

  @Test
  void anEditByHandSupersedesItUntilTheValueIsHandedOver() throws IOException {
    WatchedSecret secret = watched(systemd());
    write(STORED, AFTER);
    assertThat(check(secret).superseded()).isTrue();

    write(RENEWED, AFTER);
    assertThat(check(secret).superseded()).isFalse();
    assertThat(check(secret).storedAt()).contains(AFTER);
    assertThat(read()).isEqualTo(root.resolve(RENEWED));
  }

  @Test
  void soDoesAnEditWhileTheDaemonStarts() throws IOException {
    write(STORED, AFTER);

    assertThat(check(watched(systemd())).superseded()).isTrue();
  }

  @Test
  void whatWasHandedToAnEarlierRunIsNotRead() throws IOException {
    write(RENEWED.replace("run2", "run1"), BEFORE);

    assertThat(read()).isEqualTo(root.resolve(AT_START));
  }

  @Test
  void sealingChangesNothing() throws IOException {
    WatchedSecret secret = watched(systemd());
    write(STORED + ".cred", BEFORE);
    Files.delete(root.resolve(STORED));

    assertThat(check(secret).superseded()).isFalse();
  }

  @Test
  void aStoredFileFromTheFutureDoesNotStopLogins() throws IOException {
    write(STORED, Instant.now().plus(Duration.ofDays(1)));

    assertThat(check(watched(systemd())).superseded()).isFalse();
  }

  @Test
  void theStartOfTheDaemonIsNotMistakenForTheTimeOfAFileThatItCannotSee() throws IOException {
    Files.delete(root.resolve(STORED));
    HeldSecret held = check(watched(systemd()));

    assertThat(held.storedAt()).isEmpty();
    assertThat(held.superseded()).isFalse();
  }

  @Test
  void inAContainerTheCopyHasTheTime() {
    HeldSecret held = check(watched(Map.of()));

    assertThat(held.storedAt()).contains(START);
    assertThat(held.remedy()).contains("secret set live-password --folder");
  }
}
