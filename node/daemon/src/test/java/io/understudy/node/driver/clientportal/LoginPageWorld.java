package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.PlayedConversation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/** A simulated IBKR, its gateway program running, and logins at the page that the program shows. */
final class LoginPageWorld implements AutoCloseable {
  /** Several logins run at once, and browsers are slow then. */
  private static final Duration ANSWER = Duration.ofSeconds(25);

  private final PlayedIbkr ibkr;
  private final ClientPortalHost host;
  private final ClientPortalHost.Running gateway;
  private final AbortSignal aborts = new AbortSignal();
  private final AtomicBoolean submitted = new AtomicBoolean();

  private LoginPageWorld(PlayedIbkr ibkr) throws DriverException {
    this.ibkr = ibkr;
    host = new ClientPortalHost(ibkr.settings(), new RunDirectory(ibkr.settings()), ibkr.limits());
    gateway = host.start(aborts.begin());
  }

  static LoginPageWorld open(Path folder) throws IOException, DriverException {
    PlayedIbkr ibkr = PlayedIbkr.open(folder);
    try {
      return new LoginPageWorld(ibkr);
    } catch (DriverException e) {
      ibkr.close();
      throw e;
    }
  }

  PlayedIbkr ibkr() {
    return ibkr;
  }

  /** Makes the login page differ; several variants add up. */
  void variant(String name) throws IOException, InterruptedException {
    ibkr.fault("{\"kind\": \"page\", \"variant\": \"" + name + "\"}");
  }

  LoginResult login(UnaryOperator<SettingsBuilder> change, PlayedConversation conversation) {
    return login(change, Clock.systemUTC(), conversation);
  }

  LoginResult login(
      UnaryOperator<SettingsBuilder> change, InstantSource clock, PlayedConversation conversation) {
    SettingsBuilder patient = ibkr.settingsBuilder().timings(preSubmit(Duration.ZERO));
    return login(runner(change.apply(patient).build(), clock), conversation);
  }

  LoginResult login(BrowserLogin runner, PlayedConversation conversation) {
    return runner.run(gateway, conversation, aborts.begin(), () -> submitted.set(true));
  }

  static BrowserLogin runner(ClientPortalSettings settings) {
    return runner(settings, Clock.systemUTC());
  }

  private static BrowserLogin runner(ClientPortalSettings settings, InstantSource clock) {
    return new BrowserLogin(
        settings, new RunDirectory(settings), clock, new BrokerClock(clock), new Turns());
  }

  /** Whether the driver reported a submission. */
  boolean submitted() {
    return submitted.get();
  }

  /** How many submissions of credentials IBKR saw. */
  int submissions() {
    return ibkr.report().path("submissions").asInt();
  }

  /** How many submissions of one-time codes IBKR saw. */
  int codes() {
    return ibkr.report().path("codeSubmissions").asInt();
  }

  /** The directory of files that the result names. */
  Path bundleOf(LoginResult result) throws IOException {
    Optional<Path> bundle =
        result
            .detail()
            .lines()
            .findFirst()
            .map(line -> line.substring(line.lastIndexOf('/') + 1))
            .map(name -> new RunDirectory(ibkr.settings()).diagnosis().resolve(name));
    assertThat(bundle).hasValueSatisfying(path -> assertThat(path).isDirectory());
    return bundle.orElseThrow(IOException::new);
  }

  static ClientPortalSettings.Timings preSubmit(Duration value) {
    return timings(PlayedIbkr.quick().page(), value, PlayedIbkr.quick().push());
  }

  static ClientPortalSettings.Timings patientPage() {
    return timings(Duration.ofSeconds(45), Duration.ZERO, PlayedIbkr.quick().push());
  }

  static ClientPortalSettings.Timings shortPage() {
    return timings(Duration.ofSeconds(2), Duration.ZERO, PlayedIbkr.quick().push());
  }

  static ClientPortalSettings.Timings longPush() {
    return timings(PlayedIbkr.quick().page(), Duration.ZERO, Duration.ofSeconds(20));
  }

  /** For logins that nothing conclusive follows. */
  static ClientPortalSettings.Timings shortAnswer() {
    return timings(
        PlayedIbkr.quick().page(), Duration.ZERO, PlayedIbkr.quick().push(), Duration.ofSeconds(4));
  }

  private static ClientPortalSettings.Timings timings(
      Duration page, Duration preSubmit, Duration push) {
    return timings(page, preSubmit, push, ANSWER);
  }

  private static ClientPortalSettings.Timings timings(
      Duration page, Duration preSubmit, Duration push, Duration answer) {
    ClientPortalSettings.Timings quick = PlayedIbkr.quick();
    return new ClientPortalSettings.Timings(
        quick.start(),
        quick.localCall(),
        quick.call(),
        quick.tickleEvery(),
        quick.validateEvery(),
        quick.ordersPause(),
        quick.logoutCall(),
        quick.terminateGrace(),
        quick.reopen(),
        page,
        preSubmit,
        answer,
        quick.code(),
        push,
        quick.login());
  }

  @Override
  public void close() throws IOException, DriverException {
    try {
      host.end(Countdown.of(Duration.ofSeconds(5)));
    } finally {
      ibkr.close();
    }
  }
}
