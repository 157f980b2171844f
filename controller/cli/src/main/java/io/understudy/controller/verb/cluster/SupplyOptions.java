package io.understudy.controller.verb.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What the user names for the hosts, beside the cluster's folder. */
final class SupplyOptions {
  @Option(
      names = "--debs",
      paramLabel = "DIR",
      description = "New packages; they also replace those in debs, beside the file.")
  @Nullable Path debs;

  @Option(
      names = "--program",
      paramLabel = "FILE",
      description =
          "IBKR's download, which replaces the program on all nodes. Without it, a new node gets the one in programs, beside the file.")
  List<Path> programs = new ArrayList<>();

  @Option(
      names = "--secrets",
      paramLabel = "DIR",
      description = "A folder with the secrets that no host has yet; otherwise they are asked for.")
  @Nullable Path secrets;
}
