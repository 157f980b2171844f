package io.understudy.node.supervisor.model;

import static java.util.function.Predicate.not;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A Compose that runs on this host, can see the project, and is not the node's own. Which project
 * it works on is not certain.
 *
 * @param arguments those that follow the verb
 * @param inFolder it runs in the project's folder, or names that
 */
public record OwnerCommand(String verb, List<String> arguments, Duration age, boolean inFolder) {
  private static final Set<String> VERBS =
      Set.of("up", "down", "stop", "rm", "restart", "start", "run", "exec", "logs");

  /** Empty if the line has no verb that matters. */
  public static Optional<OwnerCommand> parse(List<String> line, Duration age, boolean inFolder) {
    return IntStream.range(0, line.size())
        .filter(at -> VERBS.contains(line.get(at)))
        .mapToObj(
            at -> new OwnerCommand(line.get(at), line.subList(at + 1, line.size()), age, inFolder))
        .findFirst();
  }

  /** Whether the line names compose files before its verb, and that one is not among them. */
  public static boolean namesOtherFile(List<String> line, Path compose) {
    List<String> options = line.stream().takeWhile(not(VERBS::contains)).toList();
    String name = String.valueOf(compose.getFileName());
    return options.stream().anyMatch(word -> word.matches("(-f|--file).*"))
        && options.stream().noneMatch(word -> word.matches("(.*[=/])?" + Pattern.quote(name)));
  }

  /** Whether it is a {@code stop} of that service, or of all. */
  public boolean stops(String service) {
    List<String> named = arguments.stream().filter(word -> !word.matches("-.*|\\d+")).toList();
    return inFolder && verb.equals("stop") && (named.isEmpty() || named.contains(service));
  }

  /** Whether an {@code up} ends when it has done its work. */
  public boolean detaches() {
    return arguments.stream().anyMatch(word -> word.matches("-\\w*d\\w*|--(detach|wait)(=true)?"));
  }

  public boolean isJob() {
    return inFolder && (verb.equals("run") || verb.equals("exec"));
  }

  @Override
  public String toString() {
    return verb;
  }
}
