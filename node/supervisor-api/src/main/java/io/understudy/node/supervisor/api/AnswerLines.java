package io.understudy.node.supervisor.api;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers as lines of ASCII. As for {@link RequestLines}, a released line must keep its form. Codes
 * surround a sentence, and {@link #format} makes sure that no sentence reads as a code.
 */
public final class AnswerLines {
  private static final int TEXT_MAX = 400;
  private static final int NAMES_MAX = 2_000;

  private static final String OK = "ok";
  private static final String WARNING = "ok, but ";
  private static final String REFUSAL = "error: ";
  private static final String FAILING = "failing: ";
  private static final String RECOVERING = "recovering: ";
  private static final String PREPARING = "[Preparing]";
  private static final String NOT_STARTED = "[NotStarted]";

  private static final Pattern LIKE_A_PREFIX = Pattern.compile("^(failing|recovering):");
  private static final Pattern STATUS =
      Pattern.compile(
          "(?<activity>stopped|starting|running|stopping|failed|unknown)(?: (?<detail>.*?))??"
              + "(?: \\[Checks (?<healthy>\\S+) (?<starting>\\S+) (?<unhealthy>\\S+)])?"
              + "(?: \\[Stopped (?<epoch>\\d{1,18}) (?<at>\\d{1,11}) (?<names>\\S+)])?"
              + "(?: \\[Compose (?<kind>busy|down|up|stopped|restarted) (?<under>\\d{1,18}) (?<when>\\d{1,11})])?");

  private AnswerLines() {}

  public static String format(Answer answer) {
    return switch (answer) {
      case Answer.Ok ok -> withWholeItems(OK + " ", ok.text());
      case Answer.Warning warning -> withWholeItems(WARNING, warning.sentence());
      case Answer.Refusal refusal -> printable(REFUSAL + refusal.sentence());
      case Answer.Code code -> code.line;
      case RunStatus status ->
          (word(status.activity()) + " " + detail(status)).strip()
              + code(status.checks())
              + status.stopped().map(AnswerLines::code).orElse("")
              + status.byOwner().map(AnswerLines::code).orElse("");
    };
  }

  private static String detail(RunStatus status) {
    String sentence = printable(status.detail()).strip().replace('[', '(').replace(']', ')');
    String plain = LIKE_A_PREFIX.matcher(sentence).replaceFirst("$1,");
    return switch (status.condition()) {
      case NONE -> plain;
      case FAILING -> FAILING + sentence;
      case RECOVERING -> RECOVERING + sentence;
      case PREPARING -> (plain + " " + PREPARING).strip();
      case NOT_STARTED -> (plain + " " + NOT_STARTED).strip();
    };
  }

  /** It precedes the other codes, so a daemon that does not know it reads it as the detail. */
  private static String code(RunStatus.Checks checks) {
    if (checks.equals(RunStatus.Checks.NONE)) {
      return "";
    }
    String healthy = checked(checks.healthy());
    String starting = checked(checks.starting());
    return " [Checks " + healthy + " " + starting + " " + checked(checks.unhealthy()) + "]";
  }

  /** A list is cut, but never to nothing. */
  private static String checked(List<String> services) {
    String list = withWholeItems("", String.join(",", services)).replace(' ', '_');
    return list.isEmpty() ? "-" : list;
  }

  /** A long list ends after an item, because part of a name or a digest reads as another one. */
  private static String withWholeItems(String prefix, String list) {
    int room = TEXT_MAX - prefix.length();
    // Items between these may have spaces.
    int mark = Math.max(list.lastIndexOf(',', room), list.lastIndexOf(';', room));
    int end = mark > 0 ? mark : list.lastIndexOf(' ', room);
    return printable(prefix + (list.length() > room && end > 0 ? list.substring(0, end) : list));
  }

  private static String code(RunStatus.Stopped stopped) {
    StringBuilder names = new StringBuilder();
    for (String name : stopped.services()) {
      if (names.length() + name.length() < NAMES_MAX) {
        names.append(names.isEmpty() ? "" : ",").append(name);
      }
    }
    String list = names.isEmpty() ? "-" : names.toString();
    return " [Stopped " + stopped.epoch() + " " + stopped.at().getEpochSecond() + " " + list + "]";
  }

  private static String code(OwnerAction action) {
    long seconds = action.at().getEpochSecond();
    return " [Compose " + word(action.kind()) + " " + action.epoch() + " " + seconds + "]";
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** One line of ASCII with a bounded length. */
  public static String printable(String text) {
    StringBuilder line = new StringBuilder();
    text.chars().limit(TEXT_MAX).forEach(c -> line.append(c < ' ' || c > '~' ? ' ' : (char) c));
    return line.toString().stripTrailing();
  }

  /** A line that is no answer to that request reads as a refusal. */
  public static Answer parse(Request request, String line) {
    if (request == Request.Verb.STATUS) {
      Matcher status = STATUS.matcher(line);
      return status.matches() ? status(status) : refusal(line);
    }
    Optional<Answer.Code> code = codeFor(request).filter(each -> each.line.equals(line));
    if (code.isPresent()) {
      return code.get();
    }
    if (line.startsWith(WARNING)) {
      return new Answer.Warning(line.substring(WARNING.length()));
    }
    return (line + " ").startsWith(OK + " ")
        ? new Answer.Ok(line.substring(OK.length()).strip())
        : refusal(line);
  }

  private static Optional<Answer.Code> codeFor(Request request) {
    if (request instanceof Request.Stop || request == Request.Verb.REPLACE) {
      return Optional.of(Answer.Code.KILLED);
    }
    if (request == Request.Verb.FINISH_JOBS) {
      return Optional.of(Answer.Code.BUSY);
    }
    return Optional.of(Answer.Code.NOT_KNOWN_YET).filter(_ -> request == Request.Verb.UNDECLARED);
  }

  private static Answer refusal(String line) {
    return new Answer.Refusal(
        line.startsWith(REFUSAL) ? line.substring(REFUSAL.length()) : "its agent said: " + line);
  }

  private static RunStatus status(Matcher line) {
    RunStatus.Activity activity =
        RunStatus.Activity.valueOf(line.group("activity").toUpperCase(Locale.ROOT));
    return withDetail(activity, Objects.requireNonNullElse(line.group("detail"), ""))
        .withChecks(
            new RunStatus.Checks(
                names(line, "healthy"), names(line, "starting"), names(line, "unhealthy")))
        .withStopped(Optional.ofNullable(line.group("names")).map(_ -> stopped(line)))
        .withOwnerAction(Optional.ofNullable(line.group("kind")).map(kind -> action(line, kind)));
  }

  private static RunStatus withDetail(RunStatus.Activity activity, String detail) {
    if (detail.startsWith(FAILING)) {
      return without(FAILING, activity, RunStatus.Condition.FAILING, detail);
    }
    if (detail.startsWith(RECOVERING)) {
      return without(RECOVERING, activity, RunStatus.Condition.RECOVERING, detail);
    }
    if (detail.endsWith(PREPARING)) {
      return without(PREPARING, activity, RunStatus.Condition.PREPARING, detail);
    }
    return detail.endsWith(NOT_STARTED)
        ? without(NOT_STARTED, activity, RunStatus.Condition.NOT_STARTED, detail)
        : RunStatus.of(activity, detail.strip());
  }

  private static RunStatus without(
      String code, RunStatus.Activity activity, RunStatus.Condition condition, String detail) {
    return RunStatus.of(activity, condition, detail.replaceFirst(Pattern.quote(code), "").strip());
  }

  private static RunStatus.Stopped stopped(Matcher line) {
    return new RunStatus.Stopped(
        Long.parseLong(line.group("epoch")),
        Instant.ofEpochSecond(Long.parseLong(line.group("at"))),
        names(line, "names"));
  }

  private static List<String> names(Matcher line, String group) {
    String list = Objects.requireNonNullElse(line.group(group), "-");
    return list.equals("-") ? List.of() : List.of(list.split(",", -1));
  }

  private static OwnerAction action(Matcher line, String kind) {
    return new OwnerAction(
        OwnerAction.Kind.valueOf(kind.toUpperCase(Locale.ROOT)),
        Long.parseLong(line.group("under")),
        Instant.ofEpochSecond(Long.parseLong(line.group("when"))));
  }
}
