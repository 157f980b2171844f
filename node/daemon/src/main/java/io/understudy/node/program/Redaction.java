package io.understudy.node.program;

import java.util.regex.Pattern;

/** Removes possible secrets, names and account numbers from the text of other programs. */
public final class Redaction {
  private static final int LENGTH_MAX = 200;
  private static final String GONE = "[...]";
  private static final Pattern NAMED_VALUE =
      Pattern.compile(
          "(?i)\\b(set-cookie|cookie|xyzab[\\w.]*|userid|user[_ ]?name|user|jsessionid|session\\w*|"
              + "token|password|sslpwd|st|k|code|response)\\b(\"?\\s*[=:]\\s*)\\S+.*");
  private static final Pattern EMAIL = Pattern.compile("[\\w.+-]+@[\\w.-]+");
  private static final Pattern ACCOUNT = Pattern.compile("\\b[A-Z]{1,3}\\d{5,}\\b");
  private static final Pattern LONG_TOKEN =
      Pattern.compile("\\b(?=[\\w+/-]*\\d)[\\w+/-]{12,}={0,2}");
  private static final Pattern DIGITS = Pattern.compile("\\d{5,}");

  private Redaction() {}

  /** Redacts a line of the gateway's output for our log and messages. */
  public static String line(String text) {
    String masked = NAMED_VALUE.matcher(text.strip()).replaceFirst("$1$2" + GONE);
    masked = LONG_TOKEN.matcher(page(masked)).replaceAll(GONE);
    return masked.length() <= LENGTH_MAX ? masked : masked.substring(0, LENGTH_MAX) + "...";
  }

  /** Redacts the visible text of a page: masks people, accounts and codes, and keeps words. */
  public static String page(String text) {
    String masked = EMAIL.matcher(text).replaceAll(GONE);
    masked = ACCOUNT.matcher(masked).replaceAll(GONE);
    return DIGITS.matcher(masked).replaceAll(GONE);
  }

  /** The same with the user name masked wherever it occurs. */
  public static String page(String text, String username) {
    String named =
        username.isBlank()
            ? text
            : Pattern.compile(Pattern.quote(username), Pattern.CASE_INSENSITIVE)
                .matcher(text)
                .replaceAll("[user]");
    return page(named);
  }
}
