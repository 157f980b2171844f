package io.understudy.controller.verb.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.understudy.bundle.PemFile;
import io.understudy.controller.Harness;
import io.understudy.testing.SystemTier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a cluster file to bundles. */
@SystemTier
final class ClusterRenderVerbTest {
  private Harness harness;
  private Path folder;
  private Path file;
  private Path out;

  @BeforeEach
  void start(@TempDir Path temporary) {
    harness = new Harness(temporary);
    folder = temporary.resolve("ours");
    file = folder.resolve("cluster.yaml");
    out = folder.resolve("bundles");
  }

  @AfterEach
  void stop() {
    harness.close();
  }

  private void describe() throws Exception {
    Files.createDirectories(folder);
    Harness.Run run =
        harness.runAsIs(
            "cluster",
            "init",
            file.toString(),
            "--primary=alpha=198.51.100.1",
            "--standby=beta=198.51.100.2",
            "--witness=gamma=198.51.100.3",
            "--operator=anna");
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  private Harness.Run on(String verb, String... more) {
    String[] arguments = new String[more.length + 6];
    arguments[0] = "cluster";
    arguments[1] = verb;
    arguments[2] = "--file";
    arguments[3] = file.toString();
    arguments[4] = "--out";
    arguments[5] = out.toString();
    System.arraycopy(more, 0, arguments, 6, more.length);
    return harness.runAsIs(arguments);
  }

  @Test
  void theFirstTimeKeysAreMadeAndLaterNothingChanges() throws Exception {
    describe();
    Harness.Run first = on("render");
    assertThat(first.exitCode()).as(first.err()).isZero();
    assertThat(first.out())
        .contains("Created the keys and certificates of the cluster in " + folder + "/authority.")
        .contains("Wrote 4 bundles to " + out)
        .contains("copy " + out + "/gamma to its host and run its install.sh");
    assertThat(out.resolve("alpha/files/etc/wireguard/wg0.conf")).exists();
    assertThat(out.resolve("desk/files/etc/understudy/operators/anna/anna.key")).exists();

    Harness.Run second = on("render");
    assertThat(second.exitCode()).isZero();
    assertThat(second.out())
        .isEqualTo("Nothing to do: the bundles in " + out + " are up to date\n");
  }

  @Test
  void whatWouldChangeIsShownAndEndsWithThree() throws Exception {
    describe();
    assertThat(on("render").exitCode()).isZero();
    assertThat(on("diff").exitCode()).isZero();
    Files.writeString(file, Files.readString(file).replace("198.51.100.2", "198.51.100.22"));

    Harness.Run changed = on("diff");
    assertThat(changed.exitCode()).isEqualTo(3);
    assertThat(changed.out())
        .contains(
            "changed  alpha/files/etc/wireguard/wg0.conf\n  secret, its contents are not shown")
        .contains("changed  alpha/files/etc/understudy/host.json")
        .doesNotContain("PrivateKey");
    assertThat(on("render").exitCode()).isZero();
    assertThat(on("diff").out())
        .isEqualTo("Nothing would change: the bundles in " + out + " are up to date\n");
  }

  @Test
  void keysThatAreMissingBesideBundlesAreNotMadeAnew() throws Exception {
    describe();
    assertThat(on("render").exitCode()).isZero();
    Harness.Run elsewhere = on("render", "--authority", folder.resolve("other").toString());
    assertThat(elsewhere.exitCode()).isEqualTo(1);
    assertThat(elsewhere.err())
        .contains("name the folder with --authority", "cluster recover", "restore its backup");
    assertThat(folder.resolve("other")).doesNotExist();
  }

  @Test
  void aDiffMakesNoKeys() throws Exception {
    describe();
    Harness.Run run = on("diff");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("`understudy cluster render --out bundles` makes it");
    assertThat(folder.resolve("authority")).doesNotExist();
  }

  @Test
  void otherVotersAreShownByADiffAndRenderedOnlyWhenToldSo() throws Exception {
    describe();
    assertThat(on("render").exitCode()).isZero();
    Path state = folder.resolve("authority/state");
    String before = Files.readString(state);
    Files.writeString(file, Files.readString(file).replace("  beta:", "  delta:"));

    Harness.Run diff = on("diff");
    assertThat(diff.exitCode()).as(diff.err()).isEqualTo(3);
    assertThat(diff.out())
        .startsWith("The voting hosts differ from those rendered last")
        .contains("would be made: WireGuard key wg0 delta")
        .contains("would be made: node certificate of delta")
        .contains("new      delta/files/etc/wireguard/wg0.conf")
        .contains("(would be made)");
    Harness.Run refused = on("render");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("render with --change-voters");
    assertThat(state).hasContent(before);
    assertThat(folder.resolve("authority/tunnel/wg0/hosts/delta.key")).doesNotExist();

    assertThat(on("render", "--change-voters").exitCode()).isZero();
    assertThat(out.resolve("delta/files/var/lib/understudy-zookeeper/myid")).hasContent("4");
    assertThat(out.resolve("gamma/files/var/lib/understudy-zookeeper/myid")).hasContent("3");
    assertThat(on("render").exitCode()).isZero();
  }

  @Test
  void aFolderWithSomethingElseIsRefused() throws Exception {
    describe();
    Files.createDirectories(out);
    Files.writeString(out.resolve("notes"), "mine\n");
    Harness.Run run = on("render");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("contains other files (notes)");
  }

  @Test
  void aPhoneSeesItsTunnelOnTheTerminalAndNowhereElse() throws Exception {
    describe();
    Files.writeString(
        file,
        Files.readString(file).replace("host: desk}", "host: desk, devices: {phone: 10.77.0.40}}"));
    assertThat(on("render").out())
        .contains(
            "Next: copy %1$s/anna.phone to that device, or show it to its camera with `understudy cluster qr %1$s/anna.phone/understudy.conf`"
                .formatted(out));
    String tunnel = out.resolve("anna.phone/understudy.conf").toString();

    Harness.Run piped = harness.runAsIs("cluster", "qr", tunnel);
    assertThat(piped.exitCode()).isEqualTo(1);
    assertThat(piped.out()).isEmpty();
    assertThat(piped.err()).contains("shown only on a terminal");

    harness.terminal.screen = true;
    harness.terminal.columns = Optional.of(60);
    assertThat(harness.runAsIs("cluster", "qr", tunnel).err()).contains("this terminal has 60");
    harness.terminal.columns = Optional.of(200);
    assertThat(harness.runAsIs("cluster", "qr", tunnel).out().lines())
        .hasSizeBetween(35, 50)
        .allMatch(line -> line.startsWith("\u001b[38;5;16;48;5;231m"));
    assertThat(harness.runAsIs("cluster", "qr", file.toString()).err())
        .contains("is not the tunnel of a device");
    assertThat(harness.runAsIs("cluster", "qr", out + "/none").err()).contains("no such file");
  }

  @Test
  void aPassIsTheCertificateAndASignatureByItsKey() throws Exception {
    describe();
    assertThat(on("render").exitCode()).isZero();
    Path key = out.resolve("desk/files/etc/understudy/operators/anna/anna.key");
    Path certificate = key.resolveSibling("anna.crt");
    X509Certificate own = PemFile.read(certificate).certificates().getFirst();

    List<String> parts =
        Splitter.on('.').splitToList(harness.runAsIs("cluster", "pass", "" + key).out().strip());
    assertThat(parts).hasSize(3).startsWith("pass1");
    assertThat(Base64.getUrlDecoder().decode(parts.get(1))).isEqualTo(own.getEncoded());
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initVerify(own);
    signature.update("understudy status page pass 1".getBytes(StandardCharsets.UTF_8));
    assertThat(signature.verify(Base64.getUrlDecoder().decode(parts.get(2)))).isTrue();

    String[] qr = {"cluster", "pass", "" + key, "--qr", "https://10.77.0.1:7481"};
    assertThat(harness.runAsIs(qr).err()).contains("shown only on a terminal");
    harness.terminal.screen = true;
    harness.terminal.columns = Optional.of(80);
    assertThat(harness.runAsIs(qr).err()).contains("The code needs 1", "pass.svg");
    harness.terminal.columns = Optional.of(120);
    assertThat(harness.runAsIs(qr).out().lines()).hasSizeBetween(45, 60);
    assertThat(harness.runAsIs("cluster", "pass", "" + key, "--qr", "http://a").err())
        .contains("not the address of a page");

    Files.writeString(certificate, Files.readString(key.resolveSibling("authority.crt")));
    for (Path wrong : List.of(key, file, out, out.resolve("none.key"))) {
      Harness.Run run = harness.runAsIs("cluster", "pass", "" + wrong);
      assertThat(run.out()).isEmpty();
      assertThat(run.err()).contains(wrong + ": cannot be used");
    }
  }
}
