package io.understudy.agent;

import java.awt.Frame;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import javax.swing.JList;
import org.jspecify.annotations.Nullable;

/**
 * Every window that the agent knows, how it is recognised, and what is done about it. The first
 * kind that fits counts. Texts are compared without regard to case, blanks, hyphens and markup.
 *
 * <p>A button alone never decides an answer: the agent agrees only to a title or text that it
 * knows. Each answer has a row in docs/reference/ib-gateway-windows.md.
 *
 * <p>All of it comes from the sources of other tools and from reports about the program; no row was
 * verified against it. "Not known" marks what no source tells.
 */
@SuppressWarnings("ImmutableEnumChecker") // Nothing changes them after the start.
enum WindowKind {
  // ---- the end of the program, and its lock

  EXIT_QUESTION(
      window -> window.says("Are you sure you want to exit?"), Answer.exitOnly("Yes", "No")),
  /** Nothing here restarts the program from within: the daemon starts it. */
  RESTART_QUESTION(
      window ->
          window.says("Are you sure you would like to restart the application")
              || window.says("Would you like to restart now?"),
      Answer.press("No")),
  SHUTDOWN_PROGRESS(
      window -> window.isTitled("Shutdown progress") || window.isTitled("Restart in progress"),
      Answer.report()),

  /** It wants the password, which only a login may submit. Its title and buttons are not known. */
  APP_LOCKED(
      window ->
          !window.hasTree()
              && (window.mentions("password to unlock")
                  || window.mentions("application is locked")),
      Answer.report()),

  // ---- what a login leads to

  /** Left open: the daemon ends the program before so long a wait. */
  TOO_MANY_ATTEMPTS(window -> window.says("Too many failed login attempts"), Answer.report()),
  PASSKEY_REQUIRED(window -> window.says("Required PassKey is not supported"), Answer.report()),
  /** Whether it comes at the start or after a submission is not known. */
  VERSION_REFUSED(
      window -> window.says("version of the application") && window.says("is no longer supported"),
      Answer.press("OK")),
  /** Its button starts a browser, which asks the user's authenticator. */
  PASSKEY_PAGE(
      window -> isSecondFactor(window) && window.button("Authenticate", "Authenticate >") != null,
      Answer.choice("authenticate", "Authenticate", "Authenticate >")),
  SECURITY_CARD(
      window ->
          window.isTitled("Security Code Card Authentication")
              || (isSecondFactor(window) && window.says("Enter security code")),
      Answer.report()),
  DEVICE_LIST(window -> isSecondFactor(window) && window.has(JList.class), Answer.report()),
  CODE_PAGE(window -> isSecondFactor(window) && CodePage.field(window) != null, Answer.report()),
  PUSH_PAGE(
      window -> isSecondFactor(window), Answer.choice("change-device", SecurityDeviceLink.TEXT)),
  /** The handoff asks the same question again, after the second factor. */
  EXISTING_SESSION(
      window ->
          window.isTitled("Existing session detected") || window.isTitled("Trading Login Handoff"),
      Answer.choice(
          "continue",
          "Continue Login",
          "Reconnect This Session",
          "Disconnect Other Session",
          "OK")),
  /** After a takeover, and after a mere loss of the connection. */
  RELOGIN(window -> window.isTitled("Re-login is required"), Answer.choice("relogin", "Re-login")),
  TOKEN_EXPIRED(
      window ->
          (window.says("security tokens") && window.says("expired"))
              || window.says("Soft token=0 received instead of expected permanent"),
      Answer.pressIfLeading("OK")),
  CONNECTION_FAILED(window -> window.says("Connection to server failed"), Answer.press("OK")),
  SERVER_AWAY(
      window -> window.isTitledExactly("Login") && window.says("not currently available"),
      Answer.press("OK")),
  LOGIN_FAILED(
      window ->
          window.isTitled("Login failed")
              || window.isTitled("Login Error")
              || window.isTitled("Unrecognized Username or Password"),
      Answer.press("OK")),
  /** Its contents are not Swing's, and what they want is not known. */
  LOGIN_MESSAGES(window -> window.isTitled("Login Messages"), Answer.report()),
  /** The API answers only when it was accepted. */
  PAPER_DISCLAIMER(
      window -> window.says("This is not a brokerage account"),
      Answer.press("I understand and accept")),

  // ---- questions of the API

  /** Clients come through the relay, from this host, which is trusted. */
  INCOMING_CONNECTION(window -> window.says("Accept incoming connection"), Answer.press("No")),
  WRITE_ACCESS(
      window -> window.says("attempting to send a request that needs API write access"),
      Answer.press("Close")),
  ORDER_ID_RESET(
      window -> window.says("Are you sure you want to reset API order ID sequence"),
      Answer.press("No")),
  PORT_CHANGE(window -> window.says("apply the new socket port setting"), Answer.portOnly("Yes")),
  API_UNSUPPORTED(
      window -> window.says("API support is not available for accounts that support free trading"),
      Answer.press("OK")),

