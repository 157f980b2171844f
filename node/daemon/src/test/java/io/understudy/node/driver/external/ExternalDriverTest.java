package io.understudy.node.driver.external;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.RestartDetail;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.LoginPermit;
import io.understudy.node.core.login.MaintenanceWindow;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.twsapi.OrderWatch;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.Tool;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.Waits;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gateway that gets no session, or loses it. The demo and the storm run one that trades. */
final class ExternalDriverTest implements LoginConversation {
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private Path folder;
  private final ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private Optional<ExternalDriver> made = Optional.empty();
  private volatile CompletableFuture<Boolean> stopsEnd = CompletableFuture.completedFuture(true);
  private volatile String look = "stopped";
  private volatile String ready = "ok";
  private Duration install = LONG;
  private Duration usualRestart = LONG;
  private Duration restart = LONG;
  private Duration closingMax = LONG;
  private final List<Tap> taps = new CopyOnWriteArrayList<>();
  private Tool tool = Tool.IBC;
  private boolean unattended = true;
  private boolean reportsProject;
  private ImmutableList<MaintenanceWindow> maintenance = ImmutableList.of();
  private final int api = FreePorts.next();
  private volatile String started = "running";
  private volatile boolean entitled = true;
  private volatile Supplier<Duration> leaseLeft = () -> Duration.ofSeconds(9);
  private volatile CompletableFuture<Boolean> holdsEnd = CompletableFuture.completedFuture(true);
  private final AtomicInteger leaseReadings = new AtomicInteger();

  ExternalDriverTest() throws IOException {}

