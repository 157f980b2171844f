package io.understudy.node.supervisor.rules;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** How the owner's plain {@code docker compose} gets to read the shared override. */
public enum Attachment {
  /** A link with the name of an override that Compose takes by itself. */
  LINK,
  /** A marked line in {@code .env} that sets or extends {@code COMPOSE_FILE}. */
  LINE,
  /** The project is not the one that Compose takes by itself in that folder. */
  NONE_FOR_OPTIONS,
  /** Only a line would do, and {@code .env} is tracked by git, or a link. */
  NONE_FOR_ENV,
  /** The program cannot replace a list of the owner's file. */
  NONE_FOR_PROGRAM;

  public static final String LINK_NAME = "compose.override.yaml";

  /**
   * The line's mark is the override at its end. A comment there would break the scripts that load
   * the file with {@code export $(xargs <.env)}.
   */
  private static final String MARKED =
      "COMPOSE_FILE=.*/understudy-compose/[^/\\n]+/override\\.yaml\"?";

  /** Compose skips it. The text of {@code .env} has one character for each byte. */
  private static final String BYTE_ORDER_MARK = "\\xEF\\xBB\\xBF";

  private static final Pattern OWN_LINE = Pattern.compile("(?m)^ ?" + MARKED + "(\\r?\\n|\\z)");

  /** A space before the line says that the owner's last line had no line break. */
  private static final Pattern WITH_OWN_BREAK = Pattern.compile("\\n " + MARKED + "\\n\\z");

  /** Such a value gets no quotes, which {@code export $(cat .env)} and make would keep. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./:@+-]+");

  /**
   * What was found in the project's folder.
   *
   * @param usual the node runs the files that plain Compose takes
   * @param linkIsRead the owner has no override of such a name, and sets no {@code COMPOSE_FILE}
   * @param envIsFree {@code .env} is neither tracked nor a link
   */
  public record Facts(boolean canOverride, boolean usual, boolean linkIsRead, boolean envIsFree) {}

  public static Attachment choose(Facts facts) {
    if (!facts.canOverride) {
      return NONE_FOR_PROGRAM;
    }
    if (!facts.usual) {
      return NONE_FOR_OPTIONS;
    }
    return facts.linkIsRead ? LINK : facts.envIsFree ? LINE : NONE_FOR_ENV;
  }

  public static boolean hasLine(String env, Path override) {
    return OWN_LINE
        .matcher(env)
        .results()
        .anyMatch(line -> line.group().contains(override.toString()));
  }

  /** Whether the line must refer to the owner's variables, which some scripts do not expand. */
  public static boolean needsVariables(String env) {
    return sets(env, "COMPOSE_FILE") || sets(env, "COMPOSE_PATH_SEPARATOR");
  }

  public static String withoutLine(String env) {
    return OWN_LINE.matcher(WITH_OWN_BREAK.matcher(env).replaceFirst("")).replaceAll("");
  }

  public static boolean sets(String env, String variable) {
    return Pattern.compile(
            "(?m)^(\\A" + BYTE_ORDER_MARK + ")?\\s*(export\\s+)?" + variable + "\\s*[=:]")
        .matcher(withoutLine(env))
        .find();
  }

  /**
   * The owner's {@code .env} with the line, which comes last so that it extends the owner's own.
   *
   * @param files the owner's, which the line names unless the owner does. They are relative, so
   *     that a copy of the folder, or a shell that has loaded the line, does not find this project.
   */
  public static String withLine(String env, List<Path> files, Path override) {
    String own = withoutLine(env);
    String separator = needsVariables(own) ? "${COMPOSE_PATH_SEPARATOR:-:}" : ":";
    String before =
        sets(own, "COMPOSE_FILE")
            ? "${COMPOSE_FILE}"
            : files.stream().map(Path::toString).collect(joining(separator));
    String value = before + separator + override;
    String line = "COMPOSE_FILE=" + (PLAIN.matcher(value).matches() ? value : '"' + value + '"');
    return own.isEmpty() || own.endsWith("\n") ? own + line + "\n" : own + "\n " + line + "\n";
  }
}
