package io.understudy.lab.process;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/** Prints the story on the terminal: what happens, the commands as typed, and what they printed. */
public final class Narrator {
  /** A command's progress, blank lines, and indented lines other than advice. */
  private static final Pattern DETAIL = Pattern.compile("\\S+: [A-Z_]+ on .*| ++(?!- ).*|");

  private final PrintStream out;
  private final boolean verbose;
  private int chapter;

  public Narrator(PrintStream out) {
    this(out, true);
  }

  /** Unless it is verbose, it shows only the results of commands, and no details. */
  public Narrator(PrintStream out, boolean verbose) {
    this.out = out;
    this.verbose = verbose;
  }

  /** The narrator of what the story can do without. */
  public Narrator details() {
    return verbose ? this : silent();
  }

  /** For programs that only need what the story does. */
  public static Narrator silent() {
    return new Narrator(
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
  }

  public void chapter(String title) {
    chapter++;
    out.println();
    out.println("== " + chapter + ". " + title);
  }

  public void say(String sentence) {
    out.println("   " + sentence);
  }

  /** A command that the story itself carries out. */
  public void typed(String command) {
    out.println("$ " + command);
  }

  public void command(CommandLine.Ran ran) {
    out.println("$ " + ran.shown());
    ran.output()
        .lines()
        .filter(line -> verbose || !DETAIL.matcher(line).matches())
        .forEach(line -> out.println("  " + line));
    if (ran.exitCode() != 0) {
      out.println("  [exit status " + ran.exitCode() + "]");
    }
    out.flush();
  }

  /** For people: {@code 6.31 s}. */
  public static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.2f s", duration.toMillis() / 1000.0);
  }
}
