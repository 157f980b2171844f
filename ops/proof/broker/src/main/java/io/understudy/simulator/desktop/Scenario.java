package io.understudy.simulator.desktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the windows do. A scenario is a text file; {@code #} begins a comment.
 *
 * <pre>
 * set second-factor-page morph     how the program differs, see {@link Setting}
 * at login show password-notice    an order when the login begins, see {@link Orders}
 * at main +5s show unknown         an order 5 s after the login has ended
 * </pre>
 */
final class Scenario {
  /** How the program differs from one version to another, or from one report to another. */
  enum Setting {
    /** Title of the login form. */
    LOGIN_TITLE("IBKR Gateway"),
    /** Title of the main window once the login has ended. */
    MAIN_TITLE("IBKR Gateway"),
    /** {@code yes}: captions have hyphens in place of blanks. */
    HYPHENS("no"),
    /** The time that most windows take to come. */
    STEP("150ms"),
    /** How late the buttons for the trading mode come. */
    TOGGLES_AFTER("0ms"),
    /** {@code frame}, or {@code dialog}: a modal one whose OK cancels the login shows as well. */
    CONNECTING("frame"),
    /** {@code dialog}, or {@code morph}: the login form itself turns into the page. */
    SECOND_FACTOR_PAGE("dialog"),
    /** {@code yes}: the list of devices comes after a click on the link of the push page. */
    PUSH_PAGE_FIRST("no"),
    /** {@code form} or {@code dialog}: what follows a push that has expired. */
    PUSH_EXPIRY("form"),
    /** {@code refused}: a device other than the first one cannot be chosen. */
    DEVICE_CHANGE("allowed"),
    /** {@code dialog} or {@code text}: where a refused code is reported. */
    WRONG_CODE("dialog"),
    /**
     * {@code before} or {@code after} the second factor another session is reported. {@code
     * handoff}: before it, and "Trading Login Handoff" asks again after it.
     */
    EXISTING_SESSION("after"),
    /** The zone in which the other session's time is shown. */
    SESSION_ZONE("GMT"),
    /** The text of a "Password Notice" that ends each login, as for an expired password. */
    PASSWORD_REFUSAL(""),
    /** {@code Cancel} or {@code Exit Application}. */
    EXISTING_SESSION_CANCEL("Cancel"),
    /** {@code yes}: a refused login leaves an empty frame, and only a new process helps. */
    SHELL_AFTER_FAILURE("no"),
    /** How long after the main window the API's port opens; {@code never}. */
    API_AFTER("300ms"),
    /** How long the program takes to end its session when it is closed. */
    LOGOUT_AFTER("0ms"),
    /** {@code yes}: the API refuses to change anything, until the configuration allows it. */
    READ_ONLY_API("yes"),
    /** {@code yes}: each order waits behind a window, until order precautions are bypassed. */
    CONFIRM_ORDERS("no"),
    /** A control of the configuration that has another caption, such as {@code read-only}. */
    RENAMED_CONTROL(""),
    /** {@code yes}: "Auto restart" works. It is off so that no test depends on the hour. */
    RESTART_TIMER("no"),
    /** How long the program takes to end for a restart, with its API closed. */
    RESTART_CLOSING("0ms"),
    /** How long the login form is the only window after a restart. */
    RESTART_FORM("0ms"),
    /** {@code yes}: a client gets its open orders before the accounts. */
    DOWNLOAD_OPEN_ORDERS("no"),
    /** The "Master API client ID" until the configuration dialog sets another one. */
    MASTER_CLIENT(""),
    /** The text of notice 2172, which each client of the API gets when it connects. */
    VERSION_WARNING(""),
    /** How many API clients may be connected. */
    API_CLIENTS("32");

    private final String usual;

    Setting(String usual) {
      this.usual = usual;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** When orders are carried out. */
  enum Moment {
    START,
    LOGIN,
    MAIN;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  record Timed(Duration after, String order) {}

  private final Map<Setting, String> settings = new ConcurrentHashMap<>();
  private final Map<Moment, List<Timed>> orders = new EnumMap<>(Moment.class);

  private Scenario() {}

  static Scenario read(Optional<Path> file) throws IOException {
    Scenario scenario = new Scenario();
    if (file.isPresent()) {
      int number = 0;
      for (String line : Files.readAllLines(file.get())) {
        number++;
        String text = line.replaceFirst("#.*", "").strip();
        if (!text.isEmpty() && !scenario.add(text.split("\\s+", 3))) {
          throw new IOException(
              file.get()
                  + ", line "
                  + number
                  + ": "
                  + text
                  + " (expected: set NAME VALUE, or at MOMENT [+TIME] ORDER)");
        }
      }
    }
    return scenario;
  }

  /** Takes the three parts of a line; returns whether it is one of a scenario. */
  boolean add(String[] words) {
    if (words.length < 3) {
      return false;
    }
    if (words[0].equals("set")) {
      for (Setting setting : Setting.values()) {
        if (setting.label().equals(words[1])) {
          settings.put(setting, words[2]);
          return true;
        }
      }
    }
    for (Moment moment : Moment.values()) {
      if (words[0].equals("at") && moment.label().equals(words[1])) {
        orders.computeIfAbsent(moment, _ -> new ArrayList<>()).add(timed(words[2]));
        return true;
      }
    }
    return false;
  }

  private static Timed timed(String text) {
    if (!text.startsWith("+")) {
      return new Timed(Duration.ZERO, text);
    }
    String[] parts = text.split("\\s+", 2);
    return new Timed(duration(parts[0].substring(1)), parts.length > 1 ? parts[1] : "");
  }

  String get(Setting setting) {
    return settings.getOrDefault(setting, setting.usual);
  }

  /** A caption of the login form as this version of the program writes it. */
  String caption(String text) {
    return is(Setting.HYPHENS, "yes") ? text.replace(' ', '-') : text;
  }

  boolean is(Setting setting, String value) {
    return get(setting).equalsIgnoreCase(value);
  }

  Duration time(Setting setting) {
    return duration(get(setting));
  }

  List<Timed> orders(Moment moment) {
    return orders.getOrDefault(moment, List.of());
  }

  /** Reads {@code 250ms}, {@code 1s} or {@code 5m}. */
  private static Duration duration(String text) {
    return text.endsWith("ms")
        ? Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - 2)))
        : Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }
}
