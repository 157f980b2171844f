package io.understudy.bundle.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import io.understudy.bundle.PemFile;
import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.Rotation;
import io.understudy.bundle.authority.Signal;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.SystemTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the laptop and the phone of an operator get, from the cluster file to the written files. */
@SystemTier
final class DevicesTest {
  private static final String HOSTS =
      """
      cluster: main
      tunnel: {subnet: 10.77.0.0/24}
      hosts:
        alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
        beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
        gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
      gateways:
        live: {mode: live, relay-port: 4001, second-factor: totp}
      operators:
        ann: {role: viewer, devices: {phone: 10.77.0.22}}
      """;
  private static final String ANNA =
      "  anna: {role: operator, devices: {laptop: 10.77.0.20, phone: 10.77.0.21}}\n";
  private static final Pattern KEY = Pattern.compile("PrivateKey = (\\S+)");

  @TempDir private Path folder;

  @Test
  void aDeviceGetsItsTunnelAndTheSettingsOfTheCommandLineAndNothingElse() throws Exception {
    render(HOSTS + ANNA);

    assertThat(names("anna.laptop"))
        .containsExactly(
            "anna.crt",
            "anna.key",
            "authority.crt",
            "config.yaml",
            "manifest",
            "pass.svg",
            "understudy.conf",
            "understudy.svg");
    for (String secret : List.of("anna.key", "pass.svg", "understudy.conf", "understudy.svg")) {
      assertThat(mode("anna.laptop/" + secret)).as(secret).isEqualTo("rw-------");
    }
    assertThat(mode("anna.laptop")).isEqualTo("rwx------");
    assertThat(read("anna.laptop/config.yaml"))
        .contains("endpoints: [\"10.77.0.1:7443\", \"10.77.0.2:7443\"]", "key: \"anna.key\"");
    assertThat(read("anna.laptop/understudy.conf"))
        .contains("Address = 10.77.0.20/32\n", "Endpoint = 198.51.100.2:51820\n")
        .doesNotContain("PostUp", "Table", "10.77.0.3/32", "PersistentKeepalive");
  }

  @Test
  void nodesKnowEachDeviceAndAdmitItAsAnOperator() throws Exception {
    render(HOSTS + ANNA);

    assertThat(read("alpha/files/etc/wireguard/wg0.conf"))
        .contains("# anna.phone\n", "AllowedIPs = 10.77.0.21/32\n");
    assertThat(read("gamma/files/etc/wireguard/wg0.conf")).doesNotContain("anna");
    assertThat(read("alpha/files/etc/understudy/firewall.nft"))
        .contains("10.77.0.21 } tcp dport 7481 accept comment \"status page\"");
  }

  @Test
  void noDeviceAndNoViewersHostReachesARelayNotEvenForDrills() throws Exception {
    render(
        HOSTS.replace("gateways:", "  lobby: {role: operator, address: 10.77.0.11}\ngateways:")
            + ANNA
            + "  guest: {role: viewer, host: lobby}\ndrills: {probes: true}\n");

    assertThat(read("alpha/files/etc/understudy/firewall.nft"))
        .contains("ip saddr { 10.77.0.2 } tcp dport 4001 accept");
    assertThat(read("alpha/files/etc/understudy/gate.nft"))
        .contains("ip saddr { 10.77.0.11, 10.77.0.22 } tcp dport { 4001 } drop");
  }

  @Test
  void thePictureHoldsTheTunnel() throws Exception {
    render(HOSTS + ANNA);

    assertThat(decoded(read("anna.phone/understudy.svg")))
        .isEqualTo(
            String.join(
                "\n",
                read("anna.phone/understudy.conf")
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList()));
  }

  @Test
  void theOtherPictureOpensThePageWithThePassAndStaysTheSame() throws Exception {
    render(HOSTS + ANNA);
    String pass =
        PagePass.of(
            PemFile.parse(read("anna.phone/anna.crt")), PemFile.parse(read("anna.phone/anna.key")));

    assertThat(decoded(read("anna.phone/pass.svg"))).isEqualTo("https://10.77.0.1:7481/#" + pass);
  }

  @Test
  void aRevokedOperatorLosesTheTunnelsToo() throws Exception {
    render(HOSTS + ANNA);
    String before = privateKey("anna.phone");
    String other = read("ann.phone/understudy.conf");
    carryOut(Signal.REVOKE);

    render(HOSTS + ANNA);
    assertThat(folder.resolve("out/anna.phone")).doesNotExist();
    assertThat(read("alpha/files/etc/wireguard/wg0.conf")).doesNotContain("anna").contains("ann.");
    assertThat(read("alpha/files/etc/understudy/firewall.nft")).doesNotContain("10.77.0.21");
    assertThat(read("ann.phone/understudy.conf")).isEqualTo(other);

    carryOut(Signal.ADVANCE);
    render(HOSTS + ANNA);
    assertThat(privateKey("anna.phone")).isNotEqualTo(before);
  }

