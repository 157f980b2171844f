package io.understudy.node.supervisor.check;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.host.HostFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The units and cron lines of this host that may start or need the project's containers. */
final class OtherStarters {
  private static final Pattern STARTS = Pattern.compile("compose.* (up|start|restart|run)( |$)");

  /** A line that tests for this file runs only on the leader. */
  private static final Pattern HARMLESS =
      Pattern.compile("^\\s*#|-e /run/understudy-engine/[^/]+/wanted ] &&");

  private static final Pattern NO_JOB = Pattern.compile("^[ \\t]*(#|[A-Za-z_]+[ \\t]*=)");
  private static final Pattern DOCKER =
      Pattern.compile("docker(-compose)?( +[a-z]+)?( +(prune|up|down|run|exec))?");

  private OtherStarters() {}

  static Stream<Path> cronFiles() {
    return Stream.of(
            List.of(Path.of("/etc/crontab")),
            HostFiles.list(Path.of("/etc/cron.d")),
            HostFiles.list(Path.of("/var/spool/cron/crontabs")))
        .flatMap(List::stream);
  }

  static List<String> linesOf(Path file) {
    return HostFiles.read(file).orElse("").lines().toList();
  }

  static void check(Findings found, UnitCheck units) {
    List<Path> all = HostFiles.list(UnitCheck.UNITS);
    Stream<Path> enabled =
        all.stream()
            .filter(each -> each.toString().endsWith(".wants"))
            .flatMap(wants -> HostFiles.list(wants).stream());
    Stream<Path> timed =
        all.stream()
            .filter(each -> each.toString().endsWith(".service"))
            .filter(
                each -> all.contains(Path.of(each.toString().replaceFirst("service$", "timer"))));
    Stream.of(enabled, timed, cronFiles())
        .flatMap(files -> files)
        .filter(file ->
            !units.isDeclared(String.valueOf(file.getFileName())) && startsProject(found, file))
        .forEach(file ->
            found.add(
                "EngineUnguarded",
                file + " starts containers of the engine, also on a standby.",
                "disable that unit, or remove that line; a timer can be added to engine.units"));
  }

  private static boolean startsProject(Findings found, Path file) {
    List<String> lines = linesOf(file).stream().filter(not(HARMLESS.asPredicate())).toList();
    return lines.stream().anyMatch(line -> line.contains(found.declared.folder().toString()))
        && lines.stream().anyMatch(STARTS.asPredicate());
  }

  /** What such a line does is not known, because no script of the owner is read. */
  static void tellCronLines(Findings found) {
    for (Path file : cronFiles().toList()) {
      List<String> lines = linesOf(file);
      for (int at = 0; at < lines.size(); at++) {
        Optional<String> words = wordsOf(lines.get(at), found.declared.folder().toString());
        if (words.isPresent()) {
          found.add(
              "EngineTimer",
              "Line "
                  + (at + 1)
                  + " of "
                  + file
                  + " ("
                  + words.get()
                  + ") stays on this machine, also when another node leads.",
              remedy(words.get()));
        }
      }
    }
  }

  /** Those that name Docker or the folder. The rest of a line may hold a password. */
  private static Optional<String> wordsOf(String line, String folder) {
    if (NO_JOB.matcher(line).find()) {
      return Optional.empty();
    }
    String inHome = folder.replaceFirst("^/(root|home/[^/]+)/", "~/");
    return first(DOCKER, line)
        .or(() -> first(pathBelow(folder), line))
        .or(() -> first(pathBelow(inHome), line.replaceAll("\"?\\$\\{?HOME}?\"?", "~")));
  }

  private static Pattern pathBelow(String folder) {
    return Pattern.compile(Pattern.quote(folder) + "(?![\\w.-])[\\w./-]*");
  }

  private static Optional<String> first(Pattern pattern, String line) {
    return pattern.matcher(line).results().map(MatchResult::group).findFirst();
  }

  private static String remedy(String words) {
    if (words.endsWith("prune")) {
      return "give it no -a or --all, which deletes your images on a standby";
    }
    String follow =
        "if it needs your containers or starts one, let it follow the leader, as docs/connect/engine.md shows";
    return words.matches(".* (run|exec|down)")
        ? follow
        : follow
            + "; remove it if it runs up -d as a watchdog: it ends a stop or a down, and with -f it may cost a login";
  }
}
