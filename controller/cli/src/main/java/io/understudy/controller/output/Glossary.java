package io.understudy.controller.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import io.understudy.v1.Phase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The terms that this program and the nodes use, for new users. They are in {@code words.txt}, as
 * the Markdown that docs/concepts.md shows.
 */
public final class Glossary {
  private static final Pattern WORD = Pattern.compile("- \\*\\*(.+?)\\*\\*: (.+)");

  private static final List<Phase> PHASES =
      Stream.of(Phase.values()).filter(PhaseWords::known).toList();

  private Glossary() {}

  /** A line for each heading and each word, without links. */
  private static List<String> lines() {
    try {
      return Resources.toString(Resources.getResource(Glossary.class, "words.txt"), UTF_8)
          .replace("\n  ", " ")
          .replaceAll("\\[(.+?)]\\(.+?\\)", "$1")
          .lines()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The words, and then the phases as a node passes them. */
  public static void print(Canvas canvas) {
    for (String line : lines()) {
      Matcher word = WORD.matcher(line);
      if (word.matches()) {
        print(canvas, word.group(1), word.group(2));
      } else {
        canvas.println(line.replaceFirst("## (.+)", "$1:"));
      }
    }
    canvas.println("");
    canvas.println("Phases, in the order in which a node passes them:");
    canvas.println("");
    PHASES.forEach(phase ->
        print(
            canvas,
            PhaseWords.name(phase),
            phase == Phase.PHASE_SERVING
                ? "is logged in, and lets orders pass"
                : PhaseWords.doing(phase)));
  }

  private static void print(Canvas canvas, String name, String meaning) {
    canvas.println("  " + canvas.paint(Style.BOLD, name) + " ".repeat(17 - name.length()), meaning);
  }
}
