package io.understudy.agent;

import static io.understudy.agent.PlayedProgram.dialog;
import static io.understudy.agent.PlayedProgram.pressed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.swing.JButton;
import javax.swing.JComponent;
import javax.swing.JEditorPane;
import javax.swing.JLabel;
import javax.swing.JTextField;
import javax.swing.JTextPane;

/**
 * One window for each row of the table: its title, a text, its buttons, the kind that it must be
 * taken for, and the button that the agent presses by itself, if any.
 */
final class KnownWindows {
  private static final String NOTHING = "";

  static final List<KnownWindows> ALL =
      Arrays.asList(
          row("Gateway", "Are you sure you want to exit?", "exit-question", "No", "Yes", "No"),
          row("Restart", "Would you like to restart now?", "restart-question", "No", "Yes", "No"),
          row("Shutdown progress", "Saving", "shutdown-progress", NOTHING),
          row(
              "Gateway 2",
              "Too many failed login attempts. Please wait 4 minutes & 47 seconds before attempting"
                  + " to re-login again.",
              "too-many-attempts",
              NOTHING,
              "OK"),
          row(
              "Gateway 3",
              "Connection to server failed: Required PassKey is not supported, please upgrade to"
                  + " latest version GATEWAY",
              "passkey-required",
              NOTHING,
              "OK"),
          row("Passkey Authentication", "?", "passkey-page", NOTHING, "Authenticate >"),
          row(
              "Security Code Card Authentication",
              "Enter security code",
              "security-card",
              NOTHING,
              "OK"),
          row(
              "Existing session detected",
              "<html>IP 203.0.113.7 connected at <b>16:09:26</b> 09/26/2026 GMT.</html>",
              "existing-session",
              NOTHING,
              "Continue Login",
              "Cancel"),
          row(
              "Re-login is required",
              "Your connection was lost. Would you like to re-login?",
              "relogin",
              NOTHING,
              "Re-login",
              "Cancel"),
          row("Gateway 4", "Your security tokens have expired", "token-expired", NOTHING, "OK"),
          row(
              "Gateway 5",
              "Connection to server failed: Server disconnected, please try again",
              "connection-failed",
              "OK",
              "OK"),
          row("Login", "The server is not currently available", "server-away", "OK", "OK"),
          row("Login failed", "Invalid username or password.", "login-failed", "OK", "OK"),
          row("Unrecognized Username or Password", "Please try again", "login-failed", "OK", "OK"),
          row("Login Messages", "Loading", "login-messages", NOTHING, "Resume login"),
          row(
              "Trading Login Handoff",
              "?",
              "existing-session",
              NOTHING,
              "Disconnect Other Session"),
          row(
              "Warning",
              "This is not a brokerage account",
              "paper-disclaimer",
              "I understand and accept",
              "I understand and accept"),
          row(
              "Gateway 6",
              "Accept incoming connection attempt from 192.0.2.7?",
              "incoming-connection",
              "No",
              "Yes",
              "No"),
          row(
              "IBKR Gateway 7",
              "An API client is attempting to send a request that needs API write access",
              "write-access",
              "Close",
              "Close"),
          row(
              "Gateway 8",
              "Are you sure you want to reset API order ID sequence?",
              "order-id-reset",
              "No",
              "Yes",
              "No"),
          row(
              "Gateway 9",
              "Do you want to apply the new socket port setting?",
              "port-change",
              NOTHING,
              "Yes",
              "No"),
          row(
              "",
              "API support is not available for accounts that support free trading.",
              "api-unsupported",
              "OK",
              "OK"),
          row("Financial Advisor Warning", "?", "advisor-warning", NOTHING, "Yes", "No"),
          row("Order Preview", "blind trading", "blind-trading", NOTHING, "Override and Transmit"),
          row("Cryptocurrency order confirmation", "?", "crypto-order", NOTHING, "Transmit"),
          row("Order", "BUY 1", "order-confirmation", NOTHING, "Accept and Continue"),
          row("Password Notice", "3 days left", "password-notice", "OK", "OK"),
          row("IBKR", "Your password will expire soon", "password-notice", "Close", "Close"),
          row(
              "IBKR 2",
              "This version will be desupported on 20270101",
              "version-notice",
              "OK",
              "OK"),
          row("Newer Version", "10.51", "newer-version", "No", "Yes", "No"),
          row("Tip of the Day", "?", "tip-of-the-day", "Close", "Close"),
          row("NSE Compliance", "?", "nse-compliance", NOTHING, "OK"),
          row(
              "IBKR 3",
              "Bid, Ask and Last Size Display Update",
              "market-data-notice",
              "I understand - display market data",
              "I understand - display market data"),
          row("USE SSL ENCRYPTION", "?", "use-ssl", NOTHING, "Reconnect using SSL"),
          row("Exit Session Setting", "?", "exit-setting", "OK", "OK"),
          row(
              "IBKR 4",
              "You have elected to have your trading platform restart automatically.",
              "restart-notice",
              "OK",
              "OK"),
          row("IBKR 5", "Risks", "unknown", NOTHING, "I Accept", "Decline"),
          row("IBKR 10", "This order type is no longer supported", "unknown", NOTHING, "OK"),
          row("Pending Tasks", "?", "pending-tasks", NOTHING, "Cancel"),
          row("View Logs", "?", "log-export", NOTHING, "OK"),
          row("Gateway", "Connecting to server...", "connecting", NOTHING, "OK"),
          row("Attempt 2: Authenticating...", "", "connecting", NOTHING, "Cancel"),
          row("Second Factor Authentication", "Open the app", "push-page", NOTHING, "Cancel"),
          row(
              "IBKR 6",
              "Enter trader workstation password to unlock the application",
              "app-locked",
              NOTHING,
              "OK"),
          row("Application is locked", "?", "app-locked", NOTHING, "I Accept"),
          row(
              "IBKR 7",
              "Are you sure you would like to restart the application?",
              "restart-question",
              "No",
              "Yes",
              "No"),
          row("Login Error", "?", "login-failed", "OK", "OK"),
          row(
              "Gateway 10",
              "Soft token=0 received instead of expected permanent",
              "token-expired",
              NOTHING,
              "OK"),
          row(
              "IBKR 8",
              "Are you sure you want to execute \"simulate disconnect\"?",
              "simulation",
              NOTHING,
              "OK"),
          row(
              "IBKR 9",
              "The version of the application you are running, 952.2k, is no longer supported",
              "version-refused",
              "OK",
              "OK"),
          row(
              "IBKR 11",
              "This version of your system is no longer supported",
              "unknown",
              NOTHING,
              "OK"),
          row("Enter export filename", "?", "log-export", NOTHING, "Open"),
          row("Starting application...", "", "connecting", NOTHING),
          row("Something else", "?", "unknown", NOTHING, "OK", "Yes", "Close"));

