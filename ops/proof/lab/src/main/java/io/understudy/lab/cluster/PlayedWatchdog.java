package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.PrivateFiles;
import java.nio.file.Path;

/** systemd's watchdog where no systemd is. */
final class PlayedWatchdog {
  private PlayedWatchdog() {}

  /** What the command of that node's daemon begins with. It replaces itself by the daemon. */
  static ImmutableList<String> launcher(LabWorld world, String node) {
    Path home = world.home(node);
    return switch (world.settings().watchdog()) {
      case NONE -> ImmutableList.of();
      case AS_INSTALLED ->
          ImmutableList.of(
              "perl",
              PrivateFiles.copy(PlayedWatchdog.class, "watchdog.pl", home).toString(),
              home.resolve("notify").toString(),
              Long.toString(world.installed().watchdog(node).toMillis()));
    };
  }
}
