package io.understudy.node.core.model;

/**
 * Limits the length of sentences for people. Files, databases and IBKR may put any text into a
 * sentence, and sentences are published: in coordination, where a record that is too large ends the
 * session, in answers, logs and on the page.
 */
public final class Sentence {
  public static final int LENGTH_MAX = 500;

  private Sentence() {}

  /** The text, or its beginning where it is longer than any sentence. */
  public static String cut(String text) {
    return cut(text, LENGTH_MAX);
  }

  /** The text, or its beginning, at most that many characters including the mark of the cut. */
  public static String cut(String text, int lengthMax) {
    if (text.length() <= lengthMax) {
      return text;
    }
    int end = lengthMax - 1;
    return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
  }
}
