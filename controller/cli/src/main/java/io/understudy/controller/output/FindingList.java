package io.understudy.controller.output;

/**
 * What a doctor found on a host, one below the other. No table: remedies are commands, and a
 * command that is broken into lines cannot be copied.
 */
public final class FindingList {
  private static final String INDENT = "         ";

  private final Canvas canvas;

  public FindingList(Canvas canvas) {
    this.canvas = canvas;
  }

  /** A healthy result. */
  public void healthy(String subject, String sentence) {
    canvas.println(level("ok", Style.GOOD) + subject + ": " + sentence);
  }

  /**
   * A problem.
   *
   * @param style of the level
   */
  public void finding(
      String level, Style style, String word, String subject, String sentence, String remedy) {
    canvas.println(heading(level, style, word, subject));
    canvas.println(INDENT + sentence);
    canvas.println(INDENT + canvas.paint(Style.DIM, "remedy: ") + remedy);
  }

  /** A problem whose sentence and remedy this run has shown already. */
  public void reminder(String level, Style style, String word, String subject) {
    canvas.println(heading(level, style, word, subject) + ": see above");
  }

  private String heading(String level, Style style, String word, String subject) {
    return level(level, style) + canvas.paint(Style.BOLD, subject) + "  (" + word + ")";
  }

  /** The last line. */
  public void summary(String sentence, Style style) {
    canvas.println(canvas.paint(style, sentence));
    canvas.stream().flush();
  }

  private String level(String word, Style style) {
    String padding = " ".repeat(Math.max(1, INDENT.length() - word.length()));
    return canvas.paint(style, word) + padding;
  }
}
