package io.understudy.simulator.desktop;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.simulator.desktop.Scenario.Setting;
import io.understudy.simulator.tws.ApiFault;
import io.understudy.simulator.tws.ApiServer;
import io.understudy.simulator.tws.OrderIds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * What the program does while its user is logged in: it keeps the API's port open, watches whether
 * another login takes the session, and asks what to do about it.
 */
final class SessionSteps {
  private static final Duration POLL_EVERY = Duration.ofMillis(200);
  private static final int LIVE_PORT = 4001;
  private static final int PAPER_PORT = 4002;

  private final BrokerLink link;
  private final DesktopOptions options;
  private final Scenario scenario;
  private final Dialogs dialogs;
  private final SettingsFolder folder;
  private final LostClicks lostClicks = new LostClicks();
  private volatile Optional<ApiServer> api = Optional.empty();
  private volatile ApiFault fault = ApiFault.NONE;
  private volatile boolean connectionLost;
  private volatile String user = "";

  SessionSteps(
      BrokerLink link,
      DesktopOptions options,
      Scenario scenario,
      Dialogs dialogs,
      SettingsFolder folder) {
    this.link = link;
    this.options = options;
    this.scenario = scenario;
    this.dialogs = dialogs;
    this.folder = folder;
  }

  /** Serves until the user is logged out; then the form comes again. */
  void run(MainWindow main, String name, boolean paper, LoginSteps login)
      throws IOException, InterruptedException {
    user = name;
    if (!scenario.is(Setting.API_AFTER, "never")) {
      Thread.sleep(scenario.time(Setting.API_AFTER));
      openApi(paper);
      main.showApi(true);
    }
    try {
      RestartTimer timer = new RestartTimer(folder.zone());
      boolean loggedIn = true;
      while (loggedIn) {
        Thread.sleep(POLL_EVERY);
        if (scenario.is(Setting.RESTART_TIMER, "yes") && timer.isDue(configuration(paper))) {
          restart();
        }
        loggedIn = poll(login);
      }
    } finally {
      closeApi();
      main.showApi(false);
    }
  }

  private boolean poll(LoginSteps login) throws InterruptedException {
    JsonNode state;
    try {
      state = link.call("look");
    } catch (IOException e) {
      // The API's clients learn of it; the program waits until IBKR is back.
      return true;
    }
    try {
      return switch (state.path("state").asText()) {
        case "held", "waiting", "lost" -> !connectionLost || relogin(login);
        case "taken" -> relogin(login);
        case "refused" -> login.takeSession(state, "Reconnect This Session");
        case "asked" -> {
          boolean keeps = dialogs.existingSession(state, "Reconnect This Session");
          var _ = link.call(keeps ? "continue" : "yield");
          yield keeps;
        }
        default -> false;
      };
    } catch (IOException e) {
      return true;
    }
  }

  private boolean relogin(LoginSteps login) throws IOException, InterruptedException {
    connectionLost = false;
    if (!dialogs.relogin()) {
      var _ = link.close(false);
      return false;
    }
    Progress progress = Progress.open(scenario, "Login");
    try {
      progress.say("Authenticating...");
      return login.takeSession(link.call("relogin"), "Reconnect This Session");
    } finally {
      progress.close();
    }
  }

  /** What the real program does if its port is taken is not known; this one goes on without. */
  private synchronized void openApi(boolean paper) {
    if (api.isPresent()) {
      return;
    }
    Properties saved = configuration(paper);
    try {
      List<InetAddress> trusted = folder.trusted();
      ApiServer opened =
          ApiServer.open(
              new ApiServer.Settings(
                  new InetSocketAddress(Integer.parseInt(saved.getProperty("port"))),
                  options.apiVersion(),
                  ApiConfiguration.isOn(saved, "read-only"),
                  scenario.is(Setting.DOWNLOAD_OPEN_ORDERS, "yes"),
                  Integer.parseInt(scenario.get(Setting.API_CLIENTS)),
                  trusted::contains),
              link,
              OrderIds.in(folder.orderIds(user)));
      ApiConfiguration.apply(saved, scenario, opened);
      opened.setFault(fault);
      opened.setVersionWarning(scenario.get(Setting.VERSION_WARNING));
      api = Optional.of(opened);
    } catch (IOException e) {
      System.err.println("The API's port cannot be opened: " + e.getMessage());
    }
  }

  private void closeApi() {
    api.ifPresent(ApiServer::close);
    api = Optional.empty();
  }

  void showConfiguration(boolean paper) {
    ConfigurationDialog.show(
        configuration(paper), scenario, lostClicks, chosen -> configure(chosen, paper));
  }

  /** What the configuration dialog changed takes effect at once. */
  private synchronized void configure(Properties configuration, boolean paper) {
    boolean samePort =
        configuration(paper).getProperty("port", "").equals(configuration.getProperty("port"));
    api.ifPresent(open -> ApiConfiguration.apply(configuration, scenario, open));
    folder.save(user, configuration);
    if (samePort) {
      return;
    }
    api.ifPresent(open ->
        open.notice(
            1300,
            "Socket port has been reset and this connection is being dropped. Please reconnect on"
                + " the new port -"
                + configuration.getProperty("port")));
    closeApi();
    openApi(paper);
  }

  Properties configuration(boolean paper) {
    Properties saved = folder.configuration(user);
    saved.putIfAbsent(
        "port", Integer.toString(options.apiPort().orElse(paper ? PAPER_PORT : LIVE_PORT)));
    saved.putIfAbsent("read-only", Boolean.toString(scenario.is(Setting.READ_ONLY_API, "yes")));
    saved.putIfAbsent("queue-orders", "true");
    saved.putIfAbsent("master-client", scenario.get(Setting.MASTER_CLIENT));
    return saved;
  }

  /**
   * Carries out an order; returns whether it was one of these: {@code api FAULT} (see {@link
   * ApiFault}), {@code notice CODE TEXT} to all API clients, {@code deaf} closes the API's port,
   * {@code lose-answer} leaves the next order without one, {@code lose-connection} asks for a new
   * login without any other one, {@code restart} is the daily restart.
   */
  boolean obey(List<String> words) {
    String argument = words.size() > 1 ? words.get(1) : "";
    return switch (words.getFirst()) {
      case "api" -> {
        Optional<ApiFault> wanted = ApiFault.parse(argument);
        wanted.ifPresent(this::setFault);
        yield wanted.isPresent();
      }
      case "notice" -> {
        String text = words.size() > 2 ? words.get(2) : "";
        api.ifPresent(open -> open.notice(Integer.parseInt(argument), text));
        yield true;
      }
      case "lose-answer" -> {
        api.ifPresent(ApiServer::loseAnswer);
        yield true;
      }
      case "deaf" -> {
        closeApi();
        yield true;
      }
      case "lose-connection" -> {
        connectionLost = true;
        yield true;
      }
      case "restart" -> {
        restart();
        yield true;
      }
      default -> lostClicks.obey(words);
    };
  }

  private void setFault(ApiFault wanted) {
    fault = wanted;
    api.ifPresent(open -> open.setFault(wanted));
  }

  /** Leaves the token for the next process and ends. */
  private void restart() {
    try {
      Duration closing = scenario.time(Setting.RESTART_CLOSING);
      if (closing.isPositive()) {
        var _ = Progress.open(scenario, "Restart in progress");
        closeApi();
        Thread.sleep(closing);
      }
      folder.writeToken(user, link.close(true).path("token").asText());
      ExitOnClose.exit();
    } catch (IOException e) {
      System.err.println("Failed to restart: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
