package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.api.AnswerLines;
import java.util.List;
import java.util.stream.Stream;

/** The log, which systemd passes to its journal. */
public final class Journal {
  private static final int LINES_MAX = 100;

  private Journal() {}

  public static void info(String line) {
    System.err.println(AnswerLines.printable(line));
  }

  public static void warn(String line) {
    info("<4>" + line);
  }

  /** What a program has said about its work. */
  public static void quote(Outcome outcome) {
    List<String> lines = (outcome.output() + outcome.errors()).lines().toList();
    lines.stream().skip(Math.max(0, lines.size() - LINES_MAX)).forEach(Journal::info);
  }

  /** Without the exception's message, which may quote a project. */
  public static String bug(Throwable e) {
    String sentence = "the supervisor has a bug (" + e.getClass().getSimpleName() + ")";
    info("<3>" + sentence);
    Stream.of(e.getStackTrace()).limit(LINES_MAX).forEach(frame -> info("<3>  at " + frame));
    return sentence;
  }
}
