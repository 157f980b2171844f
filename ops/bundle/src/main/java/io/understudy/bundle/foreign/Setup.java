package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How the other program is set up.
 *
 * @param files those that were read
 * @param container empty without a compose file
 */
record Setup(ImmutableList<Path> files, Settings settings, Optional<Container> container) {
  Setup with(Settings other) {
    return new Setup(files, other, container);
  }

  /** With settings that win, from a further file. */
  Setup and(Path file, Settings later) {
    return new Setup(
        files.stream().map(SettingsReader::whole).anyMatch(SettingsReader.whole(file)::equals)
            ? files
            : ImmutableList.<Path>builder().addAll(files).add(file).build(),
        settings.and(later),
        container);
  }

  /** The file of this machine that the program sees under a path. */
  Optional<Path> file(String path) {
    return container.isPresent() ? container.get().file(path) : Container.path(path);
  }
}
