package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code understudy secret set} does on a host, in a folder and with systemd played. */
@SystemTier
class SecretSetScriptTest {
  private static final String HOST =
      """
      cd "$1"
      CREDENTIALS=stored RENEWED=renewed HANDED_OVER=at-start NODE_PACKAGE=package READER=reader
      DROP_IN=drop-in ALERT_DROP_IN=drop-in CREDENTIALS_OWNER=$(id -u):$(id -g) DAEMON_USER=$(id -u)
      check_root() { :; }
      reader() { if grep -q ^bad; then echo 'has a fault'; return 1; fi; }
      systemctl() { echo "$*" >>systemctl; [ "$1" != show ] || echo run2; }
      systemd-creds() { echo "sealed $(cat)"; [ ! -e no-key ]; }
      set_on_host "$2" live-password live-username paper-username < <(printf '%s\\n' "$3")
      secrets_read_at_start >read-at-start
      """;

  private static final String RECEIVER = "discord_configs:\n  - webhook_url: https://x.invalid/1\n";

  @TempDir private Path host;

  @BeforeEach
  void installed() throws IOException {
    Tool.assumeInstalled("bash", "bash");
    write("stored/live-password", "old\n");
    write("at-start/live-password", "old\n");
  }

  @CanIgnoreReturnValue
  private Path write(String path, String text) throws IOException {
    Path file = host.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private Tool.Ended set(String name, String value) {
    String script =
        Resource.text("host.sh") + Resource.text("secrets.sh") + Resource.text("secret-set.sh");
    return Tool.run("bash", "-c", script + HOST, "understudy", host.toString(), name, value);
  }

  @Test
  void itIsStoredAndHandedToTheDaemonWithoutARestart() throws IOException {
    Path earlier = write("renewed/run1.live-password", "older\n");

    assertThat(set("live-password", "new")).extracting(Tool.Ended::status).isEqualTo(0);

    Path stored = host.resolve("stored/live-password");
    Path renewed = host.resolve("renewed/run2.live-password");
    for (Path file : new Path[] {stored, renewed}) {
      assertThat(file).hasContent("new");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
    }
    assertThat(Files.getLastModifiedTime(renewed)).isEqualTo(Files.getLastModifiedTime(stored));
    assertThat(earlier).doesNotExist();
    assertThat(host.resolve("systemctl")).content().doesNotContain("restart");
    assertThat(host.resolve("read-at-start")).content().doesNotContain("live-password");
  }

  @Test
  void aBadOneChangesNothing() {
    assertThat(set("live-password", "bad"))
        .isEqualTo(
            new Tool.Ended(1, "understudy: live-password: has a fault; nothing was changed\n"));
    assertThat(host.resolve("stored/live-password")).hasContent("old");
  }

  @Test
  void theUserOfAnotherGatewayIsRefused() throws IOException {
    write("stored/live-username", "anna\n");

    assertThat(set("paper-username", "Anna").output()).contains("is the same user as");
    assertThat(host.resolve("stored/paper-username")).doesNotExist();
  }

  @Test
  void aSealedOneStaysSealedAlsoWhenSealingFails() throws IOException {
    Files.delete(host.resolve("stored/live-password"));
    Path sealed = write("stored/live-password.cred", "sealed old\n");
    assertThat(set("live-password", "new").status()).isZero();
    write("no-key", "");
    assertThat(set("live-password", "newer").status()).isEqualTo(1);

    assertThat(sealed).hasContent("sealed new");
    assertThat(host.resolve("stored").toFile().list()).containsExactly("live-password.cred");
  }

  @Test
  void aDaemonFromBeforeAnUpgradeIsNotSaidToUseIt() throws IOException {
    Files.setLastModifiedTime(write("package", ""), FileTime.from(Instant.now().plusSeconds(60)));

    Tool.Ended ended = set("live-password", "new");

    assertThat(ended.status()).isEqualTo(3);
    assertThat(ended.output()).contains("systemctl restart understudyd");
  }

  @Test
  void alertmanagerIsRestarted() {
    assertThat(set("alerts-smtp-password", "new").status()).isZero();
    assertThat(host.resolve("systemctl")).content().contains("restart understudy-alertmanager");
  }

  @Test
  void aReceiverFromWindowsIsStoredAsPlainYaml() {
    Tool.assumeInstalled("amtool", "prometheus-alertmanager");

    Tool.Ended ended = set("alerts-receiver", "---\r\n" + RECEIVER.replace("\n", "\r\n"));

    assertThat(ended.status()).as(ended.output()).isZero();
    assertThat(host.resolve("stored/alerts-receiver")).content().isEqualTo("\n" + RECEIVER);
    assertThat(host.resolve("systemctl")).content().contains("restart understudy-alertmanager");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          discord_configs:~  - webhook: https://x.invalid/hunter2  | line 2: field webhook not found
          discord_configs:~  - webhook_url: "ht tp://hunter2"      | amtool refuses it
          discord_configs:~  - hunter2                             | line 2: cannot unmarshal
          discord_configs: [{webhook_url:hunter2}]                 | line 1: field ... not found
          discord_configs:~  - webhook_url: *hunter2               | unknown anchor
          discord_configs:~  - title: hunter2                      | amtool refuses it
          discord_configs:                                         | names no channel
          https://x.invalid/hunter2                                | names no channel
          ~  discord_configs:~    - webhook_url: hunter2           | is indented
          name: mine~slack_configs: [{api_url: hunter2}]           | has a name
          slack_configs: [{api_url_file: /root/hunter2}]           | has api_url_file
          """)
  void aWrongReceiverChangesNothingAndIsNotRepeated(String text, String why) throws IOException {
    Tool.assumeInstalled("amtool", "prometheus-alertmanager");
    Path stored = write("stored/alerts-receiver", RECEIVER);

    Tool.Ended ended = set("alerts-receiver", text.replace('~', '\n'));

    assertThat(ended.status()).isEqualTo(1);
    assertThat(ended.output()).contains(why).doesNotContain("hunter2").hasLineCount(1);
    assertThat(stored).hasContent(RECEIVER);
    assertThat(host.resolve("systemctl")).doesNotExist();
  }

  @Test
  void aHostWithoutAlertmanagerUnpacksAmtoolAndInstallsNothing() throws IOException {
    Tool.assumeInstalled("amtool", "prometheus-alertmanager");
    Tool.assumeInstalled("dpkg-deb", "dpkg");
    write(
        "package/DEBIAN/control",
        "Package: played\nVersion: 1\nArchitecture: all\nMaintainer: x\nDescription: x\n");
    Files.createSymbolicLink(
        Files.createDirectories(host.resolve("package/usr/bin")).resolve("amtool"),
        Path.of("/usr/bin/amtool"));
    Path apt =
        write(
            "bin/apt-get",
            """
            #!/bin/sh
            echo "$1" >>%1$s/apt
            [ "$1" != download ] || { pwd >%1$s/folder; dpkg-deb --nocheck -b %1$s/package a.deb; }
            """
                .formatted(host));
    assertThat(apt.toFile().setExecutable(true)).isTrue();
    String script =
        Resource.text("host.sh")
            + Resource.text("secrets.sh")
            + Resource.text("secret-set.sh")
            + "AMTOOL=$1/none PATH=$1/bin:$PATH; check_secret alerts-receiver <<<\"$2\"";

    assertThat(Tool.run("bash", "-c", script, "understudy", host.toString(), RECEIVER))
        .isEqualTo(new Tool.Ended(0, ""));

    assertThat(host.resolve("apt")).hasContent("update\ndownload");
    assertThat(Path.of(Files.readString(host.resolve("folder")).strip())).doesNotExist();
  }
}
