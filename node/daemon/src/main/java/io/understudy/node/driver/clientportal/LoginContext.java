package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.driver.clientportal.ClientPortalHost.Running;
import io.understudy.node.driver.clientportal.LoginPage.PageState;
import io.understudy.node.driver.clientportal.LoginPage.Press;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Pace;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.driver.rest.SessionReading;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.spi.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.openqa.selenium.TimeoutException;
import org.openqa.selenium.WebDriverException;

/**
 * What the steps of one login share: its page, its limits, whether it may continue, and the wording
 * of its results. One thread.
 */
final class LoginContext {
  /** How long the page may take to re-render; an element missing for longer is gone. */
  static final Duration SETTLE = Duration.ofSeconds(3);

  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration STATUS_EVERY = Duration.ofSeconds(1);
  private static final Duration STATUS_MAX = Duration.ofMillis(1500);
  private static final Duration PRESS_AGAIN = Duration.ofMillis(200);
  private static final Duration PRESS_MAX = Duration.ofSeconds(5);
  private static final int FAILED_INSPECTIONS_MAX = 10;

  private final ClientPortalSettings settings;
  private final Running gateway;
  private final LoginBrowser browser;
  private final LoginPage page;
  private final Camera camera;
  private final LoginConversation conversation;
  private final AbortSignal.Work work;
  private final InstantSource clock;
  private final DiagnosisBundle diagnosis;
  private final TypedCredentials typed;
  private final Pace statusPace = new Pace(STATUS_EVERY);
  private final Countdown whole;

  private CompletableFuture<Boolean> asked = CompletableFuture.completedFuture(false);
  private boolean submitted;
  private int failedInspections;

  /** Texts that were visible before the submission, and so are not an answer to it. */
  private ImmutableList<String> notices = ImmutableList.of();

  LoginContext(
      ClientPortalSettings settings,
      LoginWindow window,
      LoginConversation conversation,
      AbortSignal.Work work,
      InstantSource clock,
      DiagnosisBundle diagnosis,
      TypedCredentials typed) {
    this.settings = settings;
    this.gateway = window.gateway();
    this.browser = window.browser();
    this.page = window.page();
    this.camera = window.camera();
    this.conversation = conversation;
    this.work = work;
    this.clock = clock;
    this.diagnosis = diagnosis;
    this.typed = typed;
    this.whole = Countdown.of(settings.timings().login());
  }

  ClientPortalSettings settings() {
    return settings;
  }

  LoginPage page() {
    return page;
  }

  LoginConversation conversation() {
    return conversation;
  }

  TypedCredentials typed() {
    return typed;
  }

  InstantSource clock() {
    return clock;
  }

  /** What is left of the whole login, at most {@code max}. */
  Duration left(Duration max) {
    return whole.left(max);
  }

  /** Opens the form; returns a result if it does not appear. */
  Optional<LoginResult> enter(LoginPageLoader loader) {
    return loader.enter(work);
  }

  boolean isAborted() {
    return work.isAborted();
  }

  boolean isSubmitted() {
    return submitted;
  }

  /**
   * Waits until the credentials may be submitted without too many requests at once.
   *
   * @return the reason if they must not be submitted
   */
  Optional<LoginResult> awaitTurn() {
    return gateway
        .calls()
        .awaitTurn(IbkrLimits.SUBMISSION, work::isAborted)
        .map(refusal ->
            LoginResult.of(
                refusal.kind() == Reply.Failure.SHUT_OUT ? Kind.SHUT_OUT : Kind.ABANDONED,
                "Nothing was submitted: " + refusal.sentence()));
  }

  /** A code cannot wait for its turn. */
  void countCode() {
    gateway.calls().countSubmission();
  }

  /** From now on the credentials may have left this machine. */
  void beginSubmission() {
    notices = page.errors();
    submitted = true;
  }

  /** The button could not be pressed, so nothing has left this machine. */
  void nothingWasSubmitted() {
    submitted = false;
  }

  /**
   * Inspects the page. While another page loads, it may be unreadable and then shows nothing.
   *
   * @param order the first of these that is visible is returned
   */
  LoginPage.View inspect(ImmutableList<PageState> order) {
    try {
      LoginPage.View view = page.inspect(order);
      failedInspections = 0;
      return new LoginPage.View(
          view.state(),
          view.errors().stream()
              .filter(text -> !notices.contains(text))
              .collect(ImmutableList.toImmutableList()));
    } catch (TimeoutException e) {
      throw e;
    } catch (WebDriverException e) {
      failedInspections++;
      if (work.isAborted() || failedInspections > FAILED_INSPECTIONS_MAX) {
        throw e;
      }
      return LoginPage.View.NOTHING;
    }
  }

