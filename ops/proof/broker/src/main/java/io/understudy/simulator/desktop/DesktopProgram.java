package io.understudy.simulator.desktop;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.simulator.desktop.LoginForm.Credentials;
import io.understudy.simulator.desktop.Scenario.Moment;
import io.understudy.simulator.desktop.Scenario.Setting;
import io.understudy.simulator.gateway.PresenceLink;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;
import javax.swing.JLabel;
import twslaunch.feature.messages.MessageDialog;

/**
 * The stand-in of IB Gateway as a program: a login form, the windows of a login, the main window,
 * and the form again whenever the session has ended.
 */
public final class DesktopProgram {
  private final Scenario scenario;
  private final BrokerLink link;
  private final SettingsFolder folder;
  private final SessionSteps session;
  private final Orders orders;
  private final LoginSteps login;

  private DesktopProgram(Path settings, DesktopOptions options) throws IOException {
    scenario = Scenario.read(options.scenario());
    link = new BrokerLink(options.broker(), options.name(), options.address());
    folder = new SettingsFolder(settings);
    Dialogs dialogs = new Dialogs(scenario);
    session = new SessionSteps(link, options, scenario, dialogs, folder);
    orders =
        new Orders(scenario, new NoticeTable(scenario), session::obey, new LauncherLog(settings));
    login = new LoginSteps(link, scenario, dialogs, orders, new LauncherLog(settings));
  }

  /** Runs until the user ends the program; exits with 1 if it cannot start. */
  public static void run(String[] arguments) {
    try {
      if (arguments.length != 1) {
        throw new IOException("usage: ibgateway.GWClient SETTINGS-DIRECTORY");
      }
      Path settings = Path.of(arguments[0]).toAbsolutePath();
      DesktopOptions options = DesktopOptions.read(programDirectory(), settings);
      DesktopProgram program = new DesktopProgram(settings, options);
      new PresenceLink(options.broker(), program.link::headers, program.orders::obey).start();
      Runtime.getRuntime().addShutdownHook(new Thread(program::logOut, "log-out"));
      var _ = Thread.ofPlatform().name("JTS-Login").start(program::serve);
    } catch (IOException e) {
      System.err.println("Failed to start: " + e.getMessage());
      System.exit(1);
    }
  }

  /** The directory above {@code jars/}, from which the program was started. */
  private static Path programDirectory() throws IOException {
    try {
      Path jar =
          Path.of(DesktopProgram.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path jars = jar.getParent();
      Path program = jars == null ? null : jars.getParent();
      return program == null ? jar : program;
    } catch (URISyntaxException e) {
      throw new IOException("cannot tell where the program lies", e);
    }
  }

  private void logOut() {
    try {
      if (link.loggedIn()) {
        Thread.sleep(scenario.time(Setting.LOGOUT_AFTER));
        var _ = link.close(false);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      System.err.println("The logout was not confirmed: " + e.getMessage());
    }
  }

  private void serve() {
    try {
      orders.schedule(Moment.START);
      restart();
      while (true) {
        LoginForm form = LoginForm.open(scenario).join();
        Credentials credentials = form.await();
        MainWindow main = openMain(credentials.paper());
        boolean loggedIn = login.run(form, credentials);
        if (!loggedIn && scenario.is(Setting.SHELL_AFTER_FAILURE, "yes")) {
          main.close();
          form.leaveShell();
          return;
        }
        form.close();
        if (loggedIn) {
          stay(main, credentials.user(), credentials.paper());
        }
        main.close();
      }
    } catch (IOException e) {
      System.err.println("The program ends: " + e.getMessage());
      System.exit(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * After a restart the token takes the place of password and second factor, if it is still good.
   * The program shows its form first, and goes on by itself.
   */
  private void restart() throws IOException, InterruptedException {
    String folderName = System.getProperty("restart", "");
    Optional<String> token = folderName.isEmpty() ? Optional.empty() : folder.takeToken(folderName);
    if (token.isEmpty()) {
      return;
    }
    if (scenario.time(Setting.RESTART_FORM).isPositive()) {
      LoginForm form = LoginForm.open(scenario).join();
      form.lock();
      Thread.sleep(scenario.time(Setting.RESTART_FORM));
      form.close();
    }
    MainWindow main = openMain(false);
    try {
      JsonNode state = link.open("token", token.get());
      if (login.takeSession(state, LoginSteps.CONTINUE)) {
        stay(main, state.path("user").asText(), state.path("paper").asBoolean());
      }
    } catch (IOException e) {
      new Dialogs(scenario).gateway("Your security tokens have expired: " + e.getMessage());
    }
    main.close();
  }

  private void stay(MainWindow main, String user, boolean paper)
      throws IOException, InterruptedException {
    folder.keepPeer(link.loginServer());
    Progress progress = Progress.open(scenario, "Initializing environment...");
    progress.say("Initializing environment...");
    progress.say("Starting application...");
    progress.close();
    main.loggedIn(scenario.get(Setting.MAIN_TITLE));
    if (paper) {
      orders.obey("ask paper-disclaimer");
    }
    orders.schedule(Moment.MAIN);
    session.run(main, user, paper, login);
  }

  private MainWindow openMain(boolean paper) {
    return MainWindow.open(entry -> {
      switch (entry) {
        case "File/Close" -> confirmExit();
        case "Configure/Settings" -> session.showConfiguration(paper);
        default -> {}
      }
    });
  }

  private static void confirmExit() {
    Prompt prompt =
        Prompt.show(shown ->
            Prompt.fill(
                new MessageDialog(ReadOnlyTexts.noOwner(), "IBKR Gateway"),
                new JLabel("Are you sure you want to exit?"),
                shown.button("Yes"),
                shown.button("No")));
    var _ =
        Thread.ofVirtual()
            .name("exit-question")
            .start(() -> {
              try {
                if (prompt.await().equals("Yes")) {
                  ExitOnClose.exit();
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
  }
}
