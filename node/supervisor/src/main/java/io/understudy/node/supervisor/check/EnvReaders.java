package io.understudy.node.supervisor.check;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.Dockerfile;
import io.understudy.node.supervisor.rules.PathPatterns;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The services that get the file {@code .env} itself, and would find the node's line in it. */
record EnvReaders(Path folder) {
  static void check(Findings found, Compose compose, Project whole) {
    List<String> readers = new EnvReaders(found.declared.folder()).in(whole);
    if (!readers.isEmpty()) {
      found.add(
          "Changes",
          "Your programs will see that line, because "
              + String.join(", and ", readers)
              + ". One that refuses unknown names, as pydantic-settings does by default, would not start.",
          "for a link in place of the line, " + wayToLink(compose));
    }
  }

  /** A clause for each. */
  List<String> in(Project project) {
    List<String> readers = new ArrayList<>();
    for (Service service :
        Stream.concat(project.services().stream(), project.gateway().stream()).toList()) {
      String name = service.name().equals("-") ? "the gateway" : service.name();
      Project own = project.only(service.name()::equals);
      Stream<Path> mounts =
          own.mounts().stream()
              .filter(mount -> mount.service().equals(service.name()))
              .flatMap(mount -> mount.path().stream());
      if (Stream.of(mounts, own.secretFiles().stream(), own.configFiles().stream())
          .flatMap(paths -> paths)
          .anyMatch(path -> env().startsWith(real(path)))) {
        readers.add(name + " mounts .env");
      }
      if (takesEnv(service.get("build"))) {
        readers.add("the build of " + name + " takes .env");
      }
    }
    return readers;
  }

  private Path real(Path path) {
    return HostFiles.real(folder.resolve(path));
  }

  private Path env() {
    return real(Path.of(".env"));
  }

  private boolean takesEnv(Json build) {
    if (!build.isPresent()) {
      return false;
    }
    Path context = real(Path.of(build.get("context").text()));
    Path file = context.resolve(build.get("dockerfile").findText().orElse("Dockerfile"));
    Path ownIgnore = file.resolveSibling(file.getFileName() + ".dockerignore");
    String instructions =
        build.get("dockerfile_inline").findText().or(() -> HostFiles.read(file)).orElse("");
    return takesEnv(
            context,
            Files.exists(ownIgnore) ? ownIgnore : context.resolve(".dockerignore"),
            Dockerfile.sources(instructions))
        || build.get("additional_contexts").fields().values().stream()
            .map(other -> real(Path.of(other.text())))
            .anyMatch(
                other -> takesEnv(other, other.resolve(".dockerignore"), Dockerfile.EVERYTHING));
  }

  private boolean takesEnv(Path context, Path ignoreFile, List<String> sources) {
    String name = context.relativize(env()).toString();
    List<String> ignored = PathPatterns.inIgnoreFile(HostFiles.read(ignoreFile).orElse(""));
    return env().startsWith(context)
        && new PathPatterns(sources).matches(name)
        && !new PathPatterns(ignored).matches(name);
  }

  /** What leaves the project with one file that Compose finds by itself, and with no override. */
  private static String wayToLink(Compose compose) {
    Path folder = compose.declared().folder();
    Path first = compose.files().getFirst();
    List<String> steps = new ArrayList<>();
    String others =
        compose.files().stream()
            .skip(1)
            .map(file -> folder.relativize(file).toString())
            .collect(joining(" and "));
    if (!others.isEmpty()) {
      steps.add("merge " + others + " into " + first.getFileName());
      steps.add("delete " + others);
    }
    Stream.concat(Compose.DEFAULT_NAMES.stream(), Compose.OVERRIDE_NAMES.stream())
        .map(folder::resolve)
        .filter(file -> Compose.isOwners(compose.declared(), file))
        .filter(file -> !compose.files().contains(file))
        .forEach(file -> steps.add("rename " + file.getFileName()));
    if (!Compose.DEFAULT_NAMES.contains(String.valueOf(first.getFileName()))) {
      steps.add("rename " + first.getFileName() + " to compose.yaml");
    }
    if (Attachment.sets(compose.env(), "COMPOSE_FILE")) {
      steps.add("remove COMPOSE_FILE from .env");
    }
    return String.join(", then ", steps);
  }
}
