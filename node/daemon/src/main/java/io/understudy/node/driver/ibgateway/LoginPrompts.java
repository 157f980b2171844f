package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Debouncer;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.spi.Secret;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Answers what the program asks during one login: who keeps the session, and the second factor. One
 * thread.
 */
final class LoginPrompts {
  /** The time for one window to replace another. */
  private static final Duration WINDOW_SETTLE = Duration.ofSeconds(3);

  /** A page that still wants a code this long after it got one has refused that code. */
  private static final Duration CODE_SETTLE = Duration.ofSeconds(10);

  private static final Duration PAGE_SETTLE = Duration.ofSeconds(1);

  /** A user of ibctl has measured up to 132 s from the end of the push page to the session. */
  private static final Duration AFTER_PUSH_MAX = Duration.ofSeconds(140);

  /** IBKR may hold a dead session for some minutes and ask again and again. */
  private static final int SESSIONS_MAX = 5;

  private static final Pattern REFUSAL =
      Pattern.compile("invalid|incorrect|wrong|failed|try again", Pattern.CASE_INSENSITIVE);

  private final IbGatewaySettings settings;
  private final AgentLink agent;
  private final LoginActions actions;
  private final LoginRefusals refusals;
  private final CompetingSessions competitors;

  // ---- another session

  private int sessions;

  /** The session that IBKR last asked about. */
  private Optional<OtherSession> reported = Optional.empty();

  /** Describes the session that this login has taken back. */
  private Optional<String> retaken = Optional.empty();

  // ---- one-time codes

  private final Debouncer codeRefused = new Debouncer(CODE_SETTLE);

  /** A second code page appears for a moment when the program rebuilds the page. */
  private final Debouncer codeAgain = new Debouncer(PAGE_SETTLE);

  private final Debouncer codePageMissing = new Debouncer(WINDOW_SETTLE);
  private int codes;

  /** What a window said about the last code, until another code is submitted. */
  private Optional<LoginResult> codeRefusal = Optional.empty();

  /** The page that got the last code, as it was then. */
  private Optional<ShownWindow> answered = Optional.empty();

  // ---- device, phone and passkey

  /** The code page has no field at first, and so resembles the page of a push. */
  private final Debouncer pushPage = new Debouncer(PAGE_SETTLE);

  private final Debouncer pushPageMissing = new Debouncer(PAGE_SETTLE);
  private boolean deviceChosen;
  private boolean notified;
  private boolean pushPageGone;
  private boolean passkeyAsked;

  LoginPrompts(
      IbGatewaySettings settings,
      AgentLink agent,
      LoginActions actions,
      LoginRefusals refusals,
      CompetingSessions competitors) {
    this.settings = settings;
    this.agent = agent;
    this.actions = actions;
    this.refusals = refusals;
    this.competitors = competitors;
  }

  boolean codeSubmitted() {
    return codes > 0;
  }

  /** Whether the login has waited for a phone or an authenticator, and no prompt has followed. */
  boolean awaitsConfirmation() {
    return notified;
  }

  /** Whether the page of that wait is still open. */
  boolean showsConfirmation() {
    return notified && !pushPageGone;
  }

  Optional<String> retaken() {
    return retaken;
  }

  /** A refused code does not end the login yet: the page for another code may follow. */
  void noteCodeRefusal(LoginResult refusal) {
    codeRefusal = Optional.of(refusal);
    codePageMissing.reset();
  }

  /** Returns the refusal of the last code, once it is clear that no further code page follows. */
  Optional<LoginResult> finalCodeRefusal() {
    boolean wantsCode = agent.find(ShownWindow.Kind.CODE_PAGE).isPresent();
    return codePageMissing.is(codeRefusal.isPresent() && !wantsCode)
        ? codeRefusal
        : Optional.empty();
  }

  /** Answers the prompt that is open, if any. Returns a result if the login ends with it. */
  Optional<LoginResult> answer() throws LoginAbandoned {
    Optional<ShownWindow> session = agent.find(ShownWindow.Kind.EXISTING_SESSION);
    if (session.isPresent()) {
      return takeSession(session.get());
    }
    Optional<ShownWindow> devices = agent.find(ShownWindow.Kind.DEVICE_LIST);
    if (devices.isPresent()) {
      return chooseDevice(devices.get());
    }
    Optional<ShownWindow> code = agent.find(ShownWindow.Kind.CODE_PAGE);
    if (code.isPresent()) {
      return answerCodePage(code.get());
    }
    if (agent.find(ShownWindow.Kind.PASSKEY_PAGE).isPresent()) {
      return answerPasskeyPage();
    }
    // After a code, a page without a field is still checking it.
    boolean awaitsPush = codes == 0 && agent.find(ShownWindow.Kind.PUSH_PAGE).isPresent();
    if (pushPage.is(awaitsPush)) {
      return awaitPush();
    }
    if (pushPageMissing.is(showsConfirmation() && !awaitsPush)) {
      pushPageGone = true;
      actions.awaits(Tap.NONE);
      actions.allowAtLeast(AFTER_PUSH_MAX);
    }
    if (agent.find(ShownWindow.Kind.RELOGIN).isPresent()) {
      return Optional.of(
          deviceChosen
              ? refusals.unsupported("a second factor other than the one that was chosen")
              : LoginResult.of(
                  Kind.NO_ANSWER, "IB Gateway lost its connection to IBKR during the login"));
    }
    return Optional.empty();
  }

