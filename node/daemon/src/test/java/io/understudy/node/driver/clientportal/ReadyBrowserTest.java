package io.understudy.node.driver.clientportal;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.collect.ImmutableList;
import io.understudy.node.config.Browser;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.PlayedConversation;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.KeepReady;
import io.understudy.testing.LongTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A standby's browser waits on the login page for the next login. */
@Timeout(180)
@LongTier
final class ReadyBrowserTest {
  private static final Duration END = Duration.ofSeconds(8);
  private static final Browser KEPT =
      new Browser(
          PlayedIbkr.CHROMIUM.engine(),
          PlayedIbkr.CHROMIUM.binary(),
          PlayedIbkr.CHROMIUM.driver(),
          KeepReady.ALWAYS);

  private static final String TYPING = "Filling in the form";
  private static final Duration CLOCK_STEP = Duration.ofMinutes(2);

  /** So often our clock is read to compare it. */
  private static final int COMPARISON = 2;

  @TempDir private Path folder;
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger(ReadyBrowser.class);

  @BeforeEach
  void listen() {
    LoginTest.assumeInstalled(KEPT);
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
  }

  @AfterEach
  void listenNoMore() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  @Test
  void loginUsesTheBrowserThatWaits() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver =
            ibkr.driver(change ->
                change.browser(KEPT).timings(LoginPageWorld.preSubmit(Duration.ofSeconds(5))))) {
      ibkr.fault("{\"kind\": \"page\", \"variant\": \"submit-too-early\"}");
      ibkr.fault("{\"kind\": \"page\", \"variant\": \"late-password\"}");
      // The login comes before the start has waited out the pause.
      Thread.startVirtualThread(new FutureTask<>(driver::start));
      awaitReady(1);
      assertThat(ibkr.report().path("submissions").asInt()).isZero();
      PlayedConversation conversation = new PlayedConversation(ibkr.freshCode());

      LoginResult result = driver.login(LoginTest.PERMIT, conversation);

      assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
      assertThat(conversation.sentences()).doesNotContain("Starting the browser", TYPING);
      assertThat(ibkr.report().path("violations").asInt()).isZero();
      assertThat(browsers()).as("a leader keeps none").isEmpty();
      assertThat(Files.exists(profile(ibkr))).isFalse();
      driver.fence(END);
    }
  }

  /** A line end or Selenium's Enter key within the password would submit the form. */
  @ParameterizedTest
  @ValueSource(strings = {"the former password", "two\nlines\uE007"})
  void standbySubmitsNothingAndTheLoginTypesThePasswordThatIsStoredByThen(String former)
      throws Exception {
    AtomicReference<String> password = new AtomicReference<>(former);
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver =
            ibkr.driver(change ->
                change
                    .browser(KEPT)
                    .secondFactor(SecondFactorKind.NONE)
                    .password(() -> Secret.of(password.get())))) {
      ibkr.user("{\"secondFactor\": {\"kind\": \"none\"}}");
      var _ = driver.start();
      awaitReady(1);
      password.set(PlayedIbkr.PASSWORD);
      PlayedConversation conversation = new PlayedConversation();

      LoginResult result = driver.login(LoginTest.PERMIT, conversation);

      assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
      assertThat(conversation.sentences()).contains(TYPING).doesNotContain("Starting the browser");
      assertThat(ibkr.report().path("submissions").asInt()).isEqualTo(1);
      driver.fence(END);
    }
  }

  @Test
  void loginStartsABrowserWhereTheOneThatWaitedDied() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver = ibkr.driver(change -> change.browser(KEPT))) {
      var _ = driver.start();
      awaitReady(1);
      browsers().forEach(ProcessHandle::destroyForcibly);
      await().until(() -> browsers().isEmpty());
      PlayedConversation conversation = new PlayedConversation(ibkr.freshCode());

      LoginResult result = driver.login(LoginTest.PERMIT, conversation);

      assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
      assertThat(conversation.sentences()).contains("Starting the browser");
      driver.fence(END);
    }
  }

  @Test
  void browserWaitsAgainAfterAFaultOfIbkr() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver = ibkr.driver(change -> change.browser(KEPT))) {
      var _ = driver.start();
      awaitReady(1);
      ibkr.fault("{\"kind\": \"outage\", \"unseen\": true}");
      assertThat(driver.login(LoginTest.PERMIT, new PlayedConversation()).kind())
          .isEqualTo(Kind.SERVER_FAULT);

      var _ = driver.start();
      awaitReady(2);
      ibkr.noFaults();
      PlayedConversation conversation = new PlayedConversation(ibkr.freshCode());
      LoginResult result = driver.login(LoginTest.PERMIT, conversation);

      assertThat(result.kind()).as(result.detail()).isEqualTo(Kind.SUBMITTED);
      assertThat(conversation.sentences()).doesNotContain("Starting the browser");
      driver.fence(END);
    }
  }

  @Test
  void startEndsWithAnOpenPageOnlyWhileNoLoginIsValid() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver =
            ibkr.driver(change -> change.browser(KEPT).timings(LoginPageWorld.patientPage()))) {
      var _ = driver.start();
      assertThat(pagesOpened()).isEqualTo(1);
      var _ = driver.login(LoginTest.PERMIT, new PlayedConversation(ibkr.freshCode()));
      await().until(() -> driver.probe().usable());

      var _ = driver.start();
      assertThat(browsers()).isEmpty();

      ibkr.fault("{\"kind\": \"outage\", \"unseen\": true}");
      await().until(() -> driver.probe().session() == SessionState.LOGGED_OUT);
      var _ = driver.start();
      assertThat(pagesOpened()).isEqualTo(2);
      driver.fence(END);
    }
  }

  @Test
  void fenceEndsTheBrowserThatWaits() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver = ibkr.driver(change -> change.browser(KEPT))) {
      var _ = driver.start();
      awaitReady(1);
      assertThat(profile(ibkr)).exists();

      driver.fence(END);

      await().until(() -> browsers().isEmpty() && !Files.exists(profile(ibkr)));
    }
  }

  @Test
  void gatewayProgramThatStartsAnewGetsABrowserInPlaceOfTheFormerOne() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder);
        ClientPortalDriver driver = ibkr.driver(change -> change.browser(KEPT))) {
      var _ = driver.start();
      awaitReady(1);
      ImmutableList<ProcessHandle> former = browsers();
      driver.kill();
      await().until(() -> driver.probe().process() == ProcessState.STOPPED);

      var _ = driver.start();

      awaitReady(2);
      assertThat(former).noneMatch(ReadyBrowserTest::runsBrowser);
      assertThat(browsers()).isNotEmpty();
      driver.fence(END);
    }
  }

  @Test
  void driverThatClosesLeavesNoBrowserThatIsJustStarting() throws Exception {
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder)) {
      try (ClientPortalDriver driver = ibkr.driver(change -> change.browser(KEPT))) {
        Thread.startVirtualThread(new FutureTask<>(driver::start));
        await().until(() -> !browsers().isEmpty());
      }

      assertThat(browsers()).isEmpty();
      assertThat(Files.exists(profile(ibkr))).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PT4M, PT4M, true",
    "PT7M, PT7M, false",
    "PT1M, PT61M, false",
    "PT1M, PT50S, false",
  })
  void pageIsOpenedAnewWhenItIsOldOrTheClockWasSet(
      Duration age, Duration ageByWallClock, boolean fresh) {
    assertThat(LoginPageLoader.isFresh(age, ageByWallClock)).isEqualTo(fresh);
  }

  @ParameterizedTest
  @CsvSource({
    "AUTO, 900, false, true",
    "AUTO, 700, false, false",
    "AUTO, 300, true, true",
    "AUTO, 200, true, false",
    "ALWAYS, 10, false, true",
    "NEVER, 9000, true, false"
  })
  void browserIsKeptWhereMemoryAllows(
      KeepReady wish, int availableMib, boolean running, boolean kept) throws Exception {
    Path meminfo =
        Files.writeString(
            folder.resolve("meminfo"),
            "MemTotal:  9999999 kB\nMemAvailable:  " + availableMib * 1024 + " kB\n");

    assertThat(FreeMemory.suffices(wish, running, meminfo)).isEqualTo(kept);
  }

  @Test
  void clockThatWasSetSinceItWasComparedWithIbkrsIsNoticed() throws Exception {
    AtomicInteger readings = new AtomicInteger();
    InstantSource clock =
        () ->
            Instant.now()
                .minus(readings.incrementAndGet() > COMPARISON ? CLOCK_STEP : Duration.ZERO);
    try (PlayedIbkr ibkr = PlayedIbkr.open(folder)) {
      ClientPortalSettings settings =
          ibkr.settingsBuilder().clockSkewMax(Duration.ofSeconds(10)).build();
      RunDirectory directory = new RunDirectory(settings);
      ClientPortalHost host = new ClientPortalHost(settings, directory, ibkr.limits());
      AbortSignal.Work work = new AbortSignal().begin();
      LoginWindow window =
          LoginWindow.start(
              settings,
              host.start(work),
              directory,
              directory.browser(),
              clock,
              new BrokerClock(clock));
      try {
        assertThat(window.loader().open(work)).isEmpty();
        assertThat(window.loader().enter(work))
            .hasValueSatisfying(result -> {
              assertThat(result.kind()).isEqualTo(Kind.ABANDONED);
              assertThat(result.detail()).contains("s behind IBKR's");
            });
      } finally {
        window.browser().close();
        host.end(Countdown.of(END));
      }
    }
  }

  private void awaitReady(int times) {
    await().until(() -> pagesOpened() == times);
  }

  private long pagesOpened() {
    return List.copyOf(log.list).stream()
        .filter(event -> event.getFormattedMessage().startsWith("Opened the login page"))
        .count();
  }

  private static Path profile(PlayedIbkr ibkr) {
    return ibkr.stateDirectory().resolve("client-portal/live/ready");
  }

  private static ImmutableList<ProcessHandle> browsers() {
    return ProcessHandle.current()
        .descendants()
        .filter(ReadyBrowserTest::runsBrowser)
        .collect(ImmutableList.toImmutableList());
  }

  /** A killed orphan counts as alive until init has collected it, but it has no program. */
  private static boolean runsBrowser(ProcessHandle process) {
    return process.info().command().filter(name -> name.contains("chrom")).isPresent();
  }
}
