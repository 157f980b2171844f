package io.understudy.node.driver.ibgateway;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.LoginResult.Kind;
import io.understudy.node.driver.twsapi.ApiSession;
import io.understudy.node.driver.twsapi.TwsClient;
import io.understudy.node.program.Debouncer;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.Optional;

/**
 * Polls the API during one login, and gives the program its settings once it has logged in. One
 * thread.
 */
final class LoginApiCheck {
  /** Short, because the API is polled while it comes up. */
  private static final Duration API_MAX = Duration.ofSeconds(2);

  /** The time for the windows between the second factor and the end of a login. */
  private static final Duration PROGRESS_SETTLE = Duration.ofSeconds(1);

  private final IbGatewaySettings settings;
  private final AgentLink agent;
  private final LoginActions actions;
  private final ApiSession api;
  private final SettingsKeeper keeper;
  private final Debouncer portMissing;
  private boolean configured;
  private boolean sawLogin;
  private Optional<String> portFailure = Optional.empty();

  /**
   * @param hasPort whether the program's own settings name our port, as far as is known
   */
  LoginApiCheck(
      IbGatewaySettings settings,
      AgentLink agent,
      LoginActions actions,
      ApiSession api,
      SettingsKeeper keeper,
      boolean hasPort) {
    this.settings = settings;
    this.agent = agent;
    this.actions = actions;
    this.api = api;
    this.keeper = keeper;
    // A program that was never told the port has another one: there is nothing to wait for.
    this.portMissing = new Debouncer(hasPort ? settings.timings().port() : PROGRESS_SETTLE);
  }

  /** Whether the program has shown that it is logged in, although its API may not answer. */
  boolean sawLogin() {
    return sawLogin;
  }

  /** Why the port could not be set. */
  Optional<String> portFailure() {
    return portFailure;
  }

  /**
   * Returns a result once the API names the accounts. The API is not asked while a prompt is open.
   *
   * @param retaken describes the session that this login has taken back, if any
   */
  Optional<LoginResult> poll(Optional<String> retaken) {
    boolean mayBeUp =
        agent.find(ShownWindow.Kind.MAIN).isPresent()
            && ShownWindow.QUESTIONS.stream().allMatch(kind -> agent.find(kind).isEmpty());
    if (!mayBeUp) {
      portMissing.reset();
      return Optional.empty();
    }
    try {
      TwsClient client = api.client(API_MAX);
      return Optional.of(
          ApiSession.objection(client.accounts(), settings.mode(), settings.account(), "ib-gateway")
              .map(objection -> LoginResult.of(Kind.WRONG_MODE, objection))
              .orElseGet(() -> loggedIn(retaken)));
    } catch (DriverException _) {
      setPort();
      return Optional.empty();
    }
  }

  private LoginResult loggedIn(Optional<String> retaken) {
    if (!configured) {
      var _ = actions.applySettings(keeper);
    }
    return retaken
        .map(other -> LoginResult.of(Kind.SESSION_RETAKEN, other))
        .orElseGet(() -> LoginResult.of(Kind.SUBMITTED, "The login succeeded"));
  }

  private void setPort() {
    // The main window is there before the login has ended, and gets its title at the end.
    boolean isLoggedIn =
        agent.find(ShownWindow.Kind.CONNECTING).isEmpty()
            && agent
                .find(ShownWindow.Kind.MAIN)
                .filter(window -> !window.title().startsWith("Loading"))
                .isPresent();
    if (portMissing.is(isLoggedIn && !configured)) {
      sawLogin = true;
      actions.progress("Setting the port of IB Gateway's API to " + settings.port());
      portFailure = actions.applySettings(keeper).portFailure();
      portMissing.reset();
      configured = portFailure.isEmpty();
    }
  }
}
