package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code install.sh} restarts a ZooKeeper server, with a doctor that a function plays. */
@SystemTier
class EnsembleScriptTest {
  private static final Path SCRIPTS = Path.of("src/main/host/install");
  private static final String SERVERS =
      """
      minSessionTimeout=6000
      server.1=10.77.0.1:2888:3888
      server.2=10.77.0.2:2888:3888
      server.3=10.77.0.3:2888:3888
      """;

  @TempDir private Path folder;

  @BeforeEach
  void laidOut() throws IOException {
    Tool.assumeInstalled("bash", "bash");
    for (String name : new String[] {"host.sh", "ensemble.sh"}) {
      Files.copy(SCRIPTS.resolve(name), folder.resolve(name));
    }
    Files.writeString(folder.resolve("zoo.cfg"), SERVERS);
  }

  private static String finding(String host, String name) {
    return """
    {
      "level": "ok",
      "finding": "%s",
      "subject": "ZooKeeper on %s",
      "sentence": "Any words.",
      "remedy": ""
    }\
    """
        .formatted(name, host);
  }

  private void doctorFinds(String... findings) throws IOException {
    Files.writeString(
        folder.resolve("findings"),
        "{\n  \"healthy\": false,\n  \"findings\": [%s]\n}\n"
            .formatted(String.join(", ", findings)));
  }

  private Tool.Ended bash(String options, String command) {
    return Tool.run(
        "bash",
        "-c",
        """
        set -Eeuo pipefail
        FORCE=false RESTART_ZOOKEEPER=false
        . %1$s/host.sh
        . %1$s/ensemble.sh
        ZOO_CFG=%1$s/zoo.cfg INSTALLED=%1$s/host.json CODES=true
        understudy() { [ -z "${6:-}" ] || cp "$6" %1$s/asked; cat %1$s/findings; return 3; }
        %2$s
        %3$s
        """
            .formatted(folder, options, command));
  }

  private String mayRestart(String options) {
    return bash(options, "if may_restart_zookeeper; then echo yes; else echo no; fi").output();
  }

  @Test
  void aServerIsRestartedWhileAllServe() throws IOException {
    doctorFinds(
        finding("alpha", "Healthy"),
        finding("alpha", "Healthy"),
        finding("beta", "Healthy"),
        finding("gamma", "Healthy"));
    assertThat(bash("", "serving").output()).isEqualTo("alpha\nbeta\ngamma\n");
    assertThat(mayRestart("")).isEqualTo("yes\n");
  }

  @Test
  void whileAnotherIsDownOnlyWhenAPersonSaysSo() throws IOException {
    doctorFinds(
        finding("alpha", "Healthy"),
        finding("beta", "CoordinationUnreachable"),
        finding("gamma", "Healthy"));
    assertThat(mayRestart("")).isEqualTo("no\n");
    assertThat(mayRestart("RESTART_ZOOKEEPER=true")).isEqualTo("yes\n");
  }

  @Test
  void aDoctorThatSaysNothingIsNoConsent() throws IOException {
    Files.writeString(folder.resolve("findings"), "");
    assertThat(mayRestart("")).isEqualTo("no\n");
  }

  /** The node alpha has 6 s, and its bundle has that many milliseconds. */
  private void bundleWithTimeout(int millis) throws IOException {
    String manifest = "{\n  \"host\" : \"alpha\",\n    \"session-timeout-millis\" : %d,\n}\n";
    Files.writeString(folder.resolve("host.json"), manifest.replace("%d", "6000"));
    Path next = Files.createDirectories(folder.resolve("files" + folder));
    Files.writeString(next.resolve("host.json"), manifest.replace("%d", "" + millis));
    Files.writeString(next.resolve("zoo.cfg"), SERVERS);
    Path units = Files.createDirectories(folder.resolve("files/etc/systemd/system"));
    Files.writeString(units.resolve("understudyd.service"), "");
  }

  private void allServeAndOneRefuses(String host) throws IOException {
    doctorFinds(
        finding("alpha", "Healthy"),
        finding("beta", "Healthy"),
        finding("gamma", "Healthy"),
        finding(host, "SessionTimeoutOther"));
  }

  private Tool.Ended checkTimeout(String options) {
    return bash(options, "check_session_timeout");
  }

  @Test
  void anUnchangedSessionTimeoutNeedsNoServer() throws IOException {
    bundleWithTimeout(6_000);
    doctorFinds();
    assertThat(checkTimeout("")).isEqualTo(new Tool.Ended(0, ""));
  }

  @Test
  void aNodeGetsASessionTimeoutOnlyWhenAllServersGrantIt() throws IOException {
    bundleWithTimeout(30_000);
    allServeAndOneRefuses("gamma");
    Tool.Ended refused = checkTimeout("");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.output())
        .contains("from 6000 to 30000 ms", "on gamma does not grant", "session-timeout: 6000ms");
    assertThat(folder.resolve("asked")).content().contains("-millis\" : 30000,");
    assertThat(checkTimeout("CHECK=true").status()).isEqualTo(1);
    assertThat(checkTimeout("FORCE=true").status()).isZero();

    doctorFinds(finding("alpha", "Healthy"), finding("beta", "Healthy"));
    assertThat(checkTimeout("").output()).contains("not all ZooKeeper servers are known to serve");
    assertThat(checkTimeout("CHECK=true").status()).isEqualTo(1);

    doctorFinds(
        finding("alpha", "Healthy"), finding("beta", "Healthy"), finding("gamma", "Healthy"));
    assertThat(checkTimeout("")).isEqualTo(new Tool.Ended(0, ""));
  }

  @Test
  void aShorterSessionTimeoutNeedsNoAnswerOfALostHost() throws IOException {
    bundleWithTimeout(4_000);
    doctorFinds(finding("alpha", "Healthy"), finding("beta", "Healthy"));
    assertThat(checkTimeout("")).isEqualTo(new Tool.Ended(0, ""));
  }
}
