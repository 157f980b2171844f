package io.understudy.node.supervisor.rules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the calls of Compose that fail with the line in {@code .env}. Compose looks for the line's
 * relative names in its working directory, whatever {@code --project-directory} says.
 *
 * @param folder the project's
 * @param home of the user who runs the commands
 * @param hasProject whether a folder has a compose file, at which Compose's search ends
 */
public record ComposeCalls(Path folder, Path home, Predicate<Path> hasProject) {
  private static final String WORD = "(\"[^\"]*\"|'[^']*'|[^\\s;&|)\"']+)";
  private static final Pattern CHANGE = Pattern.compile("(?:^|[\\s(\"'])(?:cd|pushd)\\s+" + WORD);
  private static final Pattern LOAD = Pattern.compile("(?:^|[\\s(\"'])(?:\\.|source)\\s+" + WORD);

  /** With the options before its verb. Those that follow belong to the verb, like `logs -f`. */
  private static final Pattern CALL =
      Pattern.compile(
          "docker[ -]compose((?:\\s+(?:--(?:compatibility|dry-run|all-resources)|-[\\w-]+[=\\s]+"
              + WORD
              + "))*)\\s");

  private static final Pattern FILE = Pattern.compile("\\s(-f|--file)[=\\s]");

  private record Call(String options, Path here, boolean loaded) {}

  /**
   * Whether a call in that line of the shell reads the project's {@code .env} from another folder.
   *
   * @param envFiles those that the caller has loaded into the environment
   */
  public boolean failsIn(String line, Path start, List<Path> envFiles) {
    return callsIn(line, start, envFiles).stream()
        .anyMatch(call -> !call.here().equals(folder) && readsLine(call));
  }

  /**
   * Whether a call in that line replaces {@code .env}, so that Compose searches for the project's
   * files. On a standby it then finds the link that refuses it.
   *
   * @param namesFiles whether a file of variables sets {@code COMPOSE_FILE}
   */
  public boolean searchesIn(
      String line, Path start, List<Path> envFiles, Predicate<Path> namesFiles) {
    return !line.contains("COMPOSE_FILE=")
        && callsIn(line, start, envFiles).stream()
            .filter(call -> !call.loaded() && isInProject(projectOf(call)))
            .map(this::envFilesOf)
            .anyMatch(files ->
                !files.isEmpty() && !files.contains(env()) && files.stream().noneMatch(namesFiles));
  }

  /** Those without {@code -f}. */
  private List<Call> callsIn(String line, Path start, List<Path> envFiles) {
    List<Call> calls = new ArrayList<>();
    Path here = start;
    boolean loaded = envFiles.contains(env());
    for (String command : line.split("[;&|]+", -1)) {
      here = pathIn(CHANGE, command, here).orElse(here);
      loaded |= pathIn(LOAD, command, here).equals(Optional.of(env()));
      loaded &= !command.contains("unset COMPOSE_FILE");
      Matcher call = CALL.matcher(command);
      if (call.find() && !FILE.matcher(call.group(1)).find()) {
        calls.add(new Call(call.group(1), here, loaded));
      }
    }
    return calls;
  }

  private boolean readsLine(Call call) {
    List<Path> envFiles = envFilesOf(call);
    return call.loaded()
        || (envFiles.isEmpty() ? isInProject(projectOf(call)) : envFiles.contains(env()));
  }

  private Path projectOf(Call call) {
    return pathIn(option("--project-directory"), call.options(), call.here()).orElse(call.here());
  }

  private List<Path> envFilesOf(Call call) {
    return option("--env-file")
        .matcher(call.options())
        .results()
        .map(found -> path(found.group(1), call.here()))
        .toList();
  }

  private boolean isInProject(Path path) {
    return path.startsWith(folder)
        && Stream.iterate(path, each -> !each.equals(folder), Path::getParent)
            .noneMatch(hasProject);
  }

  private Path env() {
    return folder.resolve(".env");
  }

  private static Pattern option(String name) {
    return Pattern.compile(name + "[=\\s]+" + WORD);
  }

  private Optional<Path> pathIn(Pattern pattern, String text, Path here) {
    return pattern.matcher(text).results().findFirst().map(found -> path(found.group(1), here));
  }

  /** As a shell or systemd reads that word. */
  public Path path(String word, Path here) {
    String plain =
        word.replaceAll("[\"'\\x00]", "")
            .replaceFirst(
                "^(~|%h|\\$HOME|\\$\\{HOME})(?=/|$)", Matcher.quoteReplacement("" + home));
    return here.resolve(plain).normalize();
  }
}
