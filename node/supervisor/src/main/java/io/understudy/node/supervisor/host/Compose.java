package io.understudy.node.supervisor.host;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toMap;

import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.Attachment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compose with the owner's files and variables, and without any override of ours. It is the
 * authority for resolving a project and for creating its containers.
 *
 * @param usualFiles those that plain Compose takes in the folder
 * @param owner who starts the project by hand, if that can be known
 */
public record Compose(
    ProgramRunner runner,
    Declaration declared,
    ComposeProgram program,
    List<Path> files,
    List<Path> usualFiles,
    Optional<String> owner,
    Map<String, String> variables) {
  /** In the order in which Compose prefers them. */
  public static final List<String> DEFAULT_NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  public static final List<String> OVERRIDE_NAMES =
      List.of(
          "compose.override.yml",
          "compose.override.yaml",
          "docker-compose.override.yml",
          "docker-compose.override.yaml");

  private static final String TO_JSON =
      "import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout, default=str)";

  private static final Pattern LOST_NETWORK = Pattern.compile("network [0-9a-f]{64} not found");

  /** The state of a container in the progress of {@code up}. */
  private static final Pattern REPLACEMENT = Pattern.compile("Container \\S+ +Recreate");

  /** Compose reads .env itself, and prints the value as the name of an image. */
  private static final String QUESTION =
      "{\"services\": {\"a\": {\"image\": \"${COMPOSE_PATH_SEPARATOR:-:}${COMPOSE_FILE-}\"}}}";

  private static final String COMPATIBILITY = "COMPOSE_COMPATIBILITY";

  /** Compose prints the name of the image that it would build. */
  private static final String BUILD_QUESTION =
      "{\"name\": \"a\", \"services\": {\"a\": {\"build\": \".\"}}}";

  /**
   * The whole project, as {@code up} runs it and with all profiles.
   *
   * @param hasAllProfiles false if Compose refuses one of them, so that both are the same
   */
  public record Config(Project plain, Project whole, boolean hasAllProfiles) {
    public Resolution partOf(Declaration declared, ProgramRunner runner) throws HostException {
      return Resolution.of(
          plain.partOf(declared),
          whole.partOf(declared),
          new Systemd(runner, declared).jobCommands());
    }
  }

  /** The owner's files may refer to the engine's variables, which are given here. */
  public static Compose find(
      ProgramRunner runner, Declaration declared, Map<String, String> ofEngine)
      throws HostException {
    ComposeProgram program = ComposeProgram.find(runner);
    Path folder = declared.folder();
    if (!Files.isDirectory(folder)) {
      throw new HostException(folder + " is missing");
    }
    Optional<String> owner = owner(runner, declared);
    Map<String, String> variables = new HashMap<>(ofEngine);
    // Only for the variables in the files. Docker's settings and plug-ins stay those of root.
    variables.putAll(variablesOf(runner, owner.orElse("root")));
    variables.putAll(Map.of("PWD", folder.toString(), "DOCKER_CONFIG", "/root/.docker"));
    Compose plain = new Compose(runner, declared, program, List.of(), List.of(), owner, variables);
    Optional<List<Path>> usual =
        plain.findUsualFiles(
            plain
                .readEnv()
                .orElseThrow(
                    () -> new HostException(folder + "/.env is a pipe that no program serves")));
    if (usual.isEmpty() && program.isModern() && !declared.isRecorded()) {
      throw new HostException("Compose cannot read " + folder + "/.env");
    }
    List<Path> known = usual.orElse(List.of());
    return new Compose(
            runner, declared, program, filesToRun(declared, known), known, owner, variables)
        .setting(declared.recorded());
  }

  /** A user outside the group docker needs sudo, with or without their home folder. */
  private static Optional<String> owner(ProgramRunner runner, Declaration declared) {
    Optional<String> user =
        Stream.of(declared.compose().orElseThrow(), declared.folder())
            .flatMap(path -> userOf(path).stream())
            .filter(name -> !name.equals("root"))
            .findFirst();
    return user.isEmpty()
        ? Optional.of("root").filter(_ -> declared.folder().startsWith("/root"))
        : user.filter(name ->
            Words.of(runner.run(Command.of("id", "-nG", name)).output()).contains("docker"));
  }

  private static Optional<String> userOf(Path path) {
    try {
      return Optional.of(Files.getOwner(path).getName());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  public static Map<String, String> variablesOf(ProgramRunner runner, String user) {
    String[] fields = runner.run(Command.of("getent", "passwd", user)).output().split(":", -1);
    return Map.of("HOME", fields.length > 5 ? fields[5] : "", "USER", user, "LOGNAME", user);
  }

  private static List<Path> filesToRun(Declaration declared, List<Path> usual) {
    if (declared.isRecorded()) {
      String recorded = declared.recorded().getOrDefault("COMPOSE_FILE", "");
      return Stream.of(recorded.split(":", -1)).map(declared.folder()::resolve).toList();
    }
    // A file that Compose does not take by itself is one that its owner names with -f.
    return usual.contains(declared.compose().orElseThrow())
            && declared.folder().equals(usual.getFirst().getParent())
        ? usual
        : namedFiles(declared);
  }

  /** The declared file, and an override of the same name. */
  private static List<Path> namedFiles(Declaration declared) {
    Path file = declared.compose().orElseThrow();
    String stem = file.toString().replaceFirst("\\.[^./]*$", "");
    Stream<Path> overrides =
        Stream.of(".override.yaml", ".override.yml").map(end -> Path.of(stem + end));
    return Stream.concat(Stream.of(file), overrides.filter(each -> isOwners(declared, each)))
        .toList();
  }

  /** Whether the file exists, and is neither the shared override nor a link to it. */
  public static boolean isOwners(Declaration declared, Path file) {
    return Files.exists(file) && !isOurs(declared, HostFiles.linkTarget(file).orElse(file));
  }

  /** That of any gateway, since two projects may lie in one folder. */
  public static boolean isOurs(Declaration declared, Path file) {
    return declared
        .sharedOverride()
        .map(Path::getParent)
        .map(Path::getParent)
        .filter(file::startsWith)
        .isPresent();
  }

  /** Empty if Compose cannot read {@code .env}. */
  private Optional<List<Path>> findUsualFiles(String env) {
    Path folder = declared.folder();
    if (!Attachment.sets(env, "COMPOSE_FILE")) {
      return Optional.of(
          Stream.of(DEFAULT_NAMES, OVERRIDE_NAMES)
              .flatMap(names ->
                  names.stream()
                      .map(folder::resolve)
                      .filter(each -> isOwners(declared, each))
                      .limit(1))
              .toList());
    }
    Command ask = asking(QUESTION);
    Optional<String> answer =
        program.isModern()
            ? runner.run(ask.with("config", "--images")).text()
            : json(ask).map(project -> project.get("services", "a", "image").text());
    return answer
        .filter(not(String::isEmpty))
        .map(list ->
            Stream.of(list.substring(1).split(Pattern.quote(list.substring(0, 1)), -1))
                .filter(not(String::isEmpty))
                .map(name -> folder.resolve(name).normalize())
                .filter(file -> !isOurs(declared, HostFiles.linkTarget(file).orElse(file)))
                .toList());
  }

  /** Where the relative paths of all its files begin. */
  public Path projectFolder() {
    return files.isEmpty() ? declared.folder() : files.getFirst().resolveSibling("");
  }

  /** Compose with the project's variables, and with that text in place of its files. */
  private Command asking(String question) {
    return withFiles(List.of())
        .command()
        .with("--project-directory", projectFolder().toString(), "-f", "-")
        .reading(question);
  }

  /**
   * What Compose makes of each word. Empty if it does not say.
   *
   * @param included files with further variables, which may use those of the project and never
   *     replace them
   */
  Optional<Map<String, String>> expand(Project project, List<String> words, List<Path> included) {
    if (words.isEmpty()) {
      return Optional.of(Map.of());
    }
    List<Path> own =
        envFiles().stream().filter(file -> Files.exists(file) && !Files.isDirectory(file)).toList();
    List<String> options =
        Stream.of(own, included, own)
            .filter(_ -> !included.isEmpty())
            .flatMap(List::stream)
            .flatMap(file -> Stream.of("--env-file", file.toString()))
            .toList();
    Command ask =
        asking(
            "{\"services\": {\"a\": {\"image\": \"a\", \"command\": %s}}}"
                .formatted(Json.arrayOf(words)));
    // The project's name is a variable too.
    return json(ask.with("--project-name", project.name()).with(options))
        .map(answer -> answer.get("services", "a", "command").names())
        .filter(answers -> answers.size() == words.size())
        .map(answers ->
            IntStream.range(0, words.size())
                .boxed()
                .collect(toMap(words::get, at -> answers.get(at).replace("$$", "$"))));
  }

  /** The text of the project's {@code .env}, which contains secrets. */
  public String env() {
    return readEnv().orElse("");
  }

  /** A secret manager may serve it as a pipe. Only a program that waits for one can be ended. */
  private Optional<String> readEnv() {
    Path env = declared.folder().resolve(".env");
    if (Files.isRegularFile(env) || Files.notExists(env)) {
      return Optional.of(HostFiles.read(env).orElse(""));
    }
    Outcome read = runner.run(Command.of("cat", env.toString()));
    return read.wasKilled() ? Optional.empty() : Optional.of(read.output());
  }

  public boolean sets(String variable) {
    return declared.recorded().containsKey(variable) || Attachment.sets(env(), variable);
  }

  /** The files of variables that Compose reads. */
  public List<Path> envFiles() {
    return Stream.of(variables.getOrDefault("COMPOSE_ENV_FILES", ".env").split(",", -1))
        .map(declared.folder()::resolve)
        .toList();
  }

  public Path home() {
    return Path.of(variables.getOrDefault("HOME", ""));
  }

  public Compose setting(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(more);
    return new Compose(runner, declared, program, files, usualFiles, owner, all);
  }

  /** As in the owner's shell. */
  public Compose withoutEngineVariables() {
    Map<String, String> rest = new HashMap<>(variables);
    rest.keySet().removeIf(name -> name.startsWith("UNDERSTUDY_"));
    return new Compose(runner, declared, program, files, usualFiles, owner, rest);
  }

  /** The agents take its commands for the owner's. */
  public Compose asOwner() {
    return setting(Map.of(ProgramRunner.MARK, "no"));
  }

  public Compose withFiles(List<Path> others) {
    return new Compose(runner, declared, program, others, usualFiles, owner, variables);
  }

  public Compose withOverride(Path override) {
    return withFiles(Stream.concat(files.stream(), Stream.of(override)).toList());
  }

  public Command command() {
    return program
        .command()
        .with(files.stream().flatMap(file -> Stream.of("-f", file.toString())).toList())
        .in(declared.folder())
        .setting(variables)
        .within(Command.LONG);
  }

  /** Version 1 prints only YAML, which its own library converts. */
  private Optional<Json> json(Command compose) {
    Optional<String> text =
        program.isModern()
            ? runner.run(compose.with("config", "--format", "json")).text()
            : runner
                .run(compose.with("config"))
                .text()
                .map(yaml -> Command.of("/usr/bin/python3", "-c", TO_JSON).reading(yaml))
                .flatMap(convert -> runner.run(convert.within(Command.LONG)).text());
    return text.flatMap(Json::parse);
  }

  /** Empty if Compose refuses the project. */
  public Optional<Project> read(boolean allProfiles) {
    Command compose =
        allProfiles && program.isModern() ? command().with("--profile", "*") : command();
    return json(compose)
        .map(json ->
            new Project(json, String.valueOf(declared.folder().getFileName()), program.isModern()))
        .flatMap(this::withNamesOfBuilds);
  }

  /** What Compose resolves does not say how it calls an image that it builds. */
  private Optional<Project> withNamesOfBuilds(Project project) {
    if (!program.isModern()
        || project.namesOf(each -> !each.get("image").isPresent()).isEmpty()
        || !setsCompatibility()) {
      return Optional.of(project);
    }
    return runner
        .run(asking(BUILD_QUESTION).with("config", "--images"))
        .text()
        .map(image -> project.withSeparator(image.endsWith("_a") ? "_" : "-"));
  }

  private boolean setsCompatibility() {
    return sets(COMPATIBILITY)
        || envFiles().stream()
            .filter(Files::isRegularFile)
            .anyMatch(file -> Attachment.sets(HostFiles.read(file).orElse(""), COMPATIBILITY));
  }

  /** Runs Compose a second time only if the project has profiles. */
  public Config config() throws HostException {
    Optional<Project> whole = read(true);
    Project plain =
        whole
            .filter(all ->
                !program.isModern()
                    || all.namesOf(each -> each.get("profiles").isPresent()).isEmpty())
            .or(() -> read(false))
            // Compose's own words may quote a password.
            .orElseThrow(() ->
                new HostException(
                    "Compose cannot read "
                        + declared.compose().orElseThrow()
                        + ", or its .env (docker compose config says why)"));
    return new Config(plain, whole.orElse(plain), whole.isPresent());
  }

  public Resolution resolve() throws HostException {
    return config().partOf(declared, runner);
  }

  public Outcome up(Duration limit, List<String> arguments) {
    return up("--detach", limit, arguments);
  }

  /**
   * An {@code up} that replaces the containers if one of them has outlived its network, as after a
   * {@code docker network prune}. Docker refuses each start of such a container.
   */
  public Outcome upOrRecreate(Duration limit, List<String> arguments) {
    Outcome first = up(limit, arguments);
    if (first.succeeded()
        || arguments.contains("--force-recreate")
        || !LOST_NETWORK.matcher(first.output() + first.errors()).find()) {
      return first;
    }
    return up(limit, Stream.concat(Stream.of("--force-recreate"), arguments.stream()).toList());
  }

  /** Makes the containers of these services, so that their owner can start them. */
  public Outcome create(List<String> services, boolean again) {
    Stream<String> options =
        again ? Stream.of("--no-deps", "--force-recreate") : Stream.of("--no-deps");
    return up(
        "--no-start", Duration.ofMinutes(1), Stream.concat(options, services.stream()).toList());
  }

  /** Whether an {@code up} would replace a container of that service. Only Compose knows. */
  public boolean wouldReplace(String service) {
    Outcome trial =
        runner.run(
            command()
                .with(
                    "--dry-run",
                    "up",
                    "--detach",
                    "--no-build",
                    "--pull",
                    "never",
                    "--no-deps",
                    service));
    return REPLACEMENT.matcher(trial.output() + trial.errors()).find();
  }

  /** Never builds or pulls. */
  private Outcome up(String mode, Duration limit, List<String> arguments) {
    Command up = command().with("up", mode, "--no-build").within(limit);
    Outcome outcome =
        runner.run((program.isModern() ? up.with("--pull", "never") : up).with(arguments));
    Journal.quote(outcome);
    return outcome;
  }

  @Override
  public String toString() {
    return command().toString();
  }
}
