package io.understudy.simulator.desktop;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.simulator.InstallIbGateway;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.LongTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The program with its real windows, on a display of its own. */
@Timeout(120)
@LongTier
final class DesktopProgramTest {
  private static final Duration START_MAX = Duration.ofSeconds(100);
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final String TOTP =
      "{\"kind\": \"device-chooser\", \"secret\": \"GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ\","
          + " \"tolerance\": 1}";
  private static final List<String> CREDENTIALS =
      List.of("window IBKR Gateway", "type 0 ana", "type 1 correct-horse", "press Log In");
  private static final List<String> SECOND_FACTOR =
      List.of(
          "window Second Factor Authentication",
          "select  Mobile Authenticator app",
          "press OK",
          "text Enter Mobile Authenticator app code",
          "code",
          "press OK");
  private static final List<String> LOGGED_IN = List.of("label connected", "gone Loading...");

  private static String display = "";
  private static @Nullable Process xvfb;

  @TempDir private Path folder;
  private final List<Process> programs = new ArrayList<>();

  static byte[] secret() {
    return "12345678901234567890".getBytes(UTF_8);
  }

  @BeforeAll
  static void startDisplay() throws IOException {
    try {
      Process started =
          new ProcessBuilder(
                  "Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1024x768x24")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      BufferedReader reader =
          new BufferedReader(new InputStreamReader(started.getInputStream(), UTF_8));
      display = ":" + reader.readLine();
      xvfb = started;
    } catch (IOException e) {
      assumeTrue(false, "skipped without Xvfb: apt-get install xvfb");
    }
  }

  @AfterAll
  static void endDisplay() throws InterruptedException {
    if (xvfb != null) {
      xvfb.destroy();
      xvfb.waitFor();
    }
  }

  @AfterEach
  void endPrograms() throws InterruptedException {
    for (Process program : programs) {
      program.destroyForcibly().waitFor();
    }
  }

  private static List<String> steps(List<?>... parts) {
    return Stream.of(parts).flatMap(List::stream).map(String::valueOf).toList();
  }

  /** Starts a program under that name and uses its windows until all steps are done. */
  private Process run(DesktopWorld world, String name, List<String> options, List<String> steps)
      throws IOException, InterruptedException {
    Path settings = Files.createDirectories(folder.resolve(name));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx128m"));
    command.add("-Dsimulator.gateway.broker=" + world.address());
    command.add("-Dsimulator.gateway.name=" + name);
    options.forEach(option -> command.add("-D" + option));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(WindowScript.class.getName());
    command.add(settings.toString());
    command.addAll(steps);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("DISPLAY", display);
    Process program = builder.start();
    programs.add(program);
    BufferedReader reader =
        new BufferedReader(new InputStreamReader(program.getInputStream(), UTF_8));
    StringBuilder said = new StringBuilder();
    for (String line = reader.readLine(); line != null; line = reader.readLine()) {
      if (line.equals("done")) {
        return program;
      }
      said.append(line).append('\n');
    }
    assertThat(program.waitFor()).as("the program ended; it said: %s", said).isZero();
    return program;
  }

  @Test
  void logsInWithAOneTimeCodeServesTheApiAndLogsOutWhenItsWindowIsClosed() throws Exception {
    try (DesktopWorld world = new DesktopWorld(TOTP)) {
      int port = FreePorts.next();
      Process program =
          run(
              world,
              "a",
              List.of("simulator.gateway.api-port=" + port),
              steps(CREDENTIALS, SECOND_FACTOR, LOGGED_IN));

      try (ApiTalk client = ApiTalk.start(port, "v100..187", 1)) {
        assertThat(client.readTo("15").getLast()).isEqualTo("15|1|U1234567|");
      }
      program.destroy();

      assertThat(program.waitFor(20, TimeUnit.SECONDS)).isTrue();
      assertThat(world.report().path("logouts").asInt()).isEqualTo(1);
      assertThat(Files.readString(folder.resolve("a/launcher.log")))
          .containsPattern(" INFO  \\[JTS-Login\\] - AuthTimeoutMonitor-CCP: pause")
          .contains("NS_AUTH_START");
      assertThat(folder.resolve("a/jts.ini")).isRegularFile();
    }
  }

