package io.understudy.bundle.foreign;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import io.understudy.settings.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The project of a gateway that is kept. Its containers say how it was started, and Compose says
 * what that means; without Compose, our own parser does. The node's agent gives Compose the same
 * {@link #variables}.
 */
final class KeptProject {
  final HostTools tools;
  final Optional<List<DockerContainer>> containers;

  /** Those that the owner has started from these files. */
  final List<DockerContainer> own;

  final List<Path> files;
  final List<Path> envFiles;
  final ComposeProject project;
  final String gateway;

  /** Those that a start brings up. */
  final Map<String, ComposeService> services = new LinkedHashMap<>();

  private final Map<String, String> variables = new TreeMap<>();
  private final Map<String, String> shell;

  KeptProject(List<Path> named, List<Path> namedEnv, Map<String, String> shell, HostTools tools)
      throws ConfigException {
    this.shell = shell;
    this.tools = tools;
    containers = DockerContainer.all(tools);
    own =
        containers.orElse(List.of()).stream()
            .filter(each ->
                includes(each.paths("config_files"), named.subList(0, 1))
                    && !each.label("oneoff").equals("True"))
            .filter(each ->
                !each.label("project.config_files")
                    .matches(".*(/run/understudy-engine|/var/lib/understudy-compose)/.*"))
            .filter(each ->
                each.runs() || (includes(each.paths("config_files"), named) && namedEnv.isEmpty()))
            .toList();
    Path dotEnv =
        (own.isEmpty() ? named.getFirst().resolveSibling("") : own.getFirst().folder())
            .resolve(ComposeProject.DOT_ENV);
    List<Path> given = own.isEmpty() ? namedEnv : own.getFirst().paths("environment_file");
    envFiles =
        Stream.concat(
                Stream.of(dotEnv)
                    .filter(file -> Files.exists(file) && (own.isEmpty() || given.isEmpty())),
                given.stream())
            .distinct()
            .toList();
    Settings options = ComposeProject.options(envFiles, shell);
    files = own.isEmpty() ? ComposeProject.chosen(named, options) : startedFrom(named, namedEnv);
    variables.put("COMPOSE_FILE", Joiner.on(':').join(files));
    if (!envFiles.isEmpty()) {
      variables.put("COMPOSE_ENV_FILES", Joiner.on(',').join(envFiles));
    }
    own.stream()
        .map(each -> each.label("project"))
        .findFirst()
        .or(() -> options.text("COMPOSE_PROJECT_NAME"))
        .ifPresent(name -> variables.put("COMPOSE_PROJECT_NAME", name));
    project =
        tools.output("docker", "compose", "version").filter(text -> !text.isEmpty()).isPresent()
            ? askCompose()
            : parse();
    variables.putIfAbsent("COMPOSE_PROJECT_NAME", project.name());
    gateway =
        chooseServices(
            Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .splitToList(options.text("COMPOSE_PROFILES").orElse("")));
  }

  List<String> variables() {
    return variables.entrySet().stream().map(Object::toString).toList();
  }

  ComposeService gatewayService() {
    return requireNonNull(services.get(gateway));
  }

  Map<String, ComposeService> engine() {
    return Maps.filterKeys(services, name -> !name.equals(gateway));
  }

  /** What Docker calls an entry of the section {@code volumes} or {@code networks}. */
  String dockerName(String section, String key) throws ConfigException {
    boolean external = project.attribute(section, key, "external").equals("true");
    String name = project.attribute(section, key, "name");
    return !name.isEmpty()
        ? name
        : external ? key : variables.get("COMPOSE_PROJECT_NAME") + "_" + key;
  }

  static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path;
    }
  }

  private static boolean includes(List<Path> all, List<Path> some) {
    return Lists.transform(all, KeptProject::real)
        .containsAll(Lists.transform(some, KeptProject::real));
  }

  private List<Path> startedFrom(List<Path> named, List<Path> namedEnv) throws ConfigException {
    DockerContainer last = own.getFirst();
    List<Path> used = last.paths("config_files");
    if (!includes(used, named) || !includes(envFiles, namedEnv)) {
      throw Refusal.of(
          named,
          "",
          "%s runs from %s with %s: name only those, or start it as it shall run"
              .formatted(last.name(), used, envFiles));
    }
    if (own.stream()
        .anyMatch(each ->
            !each.label("project").equals(last.label("project"))
                || !each.folder().equals(used.getFirst().getParent()))) {
      throw Refusal.of(
          named,
          "",
          "has containers of several projects, or was started with --project-directory: give each project a folder with its compose file, and start it there");
    }
    if (running().anyMatch(each -> !last.files().containsAll(each.files()))) {
      throw Refusal.of(
          named,
          "",
          "its containers were started from different files: run one `docker compose up -d --force-recreate` with all that they need");
    }
    return used;
  }

  private ComposeProject parse() throws ConfigException {
    Optional.ofNullable(shell.get("HOME")).ifPresent(home -> variables.put("HOME", home));
    try {
      ComposeProject parsed = ComposeProject.read(files, envFiles, shell);
      var _ = parsed.services();
      return parsed;
    } catch (ConfigException e) {
      // A saved output of Compose would become the project that runs.
      throw Refusal.of(
          files,
          "",
          e.problems()
              .getFirst()
              .toString()
              .replace(Refusal.ASK_COMPOSE, "import it on a machine with Docker Compose"));
    }
  }

  /**
   * The home folder is that of the file's owner, or with sudo that of root. Containers show which.
   */
  private ComposeProject askCompose() throws ConfigException {
    String owner = tools.output("stat", "-Lc", "%U", files.getFirst().toString()).orElse("root");
    boolean withoutSudo = tools.output("id", "-nG", owner).orElse("").matches("(.* )?docker( .*)?");
    List<List<String>> differences = new ArrayList<>();
    for (String user :
        ImmutableSet.of(
            withoutSudo ? owner : "root", owner, "root", shell.getOrDefault("SUDO_USER", "root"))) {
      variables.put("USER", user);
      variables.put(
          "HOME",
          tools
              .output("getent", "passwd", user)
              .map(line -> line.split(":", -1)[5])
              .orElse("/root"));
      JsonNode resolved = config("--ignore-environment");
      if (running().findAny().isEmpty() && !resolved.equals(config("--unset=COMPOSE_PROFILES"))) {
        throw Refusal.of(
            files,
            "",
            "depends on a variable of this shell, which the node will not have: set it in .env");
      }
      differences.add(
          running()
              .flatMap(each ->
                  each.differences(resolved.path("services").path(each.label("service"))).stream()
                      .map(name -> name + " of " + each.name()))
              .toList());
      if (differences.getLast().isEmpty()) {
        resolved
            .findValues("environment")
            .forEach(all -> Iterables.removeIf(all, JsonNode::isNull));
        return ComposeProject.resolved(files, resolved.toPrettyString());
      }
    }
    throw Refusal.of(
        files,
        "",
        "the containers run with other values than these files give: %s. Put what came from your shell into .env; if the files are right, run `docker compose up -d` first"
            .formatted(
                String.join(
                    ", ", Collections.min(differences, Comparator.comparingInt(List::size)))));
  }

  Stream<DockerContainer> running() {
    return own.stream().filter(DockerContainer::runs);
  }

  /**
   * With all profiles, unless one that is not in use lacks a file. Compose's own words may quote a
   * password.
   */
  private JsonNode config(String optionOfEnv) throws ConfigException {
    Path folder = files.getFirst().resolveSibling("");
    List<String> command =
        Lists.newArrayList(
            "env", optionOfEnv, "--chdir=" + folder, "PWD=" + folder, "PATH=" + shell.get("PATH"));
    command.add(
        "DOCKER_CONFIG=" + shell.getOrDefault("DOCKER_CONFIG", shell.get("HOME") + "/.docker"));
    command.addAll(variables());
    command.addAll(List.of("docker", "compose"));
    files.forEach(file -> command.addAll(List.of("-f", file.toString())));
    return Stream.of(List.of("--profile=*"), List.<String>of())
        .map(profiles ->
            Iterables.toArray(
                Iterables.concat(command, profiles, List.of("config", "--format", "json")),
                String.class))
        .flatMap(words -> tools.output(words).flatMap(DockerContainer::json).stream())
        .findFirst()
        .orElseThrow(() ->
            Refusal.of(
                files,
                "",
                "Compose cannot read this project without your shell's variables: `sudo docker compose config` in its folder says why"));
  }

  /** Turns on the profiles of what runs, and that of the gateway, which it returns. */
  private String chooseServices(List<String> declared) throws ConfigException {
    Map<String, ComposeService> all = project.services();
    SetMultimap<String, String> members = LinkedHashMultimap.create();
    for (Map.Entry<String, ComposeService> service : all.entrySet()) {
      service
          .getValue()
          .names("profiles")
          .forEach(profile -> members.put(profile, service.getKey()));
    }
    Set<String> profiles = new TreeSet<>(declared.contains("*") ? members.keySet() : declared);
    Map<String, ComposeService> active =
        Maps.filterKeys(
            all,
            name ->
                !members.containsValue(name)
                    || profiles.stream().anyMatch(profile -> members.containsEntry(profile, name)));
    Consumer<String> activate =
        name ->
            members.keySet().stream()
                .filter(
                    profile -> members.containsEntry(profile, name) && !active.containsKey(name))
                .min(Comparator.comparingInt(profile -> members.get(profile).size()))
                .ifPresent(profiles::add);
    running().map(each -> each.label("service")).forEach(activate);
    List<String> gateways = GatewayService.likeliest(all);
    if (gateways.stream().anyMatch(active::containsKey)) {
      gateways.retainAll(active.keySet());
    }
    if (gateways.size() != 1) {
      throw Refusal.of(
          files,
          "",
          gateways.isEmpty()
              ? "no service is a known gateway, or has an IBKR user name: call the gateway's service ib-gateway"
              : "each of %s may be a gateway: %s. A mere job with that image needs an entrypoint, and no user name"
                  .formatted(gateways, Refusal.ONE_LOGIN));
    }
    activate.accept(gateways.getFirst());
    services.putAll(active);
    variables.put("COMPOSE_PROFILES", String.join(",", profiles));
    return gateways.getFirst();
  }
}