  final String title;
  final String text;
  final List<String> buttons;
  final String kind;
  final String answer;

  private KnownWindows(
      String title, String text, List<String> buttons, String kind, String answer) {
    this.title = title;
    this.text = text;
    this.buttons = buttons;
    this.kind = kind;
    this.answer = answer;
  }

  private static KnownWindows row(
      String title, String text, String kind, String answer, String... buttons) {
    return new KnownWindows(title, text, Arrays.asList(buttons), kind, answer);
  }

  /** All of them at once. */
  static void show() {
    for (KnownWindows row : ALL) {
      List<JComponent> components = new ArrayList<>();
      if (row.title.equals("Password Notice")) {
        // As in ibkit's model: an editable pane.
        components.add(new JEditorPane("text/html", row.text));
      } else if (row.text.length() % 2 == 0) {
        components.add(new JLabel(row.text));
      } else {
        JTextPane pane = new JTextPane();
        pane.setContentType("text/html");
        pane.setText(row.text);
        pane.setEditable(false);
        components.add(pane);
      }
      for (String caption : row.buttons) {
        JButton button = pressed(caption, window -> {});
        components.add(button);
      }
      components.add(new JTextField("typed"));
      if (row.kind.equals("push-page")) {
        components.remove(components.size() - 1);
      }
      dialog(row.title, components.toArray(new JComponent[0]));
    }
  }
}
