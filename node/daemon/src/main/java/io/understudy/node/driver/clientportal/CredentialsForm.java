package io.understudy.node.driver.clientportal;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.driver.clientportal.LoginPage.Press;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.PageElement;
import java.time.Duration;
import java.util.Optional;

/**
 * The form with user name, password and the choice between live and paper. A result means that
 * nothing was submitted.
 */
final class CredentialsForm {
  /** Without a password field for this long, the form has a second step. */
  static final Duration PASSWORD_LATE = Duration.ofSeconds(2);

  private static final Duration BANNER_EVERY = Duration.ofMillis(200);
  private static final int FILL_IN_MAX = 3;

  private final LoginContext run;
  private final LoginPage page;
  private final Duration preSubmit;

  /**
   * @param preSubmit how long the form is left alone before it is submitted
   */
  CredentialsForm(LoginContext run, Duration preSubmit) {
    this.run = run;
    this.page = run.page();
    this.preSubmit = preSubmit;
  }

  /**
   * Fills everything in, and waits until the page is ready to submit it.
   *
   * @param filledInFor how long ago a standby filled in this form; empty if it did not
   */
  Optional<LoginResult> fillIn(Optional<Duration> filledInFor) throws LoginAbandoned {
    if (filledInFor.isPresent() && standsAfter(preSubmit.minus(filledInFor.get()))) {
      return Optional.empty();
    }
    run.conversation().progress("Filling in the form");
    page.dismissCookieBanner();
    if (!run.within(PASSWORD_LATE, () -> page.shows(PageElement.PASSWORD))) {
      Optional<LoginResult> failed = continueToPassword();
      if (failed.isPresent()) {
        return failed;
      }
    }
    // First, since changing it may empty the fields.
    Optional<LoginResult> failed = chooseMode();
    for (int time = 0; failed.isEmpty() && time < FILL_IN_MAX; time++) {
      failed = typeBoth();
      if (failed.isEmpty() && bothStand()) {
        return Optional.empty();
      }
    }
    return failed.isPresent()
        ? failed
        : Optional.of(run.unrecognised("its fields do not keep what is typed"));
  }

  /** The secrets may have changed since they were typed, and the page may have lost them. */
  private boolean standsAfter(Duration pause) throws LoginAbandoned {
    if (pause.isPositive()) {
      leaveAlone(pause);
    }
    boolean paper = run.settings().mode() == Mode.PAPER;
    return bothStand() && page.paperChosen().orElse(false) == paper;
  }

  private Optional<LoginResult> continueToPassword() throws LoginAbandoned {
    if (!run.within(LoginContext.SETTLE, this::typeUsername)) {
      return Optional.of(run.unrecognised("the user name field cannot be filled in"));
    }
    if (run.submit(page::submitUsername) != Press.DONE
        || !run.within(run.settings().timings().page(), () -> page.shows(PageElement.PASSWORD))) {
      return Optional.of(run.unrecognised("no password field"));
    }
    return Optional.empty();
  }

  private Optional<LoginResult> chooseMode() {
    boolean paper = run.settings().mode() == Mode.PAPER;
    Optional<Boolean> chosen = page.paperChosen();
    if (chosen.isEmpty()) {
      // A page without the choice is for live; a paper login must not be tried there.
      return paper ? Optional.of(run.unrecognised("no choice of paper trading")) : Optional.empty();
    }
    return chosen.get() == paper || page.choosePaper(paper)
        ? Optional.empty()
        : Optional.of(run.unrecognised("the choice between live and paper does not respond"));
  }

  private Optional<LoginResult> typeBoth() throws LoginAbandoned {
    // In the second of two steps the user name may be hidden.
    if (page.shows(PageElement.USERNAME) && !run.within(LoginContext.SETTLE, this::typeUsername)) {
      return Optional.of(run.unrecognised("the user name field cannot be filled in"));
    }
    if (!run.within(
        LoginContext.SETTLE, () -> page.type(PageElement.PASSWORD, run.typed().password()))) {
      return Optional.of(run.unrecognised("the password field cannot be filled in"));
    }
    page.leave(PageElement.PASSWORD);
    leaveAlone(preSubmit);
    return Optional.empty();
  }

  private void leaveAlone(Duration pause) throws LoginAbandoned {
    Countdown tooEarly = Countdown.of(pause);
    while (!tooEarly.isOver()) {
      page.dismissCookieBanner();
      run.pause(tooEarly, BANNER_EVERY);
    }
  }

  private boolean typeUsername() {
    return page.type(PageElement.USERNAME, run.typed().username());
  }

  private boolean bothStand() {
    return page.holds(PageElement.PASSWORD, run.typed().password())
        && (!page.shows(PageElement.USERNAME)
            || page.holds(PageElement.USERNAME, run.typed().username()));
  }
}
