package io.understudy.agent;

import java.util.Locale;
import java.util.regex.Pattern;

/** Texts of the program's windows, made comparable and fit to be shown. */
final class PlainText {
  private static final int LENGTH_MAX = 1_000;
  private static final Pattern TAGS = Pattern.compile("<[^<>]*>");
  private static final Pattern BLANKS = Pattern.compile("[\\s\\u00a0]+");
  private static final Pattern IGNORED = Pattern.compile("[\\s\\u00a0-]+");
  private static final Pattern ACCOUNT = Pattern.compile("\\b[A-Z]{1,3}\\d{5,}\\b");

  private PlainText() {}

  /** Without markup, case, blanks and hyphens: builds of the program differ in them. */
  static String key(String text) {
    return IGNORED.matcher(withoutTags(text)).replaceAll("").toLowerCase(Locale.ROOT);
  }

  /** One line without markup and account numbers. */
  static String line(String text) {
    String line = BLANKS.matcher(withoutTags(text)).replaceAll(" ").trim();
    String masked = ACCOUNT.matcher(line).replaceAll("[account]");
    return masked.length() <= LENGTH_MAX ? masked : masked.substring(0, LENGTH_MAX) + "...";
  }

  static boolean namesAccount(String text) {
    return ACCOUNT.matcher(text).find();
  }

  private static String withoutTags(String text) {
    return text.indexOf('<') < 0 ? text : TAGS.matcher(text).replaceAll(" ");
  }
}