  // ---- orders: a program or an operator has sent them, and nobody here decides about them

  ADVISOR_WARNING(window -> window.isTitled("Financial Advisor Warning"), Answer.report()),
  BLIND_TRADING(window -> window.says("blind trading"), Answer.report()),
  CRYPTO_ORDER(window -> window.isTitled("Cryptocurrency order confirmation"), Answer.report()),
  ORDER_CONFIRMATION(window -> window.button("Accept and Continue") != null, Answer.report()),
  SIMULATION(window -> window.says("Are you sure you want to execute \"simulate"), Answer.report()),

  // ---- notices

  /** A warning, or the refusal of an expired password or a locked username. */
  PASSWORD_NOTICE(
      window ->
          window.isTitled("Password Notice")
              || window.says("password will expire")
              || window.says("password has expired"),
      Answer.press("OK", "Continue", "Acknowledge", "Close")),
  VERSION_NOTICE(
      window -> window.says("minimum supported version") || window.says("will be desupported on"),
      Answer.press("OK")),
  NEWER_VERSION(
      window -> window.isTitled("Newer Version") || window.text().contains("Newer Version"),
      Answer.press("OK", "No")),
  TIP_OF_THE_DAY(window -> window.isTitled("Tip of the Day"), Answer.press("Close")),
  /** Its button is not known. */
  NSE_COMPLIANCE(window -> window.isTitled("NSE Compliance"), Answer.report()),
  MARKET_DATA_NOTICE(
      window -> window.says("Bid, Ask and Last Size Display Update"),
      Answer.press("I understand - display market data")),
  USE_SSL(
      window -> window.isTitled("Use SSL encryption"),
      Answer.pressIfLeading("Reconnect using SSL")),
  EXIT_SETTING(window -> window.isTitled("Exit Session Setting"), Answer.press("OK")),
  RESTART_NOTICE(
      window -> window.says("You have elected to have your trading platform restart automatically"),
      Answer.press("OK")),
  /** It closes by itself. */
  PENDING_TASKS(
      window ->
          window.isTitled("Pending Tasks") || window.mentions("Downloading settings from server"),
      Answer.report()),
  LOG_EXPORT(
      window ->
          window.isTitled("View Logs")
              || window.isTitled("Enter export filename")
              || window.says("Finished exporting logs"),
      Answer.report()),

  // ---- the program itself

  LOGIN_FORM(
      window -> window.passwordField() != null && LoginForm.button(window) != null,
      Answer.report()),
  CONFIGURATION(window -> window.isTitled("Configuration") && window.hasTree(), Answer.report()),
  MAIN(
      window ->
          window.menu("File") != null
              && (window.menu("Configure") != null || window.menu("Help") != null),
      Answer.report()),
  /** Progress, as a frame or as a dialog whose OK would cancel the login. */
  CONNECTING(WindowKind::isProgress, Answer.report()),
  /** What is left of the login form after some refused logins; only a new program helps. */
  EMPTY_FRAME(
      window ->
          window.isFrame()
              && (window.isTitledExactly("IBKR Gateway")
                  || window.isTitledExactly("IB Gateway")
                  || window.isTitledExactly("Interactive Brokers Gateway")),
      Answer.report()),
  UNKNOWN(window -> true, Answer.report());

  private static final String[] PROGRESS = {
    "Connecting to server",
    "trying for another",
    "will retry in",
    "Authenticating...",
    "Initializing environment",
    "Starting application",
    "Loading...",
  };

  private final Predicate<WindowSnapshot> recognises;
  private final Answer[] answers;

  WindowKind(Predicate<WindowSnapshot> recognises, Answer... answers) {
    this.recognises = recognises;
    this.answers = answers;
  }

  static WindowKind of(WindowSnapshot window) {
    for (WindowKind kind : values()) {
      if (kind.recognises.test(window)) {
        return kind;
      }
    }
    return UNKNOWN;
  }

  /** As it stands in messages. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  List<Answer> answers() {
    return Arrays.asList(answers.clone());
  }

  /** What the agent does by itself; a report if nothing. */
  Answer automatic() {
    return answers[0].isAutomatic() ? answers[0] : Answer.report();
  }

  /** The answer that the daemon may choose by that name; null if there is none. */
  @Nullable Answer choice(String name) {
    for (Answer answer : answers) {
      if (name.equals(answer.choice)) {
        return answer;
      }
    }
    return null;
  }

  /** As a window of its own, or as the login form that has changed without any event. */
  private static boolean isSecondFactor(WindowSnapshot window) {
    return window.isTitled("Second Factor Authentication")
        || window.isTitled("Passkey Authentication")
        || window.saysExactly("Second Factor Authentication");
  }

  /** The program may log in by itself after a loss, in a frame that is titled so. */
  private static boolean isProgress(WindowSnapshot window) {
    if (window.window instanceof Frame && window.isTitledExactly("Login")) {
      return true;
    }
    for (String text : PROGRESS) {
      if (window.isTitled(text) || window.says(text)) {
        return true;
      }
    }
    return false;
  }
}
