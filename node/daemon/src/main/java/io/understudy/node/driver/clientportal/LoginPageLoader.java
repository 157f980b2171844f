package io.understudy.node.driver.clientportal;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.driver.clientportal.ClientPortalHost.Running;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Timings;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.settings.gateway.PageElement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.openqa.selenium.WebDriverException;

/**
 * Opens the login page and waits until its form can be filled in, or says why it cannot. Types
 * nothing. One thread at a time.
 */
final class LoginPageLoader {
  /** How long an open page is used; how long IBKR accepts it is not known. */
  static final Duration PAGE_KEPT = Duration.ofMinutes(5);

  private static final Duration PAUSE = Duration.ofMillis(50);

  /** An error page shows its text at once, and no form follows. */
  private static final Duration ERROR_PAGE_MAX = Duration.ofSeconds(2);

  /** An open page that is being renewed may be a little older than it is kept. */
  private static final Duration PAGE_AGE_MAX = PAGE_KEPT.plusMinutes(1);

  /** More than a synchronised clock is adjusted in that time. */
  private static final Duration CLOCK_STEP = Duration.ofSeconds(2);

  static final String PATH = "/sso/Login?forwardTo=22&RL=1&ip2loc=on";

  private final ClientPortalSettings settings;
  private final Timings timings;
  private final Running gateway;
  private final LoginPage page;
  private final InstantSource clock;
  private final BrokerClock brokerClock;
  private Optional<Opened> opened = Optional.empty();
  private Optional<Long> filledInAt = Optional.empty();

  /** When our clock was last compared with IBKR's for this form, by both of our clocks. */
  private record Opened(Instant wall, long nanos) {}

  LoginPageLoader(
      ClientPortalSettings settings,
      Running gateway,
      LoginPage page,
      InstantSource clock,
      BrokerClock brokerClock) {
    this.settings = settings;
    this.timings = settings.timings();
    this.gateway = gateway;
    this.page = page;
    this.clock = clock;
    this.brokerClock = brokerClock;
  }

  /** Uses the form that was opened before if it is still valid, or opens the page again. */
  Optional<LoginResult> enter(AbortSignal.Work work) {
    boolean isFresh =
        opened
            .filter(form ->
                isFresh(
                    Duration.ofNanos(System.nanoTime() - form.nanos()),
                    Duration.between(form.wall(), clock.instant())))
            .isPresent();
    return isFresh && showsForm() ? Optional.empty() : open(work);
  }

  private boolean showsForm() {
    return filledInAt.isPresent()
        ? page.shows(PageElement.USERNAME)
        : page.holds(PageElement.USERNAME, "");
  }

  /** The open form has just been filled in. */
  void noteFilledIn() {
    filledInAt = Optional.of(System.nanoTime());
  }

  /** How long ago the open form was filled in; empty if it was not. */
  Optional<Duration> filledInFor() {
    return filledInAt.map(nanos -> Duration.ofNanos(System.nanoTime() - nanos));
  }

  /**
   * Whether an open page may still be used. It may not after the machine has slept or its clock was
   * set, which only the wall clock shows: opening the page again compares that clock with IBKR's.
   */
  static boolean isFresh(Duration age, Duration ageByWallClock) {
    return age.compareTo(PAGE_AGE_MAX) < 0
        && ageByWallClock.minus(age).abs().compareTo(CLOCK_STEP) < 0;
  }

  /**
   * Opens the page again.
   *
   * @return empty when its form is there; SUBMITTED when the page says that a user is logged in
   */
  Optional<LoginResult> open(AbortSignal.Work work) {
    // Asked first, because the browser must fetch the page last. This call gives IBKR's clock and
    // the status code, which a browser does not show.
    opened = Optional.empty();
    filledInAt = Optional.empty();
    long nanos = System.nanoTime();
    Instant before = clock.instant();
    Reply reply = gateway.calls().get(PATH, timings.call());
    Optional<LoginResult> clockIsWrong = brokerClock.note(reply, before).flatMap(this::judgeClock);
    if (clockIsWrong.isPresent()) {
      return clockIsWrong;
    }
    Optional<Reply.Failed> refusal = gateway.calls().awaitTurn(PATH, work::isAborted);
    if (refusal.isPresent()) {
      return Optional.of(notAsked(refusal.get()));
    }
    try {
      page.open("https://localhost:" + settings.port() + PATH);
    } catch (WebDriverException e) {
      if (work.isAborted()) {
        throw e;
      }
      return Optional.of(notLoaded("no answer within " + timings.page().toSeconds() + " s"));
    }
    Optional<LoginResult> closed =
        awaitForm(work, reply instanceof Reply.Answered answered ? answered.status() : 0);
    if (closed.isEmpty()) {
      opened = Optional.of(new Opened(before, nanos));
    }
    return closed;
  }

