package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.settings.ConfigException;
import io.understudy.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Works out from the named files, and from those that they bring, what the program receives. */
final class SettingsReader {
  static final String MISSING = "name the file that the other program uses";
  static final String CUSTOM_CONFIG = "CUSTOM_CONFIG";

  private static final Pattern IMAGE = Pattern.compile("\\bimage:\\s*[\"']?([^\\s\"',}]+)");
  private static final Pattern IBC_PATH = Pattern.compile("(?i).*(?:config|ibc[^/]*)\\.ini");

  /** Where the images of ib-gateway-docker have IBC's file. */
  private static final ImmutableList<String> IBC_PATHS =
      ImmutableList.of(
          "/home/ibgateway/ibc/config.ini", "/opt/ibc/config.ini", "/root/ibc/config.ini");

  private final List<Path> composeFiles = new ArrayList<>();
  private final Map<Path, String> envFiles = new LinkedHashMap<>();
  private final Map<Path, String> ibcFiles = new LinkedHashMap<>();
  private final Map<String, String> shell;

  private SettingsReader(Map<String, String> shell) {
    this.shell = shell;
  }

  static SettingsReader of(List<Path> files, Map<String, String> shell) throws ConfigException {
    SettingsReader reader = new SettingsReader(shell);
    for (Path file : files) {
      String text = SettingsFile.text(file, MISSING);
      if (ComposeProject.is(text)) {
        reader.composeFiles.add(file);
      } else {
        (IbcFile.is(text) ? reader.ibcFiles : reader.envFiles).put(file, text);
      }
    }
    return reader;
  }

  Setup read() throws ConfigException {
    return withIbc(variables());
  }

  /** A note if several files have a gateway, because their owner may expect two gateways. */
  ImmutableMap<String, String> checks() throws ConfigException {
    List<Path> gateways = new ArrayList<>();
    for (Path file : composeFiles) {
      if (IMAGE
          .matcher(SettingsFile.text(file, MISSING))
          .results()
          .anyMatch(image -> image.group(1).matches(GatewayService.IMAGES))) {
        gateways.add(file);
      }
    }
    return gateways.size() < 2
        ? ImmutableMap.of()
        : ImmutableMap.of(
            "several files",
            "IMPORTANT: %s were merged into one project with one gateway. If they are two, import only one: %s"
                .formatted(gateways, Refusal.ONE_LOGIN));
  }

  KeptProject project(List<Path> named, HostTools tools) throws ConfigException {
    List<Path> compose = composeFiles.isEmpty() ? composeBeside() : composeFiles;
    if (compose.isEmpty()) {
      throw Refusal.of(
          named,
          "",
          "only a gateway of a compose file can be kept: name that file" + KeptGateway.INSTEAD);
    }
    return new KeptProject(
        compose.stream().map(SettingsReader::whole).toList(),
        envFiles.keySet().stream().map(SettingsReader::whole).toList(),
        shell,
        tools);
  }

  /** For telling whether two paths name the same file. */
  static Path whole(Path file) {
    return file.toAbsolutePath().normalize();
  }

  private Setup variables() throws ConfigException {
    Setup setup = new Setup(ImmutableList.of(), Settings.NONE, Optional.empty(), Optional.empty());
    List<Path> compose = composeFiles.isEmpty() ? composeBeside() : composeFiles;
    if (!compose.isEmpty()) {
      setup =
          GatewayService.read(
              ComposeProject.withOverride(compose), List.copyOf(envFiles.keySet()), shell);
      if (ForeignProgram.of(setup.settings()).isPresent()
          || setup.settings().text(CUSTOM_CONFIG).equals(Optional.of("yes"))) {
        return setup;
      }
    }
    // No service has the login, so something else than compose may read the files.
    for (Map.Entry<Path, String> file : envFiles.entrySet()) {
      Variables earlier = Variables.of(setup.settings().values());
      setup = agreed(setup, file.getKey(), EnvFile.alone(file.getKey(), file.getValue(), earlier));
    }
    if (setup.container().isEmpty() && setup.settings().get("COMPOSE_FILE").isPresent()) {
      throw Refusal.of(
          setup.files(),
          "COMPOSE_FILE",
          "chooses compose files, which decide what the gateway receives: name them too");
    }
    return setup;
  }

