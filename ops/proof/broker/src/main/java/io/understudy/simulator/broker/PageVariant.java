package io.understudy.simulator.broker;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One way in which the login page can differ from its normal behaviour, because accounts differ or
 * because something is wrong.
 *
 * <p>Some concern the page's script alone, which learns of all of them; others are played by the
 * login service. Some imply a second factor for every user.
 */
enum PageVariant {
  /** Other ids, names and classes: no selector matches. */
  STALE_SELECTORS,
  /** The user name comes first, then Continue, then the password. */
  TWO_STEP_FORM,
  /** The user name's field is called as on the page before this one. */
  V1_NAMES,
  /** A consent dialogue lies over the page and comes back after something was typed. */
  COOKIE_BANNER,
  /** A submission within 5 s of the page's start or of typing is refused by the page itself. */
  SUBMIT_TOO_EARLY,
  /** The password field shows later than the user name and the Login button. */
  LATE_PASSWORD,
  /** Refusals stand below the field, and not in the block for errors. */
  ERROR_BELOW_FIELD,
  /** A notice about a coming maintenance stands below the form. */
  MAINTENANCE_NOTICE,
  /** The paper switch has no label of its own, only two words that can be clicked. */
  PAPER_WITHOUT_LABEL,
  /** Nothing visible turns the paper switch, only a script's click on the box does. */
  PAPER_BY_SCRIPT,
  /** Turning the paper switch empties the fields. */
  PAPER_EMPTIES_FIELDS,

  /** Right credentials are refused as wrong ones; once, unless a count is given. */
  SPURIOUS_REFUSAL,
  /** A right one-time code is refused as a wrong one; once, unless a count is given. */
  SPURIOUS_CODE_REFUSAL,
  /**
   * Others have failed so often that IBKR locks the user for the fault's {@code delay}: the next
   * submission learns of it.
   */
  LOCK_OUT,
  /** Refusals of credentials and codes say what the fault's body says. */
  REFUSAL_TEXT,
  /** Each step takes the login service a second. */
  SLOW_ANSWERS,
  /** The login service cannot reach IBKR's servers. */
  NETWORK_ERROR,
  /** Refusals and the list of devices are German where the browser asks for that. */
  BROWSER_LANGUAGE,
  /** After the last step the empty form comes back, without an error. */
  EMPTY_FORM,
  /** The same right after the password, whatever second factor the user has. */
  EMPTY_FORM_AFTER_PASSWORD,
  /** Credentials lead nowhere until the gateway's program is a new one. */
  WEDGED_PROGRAM,

  PUSH(SecondFactor.Kind.PUSH),
  /** The challenge form shows beside a push that is still good. */
  PUSH_WITH_CHALLENGE(SecondFactor.Kind.PUSH),
  /** A push that expires is followed by "Login failed", and not by the challenge form. */
  PUSH_ENDS_IN_FAILURE(SecondFactor.Kind.PUSH),
  SMS(SecondFactor.Kind.SMS),
  DEVICE_CHOOSER(SecondFactor.Kind.DEVICE_CHOOSER),
  /** The list of devices stays visible after the choice. */
  CHOOSER_STAYS(SecondFactor.Kind.DEVICE_CHOOSER),
  /** The choice needs a button Continue. */
  CHOOSER_CONTINUE(SecondFactor.Kind.DEVICE_CHOOSER),
  /** The list of devices lacks the authenticator app. */
  CHOOSER_WITHOUT_APP(SecondFactor.Kind.DEVICE_CHOOSER),
  SECURITY_CARD(SecondFactor.Kind.SECURITY_CARD),
  PASSKEY(SecondFactor.Kind.PASSKEY),
  QR(SecondFactor.Kind.QR);

  private final Optional<SecondFactor.Kind> secondFactor;

  PageVariant() {
    secondFactor = Optional.empty();
  }

  PageVariant(SecondFactor.Kind kind) {
    secondFactor = Optional.of(kind);
  }

  static PageVariant parse(String text) {
    String labels =
        Arrays.stream(values()).map(PageVariant::label).collect(Collectors.joining(", "));
    return Arrays.stream(values())
        .filter(variant -> variant.label().equals(text))
        .findFirst()
        .orElseThrow(
            () -> new BadInputException("variant: " + text + " (expected one of: " + labels + ")"));
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** What every user must show while this is in force; empty if that is the user's own. */
  Optional<SecondFactor.Kind> secondFactor() {
    return secondFactor;
  }

  /** How often it happens unless the fault says so. */
  int defaultCount() {
    return switch (this) {
      case SPURIOUS_REFUSAL, SPURIOUS_CODE_REFUSAL, LOCK_OUT -> 1;
      default -> Integer.MAX_VALUE;
    };
  }
}
