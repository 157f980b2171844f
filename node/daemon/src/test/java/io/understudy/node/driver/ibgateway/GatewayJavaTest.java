package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.program.OwnProcesses;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The driver starts the program in each Java from version 8 on. */
class GatewayJavaTest {
  private static final Path OWN_JAVA = Path.of(System.getProperty("java.home"), "bin/java");
  private static final String PLAYED = "played";

  /** Answers and refuses as Zulu 8.0.472 was seen to, and runs the rest in this test's Java. */
  private static final String JAVA_8 =
      """
      for option; do
        case $option in
          -fullversion) echo 'openjdk full version "1.8.0_472-b08"' >&2; exit ;;
          --* | *CreateCoredumpOnCrash) echo "Unrecognized option: $option" >&2; exit 1 ;;
        esac
      done
      exec '%s' "$@"
      """
          .formatted(OWN_JAVA);

  /** The simulator's stand-in needs a newer Java. */
  private static final String LOGIN_FORM =
      """
      package ibgateway;
      public class GWClient {
        public static void main(String[] arguments) {
          java.awt.EventQueue.invokeLater(() -> {
            javax.swing.JFrame form = new javax.swing.JFrame("IBKR Gateway");
            form.add(new javax.swing.JPasswordField(10), "North");
            form.add(new javax.swing.JButton("Log In"), "South");
            form.pack();
            form.setVisible(true);
          });
        }
      }
      """;

  @TempDir Path directory;

  private Path script(String text) throws IOException {
    Path java = Files.createDirectories(directory.resolve("java/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\n" + text);
    return Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
  }

  private GatewayJava ask(Path java) {
    return GatewayJava.ask(java, directory, () -> false);
  }

  @ParameterizedTest
  @CsvSource({
    "1.8.0_472-b08, 8, false, true",
    "11.0.30-internal+0-adhoc.conda.src, 11, true, true",
    "15+36, 15, true, true",
    "16+36, 16, true, false",
    "25.0.3+9-LTS, 25, true, false"
  })
  @SystemTier
  void optionsFollowTheVersion(String told, int version, boolean modules, boolean bridge)
      throws IOException {
    GatewayJava java = ask(script("echo 'openjdk full version \"" + told + "\"' >&2\n"));

    assertThat(java.version()).isEqualTo(version);
    assertThat(java.options().stream().anyMatch(it -> it.startsWith("--add-"))).isEqualTo(modules);
    assertThat(java.withoutDumps().contains("-XX:-CreateCoredumpOnCrash")).isEqualTo(modules);
    assertThat(java.options().contains("-Dunderstudy.agent.bridge=" + OWN_JAVA)).isEqualTo(bridge);
  }

  @ParameterizedTest
  @CsvSource({
    "8, -Djdk.xml.totalEntitySizeLimit=0, true",
    "8, --add-opens=java.base/java.util=ALL-UNNAMED, false",
    "11, --add-opens=java.base/java.util=ALL-UNNAMED, true",
    "11, --enable-native-access=ALL-UNNAMED, false",
    "17, --enable-native-access=ALL-UNNAMED, true"
  })
  void anOlderJavaGetsNoOptionThatWouldKeepItFromStarting(
      int version, String option, boolean taken) {
    assertThat(new GatewayJava(OWN_JAVA, version).takes(option)).isEqualTo(taken);
  }

  @Test
  void java11GetsNoEmptyListOfScreenReaders() {
    assertThat(new GatewayJava(OWN_JAVA, 11).withoutScreenReaders()).endsWith("=,");
  }

  @Test
  @SystemTier
  void readsTheVersionOfARealJava() {
    assertThat(ask(OWN_JAVA).version()).isEqualTo(Runtime.version().feature());
  }

  @Test
  @SystemTier
  void aFenceDoesNotWaitForAJavaThatHangs() throws IOException {
    Path java = script("exec sleep 60\n");
    long begun = System.nanoTime();

    assertThat(GatewayJava.ask(java, directory, () -> true).version()).isEqualTo(17);
    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(5));
  }

  /** A played Java 8, and real ones from 8 to 15 if {@code -Dold.javas=PATH,PATH} names them. */
  static Stream<String> oldJavas() {
    return Stream.concat(
        Stream.of(PLAYED),
        Splitter.on(',').omitEmptyStrings().splitToStream(System.getProperty("old.javas", "")));
  }

  @ParameterizedTest
  @MethodSource("oldJavas")
  @SystemTier
  void startsAndEndsTheProgramInAJavaWithoutUnixSockets(String named) throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    try (PlayedDesktop played = PlayedDesktop.install(directory)) {
      replaceProgram(named.equals(PLAYED) ? script(JAVA_8) : Path.of(named));
      IbGatewayDriver driver =
          new IbGatewayDriver(
              played.settings(),
              InstantSource.system(),
              (_, _) -> false,
              new IbkrLimits(directory, InstantSource.system(), _ -> true),
              new OrderWatch());
      List<ProcessHandle> bridges;
      try {
        GatewayStatus status = driver.start();
        assertThat(status.detail()).isEqualTo("IB Gateway waits at its login form");
        assertThat(driver.picture()).startsWith(0x89, 'P', 'N', 'G');
        GatewayFolder folder = new GatewayFolder(directory, new GatewayId("live"));
        bridges =
            OwnProcesses.find(ImmutableSet.of(OwnProcesses.marker(folder.base())), folder.pidFile())
                .getFirst()
                .children()
                .toList();
      } finally {
        driver.fence(Duration.ofSeconds(20));
        driver.close();
      }
      assertThat(bridges).hasSize(1);
      assertThat(bridges.getFirst().onExit()).succeedsWithin(Duration.ofSeconds(20));
    }
  }

  /** With a login form for Java 8, as if it had been installed with that Java. */
  private void replaceProgram(Path java) throws IOException {
    Path program = directory.resolve("program");
    Files.writeString(
        program.resolve(".install4j/pref_jre.cfg"), java.resolve("../..").normalize() + "\n");
    Path source = Files.writeString(directory.resolve("GWClient.java"), LOGIN_FORM);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "--release",
                    "8",
                    "-Xlint:-options",
                    "-proc:none",
                    "-cp",
                    directory.toString(),
                    source.toString()))
        .isZero();
    Files.move(program.resolve("jars"), directory.resolve("unused"));
    Path jar = Files.createDirectory(program.resolve("jars")).resolve("form.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("ibgateway/GWClient.class"));
      var _ = Files.copy(directory.resolve("GWClient.class"), out);
    }
  }
}
