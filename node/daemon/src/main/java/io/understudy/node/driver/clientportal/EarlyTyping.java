package io.understudy.node.driver.clientportal;

import com.google.common.base.CharMatcher;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.PageElement;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Fills in the form that waits for the next login, so that the pause between typing and submitting
 * is over before a takeover. Submits nothing, not even the first of two steps.
 */
final class EarlyTyping {
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** The browser's driver presses these as keys, and Enter would submit the form. */
  private static final CharMatcher KEYS =
      CharMatcher.javaIsoControl().or(CharMatcher.inRange('\uE000', '\uF8FF'));

  private EarlyTyping() {}

  /**
   * Tries once. The login does what is left undone, and reports what is wrong.
   *
   * @return whether the form is filled in
   */
  static boolean fillIn(ClientPortalSettings settings, LoginPage page, BooleanSupplier isAborted) {
    if (!awaitPassword(page, isAborted)) {
      return false;
    }
    page.dismissCookieBanner();
    boolean paper = settings.mode() == Mode.PAPER;
    if (page.paperChosen().orElse(false) != paper && !page.choosePaper(paper)) {
      return false;
    }
    try (Secret username = settings.username().read();
        Secret password = settings.password().read()) {
      return type(page, new TypedCredentials(username, password));
    } catch (DriverException _) {
      return false;
    }
  }

  private static boolean awaitPassword(LoginPage page, BooleanSupplier isAborted) {
    Countdown deadline = Countdown.of(CredentialsForm.PASSWORD_LATE);
    while (!page.shows(PageElement.PASSWORD)) {
      if (deadline.isOver() || isAborted.getAsBoolean() || !deadline.pause(PAUSE)) {
        return false;
      }
    }
    return true;
  }

  private static boolean type(LoginPage page, TypedCredentials typed) {
    if (KEYS.matchesAnyOf(typed.username())
        || KEYS.matchesAnyOf(typed.password())
        || !page.type(PageElement.USERNAME, typed.username())
        || !page.type(PageElement.PASSWORD, typed.password())) {
      return false;
    }
    page.leave(PageElement.PASSWORD);
    return true;
  }
}
