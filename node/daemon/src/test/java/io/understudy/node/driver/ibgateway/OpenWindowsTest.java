package io.understudy.node.driver.ibgateway;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.ProgramWindows;
import io.understudy.node.spi.ProgramWindows.Window;
import io.understudy.node.spi.Secret;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the agent leaves open in the stand-in of IB Gateway, and how an operator answers it. */
@LongTier
@Timeout(240)
@SuppressWarnings("NullAway.Init") // Each test begins with start.
class OpenWindowsTest {
  private static final byte[] SHIFT_DOWN = {4, 1, 0, 0, 0, 0, (byte) 0xff, (byte) 0xe1};

  @TempDir Path directory;
  private PlayedDesktop played;
  private IbGatewayDriver driver;

  private void start(String... scenario) throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/Xvfb")),
        "IB Gateway needs a display: install the package xvfb for this");
    played = PlayedDesktop.install(directory, scenario);
    LeaseGuard lease =
        new LeaseGuard() {
          @Override
          public boolean permits(GatewayId gateway, Epoch epoch) {
            return true;
          }

          @Override
          public Duration left(GatewayId gateway) {
            return Duration.ofSeconds(30);
          }
        };
    InstantSource clock = InstantSource.system();
    driver =
        new IbGatewayDriver(
            played.settings(),
            clock,
            lease,
            new IbkrLimits(directory, clock, _ -> true),
            new OrderWatch());
    driver.start();
  }

  private void logIn() {
    LoginResult result = tryLogin();
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.SUBMITTED);
  }

  private LoginResult tryLogin() {
    return driver.login(
        new LoginPermit("attempt", new Epoch(7)),
        new LoginConversation() {
          @Override
          public Secret requestCode(Duration timeout) {
            return Secret.of(played.freshCode());
          }

          @Override
          public void checkEntitled() {}

          @Override
          public void progress(String sentence) {}
        });
  }

  @AfterEach
  void stop() throws Exception {
    if (driver != null) {
      driver.fence(Duration.ofSeconds(20));
      driver.close();
      played.close();
    }
  }

  @Test
  void deadlinesOfIbkrAreReportedAndTheSessionGoesOn() throws Exception {
    start(
        "set version-warning It will be desupported on 20261215.", "at main show password-notice");
    logIn();

    await("both warnings")
        .until(() -> driver.probe().program().orElseThrow().deadlines().size() == 2);
    GatewayStatus status = driver.probe();
    assertThat(status.usable()).isTrue();
    assertThat(status.program().orElseThrow().version()).isEqualTo("10.45.1g");
    assertThat(status.program().orElseThrow().deadlines())
        .allMatch(each -> each.date().isPresent())
        .asString()
        .contains("2026-12-15");
  }

  @Test
  void aVersionThatIsRefusedAtItsStartGetsNoPassword() {
    assertThatThrownBy(() -> start("at start ask unsupported", "at start exit 1"))
        .isInstanceOf(DriverException.class);

    assertThatThrownBy(driver::start).hasMessage(Announcements.REFUSAL);
    assertThat(tryLogin())
        .isEqualTo(LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, Announcements.REFUSAL));
    assertThat(played.report().path("submissions").asInt()).isZero();
  }

  @Test
  void aVersionThatIsRefusedAfterASubmissionGetsNoSecondOne() throws Exception {
    start("at login ask unsupported", "at login freeze");

    assertThat(tryLogin())
        .isEqualTo(LoginResult.of(LoginResult.Kind.VERSION_REFUSED, Announcements.REFUSAL));
    assertThat(tryLogin().kind()).isEqualTo(LoginResult.Kind.LOCAL_FAILURE);
    assertThatThrownBy(driver::start).hasMessage(Announcements.REFUSAL);
    assertThat(played.report().path("submissions").asInt()).isLessThanOrEqualTo(1);
  }

  /** By the stand-in's own log, as "WINDOW got: BUTTON". */
  private List<String> answers() throws IOException {
    return Files.readAllLines(directory.resolve("ib-gateway/live/settings/launcher.log")).stream()
        .filter(line -> line.contains(" - Window "))
        .map(line -> line.replaceFirst(".* - Window ", ""))
        .toList();
  }

  @Test
  void agreementsAndQuestionsAboutOrdersStayOpenAndShowInTheStatus() throws Exception {
    start();
    logIn();
    for (String window :
        List.of(
            "disclaimer",
            "agreement",
            "order-type-question",
            "advisor-warning",
            "order-confirmation",
            "tip-of-the-day")) {
      played.order("show " + window);
    }
    // The agent has seen the others when it answers the last one.
    await("the tip is closed").until(() -> answers().contains("tip-of-the-day got: Close"));
    assertThat(answers()).containsExactly("tip-of-the-day got: Close");
    GatewayStatus status = driver.probe();
    assertThat(status.usable()).as(status.detail()).isTrue();
    assertThat(status.openWindow()).isPresent();

    List<Window> waiting = windows().list().stream().filter(Window::holdsOrders).toList();
    assertThat(waiting).hasSize(5);
    Window order = waiting.getFirst();
    assertThat(order.buttons()).containsExactly("Accept and Continue", "Cancel");
    assertThatThrownBy(() -> press(order, "Yes")).hasMessageContaining("no such button");
    assertThatThrownBy(
            () -> windows().press(order.name(), "Cancel", () -> Optional.of("No lease"), _ -> {}))
        .hasMessage("No lease");
    for (Window window : waiting) {
      assertThat(press(window, window.buttons().getLast())).isTrue();
    }
    await("the status is clean").until(() -> driver.probe().openWindow().isEmpty());
    await("all are answered").until(() -> answers().size() == 6);
    assertThat(answers()).contains("order-confirmation got: Cancel", "advisor-warning got: No");

    played.order("show order-confirmation");
    assertThat(awaitWindow("Order confirmation").text()).isEqualTo(order.text());
    assertThatThrownBy(() -> press(order, "Accept and Continue"))
        .as("the question about another order")
        .hasMessageContaining("has closed or changed");
  }

  @Test
  void anAgreementStopsTheLoginsUntilAnOperatorAnswersItInTheNextOne() throws Exception {
    start("at login ask disclaimer");
    LoginResult unattended = tryLogin();
    assertThat(unattended.kind())
        .as(unattended.detail())
        .isEqualTo(LoginResult.Kind.MESSAGES_UNREAD);
    assertThat(unattended.detail()).contains("Please read this disclosure", "gateway press");

    driver.start();
    CompletableFuture<Void> login = CompletableFuture.runAsync(this::logIn);
    await("the agreement is back").until(() -> driver.probe().openWindow().isPresent());
    assertThat(press(windows().list().getFirst(), "I Accept")).isTrue();
    login.get();
  }

  @Test
  void aLoginThatAnUnknownWindowHoldsUpIsStuck() throws Exception {
    start("at login ask unknown-frame");
    LoginResult result = tryLogin();
    assertThat(result.kind()).as(result.detail()).isEqualTo(LoginResult.Kind.NO_ANSWER);
    assertThat(result.detail()).contains("Survey");
    assertThat(result.stuck()).isTrue();
  }

  @Test
  void aViewTakesInputDuringALoginAndNeverBeginsOne() throws Exception {
    assumeTrue(Files.isExecutable(VncServer.PROGRAM), "install the package x11vnc for this");
    start("at login ask login-messages");
    List<String> ignored = new CopyOnWriteArrayList<>();
    try (ProgramWindows.View view = windows().view(Optional::empty, ignored::add);
        ProgramWindows.Connection viewer = view.connect()) {
      assertThat(viewer.write(ByteBuffer.wrap(new byte[] {1}))).isZero();
      assertThat(clickDownwards(viewer)).as("at the login form").isZero();
      assertThat(ignored.getLast()).contains("no login permit");

      CompletableFuture<Void> login = CompletableFuture.runAsync(this::logIn);
      await("the messages can be answered")
          .until(() -> awaitWindow("Login Messages").buttons().contains("Resume login"));
      // For longer than a login without an operator would wait for them.
      await("the login waits").during(Duration.ofSeconds(11)).until(() -> !login.isDone());
      assertThat(clickDownwards(viewer)).isPositive();
      login.get();
      // A click behind the answer may have met the uncovered form, which ends the input's server.
      assertThat(viewer.write(ByteBuffer.wrap(SHIFT_DOWN))).as("in a session").isOne();
      assertThat(vncServers()).hasSize(2).noneMatch(OpenWindowsTest::hasInternetSocket);

      played.order("lose-connection");
      Window relogin = awaitWindow("Re-login is required");
      assertThat(clickDownwards(viewer)).isZero();
      assertThat(ignored.getLast()).contains("needs a permit of its own");
      assertThat(vncServers()).as("no server may hold a key down").hasSize(1);
      assertThatThrownBy(() -> press(relogin, "Re-login"))
          .hasMessageContaining("needs a permit of its own");
    }
    assertThat(vncServers()).isEmpty();
    assertThat(played.report().path("logins").path("succeeded").asInt()).isEqualTo(1);
  }

  private ProgramWindows windows() {
    return driver.windows().orElseThrow();
  }

  private boolean press(Window window, String button) throws DriverException {
    return windows().press(window.name(), button, Optional::empty, _ -> {});
  }

  private Window awaitWindow(String title) throws DriverException {
    await(title).until(() -> windows().list().stream().anyMatch(it -> it.title().equals(title)));
    return windows().list().stream().filter(it -> it.title().equals(title)).findFirst().get();
  }

  /** Along the left edge of the stand-in's windows, which meets their first button in any font. */
  private static int clickDownwards(ProgramWindows.Connection viewer) throws IOException {
    ByteBuffer clicks = ByteBuffer.allocate(1_000);
    for (int y = 70; y < 170; y += 10) {
      clicks.put((byte) 5).put((byte) 1).putShort((short) 85).putShort((short) y);
      clicks.put((byte) 5).put((byte) 0).putShort((short) 85).putShort((short) y);
    }
    return viewer.write(clicks.flip());
  }

  private List<ProcessHandle> vncServers() {
    GatewayFolder folder = new GatewayFolder(directory, new GatewayId("live"));
    return OwnProcesses.find(folder.markers(), folder.pidFile()).stream()
        .filter(process -> process.info().command().orElse("").endsWith("x11vnc"))
        .toList();
  }

  private static boolean hasInternetSocket(ProcessHandle process) {
    Path proc = Path.of("/proc/" + process.pid());
    try (Stream<Path> files = Files.list(proc.resolve("fd"))) {
      String unix = Files.readString(proc.resolve("net/unix"));
      for (Path file : files.toList()) {
        String target = Files.readSymbolicLink(file).toString();
        if (target.startsWith("socket:")
            && !Pattern.compile("\\b" + target.replaceAll("\\D", "") + "\\b")
                .matcher(unix)
                .find()) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
