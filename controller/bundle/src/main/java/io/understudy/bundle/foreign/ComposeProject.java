package io.understudy.bundle.foreign;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.understudy.settings.ConfigException;
import io.understudy.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compose files, merged as {@code docker compose} merges them, with the variables for them. */
final class ComposeProject {
  static final String DOT_ENV = ".env";

  private static final Pattern SECTION =
      Pattern.compile("(?m)^(?:[\"']?(?:services|include)[\"']?|\\s*\\{?\\s*\"services\")[ \\t]*:");

  /** Both in the order in which compose looks for them. */
  private static final ImmutableList<String> USUAL =
      ImmutableList.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  private static final ImmutableList<String> OVERRIDES =
      ImmutableList.of(
          "compose.override.yml",
          "compose.override.yaml",
          "docker-compose.override.yml",
          "docker-compose.override.yaml");

  private final List<Path> files;
  private final Settings dotEnv;
  private final Map<String, String> shell;
  private final Map<String, List<YamlPart>> sections;

  private ComposeProject(
      List<Path> files,
      Settings dotEnv,
      Map<String, String> shell,
      Map<String, List<YamlPart>> sections) {
    this.files = files;
    this.dotEnv = dotEnv;
    this.shell = shell;
    this.sections = sections;
  }

  static boolean is(String text) {
    return SECTION.matcher(text).find();
  }

  /** The compose file that compose finds by itself in the folder of this file. */
  static Optional<Path> beside(Path file) {
    return firstBeside(file, USUAL);
  }

  /** In the order of merging, with the override file that compose loads by itself. */
  static List<Path> withOverride(List<Path> named) {
    List<Path> files = new ArrayList<>(named);
    if (files.size() == 1 && isNamed(files.getFirst(), USUAL)) {
      firstBeside(files.getFirst(), OVERRIDES).ifPresent(files::add);
    } else if (isNamed(files.getFirst(), OVERRIDES)) {
      // A shell sorts *.yml in this order.
      files.sort(Comparator.comparing(file -> isNamed(file, OVERRIDES)));
    }
    return files;
  }

  private static boolean isNamed(Path file, List<String> names) {
    return names.stream().anyMatch(file::endsWith);
  }

  private static Optional<Path> firstBeside(Path file, List<String> names) {
    return names.stream()
        .map(file::resolveSibling)
        .filter(each -> Files.isRegularFile(each) && !isNodesOverride(each))
        .findFirst();
  }

  /** On a node, a link of that name leads to the node's own file. */
  private static boolean isNodesOverride(Path file) {
    try {
      return file.toRealPath().startsWith("/var/lib/understudy-compose");
    } catch (IOException _) {
      return false;
    }
  }

  /** Reads what {@code docker compose --env-file ... -f ...} would read. */
  static ComposeProject read(List<Path> files, List<Path> envFiles, Map<String, String> shell)
      throws ConfigException {
    Settings dotEnv = Settings.NONE;
    for (Path file : envFiles) {
      String text = SettingsFile.text(file, SettingsReader.MISSING);
      dotEnv =
          dotEnv.and(
              EnvFile.asCompose(file, text, Variables.NONE, Variables.of(dotEnv.values()), shell));
    }
    List<YamlPart> documents = new ArrayList<>();
    for (Path file : files) {
      documents.addAll(YamlPart.documents(file, SettingsFile.text(file, SettingsReader.MISSING)));
    }
    ComposeProject project = new ComposeProject(files, dotEnv, shell, YamlPart.merged(documents));
    project.refuseOtherFiles();
    return project;
  }

  /** From the output of {@code docker compose config}. */
  static ComposeProject resolved(List<Path> files, String output) throws ConfigException {
    return new ComposeProject(
        files,
        Settings.NONE,
        Map.of(),
        YamlPart.merged(YamlPart.documents(files.getFirst(), output)));
  }

  /** Compose's own variables, such as COMPOSE_FILE, of these files and then of the shell. */
  static Settings options(List<Path> envFiles, Map<String, String> shell) throws ConfigException {
    Settings options = Settings.NONE;
    for (Path file : envFiles) {
      String text = SettingsFile.text(file, SettingsReader.MISSING);
      if (text.contains("COMPOSE_")) {
        options =
            options.and(EnvFile.asCompose(file, text, Variables.NONE, Variables.NONE, Map.of()));
      }
    }
    return options.and(
        Settings.of(
            Maps.transformEntries(
                    shell, (name, text) -> new Setting(Path.of(""), name, Value.of(text)))
                .values()));
  }

  /** The files that Compose takes for a user who names these. */
  static List<Path> chosen(List<Path> named, Settings options) {
    List<Path> listed =
        Splitter.on(options.text("COMPOSE_PATH_SEPARATOR").orElse(":"))
            .omitEmptyStrings()
            .splitToStream(options.text("COMPOSE_FILE").orElse(""))
            .map(name -> named.getFirst().resolveSibling(name).normalize())
            .toList();
    return listed.containsAll(named) ? listed : withOverride(named);
  }

