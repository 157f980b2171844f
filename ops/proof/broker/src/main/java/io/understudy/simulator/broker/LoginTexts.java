package io.understudy.simulator.broker;

import java.time.Instant;
import java.util.Map;

/** What the login page shows the user, as far as public sources know it. */
final class LoginTexts {
  static final String BAD_CREDENTIALS = "Invalid username password combination";
  static final String BAD_CODE = "Incorrect security code";

  /** All that some refusals say. */
  static final String FAILED = "failed";

  static final String LOCKED =
      "Your account is locked: too many failed login attempts. Please try again later.";
  static final String LIVE_FOR_PAPER =
      "You have selected the Live Account Mode, but the specified user is a Paper Trading user. "
          + "Please select the correct Login mode.";
  static final String PAPER_FOR_LIVE =
      "You have selected the Paper Trading Account Mode, but the specified user is a Live user. "
          + "Please select the correct Login mode.";
  static final String NETWORK_ERROR = "Network connectivity error: Unable to reach server";
  static final String START_AGAIN = "Your login has expired. Please log in again.";

  static final String AUTHENTICATOR_APP = "Mobile Authenticator App";

  /** Not verified, except for the authenticator app. */
  private static final Map<String, String> GERMAN =
      Map.of(
          BAD_CREDENTIALS,
          "Die Kombination aus Benutzername und Passwort ist ungültig",
          BAD_CODE,
          "Falscher Sicherheitscode",
          LOCKED,
          "Ihr Konto ist nach zu vielen fehlgeschlagenen Anmeldeversuchen gesperrt.",
          AUTHENTICATOR_APP,
          "Mobile Authentifizierungs-App");

  private LoginTexts() {}

  static String lockedUntil(Instant end) {
    return "Too many failed login attempts. Your account is locked until " + end;
  }

  /** The German text; the English one where there is none. */
  static String german(String english) {
    return GERMAN.getOrDefault(english, english);
  }
}
