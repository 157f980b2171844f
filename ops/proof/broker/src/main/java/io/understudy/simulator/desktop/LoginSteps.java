package io.understudy.simulator.desktop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.understudy.simulator.desktop.LoginForm.Credentials;
import io.understudy.simulator.desktop.Scenario.Moment;
import io.understudy.simulator.desktop.Scenario.Setting;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Map;

/** One login, from the button of the form to the brokerage session. */
final class LoginSteps {
  private static final String MONITOR = "AuthTimeoutMonitor-CCP: ";

  /** Caption of the button with which a new login takes the session. */
  static final String CONTINUE = "Continue Login";

  private final BrokerLink link;
  private final Scenario scenario;
  private final Dialogs dialogs;
  private final Orders orders;
  private final LauncherLog log;

  LoginSteps(BrokerLink link, Scenario scenario, Dialogs dialogs, Orders orders, LauncherLog log) {
    this.link = link;
    this.scenario = scenario;
    this.dialogs = dialogs;
    this.orders = orders;
    this.log = log;
  }

  /** Returns whether the user is logged in now. */
  boolean run(LoginForm form, Credentials credentials) throws InterruptedException {
    log.info(MONITOR + "activate");
    orders.schedule(Moment.LOGIN);
    Thread.sleep(scenario.time(Setting.STEP));
    Progress progress = Progress.open(scenario, "Connecting to server...");
    try {
      JsonNode answer = submit(credentials, progress);
      if (!scenario.is(Setting.PASSWORD_REFUSAL, "")) {
        log.info(MONITOR + "deactivate");
        dialogs.passwordNotice(scenario.get(Setting.PASSWORD_REFUSAL));
        return false;
      }
      boolean agreed = false;
      if (isPage(answer)) {
        log.info(MONITOR + "pause");
        JsonNode other = link.peek(answer.path("loginId").asText());
        agreed = !scenario.is(Setting.EXISTING_SESSION, "after") && isRefused(other);
        if (agreed && !dialogs.existingSession(other, CONTINUE)) {
          ExitOnClose.exit();
          return false;
        }
      }
      answer = new SecondFactorSteps(link, scenario, dialogs, form.frame()).run(answer);
      log.info(MONITOR + "deactivate");
      if (!answer.path("state").asText().equals("finished")) {
        tell(answer);
        return false;
      }
      if (agreed && scenario.is(Setting.EXISTING_SESSION, "handoff") && !dialogs.handoff()) {
        ExitOnClose.exit();
        return false;
      }
      JsonNode opened = link.open("loginId", answer.path("loginId").asText());
      return takeSession(agreed ? link.call("continue") : opened, CONTINUE);
    } catch (IOException e) {
      log.info(MONITOR + "deactivate");
      dialogs.gateway("Connection to server failed: Server disconnected, please try again");
      return false;
    } finally {
      progress.close();
    }
  }

  private static boolean isRefused(JsonNode state) {
    return state.path("state").asText().equals("refused");
  }

  private static boolean isPage(JsonNode answer) {
    return switch (answer.path("state").asText()) {
      case "finished", "error", "wrong-mode", "cancelled" -> false;
      default -> true;
    };
  }

  /** IBKR may drop a login without an answer; the program then tries again. */
  private JsonNode submit(Credentials credentials, Progress progress)
      throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      progress.say(
          attempt == 1 ? "Authenticating..." : "Attempt " + attempt + ": Authenticating...");
      if (progress.cancelled()) {
        return JsonNodeFactory.instance.objectNode().put("state", "cancelled");
      }
      try {
        JsonNode answer =
            link.login(
                Map.of(
                    "ACTION",
                    "LOGIN",
                    "user",
                    credentials.user(),
                    "password",
                    credentials.password(),
                    "paper",
                    Boolean.toString(credentials.paper())));
        log.info("NS_AUTH_START");
        return answer;
      } catch (SocketTimeoutException e) {
        log.info(MONITOR + "Timeout!");
        log.info(MONITOR + "activate");
      }
    }
  }

  private void tell(JsonNode answer) throws InterruptedException {
    switch (answer.path("outcome").asText(answer.path("state").asText())) {
      case "cancelled" -> {}
      case "challenge" -> {
        if (scenario.is(Setting.PUSH_EXPIRY, "dialog")) {
          dialogs.tell("Login failed", "The login failed.");
        }
      }
      case "locked" -> dialogs.tooManyAttempts(answer.path("seconds").asLong());
      case "bad-credentials", "spurious" ->
          dialogs.gateway(
              "Connection to server failed: Invalid username or password. Please check the Caps"
                  + " Lock key; passwords are case sensitive.");
      case "maintenance" ->
          dialogs.tell("Login Error", "Login failed - Server disconnected, please try again");
      case "network-error" ->
          dialogs.gateway("Connection to server failed: Server disconnected, please try again");
      default -> dialogs.tell("Login failed", answer.path("text").asText("The login failed."));
    }
  }

  /**
   * Takes the brokerage session, from another login where the user wants that. Returns whether it
   * is this login's now; otherwise the login has ended.
   */
  boolean takeSession(JsonNode opened, String goOn) throws IOException, InterruptedException {
    JsonNode state = opened;
    while (isRefused(state)) {
      if (!dialogs.existingSession(state, goOn)) {
        var _ = link.close(false);
        ExitOnClose.exit();
        return false;
      }
      state = link.call("continue");
    }
    return true;
  }
}