  String name() throws ConfigException {
    String name =
        section("name").isEmpty()
            ? String.valueOf(files.getFirst().resolveSibling("").getFileName())
            : section("name").getLast().value(variables()).text();
    return Ascii.toLowerCase(name).replaceAll("^[^a-z0-9]+|[^a-z0-9_-]", "");
  }

  /** The text at that path below a section; empty if there is none. */
  String attribute(String section, String... path) throws ConfigException {
    List<YamlPart> parts = section(section);
    for (String key : path) {
      parts = YamlPart.merged(parts).getOrDefault(key, List.of());
    }
    return parts.isEmpty() ? "" : parts.getLast().value(pathVariables()).text();
  }

  private void refuseOtherFiles() throws ConfigException {
    List<YamlPart> included = YamlPart.items(section("include"));
    if (!included.isEmpty()) {
      throw notFollowed(included.getFirst(), "include");
    }
    for (String name : List.of("COMPOSE_ENV_FILES", "COMPOSE_DISABLE_ENV_FILE")) {
      if (option(name).isPresent() && isNamed(files.getFirst(), USUAL)) {
        throw Refusal.of(
            files,
            name,
            "chooses the files of variables, which import does not follow: " + Refusal.ASK_COMPOSE);
      }
    }
    List<Path> chosen =
        Splitter.on(':').omitEmptyStrings().splitToList(option("COMPOSE_FILE").orElse("")).stream()
            .flatMap(name -> path(Value.of(name)).stream())
            .map(SettingsReader::whole)
            .toList();
    List<Path> own = files.stream().map(SettingsReader::whole).toList();
    // Compose ignores the variable when -f names a file, such as a saved output.
    boolean applies = isNamed(files.getFirst(), USUAL) || chosen.contains(own.getFirst());
    if (applies && !chosen.isEmpty() && !chosen.equals(own)) {
      throw Refusal.of(
          files,
          "COMPOSE_FILE",
          "is set in .env or in the shell, and chooses other files: name exactly those, or "
              + Refusal.ASK_COMPOSE);
    }
  }

  private Optional<String> option(String name) {
    return Optional.ofNullable(shell.get(name))
        .filter(text -> !text.isBlank())
        .or(() -> dotEnv.text(name));
  }

  static ConfigException notFollowed(YamlPart part, String what) {
    return part.refused("uses " + what + ", which import does not follow: " + Refusal.ASK_COMPOSE);
  }

  Map<String, ComposeService> services() throws ConfigException {
    Map<String, ComposeService> services = new LinkedHashMap<>();
    for (Map.Entry<String, List<YamlPart>> entry :
        YamlPart.merged(section("services")).entrySet()) {
      ComposeService service = new ComposeService(this, entry.getValue());
      // Any service may turn out to be a gateway by what it extends.
      if (!service.items("extends").isEmpty()) {
        throw notFollowed(service.items("extends").getFirst(), "extends");
      }
      services.put(entry.getKey(), service);
    }
    return services;
  }

  List<Path> files() {
    return files;
  }

  /** What the files of variables say; a service receives only what it refers to. */
  Settings dotEnv() {
    return dotEnv;
  }

  Variables variables() {
    return Variables.of(dotEnv.values()).under(shell);
  }

  /** Paths often begin with these two variables, which every shell has. */
  Variables pathVariables() {
    Variables usual =
        name ->
            switch (name) {
              case "PWD" ->
                  Optional.of(
                      Value.of(
                          SettingsReader.whole(files.getFirst().resolveSibling("")).toString()));
              case "HOME" -> Optional.ofNullable(shell.get(name)).map(Value::of);
              default -> Optional.empty();
            };
    return usual.or(variables());
  }

  /** All paths count from the folder of the first file. */
  Optional<Path> path(Value written) {
    String text = written.text();
    if (text.startsWith("~/") && shell.containsKey("HOME")) {
      text = shell.get("HOME") + text.substring(1);
    }
    return written.doubt() == Value.Doubt.SHELL || text.isEmpty()
        ? Optional.empty()
        : Container.path(text).map(path -> files.getFirst().resolveSibling(path).normalize());
  }

  /** The file behind an entry of the section {@code secrets} or {@code configs}. */
  Optional<Path> file(String kind, String name) throws ConfigException {
    List<YamlPart> entry = YamlPart.merged(section(kind)).getOrDefault(name, List.of());
    List<YamlPart> file = YamlPart.merged(entry).getOrDefault("file", List.of());
    return file.isEmpty() ? Optional.empty() : path(file.getLast().value(pathVariables()));
  }

  private List<YamlPart> section(String name) {
    return sections.getOrDefault(name, List.of());
  }
}
