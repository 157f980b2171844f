package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How {@code install.sh} takes secrets. A script plays the daemon's program: it refuses what begins
 * with {@code bad}, and notes what it was asked.
 */
@SystemTier
class SecretsScriptTest {
  private static final Path SCRIPTS = Path.of("src/main/host/install");
  private static final String READER =
      """
      #!/bin/bash
      [ "$3" != --help ] || exit 0
      secret=$(cat)
      echo "$3" >>"${0%/*}/asked"
      case $secret in
        bad*) echo 'has a fault (fix it)'; exit 1 ;;
        odd*) echo 'looks odd' ;;
      esac
      """;

  @TempDir private Path folder;

  @BeforeEach
  void laidOut() throws IOException {
    Tool.assumeInstalled("bash", "bash");
    for (String name : new String[] {"host.sh", "secrets.sh"}) {
      Files.copy(SCRIPTS.resolve(name), folder.resolve(name));
    }
    Path reader = Files.writeString(folder.resolve("understudyd"), READER);
    assertThat(reader.toFile().setExecutable(true)).isTrue();
    Files.createDirectory(folder.resolve("given"));
  }

  private void given(String name, String text) throws IOException {
    Files.writeString(folder.resolve("given").resolve(name), text, StandardCharsets.UTF_8);
  }

  private static String script(Path folder, String names, String command) {
    return """
    set -Eeuo pipefail
    SEAL=false SECRETS=%1$s/given DEBS=''
    . %1$s/host.sh
    . %1$s/secrets.sh
    CREDENTIALS=%1$s/kept READER=%1$s/understudyd
    SECRET_NAMES=(%2$s)
    %3$s
    for name in "${SECRET_NAMES[@]}"; do printf '%%s=<%%s>\\n' "$name" "${SECRET_VALUES[$name]}"; done
    """
        .formatted(folder, names, command);
  }

  private Tool.Ended take(String names) {
    return Tool.run("bash", "-c", script(folder, names, "take_secrets"));
  }

  @Test
  void whatWindowsPutsAroundATextIsNotKept() throws IOException {
    given("alerts-telegram-token", "\uFEFF123:abc\r\n \r\n");
    given("live-password", " correct  horse \n");
    given("live-totp", "{\n  \"services\": []\n}\n");
    given("live-keys", "consumer-key=A\naccess-token=B\n");

    assertThat(take("alerts-telegram-token live-password live-totp live-keys").output())
        .contains("live-keys=<consumer-key=A\naccess-token=B>\n")
        .contains("alerts-telegram-token=<123:abc>\n")
        .contains("live-password=< correct  horse >\n")
        .contains("live-totp=<{\n  \"services\": []\n}>\n");
  }

  @Test
  void eachIsCheckedAsWhatItIs() throws IOException {
    String names =
        "live-username live-password live-totp live-keys live-client-token live-positions-user"
            + " live-positions-password"
            + " alerts-telegram-token alerts-smtp-password";
    for (String name : names.split(" ", -1)) {
      given(name, "odd");
    }

    assertThat(take(names).output()).contains("possible mistake: live-totp: looks odd\n");
    assertThat(folder.resolve("asked"))
        .hasContent(
            "username\npassword\ntotp\nweb-api-keys\nline\nline\nline\ntelegram-token\nline\n");
  }

  @Test
  void aBadOneIsRefusedWithItsCause() throws IOException {
    given("live-username", "anna");
    given("live-totp", "bad secret");

    assertThat(take("live-username live-totp"))
        .isEqualTo(
            new Tool.Ended(
                1,
                "note: other users may read %1$s/given/live-username: remove it when you are done\nbash: the secret %1$s/given/live-totp: has a fault (fix it)\n"
                    .formatted(folder)));
  }

  @Test
  void whatIsTooLongToTypeIsReadFromItsFile() throws IOException {
    Tool.assumeInstalled("script", "bsdutils");
    given("mine", "consumer-key=A\naccess-token=B\n");
    Path asking =
        Files.writeString(
            folder.resolve("asking.sh"), script(folder, "live-keys", "SECRETS=''; take_secrets"));
    Tool.Ended ended =
        Tool.run(
            "bash",
            "-c",
            "printf 'nowhere\\n%1$s/given/mine\\n' | script -qec 'bash %2$s' /dev/null"
                .formatted(folder, asking));

    assertThat(ended.output().replace("\r", ""))
        .contains("nowhere: no such file. Try again")
        .contains("live-keys=<consumer-key=A\naccess-token=B>");
  }

  @Test
  void whoeverTypesIsAskedAgain() throws IOException {
    Tool.assumeInstalled("script", "bsdutils");
    Path asking =
        Files.writeString(
            folder.resolve("asking.sh"),
            script(folder, "live-username", "SECRETS=''; take_secrets"));
    Tool.Ended ended =
        Tool.run(
            "bash",
            "-c",
            "printf 'bad\\nanna\\n' | script -qec 'bash %s' /dev/null".formatted(asking));

    assertThat(ended.output())
        .contains("live-username, the user name at IBKR: ")
        .contains("live-username: has a fault (fix it). Try again, or press Ctrl-C")
        .contains("live-username=<anna>");
  }

  @ParameterizedTest
  @ValueSource(strings = {"live-password", "live-positions-password", "alerts-smtp-password"})
  void aTypedPasswordCountsOnlyIfItIsRepeated(String name) throws IOException {
    Tool.assumeInstalled("script", "bsdutils");
    Path asking =
        Files.writeString(
            folder.resolve("asking.sh"), script(folder, name, "SECRETS=''; take_secrets"));
    Tool.Ended ended =
        Tool.run(
            "bash",
            "-c",
            "printf '%%s\\n' hoarse 'h*' horse horse | script -qec 'bash %s' /dev/null"
                .formatted(asking));

    assertThat(ended.output())
        .containsOnlyOnce(name + ": the two entries differ. Try again")
        .contains(name + "=<horse>");
  }
}