  private Optional<LoginResult> judgeClock(Duration offset) {
    return settings.secondFactor() == SecondFactorKind.TOTP
        ? BrokerClock.objection(offset, settings.clockSkewMax())
        : Optional.empty();
  }

  private Optional<LoginResult> awaitForm(AbortSignal.Work work, int status) {
    Duration timeLimit = timings.page();
    Countdown deadline =
        Countdown.of(
            status >= 400 && ERROR_PAGE_MAX.compareTo(timeLimit) < 0 ? ERROR_PAGE_MAX : timeLimit);
    while (!page.shows(PageElement.USERNAME)) {
      if (page.saysSuccess()) {
        return Optional.of(LoginResult.of(Kind.SUBMITTED, "The page reported success immediately"));
      }
      if (deadline.isOver()) {
        return Optional.of(formMissing(status));
      }
      if (work.isAborted() || !deadline.pause(PAUSE)) {
        return Optional.of(
            LoginResult.of(
                Kind.ABANDONED, "The login was cut short before anything was submitted"));
      }
    }
    return Optional.empty();
  }

  private LoginResult formMissing(int status) {
    String text = page.text();
    if (PageText.saysTooMany(text)) {
      gateway.calls().tooMany();
      return LoginResult.of(
          Kind.SHUT_OUT, "IBKR received too many requests from this machine's address (429)");
    }
    boolean denied = text.contains("Access Denied");
    if (status == 403 || (denied && status != 404)) {
      return LoginResult.of(
          Kind.ADDRESS_REFUSED,
          "IBKR refuses this machine's address (403): log in on another node, or give this one"
              + " another address");
    }
    if (denied) {
      return LoginResult.of(
              Kind.PAGE_NOT_LOADED,
              "The gateway program refused the browser's address (ips.allow in its conf.yaml)")
          .causedBy(LoginCause.NODE);
    }
    // An error page may have a search field, and a changed login page a notice about maintenance.
    boolean away =
        status >= 500
            || (text.isBlank() && !page.hasVisibleInput())
            || (PageText.saysAway(text) && !page.shows(PageElement.PASSWORD));
    if (away || (status != 200 && !page.hasVisibleInput())) {
      return text.isBlank() ? notLoaded("it is empty") : errorPage(status, text);
    }
    return unrecognised("no user name field; it says: " + PageText.quote(text));
  }

  /** The browser has error pages of its own, and then no answer has come through the gateway. */
  private static LoginResult errorPage(int status, String text) {
    String quote = " (" + PageText.quote(text) + ")";
    return status >= 500 || (status == 200 && !PageText.isBrowsersError(text))
        ? notLoaded("IBKR is unavailable" + quote).causedBy(LoginCause.IBKR)
        : notLoaded("an error page came instead" + quote);
  }

  private static LoginResult notAsked(Reply.Failed refusal) {
    return refusal.kind() == Reply.Failure.SHUT_OUT
        ? LoginResult.of(Kind.SHUT_OUT, refusal.sentence())
        : notLoaded(refusal.sentence());
  }

  private static LoginResult notLoaded(String why) {
    return LoginResult.of(
        Kind.PAGE_NOT_LOADED, "The login page could not be loaded through the gateway: " + why);
  }

  static LoginResult unrecognised(String what) {
    return LoginResult.of(
        Kind.PAGE_UNRECOGNISED,
        "The login page is not the expected one ("
            + what
            + "): if it stays so, correct client-portal.selectors");
  }
}
