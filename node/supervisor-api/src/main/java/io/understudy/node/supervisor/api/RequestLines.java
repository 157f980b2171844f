package io.understudy.node.supervisor.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Requests as lines. During an upgrade, a daemon may meet the supervisor of a neighbouring version,
 * so a released line must keep its form and its meaning.
 */
public final class RequestLines {
  public static final int LENGTH_MAX = 2_100;

  private static final String NUMBER = "(0|[1-9][0-9]{0,10})";
  private static final String NAMES = "[\\w.,:@\\\\-]+";
  private static final Pattern WITH_ARGUMENTS =
      Pattern.compile(
          "start [1-9][0-9]{0,17} (clean|unclean)|lead (yes|no)|stop|(stop|hold|jobs_ran) %1$s|leave %1$s %2$s|deploy( %2$s)?"
              .formatted(NUMBER, NAMES));

  private RequestLines() {}

  public static String format(Request request) {
    return switch (request) {
      case Request.Verb verb -> verb.word;
      case Request.Start start ->
          "start " + start.epoch() + (start.clean() ? " clean" : " unclean");
      case Request.Stop stop -> "stop" + stop.grace().map(time -> " " + time.toMillis()).orElse("");
      case Request.Hold hold -> "hold " + hold.time().toMillis();
      case Request.Lead lead -> lead.leads() ? "lead yes" : "lead no";
      case Request.Leave leave ->
          "leave " + leave.at().getEpochSecond() + " " + String.join(",", leave.services());
      case Request.JobsRan jobs -> "jobs_ran " + jobs.until().getEpochSecond();
      case Request.Deploy deploy -> ("deploy " + String.join(",", deploy.mayStop())).strip();
    };
  }

  /** Empty if the line is no request. */
  public static Optional<Request> parse(String line) {
    for (Request.Verb verb : Request.Verb.values()) {
      if (verb.word.equals(line)) {
        return Optional.of(verb);
      }
    }
    return WITH_ARGUMENTS.matcher(line).matches()
        ? Optional.of(withArguments(List.of(line.split(" ", -1))))
        : Optional.empty();
  }

  private static Request withArguments(List<String> words) {
    String last = words.getLast();
    return switch (words.getFirst()) {
      case "start" -> new Request.Start(number(words), last.equals("clean"));
      case "stop" ->
          new Request.Stop(
              words.size() > 1 ? Optional.of(Duration.ofMillis(number(words))) : Optional.empty());
      case "hold" -> new Request.Hold(Duration.ofMillis(number(words)));
      case "lead" -> new Request.Lead(last.equals("yes"));
      case "leave" -> new Request.Leave(Instant.ofEpochSecond(number(words)), names(last));
      case "jobs_ran" -> new Request.JobsRan(Instant.ofEpochSecond(number(words)));
      case "deploy" -> new Request.Deploy(words.size() > 1 ? names(last) : List.of());
      default -> throw new IllegalArgumentException(words.getFirst());
    };
  }

  private static long number(List<String> words) {
    return Long.parseLong(words.get(1));
  }

  private static List<String> names(String list) {
    return List.of(list.split(",", -1));
  }

  /** The answer to a line that is no request for that supervisor. */
  public static Answer refusal(String line) {
    return new Answer.Refusal(
        "unknown request '"
            + line.substring(0, Math.min(line.length(), 64))
            + "' (expected: look, images, skipped, finish, stop, or start EPOCH clean|unclean)");
  }
}
