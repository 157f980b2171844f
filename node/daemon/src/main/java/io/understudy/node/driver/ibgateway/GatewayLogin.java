package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.driver.twsapi.ApiSession;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Debouncer;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.spi.Secret;
import io.understudy.settings.gateway.Mode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * One login in the program's windows, from the form to an API that answers. Used once, by one
 * thread.
 *
 * <pre>
 * Resuming → FillingIn → Submitting → AwaitingOutcome → Ended
 * </pre>
 *
 * <p>Only a restarted program begins with the first state. Each state leads to the next one or ends
 * the login, so credentials are submitted at most once. Codes are submitted as often as the
 * conversation hands them out. Windows can only show a failure: a login has succeeded when the API
 * names the accounts.
 */
final class GatewayLogin {
  /** The form may be seen for a moment while another window comes. */
  private static final Duration FORM_SETTLE = Duration.ofSeconds(3);

  /** Some messages of IBKR come after the login and do not keep the API from coming up. */
  private static final Duration MESSAGES_SETTLE = Duration.ofSeconds(10);

  /** After one of these, a restarted program no longer logs in by itself. */
  private static final ImmutableList<ShownWindow.Kind> TOKEN_REFUSALS =
      ImmutableList.of(
          ShownWindow.Kind.TOKEN_EXPIRED,
          ShownWindow.Kind.LOGIN_FAILED,
          ShownWindow.Kind.CONNECTION_FAILED,
          ShownWindow.Kind.SERVER_AWAY);

  private static final Pattern CONSENT =
      Pattern.compile("\\b(accept|acknowledge|agree)\\b", Pattern.CASE_INSENSITIVE);

  private sealed interface State {}

  /** The program has restarted, and tries to continue its session without credentials. */
  private record Resuming() implements State {}

  /** The credentials are typed into the form. */
  private record FillingIn() implements State {}

  /** The form is filled in, and its button has not been pressed. */
  private record Submitting() implements State {}

  /**
   * IBKR has the credentials.
   *
   * @param mark the agent's place in its history of windows, just before the submission
   */
  private record AwaitingOutcome(int mark) implements State {}

  private record Ended(LoginResult result) implements State {}

  private final IbGatewaySettings settings;
  private final IbGatewayHost.Running program;
  private final AgentLink agent;
  private final LoginActions actions;
  private final LoginPrompts prompts;
  private final LoginApiCheck apiCheck;
  private final LoginRefusals refusals;
  private final InstantSource clock;
  private final boolean restarted;
  private final Runnable onSubmit;
  private final BooleanSupplier viewed;
  private final Debouncer messagesUnread = new Debouncer(MESSAGES_SETTLE);
  private final Debouncer locked = new Debouncer(MESSAGES_SETTLE);

  /**
   * @param hasPort whether the program's own settings name our port, as far as is known
   * @param restarted whether the program is about to log in by itself
   * @param competitors decides whether this login may take the session from another one
   * @param viewed whether an operator has a view open
   * @param onSubmit called immediately before credentials are submitted
   */
  GatewayLogin(
      IbGatewaySettings settings,
      IbGatewayHost.Running program,
      ApiSession api,
      SettingsKeeper keeper,
      LoginConversation conversation,
      AbortSignal.Work work,
      Epoch epoch,
      InstantSource clock,
      boolean restarted,
      boolean hasPort,
      CompetingSessions competitors,
      BooleanSupplier viewed,
      Runnable onSubmit) {
    this.settings = settings;
    this.program = program;
    this.agent = program.agent();
    this.clock = clock;
    this.restarted = restarted;
    this.onSubmit = onSubmit;
    this.viewed = viewed;
    this.refusals = new LoginRefusals(settings.secondFactor(), settings.withoutUser());
    // A restart has the time of a start, and a whole login may follow.
    Duration restartTime = restarted ? settings.timings().start() : Duration.ZERO;
    this.actions =
        new LoginActions(agent, conversation, work, epoch, settings.timings().login(), restartTime);
    this.prompts = new LoginPrompts(settings, agent, actions, refusals, competitors);
    this.apiCheck = new LoginApiCheck(settings, agent, actions, api, keeper, hasPort);
  }