  /** A compose file beside a file of variables decides which of them reach the gateway. */
  private List<Path> composeBeside() throws ConfigException {
    for (Path file : envFiles.keySet()) {
      Optional<Path> compose = ComposeProject.beside(file);
      if (compose.isPresent()) {
        Pattern name =
            Pattern.compile(
                "(?<![\\w.-])"
                    + Pattern.quote(String.valueOf(file.getFileName()))
                    + "(?![\\w.:-])");
        for (Path each : ComposeProject.withOverride(List.of(compose.get()))) {
          if (file.endsWith(ComposeProject.DOT_ENV)
              || name.matcher(SettingsFile.text(each, MISSING)).find()) {
            return List.of(compose.get());
          }
        }
      }
    }
    return List.of();
  }

  Setup withIbc(Setup received) throws ConfigException {
    Setup variables = received.believed();
    Optional<Setting> custom = variables.settings().get(CUSTOM_CONFIG);
    // The image knows only this spelling. It then writes none of its variables into IBC's file.
    boolean fileDecides = custom.isPresent() && custom.get().withoutShell().text().equals("yes");
    Setup setup =
        fileDecides
            ? variables.with(variables.settings().without(ForeignProgram::isWrittenForIbc))
            : variables;
    Map<Path, String> files = new LinkedHashMap<>(ibcFiles);
    files.putAll(mounted(setup, fileDecides));
    for (Map.Entry<Path, String> file : files.entrySet()) {
      setup = agreed(setup, file.getKey(), IbcFile.read(file.getKey(), file.getValue()));
    }
    if (fileDecides && !ForeignProgram.hasUser(setup.settings())) {
      throw custom
          .orElseThrow()
          .refused(
              "is yes, so IBC's config.ini decides about the login: name that file too, with"
                  + " IbLoginId in it");
    }
    return setup;
  }

  /** IBC's files that the container mounts. A named one stands in for one that is not here. */
  private Map<Path, String> mounted(Setup setup, boolean fileDecides) throws ConfigException {
    Map<Path, String> files = new LinkedHashMap<>();
    if (setup.container().isEmpty()) {
      return files;
    }
    Container container = setup.container().get();
    List<String> paths = new ArrayList<>();
    for (String path : container.mounts().keySet()) {
      if (path.endsWith("/config.ini.tmpl") && ibcFiles.isEmpty()) {
        throw Refusal.of(
            setup.files(),
            path,
            "is a template for IBC's settings, which import does not follow: copy config.ini out of"
                + " the running container, and name that file too");
      }
      if (IBC_PATH.matcher(path).matches()) {
        paths.add(path);
      }
    }
    if (fileDecides) {
      setup.settings().text("IBC_INI").map(List::of).orElse(IBC_PATHS).stream()
          .filter(path -> container.file(path).filter(Files::exists).isPresent())
          .forEach(paths::add);
    }
    for (String path : paths) {
      Optional<Path> file = container.file(path).filter(Files::isRegularFile);
      if (file.isPresent()) {
        String text = SettingsFile.text(file.get(), MISSING);
        if (IbcFile.is(text)) {
          files.put(file.get(), text);
        }
      } else if (ibcFiles.isEmpty()) {
        throw Refusal.of(
            setup.files(),
            path,
            "is mounted from a file that import cannot find: name a copy of that file too");
      }
    }
    return files;
  }

  /** Outside compose, no rule says which of two files wins. The mode has rules of its own. */
  private static Setup agreed(Setup setup, Path file, Settings later) throws ConfigException {
    for (Setting setting : later.values().values()) {
      Optional<Setting> other =
          ForeignProgram.sameMeaning(setting.name()).stream()
              .flatMap(name -> setup.settings().get(name).stream())
              .filter(earlier -> ForeignProgram.disagree(earlier, setting))
              .findFirst();
      if (other.isPresent()) {
        throw setting.refused(
            "differs from %s: make them agree, or name only the file that the program uses"
                .formatted(other.get().place()));
      }
    }
    // An empty line of a template takes nothing back.
    return setup.and(
        file,
        later.without(
            name -> later.text(name).isEmpty() && setup.settings().text(name).isPresent()));
  }
}