  /**
   * The permit allows this: the former leader has stopped or lost its lease. A login that took the
   * session from this node is another matter.
   */
  private Optional<LoginResult> takeSession(ShownWindow window) throws LoginAbandoned {
    notified = false;
    actions.awaits(Tap.NONE);
    OtherSession shown = competitors.read(window);
    // A question without a time, such as the handoff, is about the session of the one before.
    OtherSession other = shown.since().isPresent() ? shown : reported.orElse(shown);
    reported = Optional.of(other);
    switch (competitors.claim(other)) {
      case LEAVE -> {
        return Optional.of(LoginResult.of(Kind.SESSION_LEFT, competitors.sentence(other)));
      }
      case RETAKE -> retaken = Optional.of(competitors.sentence(other));
      case TAKE -> {}
    }
    if (++sessions > SESSIONS_MAX) {
      return Optional.of(
          LoginResult.of(
              Kind.NO_ANSWER,
              "IBKR does not give the session to this login: "
                  + competitors.sentence(other)
                  + ". Somebody else may be using the username"));
    }
    actions.progress("Taking over the session: " + competitors.sentence(other));
    AgentLink.Reply reply =
        actions.submit("choose", ShownWindow.Kind.EXISTING_SESSION.word(), "continue");
    if (!reply.done() && agent.find(ShownWindow.Kind.EXISTING_SESSION).isPresent()) {
      return Optional.of(LoginResult.failedAfterSubmission(reply.text()));
    }
    awaitChange(window);
    actions.allow(settings.timings().answer());
    return Optional.empty();
  }

  private Optional<LoginResult> chooseDevice(ShownWindow window) throws LoginAbandoned {
    if (settings.secondFactor() == SecondFactorKind.NONE) {
      return Optional.of(
          refusals.unsupported("one of these: " + String.join(", ", window.entries())));
    }
    AgentLink.Reply chosen = actions.submit("device", settings.deviceName());
    deviceChosen = true;
    if (chosen.done()) {
      awaitChange(window);
      return Optional.empty();
    }
    return Optional.of(
        LoginResult.of(
            Kind.FACTOR_UNSUPPORTED, chosen.text() + ": name the right one in ib-gateway.device"));
  }

  private Optional<LoginResult> answerCodePage(ShownWindow window) throws LoginAbandoned {
    if (settings.secondFactor() != SecondFactorKind.TOTP
        && settings.secondFactor() != SecondFactorKind.OPERATOR) {
      return Optional.of(refusals.unsupported("a one-time code"));
    }
    if (answered.isPresent()) {
      if (codeRefusal.isEmpty() && !isRefused(answered.get(), window)) {
        return Optional.empty();
      }
      actions.progress("The one-time code was refused");
    }
    actions.progress("Waiting for a one-time code that may be submitted");
    Secret granted;
    try {
      granted = actions.requestCode(settings.timings().code());
    } catch (LoginAbandoned e) {
      if (codes == 0) {
        throw e;
      }
      return Optional.of(
          LoginResult.of(
              Kind.CODE_REFUSED, "IBKR refused the one-time code: check this machine's clock"));
    }
    try (Secret code = granted) {
      actions.progress("Submitting the one-time code");
      AgentLink.Reply typed = actions.submit("code", code.reveal());
      if (!typed.done()) {
        return Optional.of(LoginResult.failedAfterSubmission(typed.text()));
      }
      codes++;
      answered = Optional.of(window);
      codeRefusal = Optional.empty();
      codeRefused.reset();
      codeAgain.reset();
      actions.allow(settings.timings().answer());
      return Optional.empty();
    }
  }

  /** Whether the page wants another code, and not only some time for the one that it has. */
  private boolean isRefused(ShownWindow before, ShownWindow now) {
    boolean stays = codeRefused.is(true);
    boolean isNew = codeAgain.is(!now.id().equals(before.id()));
    return stays
        || isNew
        || (!now.text().equals(before.text()) && REFUSAL.matcher(now.text()).find());
  }

  private Optional<LoginResult> answerPasskeyPage() throws LoginAbandoned {
    if (settings.secondFactor() != SecondFactorKind.PASSKEY) {
      return Optional.of(LoginRefusals.passkeyNotConfigured());
    }
    if (!passkeyAsked) {
      passkeyAsked = true;
      // Where the click fails, the program may have begun by itself.
      var _ = actions.submit("choose", ShownWindow.Kind.PASSKEY_PAGE.word(), "authenticate");
    }
    return awaitPush();
  }

  /** A passkey's page without its button looks like that of a push. */
  private Optional<LoginResult> awaitPush() throws LoginAbandoned {
    boolean passkey = settings.secondFactor() == SecondFactorKind.PASSKEY;
    if (passkey || settings.secondFactor() == SecondFactorKind.PUSH) {
      pushPageGone = false;
      actions.awaits(passkey ? Tap.NONE : Tap.AWAITED);
      if (!notified) {
        actions.progress(
            passkey
                ? "Waiting for the authenticator on this node to confirm the passkey"
                : "Waiting for the notification to be confirmed on the phone");
        notified = true;
        actions.allow(settings.timings().push());
      }
      return Optional.empty();
    }
    if (settings.secondFactor() == SecondFactorKind.NONE || deviceChosen) {
      return Optional.of(refusals.unsupported("a confirmation on a phone"));
    }
    // Some builds have a link to the other factors there.
    if (actions.submit("choose", ShownWindow.Kind.PUSH_PAGE.word(), "change-device").done()) {
      pushPage.reset();
      return Optional.empty();
    }
    return agent.find(ShownWindow.Kind.PUSH_PAGE).isEmpty()
        ? Optional.empty()
        : Optional.of(refusals.unsupported("a confirmation on a phone"));
  }

  /** Waits until the window changes, so that it is not answered twice. */
  private void awaitChange(ShownWindow window) throws LoginAbandoned {
    Countdown wait = Countdown.of(WINDOW_SETTLE);
    while (!wait.isOver() && agent.find(window.kind()).filter(window::equals).isPresent()) {
      actions.pause();
    }
  }
}