  /**
   * @param clockCheck asked if a program that has restarted wants a whole login after all
   */
  LoginResult run(ClockCheck clockCheck) {
    LoginResult result = runToEnd(clockCheck);
    return apiCheck.sawLogin() ? result : refusals.explained(result, agent.since(0));
  }

  private LoginResult runToEnd(ClockCheck clockCheck) {
    State state = restarted ? new Resuming() : new FillingIn();
    try {
      while (true) {
        switch (state) {
          case Resuming _ -> state = resume(clockCheck);
          case FillingIn _ -> state = fillIn();
          case Submitting _ -> state = submit();
          case AwaitingOutcome(int mark) -> state = new Ended(awaitOutcome(mark));
          case Ended(LoginResult result) -> {
            return withSecondFactor(result);
          }
        }
      }
    } catch (LoginAbandoned e) {
      LoginResult result = abandoned(state, String.valueOf(e.getMessage()));
      return actions.loginTimedOut() ? withSecondFactor(result) : result;
    }
  }

  /** A missed push is the same whether the program or this node gives up first. */
  private LoginResult withSecondFactor(LoginResult result) {
    return prompts.awaitsConfirmation() && !apiCheck.sawLogin()
        ? result.whileUnconfirmed()
        : result;
  }

  /** Only a login of which IBKR has seen nothing counts as abandoned. */
  private LoginResult abandoned(State state, String why) {
    return switch (state) {
      case FillingIn _, Submitting _ -> {
        agent.tell("forget");
        yield LoginResult.of(Kind.ABANDONED, why);
      }
      case Resuming _, AwaitingOutcome _ -> {
        Optional<LoginResult> agreement = actions.loginTimedOut() ? agreement() : Optional.empty();
        yield agreement.orElseGet(() ->
            LoginResult.noAnswer(
                why + " (after the credentials were submitted)",
                actions.loginTimedOut() && isAtUnknownWindow()));
      }
      case Ended(LoginResult result) -> result;
    };
  }

  private static State ended(Kind kind, String detail) {
    return new Ended(LoginResult.of(kind, detail));
  }

  // ---- Resuming

  /**
   * After its daily restart the program continues its session without credentials and second
   * factor. Once a week IBKR refuses that, and the login form comes back. The form alone proves
   * nothing, because the program shows it first.
   */
  private State resume(ClockCheck clockCheck) throws LoginAbandoned {
    actions.progress("IB Gateway continues its session after its restart");
    actions.allow(settings.timings().start());
    Debouncer formReturned = new Debouncer(FORM_SETTLE);
    while (!actions.stepTimedOut() && program.isAlive()) {
      // Any other refusal concerns the program's own attempt, and the form follows.
      Optional<LoginResult> end =
          agent
              .find(ShownWindow.Kind.TOO_MANY_ATTEMPTS)
              .flatMap(window -> refusals.of(window, /* codeSubmitted= */ false, clock.instant()))
              .or(this::refusedVersion)
              .or(this::pollApi)
              .or(this::unreadMessages)
              .or(this::lock);
      if (end.isEmpty()) {
        end = prompts.answer();
      }
      if (end.isPresent()) {
        return new Ended(end.get());
      }
      boolean refused =
          prompts.codeSubmitted()
              || prompts.awaitsConfirmation()
              || agent.since(0).stream().map(ShownWindow::kind).anyMatch(TOKEN_REFUSALS::contains);
      if (formReturned.is(refused && isAtForm())) {
        return prompts.codeSubmitted() || prompts.awaitsConfirmation()
            ? ended(Kind.FORM_RETURNED, "IB Gateway's login form came back after a second factor")
            : clockCheck.objection().<State>map(Ended::new).orElseGet(FillingIn::new);
      }
      actions.pause();
    }
    return ended(
        // No password was submitted, but IBKR may count a code.
        prompts.codeSubmitted() ? Kind.NO_ANSWER : Kind.SESSION_NOT_OPENED,
        program.isAlive()
            ? "IB Gateway did not get its session back after its restart"
            : "IB Gateway ended after its restart" + program.process().lastWords());
  }

