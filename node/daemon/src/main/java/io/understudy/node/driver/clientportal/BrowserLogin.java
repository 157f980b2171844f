package io.understudy.node.driver.clientportal;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.driver.clientportal.ClientPortalHost.Running;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Engine;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one login: reads the credentials, takes the waiting browser or starts one, runs the
 * procedure, and always ends the browser.
 *
 * <p>{@link #run} is called by one thread at a time, {@link #cutShort} by any.
 */
final class BrowserLogin implements AutoCloseable {
  private static final Duration EXTRA_DELAY_MAX = Duration.ofSeconds(10);

  private final ClientPortalSettings settings;
  private final RunDirectory directory;
  private final InstantSource clock;
  private final BrokerClock brokerClock;
  private final Turns turns;
  private final ReadyBrowser ready;
  private final AtomicBoolean prepared = new AtomicBoolean();
  private final AtomicReference<@Nullable LoginWindow> open = new AtomicReference<>();

  /** Whether the last start of a browser succeeded, and came after that of the program. */
  private final AtomicBoolean starts = new AtomicBoolean();

  /** How often in a row the page has refused the credentials. */
  private int refusals;

  BrowserLogin(
      ClientPortalSettings settings,
      RunDirectory directory,
      InstantSource clock,
      BrokerClock brokerClock,
      Turns turns) {
    this.settings = settings;
    this.directory = directory;
    this.clock = clock;
    this.brokerClock = brokerClock;
    this.turns = turns;
    this.ready = new ReadyBrowser(settings, directory, clock, brokerClock, turns, starts);
  }

  /**
   * @param onSubmit called immediately before credentials leave this machine
   */
  LoginResult run(
      Running gateway, LoginConversation conversation, AbortSignal.Work work, Runnable onSubmit) {
    try (Turns.Turn _ = turns.toLogIn(work, settings.timings().login());
        Secret username = requireNotBlank(settings.username().read(), "username");
        Secret password = requireNotBlank(settings.password().read(), "password")) {
      LoginWindow window = window(gateway, conversation, work);
      open.set(window);
      window.camera().beginUse();
      try {
        if (work.isAborted()) {
          return LoginResult.of(LoginResult.Kind.ABANDONED, "The login was cut short by a fence");
        }
        LoginContext run =
            new LoginContext(
                settings,
                window,
                conversation,
                work,
                clock,
                new DiagnosisBundle(directory.diagnosis()),
                new TypedCredentials(username, password));
        LoginResult result = new LoginFlow(run, window.loader(), preSubmit(), onSubmit).run();
        note(result);
        if (run.isSubmitted()) {
          // The gateway program's own requests follow now.
          gateway.calls().countSubmission();
        }
        return result;
      } finally {
        open.set(null);
        window.camera().endUse();
        window.browser().close();
      }
    } catch (DriverException e) {
      return LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, String.valueOf(e.getMessage()));
    }
  }

  /** IBKR's page refuses even correct credentials if they come too early: wait longer each time. */
  private Duration preSubmit() {
    Duration usual = settings.timings().preSubmit();
    Duration more = usual.multipliedBy(refusals);
    return usual.plus(more.compareTo(EXTRA_DELAY_MAX) < 0 ? more : EXTRA_DELAY_MAX);
  }

  private void note(LoginResult result) {
    if (result.kind() == LoginResult.Kind.CREDENTIALS_REFUSED) {
      refusals++;
    } else if (result.kind() == LoginResult.Kind.SUBMITTED) {
      refusals = 0;
    }
  }

  private LoginWindow window(Running gateway, LoginConversation conversation, AbortSignal.Work work)
      throws DriverException {
    Optional<LoginWindow> kept = ready.take(gateway, work, settings.timings().page());
    if (kept.isPresent()) {
      return kept.get();
    }
    conversation.progress("Starting the browser");
    return LoginWindow.start(settings, gateway, directory, directory.browser(), clock, brokerClock);
  }

  /**
   * Prepares a browser for the next login, where configured; returns at once.
   *
   * @param work no browser is started once this is cut
   */
  void keepReady(Running gateway, AbortSignal.Work work) {
    ready.keep(gateway, work);
  }

  /** Returns when that browser is ready or has failed, and at once if there is none. */
  void awaitReady(AbortSignal.Work work) {
    ready.awaitPage(work, settings.timings().page().plus(settings.timings().preSubmit()));
  }

  /** Prepares for a login without opening any page of the gateway; returns at once. */
  void prepare() {
    starts.set(false);
    if (settings.browser().engine() == Engine.HTMLUNIT && prepared.compareAndSet(false, true)) {
      var _ = Thread.ofPlatform().daemon().name("browser-prepare").start(HtmlUnitBrowser::practise);
    }
  }

  /** HtmlUnit is a part of the daemon. */
  boolean needsTrial() {
    return settings.browser().engine() == Engine.CHROMIUM && !starts.get();
  }

  /** Starts a browser and ends it, unless the one that waits starts first. Never during a login. */
  void tryBrowser(GatewayCertificate certificate, AbortSignal.Work work) throws DriverException {
    try (Turns.Turn _ = turns.toStartReadyBrowser(work::isAborted, settings.timings().start())) {
      if (needsTrial()) {
        LoginBrowser.start(settings, certificate, directory.base(), directory.browser()).close();
        starts.set(true);
      }
    }
  }

  /** Ends the browser of the present login, and the one that waits for the next. */
  void cutShort() {
    ready.end();
    LoginWindow window = open.get();
    if (window != null) {
      window.browser().cutShort();
    }
  }

  /** The page of the present login, or the one that waits for the next. */
  byte[] picture() throws DriverException {
    Optional<LoginWindow> window = Optional.ofNullable(open.get()).or(ready::window);
    if (window.isEmpty()) {
      throw DriverException.transientError(
          "No login page is open on this node: there is one only during a login, and while a"
              + " browser waits for the next one");
    }
    try (Secret username = requireNotBlank(settings.username().read(), "username")) {
      return window.get().camera().picture(username.reveal());
    }
  }

  /** Ends all browsers, and waits until the one for the next login has ended. */
  @Override
  public void close() {
    cutShort();
    ready.close();
  }

  private static Secret requireNotBlank(Secret secret, String what) throws DriverException {
    if (secret.isBlank()) {
      throw DriverException.permanentError("The " + what + " file of the gateway is empty");
    }
    return secret;
  }
}