  @Test
  void wrongPasswordBringsANewForm() throws Exception {
    try (DesktopWorld world = new DesktopWorld(TOTP)) {
      Process program =
          run(
              world,
              "a",
              List.of(),
              List.of(
                  "window IBKR Gateway",
                  "type 0 ana",
                  "type 1 wrong",
                  "press Log In",
                  "text Connection to server failed: Invalid username or password.",
                  "press OK",
                  "gone Loading...",
                  "text Trading Mode",
                  "close IBKR Gateway"));

      assertThat(program.waitFor(20, TimeUnit.SECONDS)).isTrue();
      assertThat(program.exitValue()).isZero();
      assertThat(world.report().path("submissions").asInt()).isEqualTo(1);
    }
  }

  @Test
  void pageForACodeOutlivesTheQuestionWhetherToExit() throws Exception {
    try (DesktopWorld world = new DesktopWorld(TOTP)) {
      List<String> untilTheCode = SECOND_FACTOR.subList(0, 4);
      var _ =
          run(
              world,
              "a",
              List.of("simulator.gateway.api-port=" + FreePorts.next()),
              steps(
                  CREDENTIALS,
                  untilTheCode,
                  List.of(
                      "menu File/Close",
                      "window IBKR Gateway",
                      "text Are you sure you want to exit?",
                      "press No",
                      "text Enter Mobile Authenticator app code",
                      "code",
                      "press OK"),
                  LOGGED_IN));
      assertThat(world.report().path("logins").path("succeeded").asInt()).isEqualTo(1);
    }
  }