  // ---- FillingIn

  private State fillIn() throws LoginAbandoned {
    actions.progress("Filling in IB Gateway's login form");
    AgentLink.Reply filled;
    try (Secret user = settings.username().read();
        Secret password = settings.password().read()) {
      filled =
          actions.ask(
              "fill",
              settings.mode() == Mode.PAPER ? "paper" : "live",
              user.reveal(),
              password.reveal());
    } catch (DriverException e) {
      return ended(Kind.LOCAL_FAILURE, e.getMessage());
    }
    actions.requireNoFence();
    if (filled.done()) {
      return new Submitting();
    }
    agent.tell("forget");
    // After a refusal a restarted program may try again, and take its form away while we type.
    return restarted
        ? new Ended(
            pollApi().orElseGet(() -> LoginResult.of(Kind.SESSION_NOT_OPENED, filled.text())))
        : ended(Kind.PAGE_UNRECOGNISED, filled.text());
  }

  // ---- Submitting

  private State submit() throws LoginAbandoned {
    actions.progress("Submitting the credentials");
    int mark = agent.mark();
    Optional<LoginResult> refused = refusedVersion();
    if (refused.isPresent()) {
      return new Ended(refused.get());
    }
    actions.requireEntitled();
    // Nothing below may throw LoginAbandoned: in this state it means that nothing was submitted.
    onSubmit.run();
    AgentLink.Reply clicked = actions.ask("submit");
    // Without an answer the button may have been pressed.
    return clicked.done()
        ? new AwaitingOutcome(mark)
        : new Ended(LoginResult.failedAfterSubmission(clicked.text()));
  }

  // ---- AwaitingOutcome

  private LoginResult awaitOutcome(int mark) throws LoginAbandoned {
    actions.allow(settings.timings().answer());
    FailureWatch failures = new FailureWatch(mark);
    while (!actions.stepTimedOut()) {
      Optional<LoginResult> end = failures.poll();
      if (end.isEmpty()) {
        end = prompts.answer().or(this::pollApi).or(this::unreadMessages).or(this::lock);
      }
      if (end.isPresent()) {
        return end.get();
      }
      actions.pause();
    }
    return agreement()
        .or(() -> agent.newest().flatMap(LoginRefusals::neverConnected))
        .orElseGet(this::noAnswer);
  }

  /** Reads all windows since the submission, because the agent may have closed one already. */
  private final class FailureWatch {
    private final Debouncer formReturned = new Debouncer(FORM_SETTLE);
    private int mark;

    /** Whether a window other than the form has appeared, which may take seconds. */
    private boolean leftForm;

    FailureWatch(int mark) {
      this.mark = mark;
    }

    Optional<LoginResult> poll() {
      if (!program.isAlive()) {
        return Optional.of(
            LoginResult.of(
                Kind.NO_ANSWER,
                "IB Gateway ended during the login" + program.process().lastWords()));
      }
      for (ShownWindow window : agent.since(mark)) {
        mark++;
        leftForm |= window.kind() != ShownWindow.Kind.LOGIN_FORM;
        Optional<LoginResult> refusal =
            refusals.of(window, prompts.codeSubmitted(), clock.instant());
        if (refusal.isPresent() && refusal.get().kind() != Kind.CODE_REFUSED) {
          return refusal;
        }
        refusal.ifPresent(prompts::noteCodeRefusal);
      }
      Optional<LoginResult> codeRefusal = prompts.finalCodeRefusal();
      if (codeRefusal.isPresent()) {
        return codeRefusal;
      }
      return formReturned.is(leftForm && isAtForm())
          ? Optional.of(
              LoginResult.of(
                  Kind.FORM_RETURNED, "IB Gateway's login form came back without giving a reason"))
          : Optional.empty();
    }
  }

  // ---- checks that several states use

