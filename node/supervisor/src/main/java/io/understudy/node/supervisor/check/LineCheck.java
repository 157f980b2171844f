package io.understudy.node.supervisor.check;

import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.ProjectFolder;
import io.understudy.node.supervisor.host.StandbyLink;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.ComposeCalls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The cron lines and units that the line in {@code .env} breaks, and what it cannot guard. */
record LineCheck(Findings found, Path folder, Compose compose, StandbyLink link) {
  private static final Path ROOT = Path.of("/");
  private static final Pattern COMPOSE = Pattern.compile("^\\s*[^#\\s].*docker[ -]compose\\s");

  static void run(Findings found, Compose compose, UnitCheck units, HostJobs jobs) {
    ProjectFolder project = ProjectFolder.of(found.runner, found.declared);
    if (found.declared.sharedOverride().isEmpty() || !getsLine(found, project, compose)) {
      return;
    }
    LineCheck check = new LineCheck(found, project.folder(), compose, project.standbyLink());
    check.standby();
    jobs.cronFiles().forEach(file -> check.cronFile(file, jobs));
    // The engine's own units are told the whole paths.
    servicesIn(UnitCheck.UNITS)
        .filter(file -> !units.isDeclared(String.valueOf(file.getFileName())))
        .forEach(file -> check.unit(file, Path.of("/root"), ROOT));
    servicesIn(compose.home().resolve(".config/systemd/user"))
        .forEach(file -> check.unit(file, compose.home(), compose.home()));
  }

  private static boolean getsLine(Findings found, ProjectFolder project, Compose compose) {
    try {
      return project.hasLine() || (found.preview && project.choose(compose) == Attachment.LINE);
    } catch (HostException _) {
      return false;
    }
  }

  private void standby() {
    if (link.isNeeded() && link.name().isEmpty()) {
      found.add(
          "EngineIncomplete",
          "A standby cannot refuse `up` in a subfolder of "
              + folder
              + ", because Compose prefers your two file names to any link.",
          "rename compose.override.yml to compose.override.yaml, also wherever you name it");
    }
  }

  private void cronFile(Path file, HostJobs jobs) {
    List<String> lines = HostJobs.linesOf(file);
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at);
      if (COMPOSE.matcher(line).find()) {
        Path home = homeOf(jobs.cronUser(file, line));
        String place = "Line " + (at + 1) + " of " + file;
        if (fails(callsOf(home), line, home, List.of())) {
          report(place, "put `cd " + folder + " &&` before Compose");
        } else if (isRefused(callsOf(home), line, home, List.of())) {
          reportRefusal(place);
        }
      }
    }
  }

  private static Stream<Path> servicesIn(Path folder) {
    return HostFiles.list(folder).stream().filter(file -> file.toString().endsWith(".service"));
  }

  /**
   * Reads the unit with its drop-ins.
   *
   * @param start where its manager starts a unit that names no folder
   */
  private void unit(Path file, Path managersHome, Path start) {
    String text = HostJobs.textOf(file);
    Path home = HostJobs.lastValue(text, "User").map(this::homeOf).orElse(managersHome);
    ComposeCalls calls = callsOf(home);
    Path here =
        HostJobs.lastValue(text, "WorkingDirectory")
            .map(word -> calls.path(word, start))
            .orElse(start);
    List<Path> loaded =
        HostJobs.values(text, "EnvironmentFile").map(word -> calls.path(word, ROOT)).toList();
    if (HostJobs.values(text, "Exec\\w+").anyMatch(line -> fails(calls, line, here, loaded))) {
      report(file.toString(), "run it there, with WorkingDirectory=" + folder);
    } else if (HostJobs.values(text, "Exec\\w+")
        .anyMatch(line -> isRefused(calls, line, here, loaded))) {
      reportRefusal(file.toString());
    }
  }

  private boolean fails(ComposeCalls calls, String line, Path start, List<Path> loaded) {
    // The names in a list of the owner's stay as they are.
    return !Attachment.sets(compose.env(), "COMPOSE_FILE") && calls.failsIn(line, start, loaded);
  }

  private boolean isRefused(ComposeCalls calls, String line, Path start, List<Path> loaded) {
    return link.name().isPresent()
        && calls.searchesIn(
            line,
            start,
            loaded,
            file -> Attachment.sets(HostFiles.read(file).orElse(""), "COMPOSE_FILE"));
  }

  private void reportRefusal(String place) {
    found.add(
        "EngineIncomplete",
        place
            + " runs Compose with --env-file on the files in "
            + folder
            + ". A node that does not lead may refuse that, also for another project.",
        "if it is for another project, name each of its compose files with -f");
  }

  private ComposeCalls callsOf(Path home) {
    return new ComposeCalls(
        folder,
        home,
        other -> Compose.DEFAULT_NAMES.stream().map(other::resolve).anyMatch(Files::exists));
  }

  private Path homeOf(String user) {
    return ROOT.resolve(Compose.variablesOf(found.runner, user).getOrDefault("HOME", ""));
  }

  /** It quotes nothing, because a command may hold a password. */
  private void report(String place, String remedy) {
    found.add(
        "EngineIncomplete",
        place
            + " runs Compose in another folder than "
            + folder
            + ", where it cannot find the files that the node's line in .env names.",
        remedy + "; if it is for another project, put `unset COMPOSE_FILE;` before it");
  }
}
