package io.understudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import io.understudy.testing.Waits;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The agent in a program with real windows, driven over its socket. */
@SystemTier
class GatewayAgentTest {
  private static final Path OWN_JAVA = Path.of(System.getProperty("java.home"), "bin/java");

  @TempDir Path directory;

  /** A Java for the program, with the options that the daemon would give it. */
  record Java(Path program, List<String> options) {
    static Java plain(Path program) {
      return new Java(program, List.of());
    }

    static Java bridged(Path program) {
      return new Java(program, List.of("-D" + Bridge.PROPERTY + "=" + OWN_JAVA));
    }
  }

  /** The one that IB Gateway brings is 17. */
  static Stream<Java> javas() {
    return Stream.concat(
        Stream.of(OWN_JAVA, Path.of("/usr/lib/jvm/java-17-openjdk-amd64/bin/java"))
            .filter(Files::isExecutable)
            .distinct()
            .map(Java::plain),
        bridged());
  }

  static Stream<Java> bridged() {
    return Stream.concat(Stream.of(Java.bridged(OWN_JAVA)), old());
  }

  static Stream<Java> ownAndOld() {
    return Stream.concat(Stream.of(Java.plain(OWN_JAVA)), old());
  }

  /** Javas from 8 to 15, if {@code -Dold.javas=PATH,PATH} names their programs. */
  private static Stream<Java> old() {
    return Stream.of(System.getProperty("old.javas", "").split(",", -1))
        .filter(path -> !path.isEmpty())
        .map(path -> Java.bridged(Path.of(path)));
  }

  private AgentRun run(Java java, String scenario, long epoch) throws Exception {
    return new AgentRun(
        directory, java.program(), scenario, epoch, java.options().toArray(String[]::new));
  }

  private AgentRun run(String scenario, long epoch) throws Exception {
    return new AgentRun(directory, OWN_JAVA, scenario, epoch);
  }

  private static void logIn(AgentRun run) throws Exception {
    run.awaitWindow("login-form");
    assertThat(run.ask("fill", 7, "paper", "someone", "pass\\tword")).containsExactly("done", "");
    assertThat(run.ask("submit", 7)).containsExactly("done", "");
    assertThat(run.awaitOutput()).isEqualTo("Paper Log In api=true someone/pass\tword");
  }

  @ParameterizedTest
  @MethodSource("javas")
  void logsInWithACodeAndClosesTheProgramCleanly(Java java) throws Exception {
    try (AgentRun run = run(java, "login", 7)) {
      logIn(run);
      assertThat(run.awaitWindow("device-list").get(5))
          .isEqualTo("IB Key\\nMobile Authenticator app");
      assertThat(run.ask("device", 7, "Mobile Authenticator App")).containsExactly("done", "");
      assertThat(run.awaitOutput()).isEqualTo("pressed OK");
      assertThat(run.awaitOutput()).isEqualTo("chose Mobile Authenticator app");
      run.awaitWindow("code-page");
      assertThat(run.ask("code", 7, "123456")).containsExactly("done", "");
      assertThat(run.awaitOutput()).isEqualTo("pressed OK");
      assertThat(run.awaitOutput()).isEqualTo("code 123456");
      run.awaitWindow("main");
      assertThat(run.ask("close")).containsExactly("done", "");
      assertThat(run.awaitOutput()).isEqualTo("session ended");
      assertThat(run.awaitExit()).isZero();
    }
  }

