package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code install.sh} provides the programs that a daemon needs, or refuses its bundle. */
@SystemTier
final class ProgramsScriptTest {
  private static final Path SCRIPTS = Path.of("src/main/host/install");
  private static final String HOST_JSON = "/etc/understudy/host.json";

  @TempDir private Path folder;

  @BeforeEach
  void copyTheScripts() throws IOException {
    Tool.assumeInstalled("bash", "bash");
    for (String name : new String[] {"host.sh", "programs.sh"}) {
      Files.copy(SCRIPTS.resolve(name), folder.resolve(name));
    }
    Files.createDirectories(folder.resolve("files/etc/understudy"));
    Files.createDirectories(folder.resolve("gateway/jars"));
  }

  private Tool.Ended check(String program, String java) throws IOException {
    describe(
        "%s, ib-gateway: {program: %s, java: %s}"
            .formatted(Clusters.IB_GATEWAY, folder.resolve(program), java));
    return run("check_programs");
  }

  private void describe(String gateway) throws IOException {
    ClusterFile cluster = Clusters.withGateway(gateway);
    Files.writeString(
        folder.resolve("files" + HOST_JSON),
        Rendered.file(Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), HOST_JSON));
  }

  private Tool.Ended run(String commands) {
    return Tool.run(
        "bash",
        "-c",
        "set -Eeuo pipefail; START=true; . %1$s/host.sh; . %1$s/programs.sh; %2$s"
            .formatted(folder, commands));
  }

  /** Defines one function of install.sh, which reads the test's os-release. */
  private String define(String function) throws IOException {
    String script = Files.readString(SCRIPTS.resolve("install.sh"));
    int start = script.indexOf("\n" + function + "() {");
    return script
        .substring(start, script.indexOf("\n}\n", start) + 3)
        .replace("/etc/os-release", folder + "/os-release");
  }

  private Tool.Ended install(Path download) {
    return run("PROGRAMS=(%s); check_programs; install_programs".formatted(download));
  }

  private Path zip(String... names) throws IOException {
    Path file = folder.resolve("download.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String name : names) {
        zip.putNextEntry(new ZipEntry(name));
      }
    }
    return file;
  }

  @Test
  void theClientPortalGatewayIsUnpackedOnceAndOnlyIfItIsComplete() throws IOException {
    Tool.assumeInstalled("unzip", "unzip");
    Path program = folder.resolve("opt/portal");
    describe(
        "driver: client-portal, second-factor: totp, client-portal: {program: %s}"
            .formatted(program));

    assertThat(install(zip("dist/a.jar")).output()).contains("or is incomplete");
    assertThat(folder.resolve("opt")).isEmptyDirectory();

    Path whole =
        zip(
            "dist/ibgroup.web.core.iblink.router.clientportal.gw.jar",
            "build/lib/runtime/b.jar",
            "root/conf.yaml");
    assertThat(install(whole))
        .isEqualTo(new Tool.Ended(0, "changed: IBKR's program in " + program + "\n"));
    assertThat(program.resolve("root/conf.yaml")).exists();
    assertThat(install(whole)).isEqualTo(new Tool.Ended(0, ""));
  }

  @Test
  void aCallerShowsTheLongStepsAsItsOwnAndNotEachChange() {
    String steps = "working waiting; change file echo written";

    assertThat(run(steps))
        .isEqualTo(new Tool.Ended(0, "working: waiting\nwritten\nchanged: file\n"));
    assertThat(run("UNDERSTUDY_CALLER=setup; " + steps))
        .isEqualTo(new Tool.Ended(0, "setup: waiting\nwritten\n"));
  }

  @Test
  void anInstallerThatFailsLeavesNothing() throws IOException {
    Path program = folder.resolve("ib");
    describe("%s, ib-gateway: {program: %s}".formatted(Clusters.IB_GATEWAY, program));
    Path installer = folder.resolve("installer.sh");
    String script = "#!/bin/sh\nmkdir -p \"$3/jars\"; touch \"$3/ibgateway\"; exit ";

    assertThat(install(Files.writeString(installer, script + 1)).status()).isOne();
    assertThat(program).doesNotExist();

    assertThat(install(Files.writeString(installer, script + 0)).status()).isZero();
    assertThat(program.resolve("ibgateway.disabled")).exists();
  }

  @Test
  void anotherDownloadTakesThePlaceOfAProgramOnlyWhileTheDaemonIsStopped() throws IOException {
    Path program = folder.resolve("gateway");
    describe("%s, ib-gateway: {program: %s}".formatted(Clusters.IB_GATEWAY, program));
    Path version = Files.writeString(program.resolve("version"), "by hand");

    assertThat(replace("one", "KEEP_PROGRAMS=true RESTART=true")).isEmpty();
    assertThat(replace("one", "RESTART=false")).endsWith("due: program\n");
    assertThat(replace("broken", "RESTART=true"))
        .contains("did not install")
        .doesNotContain("stop");
    assertThat(version).hasContent("by hand");

    assertThat(replace("one", "RESTART=true")).startsWith("stop with by hand\nstart with one\n");
    assertThat(replace("one", "RESTART=true")).isEmpty();
    assertThat(replace("two", "RESTART=true")).contains("stop with one\nstart with two\n");
    assertThat(replace("one", "RESTART=true")).contains("start with one").doesNotContain("working");
    assertThat(replace("three", "RESTART=true")).contains("start with three");

    assertThat(Files.readString(program.resolve("folder")).strip())
        .isEqualTo("" + program.toRealPath());
    assertThat(folder.resolve("gateway.previous/version")).hasContent("by hand");
    assertThat(folder.toFile().list())
        .filteredOn(name -> name.startsWith("gateway.understudy-"))
        .hasSize(2);
  }

  /** What install.sh says and does to a running daemon, with an installer of that version. */
  private String replace(String version, String options) throws IOException {
    Path installer =
        Files.writeString(
            folder.resolve("installer.sh"),
            "#!/bin/sh\nmkdir -p $3/jars; echo $3 >$3/folder; echo %s >$3/version; [ %1$s != broken ]"
                .formatted(version));
    return run("""
    systemctl() { if [ $1 = is-active ]; then echo active; else echo "$1 with $(cat %s/gateway/version)"; fi; }
    PROGRAMS=(%s) DUE=() %s; install_programs; exchange_programs
    [ ${#DUE[@]} -eq 0 ] || echo "due: ${DUE[*]}"
    """
            .formatted(folder, installer, options))
        .output();
  }

  @Test
  void aSystemIsRefusedOnlyForWhatItLacks() throws IOException {
    String check =
        define("check_system")
            + """
            check_root() { :; }; apt-get() { :; }; installed() { [ $1 = systemd ]; }; version_of() { echo ${SYSTEMD:-249.11-0ubuntu3}; }
            START=false; check_system
            """;
    Tool.assumeInstalled("dpkg", "dpkg");
    Files.writeString(folder.resolve("os-release"), "ID=ubuntu\nVERSION_ID=\"24.04\"\n");

    describe(Clusters.IB_GATEWAY);
    assertThat(run(check))
        .isEqualTo(new Tool.Ended(0, "note: Understudy is untested on Ubuntu 24.04\n"));

    describe("driver: client-portal, second-factor: totp");
    assertThat(run(check).output()).contains("this node needs Chromium");

    Files.writeString(folder.resolve("os-release"), "ID=ubuntu\nVERSION_ID=\"22.04\"\n");
    describe(Clusters.IB_GATEWAY);
    assertThat(run(check))
        .isEqualTo(new Tool.Ended(0, "note: Understudy is untested on Ubuntu 22.04\n"));
    assertThat(run("SYSTEMD=245.4\n" + check).output()).contains("systemd is older than 247");
  }

  @Test
  void aHostTakesTheRuntimeOfItsArchitectureOrIsRefused() throws IOException {
    Tool.assumeInstalled("dpkg", "dpkg");
    String host =
        define("deb_of")
            + define("check_offer")
            + """
            dpkg() { if [ $1 = --print-architecture ]; then echo arm64; else command dpkg "$@"; fi; }
            dpkg-deb() { echo 2; }; installed() { [ -n "$HAS" ]; }; version_of() { echo $HAS; }
            DEBS=%s; check_offer understudy-runtime $DEBS/understudy-runtime_*.deb; deb_of understudy-runtime
            """
                .formatted(folder);
    Files.createFile(folder.resolve("understudy-runtime_2_amd64.deb"));

    for (String lacking : List.of("HAS=", "HAS=1")) {
      assertThat(run(lacking + host).status()).isOne();
      assertThat(run(lacking + host).output())
          .contains("is arm64, and was offered only understudy-runtime_2_amd64.deb");
    }
    assertThat(run("HAS=2" + host)).isEqualTo(new Tool.Ended(0, ""));
    Path renamed = Files.createFile(folder.resolve("understudy-runtime_2.deb"));
    assertThat(run("HAS=" + host)).isEqualTo(new Tool.Ended(0, renamed + "\n"));
    Path own = Files.move(renamed, folder.resolve("understudy-runtime_2_arm64.deb"));
    assertThat(run("HAS=" + host)).isEqualTo(new Tool.Ended(0, own + "\n"));
    Files.createFile(folder.resolve("understudy-runtime_3_arm64.deb"));
    assertThat(run("HAS=" + host).output()).contains("several versions");
  }

  @Test
  void aptFetchesOnlyTheDependenciesThatTheHostLacks() throws IOException {
    Tool.assumeInstalled("dpkg", "dpkg");
    String host =
        define("unmet_dependencies")
            + define("provide_dependencies")
            + """
            dpkg-deb() { echo "$2"; }
            installed() { [ "$1" != absent ]; }
            version_of() { echo 2.36-9; }
            quietly() { echo "$*"; }
            """;
    String met = "'understudy-runtime (>= 9), absent | systemd' 'libc6 (>= 2.28)'";

    assertThat(run(host + "provide_dependencies " + met)).isEqualTo(new Tool.Ended(0, ""));
    assertThat(run(host + "provide_dependencies 'libc6 (>= 2.38), absent' " + met).output())
        .endsWith("--no-remove absent,libc6 (>= 2.38)\n");
  }

  @Test
  void aDaemonThatCouldNotReadTheBundleIsRefused() throws IOException {
    Files.createFile(
        Files.createDirectories(folder.resolve("files/units")).resolve("understudyd.service"));
    String host =
        define("check_daemon_reads_bundle")
            + """
            BUNDLE=%s UNITS=/units PACKAGES=true
            too_old() { [ "$1" = earlier ]; }
            deb_of() { echo "$DEBS"; }
            older() { false; }
            installed() { true; }
            dpkg-deb() { echo "$2"; }
            version_of() { echo earlier; }
            """
                .formatted(folder);

    assertThat(run(host + "DEBS=later; check_daemon_reads_bundle"))
        .isEqualTo(new Tool.Ended(0, ""));
    for (String debs : List.of("''", "earlier")) {
      assertThat(run(host + "DEBS=" + debs + "; check_daemon_reads_bundle").output())
          .contains("packages are older", "--debs");
    }
  }

  @Test
  void programsThatAreThereOrComeWithAPackagePass() throws IOException {
    assertThat(check("gateway", "/bin/sh")).isEqualTo(new Tool.Ended(0, ""));
    assertThat(check("gateway", "/opt/understudy/later/java")).isEqualTo(new Tool.Ended(0, ""));
  }

  @Test
  void aMissingJavaIsRefused() throws IOException {
    Path java = folder.resolve("java");

    assertThat(check("gateway", java.toString()))
        .isEqualTo(
            new Tool.Ended(
                1,
                "bash: the program %s is missing: install it there, or correct its path in cluster.yaml and render again; then run install.sh again\n"
                    .formatted(java)));
  }

  @Test
  void aMissingGatewayProgramIsRefused() throws IOException {
    assertThat(check("other", "/bin/sh").output())
        .startsWith("bash: IBKR's gateway program is missing in " + folder.resolve("other"));
  }
}
