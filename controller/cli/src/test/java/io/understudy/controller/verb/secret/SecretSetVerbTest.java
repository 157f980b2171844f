package io.understudy.controller.verb.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Harness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is refused before any secret is asked for. */
final class SecretSetVerbTest {
  @TempDir private Path folder;

  private Harness.Run set(String name, String option, Path path) {
    try (Harness harness = new Harness(folder)) {
      return harness.run("secret", "set", name, option, path.toString());
    }
  }

  @Test
  void aWrongNameListsTheRightOnesAndIsNotRepeated() throws IOException {
    Path secrets = Files.createDirectory(folder.resolve("secrets"));
    Files.writeString(secrets.resolve("live-username"), "anna");
    Files.writeString(secrets.resolve("live-password"), "old");

    Harness.Run run = set("../hunter2", "--folder", secrets);

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("live-password, live-username").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          driver: external, external: {units: [gw.service]} | ''                              | has no secrets. Your own | true
          driver: external, external: {units: [gw.service]} | alerts: {telegram: {chat-id: 1}} | alerts-telegram-token   | true
          driver: web-api                                   | ''                              | name one: live-          | false
          """)
  void onlyTheOwnerOfAGatewayIsSentToItsPage(String gateway, String more, String says, boolean sent)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            hosts: {alpha: {role: primary, address: 10.77.0.1}}
            gateways: {live: {mode: live, relay-port: 4001, %s}}
            operators: {anna: {role: operator, host: alpha}}
            %s
            """
                .formatted(gateway, more));
    Path bundles = folder.resolve("bundles");
    try (Harness harness = new Harness(folder)) {
      Harness.Run render =
          harness.runAsIs(
              "cluster",
              "render",
              "--file=" + file,
              "--authority=" + folder.resolve("keys"),
              "--out=" + bundles);
      assertThat(render.exitCode()).as(render.err()).isZero();
    }

    Harness.Run run =
        set(
            "live-password",
            "--host-file",
            bundles.resolve("alpha/files/etc/understudy/host.json"));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).containsIgnoringWhitespaces(says);
    assertThat(run.err().contains("own-gateway.md#change-the-password")).isEqualTo(sent);
  }

  @Test
  void aMachineWithoutABundleSaysSo() {
    Harness.Run run = set("live-password", "--host-file", folder.resolve("host.json"));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("This is not a host of a cluster");
  }
}
