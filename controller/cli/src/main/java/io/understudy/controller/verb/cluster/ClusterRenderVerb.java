package io.understudy.controller.verb.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.authority.VoterChange;
import io.understudy.bundle.render.BundleException;
import io.understudy.bundle.render.BundleWriter;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes a bundle for each host. */
@Command(
    name = "render",
    description = {
      "Write a bundle for each host: everything it needs, and no other host's secrets.",
      "The first run creates the folder with keys and certificates; later runs keep them."
    })
final class ClusterRenderVerb implements Callable<Integer> {
  private final Understudy root;

  @Mixin private final ClusterOptions options = new ClusterOptions();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description = "The folder for the bundles; nothing else may be in it.")
  private Path out = Path.of("");

  @Option(
      names = "--change-voters",
      description = {
        "Accept a changed set of voting hosts. Only while understudyd and ZooKeeper",
        "are stopped on all hosts; see docs/reference/cluster-file.md."
      })
  private boolean changeVoters = false;

  ClusterRenderVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    RenderedCluster rendered =
        RenderedCluster.of(
            root, options, out, changeVoters ? VoterChange.ALLOWED : VoterChange.REFUSED);
    try {
      ImmutableList<String> changed =
          BundleWriter.write(out, rendered.cluster().name(), rendered.bundles());
      BundleWriter.writeTogether(out, rendered.cluster(), rendered.bundles());
      show(rendered, changed);
    } catch (BundleException e) {
      throw Failure.usage(String.valueOf(e.getMessage()));
    }
    return ExitCode.DONE.number();
  }

  private void show(RenderedCluster rendered, ImmutableList<String> changed) {
    StringBuilder text = new StringBuilder();
    if (rendered.authorityIsNew()) {
      text.append(
          "Created the keys and certificates of the cluster in %s. Keep that folder safe: back it up, encrypted and away from the hosts.\n"
              .formatted(options.authority()));
    }
    text.append(
        changed.isEmpty()
            ? "Nothing to do: the bundles in %s are up to date".formatted(out)
            : "Wrote %d bundles to %s, %d files changed"
                .formatted(rendered.bundles().size(), out, changed.size()));
    changed.stream()
        .map(path -> path.substring(0, path.indexOf('/')))
        .distinct()
        .filter(
            host -> rendered.bundles().stream().anyMatch(bundle -> bundle.host().id().equals(host)))
        // A growing cluster needs its new hosts first.
        .sorted(Comparator.comparing(host -> !changed.contains(host + "/host")))
        .map(host -> next(out + "/" + host, host.contains(".")))
        .forEach(text::append);
    root.printer()
        .fact(
            text.toString(),
            Fields.of("folder", out)
                .put("authority-made", rendered.authorityIsNew())
                .put("changed", changed)
                .put("warnings", rendered.warnings()));
  }

  private static String next(String folder, boolean device) {
    return device
        ? "\nNext: copy %s to that device, or show it to its camera with `understudy cluster qr %s/understudy.conf`"
            .formatted(folder, folder)
        : "\nNext: copy %s to its host and run its install.sh".formatted(folder);
  }
}