  /** Repeats the condition until it holds, for a short time. */
  boolean within(Duration limit, BooleanSupplier done) throws LoginAbandoned {
    Countdown deadline = Countdown.of(limit);
    while (!done.getAsBoolean()) {
      if (deadline.isOver()) {
        return false;
      }
      pause(deadline);
    }
    return true;
  }

  /**
   * Presses a submit button, repeatedly while it is covered. Checks before each try that the login
   * is still permitted.
   */
  Press submit(Supplier<Press> pressing) throws LoginAbandoned {
    Countdown deadline = Countdown.of(PRESS_MAX);
    while (true) {
      conversation.checkEntitled();
      requireNotCancelled();
      Press pressed = pressing.get();
      if (pressed != Press.NOT_REACHED || deadline.isOver()) {
        return pressed;
      }
      page.dismissCookieBanner();
      pause(deadline, PRESS_AGAIN);
    }
  }

  void pause(Countdown deadline) throws LoginAbandoned {
    pause(deadline, PAUSE);
  }

  void pause(Countdown deadline, Duration length) throws LoginAbandoned {
    requireNotCancelled();
    if (whole.isOver()) {
      throw new LoginAbandoned(
          "The login took longer than "
              + settings.timings().login().toSeconds()
              + " s (timings.login-timeout)");
    }
    camera.endUse();
    try {
      if (!deadline.pause(length)) {
        throw new LoginAbandoned("The login was interrupted");
      }
    } finally {
      camera.beginUse();
    }
  }

  /** The same as the conversation's; meanwhile an operator may look at the page. */
  Secret requestCode(Duration timeout) throws LoginAbandoned {
    camera.endUse();
    try {
      return conversation.requestCode(timeout);
    } finally {
      camera.beginUse();
    }
  }

  private void requireNotCancelled() throws LoginAbandoned {
    if (work.isAborted()) {
      throw new LoginAbandoned("The login was cut short by a fence");
    }
  }

  /**
   * The gateway's last status, which outranks the page. It is read at most once a second by another
   * thread, since the call may have to wait for its turn.
   */
  boolean isAuthenticated() {
    if (!asked.isDone()) {
      return false;
    }
    boolean up = asked.join();
    if (!up && statusPace.isDue()) {
      asked = CompletableFuture.supplyAsync(this::sessionIsUp, Thread::startVirtualThread);
    }
    return up;
  }

  boolean sessionIsUp() {
    Reply reply = gateway.calls().post("/v1/api/iserver/auth/status", STATUS_MAX);
    return SessionReading.of(reply).state() == SessionState.ESTABLISHED;
  }

  static LoginResult success() {
    return LoginResult.of(Kind.SUBMITTED, "The login succeeded");
  }

  LoginResult unsupported(String factor) {
    return LoginResult.of(
        Kind.FACTOR_UNSUPPORTED,
        "The page asks for "
            + factor
            + ", and second factor '"
            + settings.secondFactor().name().toLowerCase(Locale.ROOT)
            + "' is configured: enrol the Mobile Authenticator App alone, or correct"
            + " second-factor");
  }

  LoginResult noAnswer() {
    if (sessionIsUp()) {
      return success();
    }
    return describe(
        LoginResult.of(
            Kind.NO_ANSWER,
            "Nothing conclusive followed the submission within "
                + settings.timings().answer().toSeconds()
                + " s"
                + lastWords()));
  }

  /** The page returned to its start after a submission. */
  LoginResult formReturned(String after) {
    if (sessionIsUp()) {
      return success();
    }
    return describe(
        LoginResult.of(
            Kind.FORM_RETURNED,
            "IBKR's empty login form came back after the "
                + after
                + ", without a reason: log in at IBKR's website and see whether it asks for"
                + " something"));
  }

  LoginResult unrecognised(String what) {
    return describe(LoginPageLoader.unrecognised(what));
  }

  /** Saves a diagnosis bundle of the page, and adds its path to the result. */
  LoginResult describe(LoginResult result) {
    Optional<Path> bundle = diagnosis.keep(browser, result.detail(), typed, clock.instant());
    return result.withDetail(
        result.detail() + bundle.map(path -> "; details are in " + path).orElse(""));
  }

  LoginResult abandoned(String why) {
    return submitted
        ? LoginResult.of(Kind.NO_ANSWER, why + " (after the credentials were submitted)")
        : LoginResult.of(Kind.ABANDONED, why);
  }

  private String lastWords() {
    return inspect(ImmutableList.of()).errors().stream()
        .findFirst()
        .map(text -> "; the page says: " + typed.quoted(text))
        .orElse("");
  }
}
