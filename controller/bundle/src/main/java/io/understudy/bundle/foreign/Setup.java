package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ToolSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How the other program is set up.
 *
 * @param files those that were read
 * @param container empty without a compose file
 * @param services empty without a compose file, and for a gateway that is kept
 */
record Setup(
    ImmutableList<Path> files,
    Settings settings,
    Optional<Container> container,
    Optional<ProjectServices> services) {
  static final String IBCONTROLLER_FILE = "ibcontroller.toml";

  Setup with(Settings other) {
    return new Setup(files, other, container, services);
  }

  /** With settings that win, from a further file. */
  Setup and(Path file, Settings later) {
    return new Setup(
        files.stream().map(SettingsReader::whole).anyMatch(SettingsReader.whole(file)::equals)
            ? files
            : ImmutableList.<Path>builder().addAll(files).add(file).build(),
        settings.and(later),
        container,
        services);
  }

  /**
   * Without the user names, modes and {@code CUSTOM_CONFIG} that its tool does not read. A file of
   * variables that several services share brings those of other tools.
   */
  Setup believed() {
    String image =
        container.stream()
            .flatMap(each -> each.unchanged().stream())
            .filter(each -> ForeignProgram.ofImage(each).isPresent())
            .findFirst()
            .orElse("");
    Optional<ForeignProgram> program = ForeignProgram.ofImage(image);
    boolean readsCustom = ToolSettings.readsCustomConfig(image, settings.texts());
    return with(
        settings.without(name ->
            (name.equals(SettingsReader.CUSTOM_CONFIG) && !readsCustom)
                || program.filter(each -> each.ignores(name, settings)).isPresent()));
  }

  /** Whether ibcontroller can get settings from a file of the user, which import does not read. */
  boolean mountsIbcontrollerFile() {
    String folder = settings.text("IBC_APP_DIR").orElse("/home/ibgateway/ibcontroller");
    return settings.first(List.of("IBC_USERID", "IBC_USERID" + Import.FILE)).isPresent()
        && container.stream()
            .flatMap(each -> each.mounts().keySet().stream())
            .anyMatch(target ->
                (folder + "/config/").startsWith(target + "/")
                    || target.endsWith("/" + IBCONTROLLER_FILE));
  }

  /** The file of this machine that the program sees under a path. */
  Optional<Path> file(String path) {
    return container.isPresent() ? container.get().file(path) : Container.path(path);
  }
}
