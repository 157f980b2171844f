package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;

/**
 * A window of the program, as the agent reports it.
 *
 * @param id the same as long as it is shown
 * @param kind the agent's word for what it recognised
 * @param text all its texts on one line, without account numbers
 * @param entries of a list of second factors, or the buttons of an unknown window
 */
record ShownWindow(String id, Kind kind, String title, String text, ImmutableList<String> entries) {
  /** The pages for a second factor. */
  static final ImmutableList<Kind> FACTORS =
      ImmutableList.of(Kind.DEVICE_LIST, Kind.CODE_PAGE, Kind.PUSH_PAGE, Kind.PASSKEY_PAGE);

  /** Windows of a login that is not done. */
  static final ImmutableList<Kind> QUESTIONS =
      ImmutableList.of(
          Kind.DEVICE_LIST,
          Kind.CODE_PAGE,
          Kind.PUSH_PAGE,
          Kind.PASSKEY_PAGE,
          Kind.EXISTING_SESSION,
          Kind.RELOGIN);

  /** The kinds that the driver does something about; the agent's words are their names. */
  enum Kind {
    LOGIN_FORM,
    DEVICE_LIST,
    CODE_PAGE,
    PUSH_PAGE,
    SECURITY_CARD,
    PASSKEY_REQUIRED,
    PASSKEY_PAGE,
    TOKEN_EXPIRED,
    EXISTING_SESSION,
    RELOGIN,
    LOGIN_FAILED,
    TOO_MANY_ATTEMPTS,
    CONNECTION_FAILED,
    SERVER_AWAY,
    LOGIN_MESSAGES,
    APP_LOCKED,
    API_UNSUPPORTED,
    PASSWORD_NOTICE,
    VERSION_NOTICE,
    VERSION_REFUSED,
    ADVISOR_WARNING,
    BLIND_TRADING,
    CRYPTO_ORDER,
    ORDER_CONFIRMATION,
    SIMULATION,
    NSE_COMPLIANCE,
    LOG_EXPORT,
    SHUTDOWN_PROGRESS,
    CONFIGURATION,
    CONNECTING,
    MAIN,
    UNKNOWN,
    /** Any other: answered by the agent, or irrelevant here. */
    OTHER;

    static Kind of(String word) {
      for (Kind kind : values()) {
        if (kind.word().equals(word)) {
          return kind;
        }
      }
      return OTHER;
    }

    String word() {
      return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }
  }

  /** Title and text, to be quoted in a sentence. */
  String words() {
    String words = text.isEmpty() || text.equals(title) ? title : title + ": " + text;
    return "\"" + (words.length() <= 200 ? words : words.substring(0, 200) + "...") + "\"";
  }
}
