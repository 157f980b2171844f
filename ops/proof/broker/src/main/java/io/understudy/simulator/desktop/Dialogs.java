package io.understudy.simulator.desktop;

import com.fasterxml.jackson.databind.JsonNode;
import ibgateway.GatewayFrame;
import io.understudy.simulator.desktop.Scenario.Setting;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import twslaunch.feature.messages.MessageDialog;
import twslaunch.jconnection.ConnectionDialog;

/** Questions and messages that several steps need. Each waits until a button was pressed. */
final class Dialogs {
  private static final DateTimeFormatter SINCE =
      DateTimeFormatter.ofPattern("HH:mm:ss MM/dd/yyyy zzz", Locale.US);

  private final Scenario scenario;

  Dialogs(Scenario scenario) {
    this.scenario = scenario;
  }

  /** A refused login. */
  void tell(String title, String text) throws InterruptedException {
    var _ =
        Prompt.show(prompt ->
                Prompt.fill(
                    new MessageDialog(ReadOnlyTexts.noOwner(), title),
                    ReadOnlyTexts.pane(text),
                    prompt.button("OK")))
            .await();
  }

  void tooManyAttempts(long seconds) throws InterruptedException {
    String wait =
        seconds < 60
            ? seconds + " seconds"
            : seconds / 60 + " minutes & " + seconds % 60 + " seconds";
    var _ =
        Prompt.show(prompt ->
                Prompt.fill(
                    new MessageDialog(ReadOnlyTexts.noOwner(), "Login failed"),
                    ReadOnlyTexts.area(
                        "Too many failed login attempts. Please wait "
                            + wait
                            + " before attempting to re-login again."),
                    prompt.button("OK")))
            .await();
  }

  /** A refusal, in the same frame that warns of a password that will expire. */
  void passwordNotice(String text) throws InterruptedException {
    var _ =
        Prompt.show(prompt ->
                Prompt.fill(
                    new GatewayFrame("Password Notice"),
                    ReadOnlyTexts.pane(text),
                    prompt.button("OK")))
            .await();
  }

  /** A message under the title that has several meanings. */
  void gateway(String text) throws InterruptedException {
    var _ =
        Prompt.show(prompt ->
                Prompt.fill(
                    new MessageDialog(ReadOnlyTexts.noOwner(), "Gateway"),
                    ReadOnlyTexts.pane(text),
                    prompt.button("OK")))
            .await();
  }

  /** Returns whether the user wants the session back. */
  boolean relogin() throws InterruptedException {
    return Prompt.show(prompt ->
            Prompt.fill(
                new ConnectionDialog(ReadOnlyTexts.noOwner(), "Re-login is required"),
                ReadOnlyTexts.pane("Your connection was lost. Would you like to re-login?"),
                prompt.button("Re-login"),
                prompt.button("Cancel")))
        .await()
        .equals("Re-login");
  }

  /**
   * Returns whether the user goes on although there is another session.
   *
   * @param state what IBKR said of the other one
   * @param goOn the caption of the button that goes on
   */
  boolean existingSession(JsonNode state, String goOn) throws InterruptedException {
    JsonNode other = state.path("other");
    ZoneId zone = ZoneId.of(scenario.get(Setting.SESSION_ZONE));
    String text =
        "IP %s connected at %s."
            .formatted(
                other.path("address").asText("127.0.0.1"),
                SINCE.format(Instant.ofEpochMilli(other.path("since").asLong()).atZone(zone)));
    return Prompt.show(prompt ->
            Prompt.fill(
                new ConnectionDialog(ReadOnlyTexts.noOwner(), "Existing session detected"),
                ReadOnlyTexts.pane(text),
                prompt.button(goOn),
                prompt.button(scenario.get(Setting.EXISTING_SESSION_CANCEL))))
        .await()
        .equals(goOn);
  }

  /** Returns whether the user still wants the session. The window does not name the other one. */
  boolean handoff() throws InterruptedException {
    String goOn = "Disconnect Other Session";
    return Prompt.show(prompt ->
            Prompt.fill(
                new ConnectionDialog(ReadOnlyTexts.noOwner(), "Trading Login Handoff"),
                ReadOnlyTexts.pane("Which session is to trade?"),
                prompt.button(goOn),
                prompt.button("Cancel")))
        .await()
        .equals(goOn);
  }
}
