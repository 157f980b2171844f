package io.understudy.node.supervisor.check;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProjectFolder;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.HomeRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether the project depends on who starts it, from which shell, or with which options. */
record CallerCheck(Findings found, Compose compose, Resolution resolved) {
  private static final Pattern UNSET =
      Pattern.compile("The [\\\\\"]*(\\w+)[\\\\\"]* variable is not set");
  private static final Map<String, String> OTHER_USER =
      Map.of("HOME", "/home/other", "USER", "other", "LOGNAME", "other");

  void run(List<Container> containers) {
    Declaration declared = found.declared;
    Path file = declared.compose().orElseThrow();
    variables();
    HomeRules.objection(declared, resolved.project(), compose.home())
        .ifPresent(sentence ->
            depends(
                sentence, "write that folder in full in the compose file, in place of ~ or HOME"));
    if (!declared.isRecorded()
        && compose.owner().isEmpty()
        && differs(compose.setting(OTHER_USER))) {
      depends(
          "The project uses ~, HOME or USER, and it is not known who starts it.",
          "write those values in full, or give "
              + file
              + " to the user who starts it, who must be in the group docker");
    }
    profiles();
    // With the attachment, plain Compose reads the override too.
    boolean attached = ProjectFolder.of(found.runner, declared).isAttached();
    if (!declared.isRecorded()
        && Compose.DEFAULT_NAMES.contains(String.valueOf(file.getFileName()))
        && differs(compose.withFiles(attached ? compose.usualFiles() : List.of()))) {
      depends(
          "In " + declared.folder() + ", Compose runs another project than " + files(" ") + ".",
          "name its first file in engine.compose, or correct COMPOSE_FILE in .env");
    }
    jobsWithCommand();
    containers.stream().filter(not(Container::oneOff)).forEach(this::container);
  }

  private void depends(String sentence, String remedy) {
    found.add("EngineDependsOnCaller", sentence, remedy);
  }

  private String files(String separator) {
    return compose.files().stream().map(Path::toString).collect(joining(separator));
  }

  private boolean differs(Compose other) {
    return !other
        .read(false)
        .map(project -> project.partOf(found.declared))
        .equals(Optional.of(resolved.plain()));
  }

  /** Compose takes what follows a $ in a password for a variable, so only a usual name is shown. */
  private void variables() {
    Command config = compose.command().with("config");
    String warnings =
        found
            .runner
            .run(compose.program().isModern() ? config.with("--format", "json") : config)
            .errors();
    Stream<String> unset =
        UNSET
            .matcher(warnings)
            .results()
            .map(warning -> warning.group(1))
            .map(name -> name.matches("[A-Z][A-Z_]+[0-9]?") ? name : "(a-name-after-a-$)");
    Stream<String> passed =
        resolved.project().services().stream()
            .flatMap(service -> service.get("environment").fields().entrySet().stream())
            .filter(variable -> !variable.getValue().isPresent())
            .map(Map.Entry::getKey);
    String names = Words.sorted(Stream.concat(unset, passed));
    if (!names.isEmpty()) {
      found.add(
          found.declared.isRecorded() ? "EngineUnset" : "EngineDependsOnCaller",
          "The project takes " + names + " from the shell of whoever starts it.",
          "set each in "
              + found.declared.folder()
              + "/.env, even if only as NAME=; docker compose config names all");
    }
  }

  private List<Resolution.Job> jobs() {
    try {
      return Resolution.jobsIn(
          new Systemd(found.runner, found.declared).jobCommands(), resolved.whole());
    } catch (HostException _) {
      return List.of();
    }
  }

  private void profiles() {
    List<String> jobs = jobs().stream().map(Resolution.Job::service).toList();
    List<String> names =
        resolved
            .whole()
            .namesOf(each -> each.get("profiles").isPresent() && !jobs.contains(each.name()));
    if (!compose.sets("COMPOSE_PROFILES") && !names.isEmpty()) {
      depends(
          "Whether " + String.join(" ", names) + " runs depends on the option --profile.",
          "set COMPOSE_PROFILES in "
              + found.declared.folder()
              + "/.env to your profiles, or to nothing");
    }
  }

  private void jobsWithCommand() {
    String names =
        Words.sorted(
            jobs().stream()
                .filter(Resolution.Job::hasCommand)
                .map(Resolution.Job::service)
                .filter(resolved.plain().namesOf(not(Service::lasts))::contains));
    if (!names.isEmpty()) {
      depends(
          "A timer runs a command in "
              + names
              + ", and it is not known whether that service should also run by itself.",
          "give it restart: always if it should, or else a profile");
    }
  }

  /** The containers that the owner has made say how the project was started. */
  private void container(Container container) {
    Declaration declared = found.declared;
    if (!found.preview && !container.restartPolicy().equals("no")) {
      found.add(
          "EngineUnguarded",
          "The container "
              + container.name()
              + " has the restart policy "
              + container.restartPolicy()
              + ", so it could start at boot.",
          compose + " down");
    }
    String files = String.join(",", container.files());
    if (declared.isRecorded() || !files.startsWith("/") || container.hasOverride()) {
      return;
    }
    String project = container.label("project");
    String variables = container.label("project.environment_file");
    if (!files.equals(files(","))
        || !project.equals(resolved.project().json().get("name").findText().orElse(project))
        || !(variables.isEmpty() || variables.endsWith("/.env"))) {
      depends(
          "The project was last started as "
              + project
              + " from "
              + files
              + (variables.isEmpty() ? "" : " with " + variables)
              + ", which is not what Compose takes by itself.",
          "put COMPOSE_FILE, COMPOSE_PROJECT_NAME and your variables into "
              + declared.folder()
              + "/.env; or remove those containers if they are outdated");
    }
  }
}
