package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Words;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A line of the daemon's. None names a program, a file or a container to run: the daemon can only
 * ask for what the bundle declares, or for less of it.
 */
public record Request(String verb, List<String> arguments) {
  public static final int LENGTH_MAX = 2_100;

  private static final String NUMBER = "(0|[1-9][0-9]{0,10})";
  private static final String COMMON =
      "look|project|stop|lead (yes|no)|start [1-9][0-9]{0,17} (clean|unclean)";
  private static final Pattern OF_ENGINE =
      Pattern.compile(
          COMMON
              + "|images|undeclared|skipped|finish|resume|jobs_ran "
              + NUMBER
              + "|leave "
              + NUMBER
              + " [\\w.,:@\\\\-]+");
  private static final Pattern OF_GATEWAY =
      Pattern.compile(COMMON + "|ready|adopt|log|(hold|stop) " + NUMBER);

  /** Empty if that agent does not know it. */
  public static Optional<Request> parse(String line, boolean ofGateway) {
    List<String> words = Words.of(line);
    return (ofGateway ? OF_GATEWAY : OF_ENGINE).matcher(line).matches()
        ? Optional.of(new Request(words.getFirst(), words.subList(1, words.size())))
        : Optional.empty();
  }

  public static String refusal(String line) {
    return "error: unknown request '"
        + line.substring(0, Math.min(line.length(), 64))
        + "' (expected: look, images, skipped, finish, stop, or start EPOCH clean|unclean)";
  }

  public long number() {
    return Long.parseLong(arguments.getFirst());
  }

  public boolean says(String word) {
    return arguments.contains(word);
  }
}
