package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Host;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Disks on which {@code fsync} can be made to wait, by a library that each program loads. */
public final class StalledDisks {
  private StalledDisks() {}

  /** Compiles the library into the cluster's directory. */
  public static void prepare(Path directory) {
    Path source = PrivateFiles.copy(StalledDisks.class, "stalled-disk.c", directory);
    try {
      var _ =
          Finished.outputOf(
              List.of("cc", "-shared", "-fPIC", "-o", library(directory), source.toString()));
    } catch (LabException e) {
      throw new LabException(
          "Stalled disks need a C compiler (Debian: apt-get install gcc libc6-dev): "
              + e.getMessage(),
          e);
    }
  }

  /** The same host with such a disk. */
  public static Host on(Host host, Path directory) {
    return new Host(
        host.name(),
        host.address(),
        host.coordinationAddress(),
        host.command(
            ImmutableList.of(
                "env",
                "LD_PRELOAD=" + library(directory),
                "STALLED_DISK=" + flag(directory, host.name()))));
  }

  /** Fails unless a program of each host has waited, since a stall of nothing proves nothing. */
  static void stall(Path directory, List<String> hosts, Duration lasts) {
    hosts.forEach(host -> PrivateFiles.directory(flag(directory, host)));
    Waiting.pause(lasts);
    List<String> unaffected =
        hosts.stream()
            .filter(host -> !Files.exists(flag(directory, host).resolve("waited")))
            .toList();
    hosts.forEach(host -> PrivateFiles.deleteTree(flag(directory, host)));
    if (!unaffected.isEmpty()) {
      throw new LabException("No program has waited for the disk of " + unaffected);
    }
  }

  private static String library(Path directory) {
    return directory.resolve("stalled-disk.so").toString();
  }

  private static Path flag(Path directory, String host) {
    return directory.resolve("stalled-" + host);
  }
}