  @Test
  void tooManyAttemptsAreNamedWithTheTimeToWait() throws Exception {
    try (DesktopWorld world = new DesktopWorld(TOTP)) {
      var _ =
          world.control(
              "users/ana",
              "{\"lockedUntil\": \"" + Instant.now().plusSeconds(290) + "\", \"text\": \"\"}");
      Process program =
          run(
              world,
              "a",
              List.of(),
              steps(
                  CREDENTIALS,
                  List.of(
                      "window Login failed",
                      "text Too many failed login attempts. Please wait ",
                      "text minutes & ",
                      "text seconds before attempting to re-login again.",
                      "press OK",
                      "gone Login failed",
                      "text Trading Mode",
                      "close IBKR Gateway")));
      assertThat(program.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void secondLoginTakesTheSessionAndTheFirstOneIsAskedToLogInAgain() throws Exception {
    try (DesktopWorld world = DesktopWorld.withoutSecondFactor()) {
      BrokerLink former = world.logIn("former");
      var _ =
          run(
              world,
              "a",
              List.of("simulator.gateway.api-port=" + FreePorts.next()),
              steps(
                  CREDENTIALS,
                  List.of(
                      "window Existing session detected",
                      "text IP 192.0.2.7 connected at ",
                      "press Continue Login"),
                  LOGGED_IN));
      assertThat(former.call("look").path("state").asText()).isEqualTo("taken");

      var _ =
          run(
              world,
              "b",
              List.of("simulator.gateway.scenario=" + scenario("at start +1s show unknown")),
              List.of("window Account update", "press Decline", "gone Account update"));
      assertThat(former.call("relogin").path("state").asText()).isEqualTo("held");
    }
  }

  /** Other tools press the button right after the toggle. */
  @Test
  void theButtonNamesTheModeAtOnce() throws Exception {
    try (DesktopWorld world = new DesktopWorld(TOTP)) {
      var _ =
          run(
              world,
              "a",
              List.of("simulator.gateway.scenario=" + scenario("set step 10m")),
              List.of(
                  "window IBKR Gateway",
                  "press Paper Trading",
                  "type 0 ana",
                  "type 1 correct-horse",
                  "press Paper Log In"));
    }
  }

  @Test
  void restartNeedsNoSecondFactor() throws Exception {
    try (DesktopWorld world = new DesktopWorld(TOTP)) {
      Process program =
          run(
              world,
              "a",
              List.of(
                  "simulator.gateway.api-port=" + FreePorts.next(),
                  "simulator.gateway.scenario=" + scenario("at main +2s restart")),
              steps(CREDENTIALS, SECOND_FACTOR, LOGGED_IN));
      assertThat(program.waitFor(20, TimeUnit.SECONDS)).isTrue();
      try (Stream<Path> files = Files.walk(folder.resolve("a"))) {
        Path token = files.filter(file -> file.endsWith("autorestart")).findFirst().orElseThrow();

        var _ =
            run(
                world,
                "a",
                List.of(
                    "simulator.gateway.api-port=" + FreePorts.next(),
                    "restart=" + Objects.requireNonNull(token.getParent()).getFileName()),
                LOGGED_IN);
      }
      assertThat(world.report().path("submissions").asInt()).isEqualTo(1);
    }
  }

  @Test
  void notificationIsApprovedAndThePortIsSetInTheConfiguration() throws Exception {
    try (DesktopWorld world = new DesktopWorld("{\"kind\": \"push\"}")) {
      int port = FreePorts.next();
      CompletableFuture<Void> approval =
          CompletableFuture.runAsync(
              () ->
                  await("a notification is approved")
                      .atMost(START_MAX)
                      .pollInterval(PAUSE)
                      .until(() -> approved(world)),
              Thread.ofVirtual()::start);
      var _ =
          run(
              world,
              "a",
              List.of("simulator.gateway.scenario=" + scenario("set api-after never")),
              steps(
                  CREDENTIALS,
                  List.of(
                      "label disconnected",
                      "gone Loading...",
                      "menu Configure/Settings",
                      "tree Settings",
                      "type 0 " + port,
                      "press OK",
                      "gone Trader Workstation Configuration")));
      approval.join();

      try (ApiTalk client = connect(port)) {
        assertThat(client.readTo("15").getLast()).isEqualTo("15|1|U1234567|");
      }
    }
  }

  /** Approves what waits; returns whether something did. */
  private static boolean approved(DesktopWorld world) throws IOException, InterruptedException {
    return world.control("push/ana/approve", "").path("approved").asInt() > 0;
  }

  private static ApiTalk connect(int port) {
    return await("the API answers on port " + port)
        .pollInterval(PAUSE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> ApiTalk.start(port, "v100..187", 1), _ -> true);
  }

  @Test
  void isInstalledAndStartedAsTheRealProgramIs() throws Exception {
    Path program = folder.resolve("Jts/ibgateway/1045");
    try (DesktopWorld world = DesktopWorld.withoutSecondFactor()) {
      InstallIbGateway.install(program, List.of("broker=" + world.address(), "name=installed"));

      assertThat(program.resolve(".install4j/i4jruntime.jar")).isRegularFile();
      assertThat(Files.readString(program.resolve(".install4j/inst_jre.cfg")).strip())
          .isEqualTo(System.getProperty("java.home"));
      ProcessBuilder builder =
          new ProcessBuilder(
                  program.resolve("ibgateway").toString(),
                  "-J-DjtsConfigDir=" + folder.resolve("settings"))
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("output").toFile());
      builder.environment().put("DISPLAY", display);
      Process started = builder.start();
      programs.add(started);
      await("the broker knows the program")
          .atMost(START_MAX)
          .pollInterval(PAUSE)
          .failFast(() ->
              assertThat(started.isAlive()).as(Files.readString(folder.resolve("output"))).isTrue())
          .until(() -> world.gateways().contains("installed"));
      assertThat(folder.resolve("settings/jts.ini")).isRegularFile();
    }
  }

  private Path scenario(String... lines) throws IOException {
    return Files.write(folder.resolve("scenario.txt"), List.of(lines));
  }
}