  /** IBKR cannot be reached, which delays only the first login. */
  private ExternalDriver driver(Duration login) throws IOException {
    socket.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
    var _ = Thread.ofVirtual().start(this::accept);
    LeaseGuard guard =
        new LeaseGuard() {
          @Override
          public boolean permits(GatewayId gateway, Epoch epoch) {
            return true;
          }

          @Override
          public Duration left(GatewayId gateway) {
            leaseReadings.incrementAndGet();
            return leaseLeft.get();
          }
        };
    int closed = FreePorts.next();
    ExternalSettings settings =
        new ExternalSettings(
            new GatewayId("live"),
            folder.resolve("s"),
            folder.resolve("marker"),
            folder.resolve("unadopted"),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), api),
            Mode.LIVE,
            false,
            Optional.empty(),
            URI.create("http://127.0.0.1:" + closed),
            tool,
            unattended,
            install,
            login,
            usualRestart,
            restart,
            Duration.ofSeconds(3),
            reportsProject,
            maintenance);
    ExternalDriver driver =
        new ExternalDriver(
            settings,
            guard,
            new IbkrLimits(folder, InstantSource.system(), _ -> true),
            new OrderWatch(),
            closingMax);
    made = Optional.of(driver);
    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.IBKR_AWAY);
    return driver;
  }

  private LoginResult.Kind logIn(ExternalDriver driver) {
    return driver.login(new LoginPermit("attempt", new Epoch(7), false), this).kind();
  }

  @AfterEach
  void close() throws IOException {
    made.ifPresent(ExternalDriver::close);
    socket.close();
  }

  @Test
  void aStandbyStartsNothingAndIsReadyOnlyIfAStartCouldSucceed() throws Exception {
    ExternalDriver driver = driver(LONG);
    ready = "error: Docker lacks the image";
    assertThatThrownBy(driver::start).hasMessage("Docker lacks the image");
    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);

    ready = "ok, but ibc.service cannot run /mnt/ibc";
    assertThatThrownBy(driver::trial).hasMessage("ibc.service cannot run /mnt/ibc");
    assertThat(driver.start().process()).isEqualTo(ProcessState.LISTENING);
    assertThat(driver.probe().harmless()).isTrue();
    assertThat(requests).noneMatch(request -> request.startsWith("start"));

    look = "running it was not started by Understudy";
    assertThat(driver.probe().session()).isEqualTo(SessionState.NOT_ESTABLISHED);
  }

  @Test
  void aGatewayWithoutAnEngineReportsItsProject() throws Exception {
    reportsProject = true;
    ExternalDriver driver = driver(LONG);

    Waits.await().until(() -> driver.probe().program().isPresent());
    assertThat(driver.probe().program().orElseThrow().onStandby().project())
        .contains("gateway-files/x=2e");
  }

  @Test
  void nothingIsStartedWithoutTheRightToLogIn() throws Exception {
    ExternalDriver driver = driver(LONG);
    entitled = false;

    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.ABANDONED);
    assertThat(requests).isEmpty();
  }

  @Test
  void aStartWithoutASessionIsStoppedAndMayHaveFailed() throws Exception {
    ExternalDriver driver = driver(Duration.ofMillis(100));

    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.NO_ANSWER);
    assertThat(requests).containsOnlyOnce("start 7 clean");
    assertThat(look).isEqualTo("stopped");
  }

  @Test
  void aFailedLoginKeepsTheGatewaysLastNotice() throws Exception {
    ExternalDriver driver = driver(Duration.ofSeconds(1));
    String words = "Paper trading disclaimer must first be accepted for API connection.";
    try (ServerSocket port = new ServerSocket(api, 1, InetAddress.getLoopbackAddress())) {
      var _ = Thread.ofVirtual().start(() -> answer(port, "4|2|-1|10141|" + words + "||"));

      assertThat(driver.login(new LoginPermit("attempt", new Epoch(7), false), this).detail())
          .contains("last notice was 10141 \"" + words);
    }
    assertThat(driver.login(new LoginPermit("next", new Epoch(7), false), this).detail())
        .doesNotContain("notice");
  }

  @Test
  void aLoginThatWaitedForAPersonIsAMissedPush() throws Exception {
    tool = Tool.OTHER;
    unattended = false;
    ExternalDriver driver = driver(Duration.ofSeconds(1));
    LoginResult result = driver.login(new LoginPermit("attempt", new Epoch(7), false), this);

    assertThat(result.kind()).isEqualTo(LoginResult.Kind.SECOND_FACTOR_MISSED);
    assertThat(result.detail())
        .isEqualTo(
            "This node stopped the gateway, because it had no session after 1 s"
                + " (timings.login-timeout; a known external.tool gets more time). Probably nobody"
                + " confirmed the second factor: see `docker logs gw`");

    started = "failed gw has ended";
    assertThat(logIn(driver)).as("an end at once").isEqualTo(LoginResult.Kind.NO_ANSWER);
  }

  @ParameterizedTest
  @CsvSource({"true, NO_ANSWER", "false, SECOND_FACTOR_MISSED"})
  void aRestartThatOutlastsItsLimitIsStoppedNamedAndCharged(boolean alone, LoginResult.Kind kind)
      throws Exception {
    unattended = alone;
    restart = Duration.ofSeconds(2);
    ExternalDriver driver = driver(LONG);
    try (ServerSocket port = new ServerSocket(api, 1, InetAddress.getLoopbackAddress())) {
      var _ = Thread.ofVirtual().start(() -> nameAccounts(port));
      assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.SUBMITTED);
    }
    Waits.await().until(() -> driver.probe().restarts());
    Waits.await().until(() -> look.equals("stopped"));

    String why =
        "This node stopped the gateway, because its API was silent for 2 s (timings.start-timeout)";
    assertThat(driver.probe().detail()).isEqualTo(why);
    LoginResult charged = driver.login(new LoginPermit("next", new Epoch(7), false), this);
    assertThat(charged.kind()).isEqualTo(kind);
    assertThat(charged.detail()).startsWith(why);
    assertThat(requests).containsOnlyOnce("start 7 clean");
  }

  @ParameterizedTest
  @CsvSource({"true, NONE", "false, POSSIBLE"})
  void aStartAndASlowRestartMayWaitForATapUnlessTheToolNeedsNone(boolean alone, Tap tap)
      throws Exception {
    unattended = alone;
    usualRestart = Duration.ofMillis(300);
    ExternalDriver driver = driver(LONG);
    try (ServerSocket port = new ServerSocket(api, 1, InetAddress.getLoopbackAddress())) {
      var _ = Thread.ofVirtual().start(() -> nameAccounts(port));
      assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.SUBMITTED);
    }
    assertThat(taps).containsExactly(tap, Tap.NONE);

    GatewayStatus first = Waits.await().until(driver::probe, GatewayStatus::restarts);
    assertThat(first.tap()).as("an ordinary restart").isEqualTo(Tap.NONE);
    Countdown usual = Countdown.of(usualRestart);
    Waits.await().until(usual::isOver);
    assertThat(driver.probe().tap()).isEqualTo(tap);
  }

  @ParameterizedTest
  @CsvSource({"true, NONE, NO_ANSWER", "false, POSSIBLE, SECOND_FACTOR_MISSED"})
  void noTapIsAskedForOrMissedInTheWeeklyWindow(boolean weekly, Tap tap, LoginResult.Kind kind)
      throws Exception {
    ZonedDateTime from = ZonedDateTime.now(ZoneOffset.UTC).minusHours(1);
    DayOfWeek day = from.getDayOfWeek();
    maintenance =
        ImmutableList.of(
            new MaintenanceWindow(
                weekly ? ImmutableSet.of(day) : ImmutableSet.of(day, day.plus(1)),
                from.toLocalTime(),
                from.toLocalTime().plusHours(2),
                ZoneOffset.UTC));
    unattended = false;

    assertThat(logIn(driver(Duration.ofMillis(500)))).isEqualTo(kind);
    assertThat(taps).containsExactly(tap, Tap.NONE);
  }

  @Override
  public void awaits(Tap tap) {
    taps.add(tap);
  }

  /** As much of the API as a login needs. */
  private static void nameAccounts(ServerSocket port) {
    answer(port, "15|1|U1234567|;9|1|1|", "49|1|1798761600|");
  }

  private static void answer(ServerSocket port, String... afterGreeting) {
    while (!port.isClosed()) {
      try (Socket client = port.accept()) {
        DataInputStream in = new DataInputStream(client.getInputStream());
        DataOutputStream out = new DataOutputStream(client.getOutputStream());
        in.skipNBytes(4);
        for (String answer : Lists.asList("187|20270101 00:00:00|", afterGreeting)) {
          in.skipNBytes(in.readInt());
          for (String message : Splitter.on(';').split(answer)) {
            out.writeInt(message.length());
            out.writeBytes(message.replace('|', '\0'));
          }
        }
        var _ = in.readAllBytes();
      } catch (IOException _) {
        // The driver has left, or the gateway restarts.
      }
    }
  }

  @Test
  void theAgentLearnsOfTheLeaseAndAFenceCutsALoginShort() throws Exception {
    ExternalDriver driver = driver(LONG.multipliedBy(10));
    CompletableFuture<LoginResult.Kind> login = CompletableFuture.supplyAsync(() -> logIn(driver));
    Waits.await().until(() -> requests.contains("hold 6000"));

    driver.fence(Duration.ofSeconds(3));

    assertThat(login).succeedsWithin(LONG).isEqualTo(LoginResult.Kind.NO_ANSWER);
    assertThat(requests).contains("stop 2500");
    assertThat(driver.probe().harmless()).isTrue();
  }

  @Test
  void theHoldGoesOnDuringALogout() throws Exception {
    ExternalDriver driver = driver(LONG);
    stopsEnd = new CompletableFuture<>();
    FutureTask<@Nullable Void> logout =
        new FutureTask<>(() -> {
          driver.logout(LONG);
          return null;
        });
    var _ = Thread.ofVirtual().start(logout);

    Waits.await().until(() -> Collections.frequency(requests, "hold 6000") > 1);
    assertThat(logout).isNotDone();
    stopsEnd.complete(true);
    assertThat(logout).succeedsWithin(LONG);
  }

  /** At the usual interval, the agent would stop the gateway before it hears of a late renewal. */
  @Test
  void aHoldThatIsAboutToRunOutIsRepeatedOften() throws Exception {
    leaseLeft = () -> Duration.ofMillis(3100);
    ExternalDriver driver = driver(LONG.multipliedBy(10));
    CompletableFuture<LoginResult.Kind> login = CompletableFuture.supplyAsync(() -> logIn(driver));
    Waits.await().until(() -> Collections.frequency(requests, "hold 100") >= 50);

    leaseLeft = () -> Duration.ofSeconds(9);
    Waits.await().until(() -> requests.contains("hold 6000"));

    driver.fence(Duration.ofSeconds(3));
    assertThat(login).succeedsWithin(LONG);
  }

  @Test
  void aHoldIsRepeatedOnlyIfTheLeaseHasChangedOrItArrivedLate() throws Exception {
    leaseLeft = Countdown.of(Duration.ofMinutes(20))::left;
    ExternalDriver driver = driver(LONG);
    try (ServerSocket port = new ServerSocket(api, 1, InetAddress.getLoopbackAddress())) {
      var _ = Thread.ofVirtual().start(() -> nameAccounts(port));
      assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.SUBMITTED);
      awaitLeaseReadings(3);
      long sent = holds();
      assertThat(sent).isPositive();
      awaitLeaseReadings(2);
      assertThat(holds()).isEqualTo(sent);

      leaseLeft = Countdown.of(Duration.ofMinutes(30))::left;
      Waits.await().until(() -> holds() == sent + 1);

      holdsEnd = new CompletableFuture<>();
      leaseLeft = Countdown.of(Duration.ofSeconds(30))::left;
      Waits.await().until(() -> holds() == sent + 2);
      Countdown late = Countdown.of(Duration.ofMillis(500));
      Waits.await().until(late::isOver);
      holdsEnd.complete(true);
      Waits.await().until(() -> holds() > sent + 2);

      leaseLeft = () -> Duration.ZERO;
      Waits.await().until(() -> requests.contains("hold 1"));
    }
  }

  private void awaitLeaseReadings(int more) {
    int goal = leaseReadings.get() + more;
    Waits.await().until(() -> leaseReadings.get() >= goal);
  }

  private long holds() {
    return requests.stream().filter(request -> request.startsWith("hold ")).count();
  }

  @Test
  void theNextHoldIsDueLongBeforeTheLastRunsOut() {
    assertThat(ExternalDriver.pauseAfter(Duration.ofSeconds(6))).hasMillis(500);
    assertThat(ExternalDriver.pauseAfter(Duration.ofMillis(100))).hasMillis(25);
    assertThat(ExternalDriver.pauseAfter(Duration.ofMillis(20))).hasMillis(10);
    assertThat(ExternalDriver.pauseAfter(Duration.ZERO)).hasMillis(500);
  }

  @Test
  void anInstallationThatNeverEndsCostsNoAttempt() throws Exception {
    install = Duration.ofMillis(500);
    started = "running [Preparing]";
    LoginResult result = driver(LONG).login(new LoginPermit("attempt", new Epoch(7), false), this);

    assertThat(result.kind()).isEqualTo(LoginResult.Kind.LOCAL_FAILURE);
    assertThat(result.detail()).contains("external.install-timeout", "`docker logs gw`");
    assertThat(look).isEqualTo("stopped");
  }

  @Test
  void theLimitOfALoginBeginsWhenIbGatewayRuns() throws Exception {
    started = "running [Preparing]";
    ExternalDriver driver = driver(Duration.ofMillis(1));
    CompletableFuture<LoginResult> login =
        CompletableFuture.supplyAsync(
            () -> driver.login(new LoginPermit("attempt", new Epoch(7), false), this));
    Waits.await().until(() -> Collections.frequency(requests, "look") > 3);
    look = "running";

    assertThat(login.get().kind()).isEqualTo(LoginResult.Kind.NO_ANSWER);
    assertThat(login.get().detail()).contains("timings.login-timeout", "`docker logs gw`");
  }

  @Test
  void aFailedStartIsFreeOnlyByItsCode() throws Exception {
    ExternalDriver driver = driver(LONG);
    started = "failed in other words [NotStarted]";
    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.LOCAL_FAILURE);
    started = "failed gw has ended";
    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.NO_ANSWER);
  }

  @Test
  void aProbeReportsWhatTheOwnerHasDoneWithCompose() throws Exception {
    ExternalDriver driver = driver(LONG);
    started = "failed gw has ended at once with status 1 [NotStarted] [Compose busy 7 0]";
    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.LOCAL_FAILURE);
    assertThat(driver.probe().byOwner()).isEmpty();

    look = "stopped [Compose down 7 1798761600]";
    assertThat(driver.probe().process()).isEqualTo(ProcessState.STOPPED);
    assertThat(driver.probe().byOwner())
        .contains(
            new ComposeAct(
                ComposeAct.Kind.DOWN, new Epoch(7), Instant.ofEpochSecond(1_798_761_600)));
  }

  /** Its API is silent from the moment when the agent first answers so, for longer than a close. */
  private ExternalDriver fallsSilent(String answer) throws IOException {
    closingMax = Duration.ofMillis(200);
    usualRestart = closingMax;
    unattended = false;
    ExternalDriver driver = driver(LONG);
    try (ServerSocket port = new ServerSocket(api, 1, InetAddress.getLoopbackAddress())) {
      var _ = Thread.ofVirtual().start(() -> nameAccounts(port));
      assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.SUBMITTED);
    }
    look = answer;
    Waits.await().until(() -> driver.probe().tap() == Tap.POSSIBLE);
    return driver;
  }

  @Test
  void aSlowStopByTheOwnerIsNoFailedLogin() throws Exception {
    ExternalDriver driver = fallsSilent("running [Compose busy 7 0]");
    look = "failed gw has ended [Compose restarted 7 99]";

    assertThat(driver.probe().detail()).isEqualTo(RestartDetail.BY_OWNER);
    assertThat(driver.probe().byOwner()).map(ComposeAct::kind).contains(ComposeAct.Kind.RESTARTED);
  }

  @Test
  void theRestartOfAHungGatewayIsReportedOnceItsLoginsAreCharged() throws Exception {
    ExternalDriver driver = fallsSilent("running [Compose up 0 50]");
    look = "failed gw has ended [Compose restarted 7 99]";
    assertThat(driver.probe().byOwner()).isEmpty();
    var _ = driver.start();
    look = "stopped [Compose restarted 7 99]";
    assertThat(driver.probe().byOwner()).isEmpty();

    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.NO_ANSWER);
    assertThat(requests).containsOnlyOnce("start 7 clean");
    assertThat(driver.probe().byOwner()).map(ComposeAct::kind).contains(ComposeAct.Kind.RESTARTED);
  }

  @Test
  void nothingStartsBeforeTheOwnersGatewayHasEnded() throws Exception {
    Files.createFile(folder.resolve("unadopted"));
    ExternalDriver driver = driver(Duration.ofMillis(1));
    assertThat(requests).as("while IBKR is away").doesNotContain("adopt");
    ready = "error: it has not ended";
    assertThat(logIn(driver)).isEqualTo(LoginResult.Kind.LOCAL_FAILURE);
    assertThat(requests).contains("adopt").doesNotContain("start 7 clean");
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel connection = socket.accept();
        var _ = Thread.ofVirtual().start(() -> serve(connection));
      }
    } catch (IOException _) {
      // The test is over.
    }
  }

  private void serve(SocketChannel connection) {
    try (BufferedReader lines = new BufferedReader(Channels.newReader(connection, UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        requests.add(line);
        if (line.startsWith("stop ")) {
          var _ = stopsEnd.join();
        } else if (line.startsWith("hold ")) {
          var _ = holdsEnd.join();
        }
        if (line.matches("(start|stop) .*")) {
          look = line.startsWith("start") ? started : "stopped";
        }
        String answer =
            switch (line) {
              case "look" -> look;
              case "ready", "adopt" -> ready;
              case "log" -> "ok docker logs gw";
              case "project" -> "ok gateway-files/x=2e";
              default -> "ok";
            };
        connection.write(UTF_8.encode(answer + "\n"));
      }
    } catch (IOException _) {
      // The driver was closed.
    }
  }

  @Override
  public Secret requestCode(Duration timeout) {
    throw new AssertionError("the tool has its own second factor");
  }

  @Override
  public void checkEntitled() throws LoginAbandoned {
    if (!entitled) {
      throw new LoginAbandoned("this node no longer leads");
    }
  }

  @Override
  public void progress(String sentence) {}
}
