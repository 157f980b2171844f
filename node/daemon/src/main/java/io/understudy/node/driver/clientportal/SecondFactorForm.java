package io.understudy.node.driver.clientportal;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.driver.clientportal.LoginPage.PageState;
import io.understudy.node.driver.clientportal.LoginPage.Press;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Debouncer;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.PageElement;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** The field for a one-time code, and the page's answer to each code. */
final class SecondFactorForm {
  /** Every code that is granted leaves this much time to type and submit it. */
  private static final Duration TYPING_MIN = Duration.ofSeconds(3);

  /** The page may re-render the field, at first with another placeholder. */
  private static final Duration WORDS_SETTLE = Duration.ofSeconds(1);

  private static final ImmutableList<PageState> AFTER_A_CODE =
      ImmutableList.of(
          PageState.SUCCESS, PageState.CODE_FIELD, PageState.PROMOTION, PageState.EMPTY_FORM);

  /** What became of a code. */
  private enum Entry {
    SUBMITTED,
    TOO_LATE,
    NO_FIELD
  }

  private final LoginContext run;
  private final LoginPage page;
  private int codesSubmitted;

  SecondFactorForm(LoginContext run) {
    this.run = run;
    this.page = run.page();
  }

  /** Submits codes as the conversation provides them, until one is not refused. */
  LoginResult answer() throws LoginAbandoned {
    SecondFactorKind kind = run.settings().secondFactor();
    if (kind != SecondFactorKind.TOTP && kind != SecondFactorKind.OPERATOR) {
      return run.unsupported("a one-time code");
    }
    if (kind == SecondFactorKind.TOTP && wantsTextMessage()) {
      return run.unsupported("a code that IBKR sends as a text message");
    }
    LoginResult last = LoginResult.of(Kind.NO_ANSWER, "The field for the one-time code vanished");
    // The field is missing for a moment while the page re-renders.
    while (run.within(LoginContext.SETTLE, () -> page.shows(PageElement.CODE))) {
      Optional<LoginResult> failed = submitCode();
      if (failed.isPresent()) {
        return codesSubmitted > 0 ? last : failed.get();
      }
      last = awaitOutcome();
      if (last.kind() != Kind.CODE_REFUSED) {
        return last;
      }
      run.conversation().progress("The one-time code was refused");
    }
    return last;
  }

  /** Codes of the app and of text messages go into the same field; only its placeholder differs. */
  private boolean wantsTextMessage() throws LoginAbandoned {
    Debouncer settled = new Debouncer(WORDS_SETTLE);
    Countdown deadline = Countdown.of(LoginContext.SETTLE);
    while (!deadline.isOver()) {
      String words = page.placeholder(PageElement.CODE).toLowerCase(Locale.ROOT);
      boolean message = words.contains("security code") && !words.contains("authenticator");
      if (settled.is(message)) {
        return true;
      }
      if (!message && page.shows(PageElement.CODE)) {
        return false;
      }
      run.pause(deadline);
    }
    return false;
  }

  /**
   * Submits one code; returns a result if none was submitted. A code that became too old while a
   * slow browser typed it is replaced: a new login would cost one of the few attempts.
   */
  private Optional<LoginResult> submitCode() throws LoginAbandoned {
    Optional<String> tooSlow = Optional.empty();
    while (true) {
      run.conversation().progress("Waiting for a one-time code that may be submitted");
      Secret granted;
      try {
        granted = run.requestCode(run.left(run.settings().timings().code()));
      } catch (LoginAbandoned e) {
        if (codesSubmitted == 0 && tooSlow.isEmpty()) {
          throw e;
        }
        LoginResult result = run.abandoned(tooSlow.orElse("") + e.getMessage());
        return Optional.of(tooSlow.isPresent() ? result.causedBy(LoginCause.NODE) : result);
      }
      Duration allowed = timeToType();
      Countdown current = Countdown.of(allowed);
      try (Secret code = granted) {
        switch (enter(code, current)) {
          case SUBMITTED -> {
            return Optional.empty();
          }
          case NO_FIELD -> {
            return Optional.of(
                run.abandoned("The field for the one-time code cannot be filled in")
                    .causedBy(LoginCause.STUCK));
          }
          case TOO_LATE ->
              tooSlow =
                  Optional.of(
                      "Typing the one-time code took longer than "
                          + allowed.toSeconds()
                          + " s, so it was not submitted; ");
        }
      }
    }
  }

  /**
   * For a code that has just been granted. One of this node's own belongs to the present time step.
   * The age of an operator's code is unknown.
   */
  private Duration timeToType() {
    if (run.settings().secondFactor() != SecondFactorKind.TOTP) {
      return TYPING_MIN;
    }
    Instant now = run.clock().instant();
    return Comparators.max(
        TYPING_MIN, TotpStep.at(now).remaining(now).minus(TotpStep.REMAINING_MIN));
  }

  private Entry enter(Secret code, Countdown current) throws LoginAbandoned {
    run.conversation().progress("Submitting the one-time code");
    while (run.within(LoginContext.SETTLE, () -> page.type(PageElement.CODE, code.reveal()))) {
      if (run.submit(() -> press(code, current)) == Press.DONE) {
        run.countCode();
        codesSubmitted++;
        return Entry.SUBMITTED;
      }
      if (current.isOver()) {
        return Entry.TOO_LATE;
      }
    }
    return Entry.NO_FIELD;
  }

  /** Submits only if the code is still in the field and still valid. */
  private Press press(Secret code, Countdown current) {
    return !page.holds(PageElement.CODE, code.reveal()) || current.isOver()
        ? Press.NOT_THERE
        : page.submitCode();
  }

  private LoginResult awaitOutcome() throws LoginAbandoned {
    ImmutableList<String> before =
        codesSubmitted > 1 ? run.inspect(AFTER_A_CODE).errors() : ImmutableList.of();
    Countdown settle = Countdown.of(LoginContext.SETTLE);
    Countdown deadline = Countdown.of(run.settings().timings().answer());
    Debouncer returned = new Debouncer(LoginContext.SETTLE);
    while (!deadline.isOver()) {
      LoginPage.View view = run.inspect(AFTER_A_CODE);
      if (view.state() == PageState.SUCCESS || run.isAuthenticated()) {
        return LoginContext.success();
      }
      if (view.errors().isEmpty()) {
        before = ImmutableList.of();
      }
      // An error that was there before this code is not an answer to it.
      if (!view.errors().equals(before) || settle.isOver()) {
        Optional<LoginResult> refusal =
            view.errors().stream()
                .flatMap(text -> PageText.verdictOnCode(text, run.clock().instant()).stream())
                .findFirst();
        if (refusal.isPresent()) {
          return refusal.get();
        }
      }
      if (view.state() == PageState.PROMOTION) {
        page.skipPromotion();
      }
      if (returned.is(view.state() == PageState.EMPTY_FORM)) {
        return run.formReturned("one-time code");
      }
      run.pause(deadline);
    }
    return run.noAnswer();
  }
}