  /** Before a submission, it spends no budget. */
  private Optional<LoginResult> refusedVersion() {
    return agent.since(0).stream()
        .filter(window -> window.kind() == ShownWindow.Kind.VERSION_REFUSED)
        .findFirst()
        .map(_ -> LoginResult.of(Kind.LOCAL_FAILURE, Announcements.REFUSAL));
  }

  private Optional<LoginResult> pollApi() {
    return apiCheck.poll(prompts.retaken());
  }

  /** During a login the form stays open behind the other windows. */
  private boolean isAtForm() {
    return agent.newest().filter(it -> it.kind() == ShownWindow.Kind.LOGIN_FORM).isPresent();
  }

  private boolean isAtUnknownWindow() {
    return agent.newest().filter(it -> it.kind() == ShownWindow.Kind.UNKNOWN).isPresent();
  }

  /**
   * The login continues only after an operator has read IBKR's messages. Their text is unknown
   * here.
   */
  private Optional<LoginResult> unreadMessages() {
    boolean shown = agent.find(ShownWindow.Kind.LOGIN_MESSAGES).isPresent();
    boolean attended =
        viewed.getAsBoolean() && (shown || agent.find(ShownWindow.Kind.UNKNOWN).isPresent());
    if (attended) {
      // An operator is about to answer, so only the time for the whole login counts.
      actions.allowAtLeast(settings.timings().answer());
    }
    return messagesUnread.is(shown && !attended)
        ? Optional.of(
            LoginResult.of(
                Kind.MESSAGES_UNREAD,
                "IBKR has messages for this username, and the login continues only after you have"
                    + " read them: log in with it at IBKR's website or in TWS, and answer them,"
                    + " or open 'understudy gateway view' to answer them there; then run"
                    + " 'understudy login'"))
        : Optional.empty();
  }

  /**
   * Checked after a timeout. Each further login would meet the agreement again, and spend the
   * budget that the operator needs to answer it. Any other unknown window may be gone the next
   * time.
   */
  private Optional<LoginResult> agreement() {
    return agent.showing().stream()
        .filter(window -> window.kind() == ShownWindow.Kind.UNKNOWN)
        .filter(window -> window.entries().stream().anyMatch(CONSENT.asPredicate()))
        .findFirst()
        .map(window ->
            LoginResult.of(
                Kind.MESSAGES_UNREAD,
                "The login waits for consent to "
                    + window.words()
                    + ", which only an operator gives: run 'understudy login', and answer while it"
                    + " runs, with 'understudy gateway press' or in 'understudy gateway view'"));
  }

  /**
   * The node never answers the lock's window: that would submit the password outside the budget.
   */
  private Optional<LoginResult> lock() {
    return locked.is(agent.find(ShownWindow.Kind.APP_LOCKED).isPresent())
        ? Optional.of(
            LoginResult.of(
                Kind.MESSAGES_UNREAD,
                "IB Gateway has locked itself and asks for the password again: run 'understudy"
                    + " login' to try with a new program, and ask IBKR if the lock comes back"))
        : Optional.empty();
  }

  private LoginResult noAnswer() {
    if (apiCheck.portFailure().isPresent()) {
      return LoginResult.failedAfterSubmission(
          "IB Gateway has logged in, but its port could not be set to %d: %s"
              .formatted(settings.port(), apiCheck.portFailure().get()));
    }
    if (prompts.showsConfirmation()) {
      return LoginResult.of(
          Kind.SECOND_FACTOR_MISSED,
          (settings.secondFactor() == SecondFactorKind.PASSKEY
                  ? "No authenticator on this node confirmed the passkey within "
                  : "Nobody confirmed the notification within ")
              + settings.timings().push().toSeconds()
              + " s (second-factor.push-timeout)");
    }
    return LoginResult.noAnswer(
        "Nothing conclusive followed the submission within "
            + settings.timings().answer().toSeconds()
            + " s"
            + agent.newest().map(it -> "; IB Gateway shows " + it.words()).orElse("")
            + ". If it is still connecting, IBKR may hold an old session of this user: a login on IBKR"
            + " Mobile ends that",
        isAtUnknownWindow());
  }
}