  @Test
  void submitsNothingWithoutALeaseOfThatEpoch() throws Exception {
    try (AgentRun run = run("login", 7)) {
      run.awaitWindow("login-form");
      assertThat(run.ask("fill", 8, "live", "someone", "password")).containsExactly("done", "");
      assertThat(run.ask("submit", 8))
          .containsExactly("refused", "The agent has no fresh lease for epoch 8");
      assertThat(run.outputs()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("ownAndOld")
  void closesTheProgramWhenTheDaemonDies(Java java) throws Exception {
    try (AgentRun run = run(java, "login", 7)) {
      logIn(run);
      run.awaitWindow("device-list");
      run.disconnect();
      // The form behind the dialog is the program's only frame, and ends it.
      assertThat(run.awaitExit()).isZero();
      assertThat(directory.resolve("closing"))
          .as("for the undertaker")
          .content()
          .matches(run.pid() + " \\d+\n");
    }
  }

  @ParameterizedTest
  @MethodSource("ownAndOld")
  void closesTheProgramWhenTheLeaseRunsOut(Java java) throws Exception {
    try (AgentRun run = run(java, "login", 7)) {
      logIn(run);
      run.stopRenewing();
      assertThat(run.await("closing", fields -> fields.get(0).equals("closing")).get(1))
          .isEqualTo("the lease has run out");
      assertThat(run.awaitExit()).isZero();
    }
  }

  @Test
  void aProgramThatRestartsBeginsOnlyWithALeaseAndMayThenHoldASession() throws Exception {
    try (AgentRun run = new AgentRun(directory, OWN_JAVA, "login", 0, "-Drestart=token")) {
      assertThat(run.awaitExit()).isEqualTo(71);
      assertThat(run.seen()).noneMatch(fields -> fields.get(0).equals("window"));
    }
    Files.delete(directory.resolve("agent.socket"));
    try (AgentRun run = new AgentRun(directory, OWN_JAVA, "login", 7, "-Drestart=token")) {
      run.awaitWindow("login-form");
      run.stopRenewing();
      run.await("closing", fields -> fields.get(0).equals("closing"));
      assertThat(run.awaitExit()).isZero();
    }
  }

  @Test
  void keepsAProgramWithoutASessionOnAStandby() throws Exception {
    try (AgentRun run = run("login", 0)) {
      run.awaitWindow("login-form");
      assertThat(run.ask("describe").get(1)).contains("Paper Trading");
      assertThat(run.seen()).noneMatch(fields -> fields.get(0).equals("closing"));
    }
  }

  @Test
  void reportsAnUnknownWindowWithoutValuesAndNeverClicksIt() throws Exception {
    try (AgentRun run = run("unknown", 7)) {
      run.awaitWindow("unknown");
      assertThat(run.await("its components", fields -> fields.get(0).equals("unknown")).get(2))
          .contains("Something new", "JButton \"OK\"", "[a field]")
          .doesNotContain("typed by someone", "typed and locked", "U1234567");
      assertThat(run.ask("picture").get(1)).isNotEmpty();
      assertThat(run.outputs()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("ownAndOld")
  void picturesHideWhatStandsInFields(Java java) throws Exception {
    try (AgentRun run = run(java, "login", 7)) {
      run.awaitWindow("login-form");
      assertThat(run.ask("fill", 7, "live", "someone", "password")).containsExactly("done", "");
      byte[] one = Base64.getDecoder().decode(run.ask("picture").get(1));
      assertThat(run.ask("fill", 7, "live", "nobody", "secret")).containsExactly("done", "");
      byte[] other = Base64.getDecoder().decode(run.ask("picture").get(1));
      assertThat(other).isEqualTo(one);
      assertThat(ImageIO.read(new ByteArrayInputStream(one)).getWidth()).isGreaterThan(300);
    }
  }

  @Test
  void picturesShowTheFirstRowAndTheConnectionsButNoAccount() throws Exception {
    try (AgentRun run = run("table", 7)) {
      run.awaitWindow("main");
      BufferedImage picture =
          ImageIO.read(
              new ByteArrayInputStream(Base64.getDecoder().decode(run.ask("picture").get(1))));
      List<Color> fromTop =
          IntStream.range(0, picture.getHeight())
              .mapToObj(y -> new Color(picture.getRGB(280, y)))
              .toList();
      assertThat(Collections.frequency(fromTop, Color.BLUE)).as("the menus").isGreaterThan(15);
      int first = fromTop.indexOf(Color.GREEN);
      assertThat(first).as("the table").isPositive();
      assertThat(fromTop.get(first + 10)).isEqualTo(Color.GREEN);
      assertThat(fromTop.get(first + 30)).as("the account's row").isNotEqualTo(Color.GREEN);
    }
  }

  @ParameterizedTest
  @MethodSource("ownAndOld")
  void knowsEachWindowOfTheTable(Java java) throws Exception {
    try (AgentRun run = run(java, "rows", 0)) {
      Map<String, String> kinds = new HashMap<>();
      Map<String, String> pressed = new HashMap<>();
      Map<String, String> titles = new HashMap<>();
      for (int left = KnownWindows.ALL.size(); left > 0; left--) {
        List<String> window = run.await("all windows", fields -> fields.get(0).equals("window"));
        titles.put(window.get(1), window.get(3) + "|" + window.get(4));
        kinds.put(window.get(3) + "|" + window.get(4), window.get(2));
      }
      long answered = KnownWindows.ALL.stream().filter(row -> !row.answer.isEmpty()).count();
      Waits.await("the agent has pressed " + answered + " buttons")
          .atMost(Duration.ofSeconds(AgentRun.PATIENCE_SECONDS))
          .timeoutMessage(() -> "It sent " + run.seen())
          .until(() ->
              run.seen().stream().filter(fields -> fields.get(0).equals("pressed")).count()
                  >= answered);
      for (List<String> fields : run.seen()) {
        if (fields.get(0).equals("pressed")) {
          pressed.put(titles.get(fields.get(1)), fields.get(2));
        }
      }
      for (KnownWindows row : KnownWindows.ALL) {
        String name = PlainText.line(row.title) + "|" + PlainText.line(row.text);
        assertThat(kinds).as(name).containsEntry(name, row.kind);
        assertThat(pressed.getOrDefault(name, "")).as(name).isEqualTo(row.answer);
      }
    }
  }

  @Test
  void allClassesAreForJava8() throws Exception {
    try (JarFile jar = new JarFile(AgentRun.jar(directory).toFile())) {
      List<JarEntry> classes = jar.stream().filter(it -> it.getName().endsWith(".class")).toList();
      assertThat(classes).isNotEmpty();
      for (JarEntry entry : classes) {
        ByteBuffer head = ByteBuffer.wrap(jar.getInputStream(entry).readNBytes(8));
        assertThat(head.getShort(6)).as(entry.getName()).isEqualTo((short) 52);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("bridged")
  void theEndOfTheDaemonPassesTheBridge(Java java) throws Exception {
    // Without a session, so that no lease can run out and close it instead.
    try (AgentRun run = run(java, "login", 0)) {
      run.awaitWindow("login-form");
      run.disconnect();
      assertThat(run.awaitExit()).isZero();
      assertThat(directory.resolve("closing")).content().startsWith(run.pid() + " ");
    }
  }

  @ParameterizedTest
  @MethodSource("bridged")
  void theEndOfTheBridgeClosesTheProgram(Java java) throws Exception {
    try (AgentRun run = run(java, "login", 0)) {
      run.awaitWindow("login-form");
      assertThat(run.children()).hasSize(1).allMatch(ProcessHandle::destroyForcibly);
      assertThat(run.awaitExit()).isZero();
    }
  }

  @ParameterizedTest
  @MethodSource("bridged")
  void theBridgeEndsWithAProgramThatIsKilled(Java java) throws Exception {
    try (AgentRun run = run(java, "login", 0)) {
      run.stopRenewing();
      run.await("its greeting", fields -> fields.get(0).equals("hello"));
      run.kill();
      run.awaitEndOfConnection();
    }
  }

  @ParameterizedTest
  @MethodSource("bridged")
  void theProgramDoesNotBeginIfTheBridgeFindsNoDaemon(Java java) throws Exception {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    Path socket = directory.resolve("agent.socket");
    Process program =
        AgentRun.start(
            directory,
            java.program(),
            "login",
            socket,
            "none",
            java.options().toArray(String[]::new));
    assertThat(new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .endsWith("did not connect to " + socket + "\n");
    assertThat(program.waitFor()).isEqualTo(70);
  }

  @Test
  void refusesASocketThatOthersCanReach() throws Exception {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Process program =
        AgentRun.start(directory, OWN_JAVA, "login", directory.resolve("agent.socket"), "none");
    assertThat(new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .startsWith("Understudy's agent cannot start: others may enter " + directory);
    assertThat(program.waitFor()).isEqualTo(70);
  }
}
