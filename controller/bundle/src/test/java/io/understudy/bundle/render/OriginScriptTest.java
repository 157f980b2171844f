package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which bundles {@code install.sh} refuses for their folder, on a host that is a folder too. */
@SystemTier
class OriginScriptTest {
  private static final String ONE = pem("one");
  private static final String TWO = pem("two");
  private static final String FOREIGN = "another authority";
  private static final String OUTDATED = "has changes that the cluster's folder lacks";
  private static final Tool.Ended ACCEPTED = new Tool.Ended(0, "");

  @TempDir private Path top;

  @BeforeEach
  void installed() throws IOException {
    Tool.assumeInstalled("bash", "bash");
    file("authority.pem", ONE, ONE);
    file("host.json", "{}", "{}");
  }

  @Test
  void aLaterRevisionIsAcceptedAndAnEarlierOrDivergedOneIsNot() throws IOException {
    file("revisions", "a 1 1\nb 1 1\n", "a 1 1\nb 1 1\nc 1 1\n");
    assertThat(check(false)).isEqualTo(ACCEPTED);
    file("revisions", "a 1 1\nb 1 1\n", "a 1 1\n");
    expectRefusal(OUTDATED);
    file("revisions", "a 1 1\nb 1 1\n", "a 1 1\nc 1 1\nd 1 1\n");
    expectRefusal(OUTDATED);
  }

  @Test
  void anotherAuthorityIsRefusedAlsoByAHostWithoutRevisions() throws IOException {
    file("authority.pem", ONE, TWO);
    expectRefusal(FOREIGN);
    file("revisions", "a 1 1\n", "x 1 1\n");
    expectRefusal(FOREIGN);
  }

  @Test
  void aRotationIsAcceptedAndAMissedStageIsAnnounced() throws IOException {
    file("authority.pem", ONE, ONE + TWO);
    assertThat(check(false)).isEqualTo(ACCEPTED);
    file("revisions", "a 1 1\n", "a 1 1\nb 1 1,2\n");
    assertThat(check(false)).isEqualTo(ACCEPTED);

    file("authority.pem", ONE, TWO);
    file("revisions", "a 1 1\n", "a 1 1\nb 1 1,2\nc 2 1,2\nd 2 2\n");
    assertThat(check(false))
        .isEqualTo(
            new Tool.Ended(0, "interrupts: it has missed a stage of the authorities' rotation\n"));
  }

  @Test
  void aHostWithoutRevisionsRefusesWhatUndoesARevocationOrItsGrowth() throws IOException {
    file("revoked", "# list\n1f\n", "# list\n1f\n2a\n");
    assertThat(check(false)).isEqualTo(ACCEPTED);
    file("revoked", "# list\n1f\n", "# list\n");
    expectRefusal(OUTDATED);
    file("revoked", "# list\n", "# list\n");
    file("zoo.cfg", "server.1=a\nserver.2=b\nserver.3=c\n", "server.1=a\n");
    expectRefusal(OUTDATED);
  }

  private void expectRefusal(String why) {
    Tool.Ended ended = check(false);
    assertThat(ended.status()).isOne();
    assertThat(ended.output()).startsWith("install.sh: wrong folder: ").contains(why, "recover");
    assertThat(check(true)).isEqualTo(ACCEPTED);
  }

  private Tool.Ended check(boolean force) {
    return Tool.run(
        "bash",
        "-c",
        Resource.text("host.sh")
            + Resource.text("origin.sh")
            + """
            set -Eeuo pipefail
            BUNDLE=$1 FORCE=$2 TARGETS=("$1/authority.pem")
            INSTALLED=$1/host.json REVISIONS=$1/revisions REVOKED=$1/revoked ZOO_CFG=$1/zoo.cfg
            check_origin
            """,
        "install.sh",
        top.toString(),
        Boolean.toString(force));
  }

  private void file(String name, String installed, String bundled) throws IOException {
    Files.writeString(top.resolve(name), installed);
    Files.writeString(Files.createDirectories(top.resolve("files" + top)).resolve(name), bundled);
  }

  private static String pem(String name) {
    return "-----BEGIN CERTIFICATE-----\nsame\n" + name + "\n-----END CERTIFICATE-----\n";
  }
}
