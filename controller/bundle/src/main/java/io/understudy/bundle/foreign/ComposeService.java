package io.understudy.bundle.foreign;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.settings.ConfigException;
import io.understudy.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One service of a compose project, and what it receives. */
final class ComposeService {
  private static final String NO_TRADER =
      "(.*/)?("
          + EnginePlace.MONITORING
          + "|(postgres|timescaledb|mysql|mariadb|mongo|redis|valkey|influxdb)([:@]|$)).*";

  /** The end of {@code [ADDRESS:]HOST:CONTAINER[/tcp]}, where both ports may be ranges. */
  private static final Pattern PORTS =
      Pattern.compile("(?:^|:)(\\d{0,5})(?:-\\d+)?:(\\d{1,5})(?:-(\\d{1,5}))?(?:/tcp)?$");

  private static final Pattern HOST_PORT =
      Pattern.compile("(?:^|:)(\\d[\\d-]*):[\\d-]+(?:/tcp|(/\\w+))?$");

  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/\\w+)?");
  private static final Pattern PAPER = Pattern.compile("(?i)\\bpaper\\b");

  /** With which the images of ib-gateway-docker, extrange and IBeam start by themselves. */
  private static final String USUAL_COMMANDS =
      "/home/ibgateway/scripts/run[.]sh|/start[.]sh|python ibeam_starter[.]py";

  /** Where those images and that of IBGA have their scripts, and the template of IBC's file. */
  private static final String PROGRAM_PATHS =
      "(/home/ibgateway/(ibc/)?scripts|/opt/ibga|/start[.]sh)(/.*)?|.*/config[.]ini[.]tmpl";

  /** They name folders of scripts that ib-gateway-docker runs. */
  private static final ImmutableList<String> HOOKS =
      ImmutableList.of("START_SCRIPTS", "X_SCRIPTS", "IBC_SCRIPTS");

  private final ComposeProject project;
  private final Variables variables;
  private final Map<String, List<YamlPart>> keys;

  ComposeService(ComposeProject project, List<YamlPart> parts) throws ConfigException {
    this.project = project;
    this.variables = project.variables();
    this.keys = YamlPart.merged(parts);
  }

  List<YamlPart> items(String key) {
    return YamlPart.items(keys.getOrDefault(key, List.of()));
  }

  /** {@code environment} wins over {@code env_file}, and within each the later one wins. */
  Settings settings() throws ConfigException {
    Settings own = Settings.of(environment());
    Settings given = own.without(name -> own.get(name).filter(Setting::needsShell).isPresent());
    Variables first = variables.or(Variables.of(given.values()));
    Settings listed = Settings.NONE;
    for (Map.Entry<Path, YamlPart> entry : envFiles().entrySet()) {
      Path file = entry.getKey();
      YamlPart options = entry.getValue();
      if (Files.exists(file)
          || !options.value("required", "true", variables).text().equals("false")) {
        String text = SettingsFile.text(file, "the compose file needs it, so put it there");
        listed =
            listed.and(
                options.value("format", "", variables).text().equals("raw")
                    ? EnvFile.literally(file, text, first)
                    : EnvFile.asCompose(
                        file, text, first, Variables.of(listed.values()), Map.of()));
      }
    }
    return listed.and(own).and(commands());
  }

  /** With the options of each. A file that is listed twice keeps its first place. */
  Map<Path, YamlPart> envFiles() throws ConfigException {
    Map<Path, YamlPart> files = new LinkedHashMap<>();
    for (YamlPart item : items("env_file")) {
      Value name = item.get("path").orElse(item).value(project.pathVariables());
      files.put(
          project
              .path(new Setting(item.file(), "env_file", name).withoutShell().value())
              .orElseThrow(() -> item.refused("names no file")),
          item);
    }
    return files;
  }

  private List<Setting> environment() throws ConfigException {
    List<Setting> all = new ArrayList<>();
    for (YamlPart part : keys.getOrDefault("environment", List.of())) {
      if (part.isMapping()) {
        for (Map.Entry<String, YamlPart> entry : part.entries().entrySet()) {
          String name = entry.getKey();
          YamlPart value = entry.getValue();
          if (value.isReset() && ForeignProgram.isOfLogin(name)) {
            // What this removes depends on how the earlier files write their variables.
            throw ComposeProject.notFollowed(value, "!reset for " + name);
          }
          all.add(
              new Setting(
                  part.file(),
                  name,
                  value.isNull() || value.isReset() ? passed(name) : value.value(variables)));
        }
      } else {
        for (YamlPart item : YamlPart.items(List.of(part))) {
          all.add(assignment(item));
        }
      }
    }
    return all;
  }

  private Setting assignment(YamlPart item) throws ConfigException {
    Value whole = item.value(variables);
    if (!whole.isCertain()
        && Splitter.on('=').splitToList(item.written()).getFirst().contains("$")) {
      throw item.refused(Refusal.shell(whole.variable()));
    }
    List<String> parts = Splitter.on('=').limit(2).splitToList(whole.text());
    String name = parts.getFirst();
    if (!name.equals(name.strip())) {
      throw item.refused("has a space beside a name, which compose refuses (write NAME=VALUE)");
    }
    return new Setting(
        item.file(), name, parts.size() == 2 ? whole.withText(parts.get(1)) : passed(name));
  }

  /** A name without a value takes the variable of the same name. */
  private Value passed(String name) {
    return variables.get(name).orElseGet(() -> Value.fromShell(name));
  }

  /** A command can choose paper in ways that only its program knows. */
  private Settings commands() throws ConfigException {
    List<Setting> paper = new ArrayList<>();
    for (String key : List.of("entrypoint", "command")) {
      for (YamlPart item : items(key)) {
        if (PAPER.matcher(item.value(variables).text()).find()) {
          paper.add(new Setting(item.file(), key, Value.of("paper")));
        }
      }
    }
    return Settings.of(paper).unreceived();
  }

  /** The items of a list, or the keys of a mapping. */
  List<String> names(String key) throws ConfigException {
    List<String> names = new ArrayList<>();
    for (YamlPart item : items(key)) {
      names.addAll(
          item.isMapping() ? item.entries().keySet() : List.of(item.value(variables).text()));
    }
    return names;
  }

  List<String> networks() throws ConfigException {
    return names("networks").isEmpty() && last("network_mode").isEmpty()
        ? List.of("default")
        : names("networks");
  }

  /** By which other containers may call it, besides the name of the service. */
  List<String> aliases() throws ConfigException {
    List<String> aliases = new ArrayList<>(List.of(last("container_name"), last("hostname")));
    for (YamlPart networks : items("networks")) {
      for (YamlPart network : networks.entries().values()) {
        aliases.add(network.value("ipv4_address", "", variables).text());
        for (YamlPart alias : YamlPart.items(network.get("aliases").stream().toList())) {
          aliases.add(alias.value(variables).text());
        }
      }
    }
    aliases.removeIf(String::isEmpty);
    return aliases;
  }

  /** Whether it is no database and no monitoring, by its image. */
  boolean mayTrade() throws ConfigException {
    return !image().matches(NO_TRADER);
  }

  /** Whether its variables or its command have a word that matches. */
  boolean mentions(String pattern) throws ConfigException {
    return mention(pattern).isPresent();
  }

  /** The first such word. */
  Optional<String> mention(String pattern) throws ConfigException {
    Pattern word = Pattern.compile("\\b(" + pattern + ")\\b");
    return Stream.concat(
            settings().values().values().stream().map(Setting::text), names("command").stream())
        .flatMap(text -> word.matcher(text).results().map(MatchResult::group))
        .findFirst();
  }

  /**
   * An entry of {@code volumes}.
   *
   * @param source a path if it is bound, or else a volume's key, which is empty if it has no name
   */
  record Mount(boolean bound, Value source, String target, boolean writable) {}

  List<Mount> volumes() throws ConfigException {
    List<Mount> all = new ArrayList<>();
    Variables known = project.pathVariables();
    for (YamlPart item : items("volumes")) {
      if (item.isMapping()) {
        String type = item.value("type", "", known).text();
        boolean writable =
            type.matches("bind|volume")
                && !item.value("read_only", "", known).text().equals("true");
        all.add(
            new Mount(
                type.equals("bind"),
                item.value("source", "", known),
                inside(item.value("target", "", known).text()),
                writable));
      } else {
        Value whole = item.value(known);
        List<String> parts =
            Splitter.on(':')
                .splitToList(whole.text().contains(":") ? whole.text() : ":" + whole.text());
        all.add(
            new Mount(
                parts.getFirst().matches("[./~].*"),
                whole.withText(parts.getFirst()),
                inside(parts.get(1)),
                !parts.getLast().matches("(.*,)?ro(,.*)?")));
      }
    }
    return all;
  }

  String image() throws ConfigException {
    return last("image");
  }

  Container container() throws ConfigException {
    return new Container(
        ImmutableList.of(image()),
        change().isEmpty() ? ImmutableList.of(image()) : ImmutableList.of(),
        ownNetwork(),
        ports(),
        mounts());
  }

  /** The key that replaces the program of a gateway's image, if there is one. */
  Optional<String> ownCommand() throws ConfigException {
    for (String key : List.of("entrypoint", "command")) {
      if (!items(key).isEmpty() && !String.join(" ", names(key)).matches(USUAL_COMMANDS)) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /**
   * What makes a gateway's image run something else than its maker has chosen. A build does not
   * count, because the compose file of ib-gateway-docker has one.
   */
  Optional<String> change() throws ConfigException {
    Optional<String> hook =
        settings().first(HOOKS).filter(each -> !each.text().isBlank()).map(Setting::name);
    Optional<String> mount =
        volumes().stream()
            .map(Mount::target)
            .filter(target -> target.matches(PROGRAM_PATHS))
            .map(target -> "mount at " + target)
            .findFirst();
    return ownCommand().or(() -> hook).or(() -> mount);
  }

  boolean ownNetwork() throws ConfigException {
    return !last("network_mode").equals("host");
  }

  String last(String key) throws ConfigException {
    return items(key).isEmpty() ? "" : items(key).getLast().value(variables).text();
  }

  ImmutableMap<Integer, Setting> ports() throws ConfigException {
    ImmutableMap.Builder<Integer, Setting> ports = ImmutableMap.builder();
    for (YamlPart item : items("ports")) {
      Value written = item.isMapping() ? shortForm(item) : item.value(variables);
      Matcher port = PORTS.matcher(written.text());
      if (!port.find()) {
        // Without its container's port, it may be the one that trading programs use.
        var _ = new Setting(item.file(), "ports", written).withoutShell();
      } else if (!port.group(1).isEmpty() || !written.isCertain()) {
        int first = Integer.parseInt(port.group(2));
        int last = port.group(3) == null ? first : Integer.parseInt(port.group(3));
        int host = Integer.parseInt("0" + port.group(1));
        for (int inside = first; inside <= last; inside++) {
          // A variable for the address alone leaves the port certain.
          Value published = host == 0 ? written : Value.of(String.valueOf(host + inside - first));
          ports.put(inside, new Setting(item.file(), "ports", published));
        }
      }
    }
    return ports.buildKeepingLast();
  }

  /** For people: each port or range that it takes on the host, with a protocol other than TCP. */
  List<String> hostPorts() throws ConfigException {
    List<String> ports = new ArrayList<>();
    for (YamlPart item : items("ports")) {
      Matcher port =
          HOST_PORT.matcher((item.isMapping() ? shortForm(item) : item.value(variables)).text());
      if (port.find()) {
        ports.add(port.group(1) + Strings.nullToEmpty(port.group(2)));
      }
    }
    return ports.stream().distinct().toList();
  }

  /** The same as numbers. One that depends on the shell is left out. */
  Set<Integer> hostPortNumbers() throws ConfigException {
    Set<Integer> numbers = new TreeSet<>();
    for (String ports : hostPorts()) {
      Matcher range = RANGE.matcher(ports);
      if (range.matches()) {
        int first = Integer.parseInt(range.group(1));
        int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
        IntStream.rangeClosed(first, last).forEach(numbers::add);
      }
    }
    return numbers;
  }

  private Value shortForm(YamlPart port) throws ConfigException {
    Value host = port.value("published", "", variables);
    Value inside = port.value("target", "", variables);
    return (host.isCertain() ? inside : host)
        .withText(
            "%s:%s/%s"
                .formatted(
                    host.text(), inside.text(), port.value("protocol", "tcp", variables).text()));
  }

  private ImmutableMap<String, Optional<Path>> mounts() throws ConfigException {
    ImmutableMap.Builder<String, Optional<Path>> mounts = ImmutableMap.builder();
    Variables known = project.pathVariables();
    for (Mount mount : volumes()) {
      mounts.put(mount.target(), mount.bound() ? project.path(mount.source()) : Optional.empty());
    }
    for (String kind : List.of("secrets", "configs")) {
      for (YamlPart item : items(kind)) {
        String source = item.get("source").orElse(item).value(known).text();
        String target = item.value("target", source, known).text();
        String folder = kind.equals("secrets") ? "/run/secrets/" : "/";
        mounts.put(target.startsWith("/") ? target : folder + target, project.file(kind, source));
      }
    }
    return mounts.buildKeepingLast();
  }

  private static String inside(String path) {
    return CharMatcher.is('/').trimTrailingFrom(path);
  }
}