  @Test
  void aNewCertificateRightAfterTheRevocationDoesNotBringBackTheOldTunnel() throws Exception {
    render(HOSTS + ANNA);
    String before = privateKey("anna.phone");
    carryOut(Signal.REVOKE);
    carryOut(Signal.ADVANCE);

    render(HOSTS + ANNA);
    assertThat(privateKey("anna.phone")).isNotEqualTo(before);
  }

  @Test
  void aDeviceThatLeavesTheFileLosesItsFilesAndKeepsThoseOfItsOwner() throws Exception {
    render(HOSTS + ANNA);
    Files.writeString(folder.resolve("out/anna.phone/host"), "a note of hers");
    render(HOSTS);

    assertThat(names("anna.phone")).containsExactly("host");
    assertThat(read("alpha/files/etc/wireguard/wg0.conf")).doesNotContain("anna");
    assertThat(folder.resolve("out/anna.laptop")).doesNotExist();
  }

  @Test
  void namesThatHostsAndDevicesShareDoNotMixTheirKeys() throws Exception {
    String odd = "  alpha: {role: operator, devices: {alpha: 10.77.0.30, beta: 10.77.0.31}}\n";
    render(HOSTS + odd);
    String first = read("alpha.alpha/understudy.conf") + read("alpha.beta/understudy.conf");
    render(HOSTS + odd);

    assertThat(read("alpha.alpha/understudy.conf") + read("alpha.beta/understudy.conf"))
        .isEqualTo(first);
    assertThat(Pattern.compile("PresharedKey = (\\S+)").matcher(first).results())
        .extracting(key -> key.group(1))
        .hasSize(4)
        .doesNotHaveDuplicates();
  }

  private void render(String text) throws Exception {
    ClusterFile cluster = cluster(text);
    try (Authority authority = authority(cluster)) {
      BundleWriter.write(
          folder.resolve("out"),
          cluster.name(),
          Renderer.render(cluster, authority.material(cluster), ""));
    }
  }

  private void carryOut(Signal signal) throws Exception {
    ClusterFile cluster = cluster(HOSTS + ANNA);
    try (Authority authority = authority(cluster)) {
      authority.carryOut(new Rotation.OperatorCertificate("anna"), signal, cluster);
    }
  }

  private ClusterFile cluster(String text) throws Exception {
    return ClusterFile.load(Files.writeString(folder.resolve("cluster.yaml"), text));
  }

  private Authority authority(ClusterFile cluster) {
    Path path = folder.resolve("authority");
    return Authority.exists(path)
        ? Authority.open(path, cluster.name(), InstantSource.system())
        : Authority.create(path, cluster.name(), InstantSource.system());
  }

  private String read(String file) throws Exception {
    return Files.readString(folder.resolve("out").resolve(file), UTF_8);
  }

  private String mode(String file) throws Exception {
    return PosixFilePermissions.toString(
        Files.getPosixFilePermissions(folder.resolve("out").resolve(file)));
  }

  private ImmutableList<String> names(String device) throws Exception {
    try (Stream<Path> files = Files.list(folder.resolve("out").resolve(device))) {
      return files
          .map(file -> file.getFileName().toString())
          .sorted()
          .collect(ImmutableList.toImmutableList());
    }
  }

  private String privateKey(String device) throws Exception {
    return KEY.matcher(read(device + "/understudy.conf"))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  /** Reads the picture as a camera would, with four pixels for each module. */
  private static String decoded(String svg) throws Exception {
    int scale = 4;
    var size = Pattern.compile("viewBox=\"0 0 (\\d+) ").matcher(svg).results().findFirst();
    int side = Integer.parseInt(size.orElseThrow().group(1)) * scale;
    int[] pixels = new int[side * side];
    Arrays.fill(pixels, 0xffffff);
    for (var dark : Pattern.compile("M(\\d+) (\\d+)h1v").matcher(svg).results().toList()) {
      int left = Integer.parseInt(dark.group(1)) * scale;
      int top = Integer.parseInt(dark.group(2)) * scale;
      for (int row = top; row < top + scale; row++) {
        Arrays.fill(pixels, row * side + left, row * side + left + scale, 0);
      }
    }
    // The keys are random, and ZXing's search for a code in a photo misses some valid codes.
    return new QRCodeReader()
        .decode(
            new BinaryBitmap(new HybridBinarizer(new RGBLuminanceSource(side, side, pixels))),
            ImmutableMap.of(DecodeHintType.PURE_BARCODE, true))
        .getText();
  }
}
