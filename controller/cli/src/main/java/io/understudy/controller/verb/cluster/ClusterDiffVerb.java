package io.understudy.controller.verb.cluster;

import io.understudy.bundle.render.BundleDiff;
import io.understudy.bundle.render.BundleException;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.Format;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what rendering would change. */
@Command(
    name = "diff",
    description = {
      "Show what render would change in the bundles, for each host. Changes nothing.",
      "For secret files it shows only that they change. Exits with 3 if anything would change."
    })
final class ClusterDiffVerb implements Callable<Integer> {
  private final Understudy root;

  @Mixin private final ClusterOptions options = new ClusterOptions();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description = "The folder with the bundles.")
  private Path out = Path.of("");

  ClusterDiffVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    RenderedCluster rendered = RenderedCluster.preview(root, options, out);
    try {
      BundleDiff diff = BundleDiff.of(out, rendered.cluster().name(), rendered.bundles());
      boolean same = diff.changes().isEmpty();
      root.printer()
          .fact(
              same
                  ? "Nothing would change: the bundles in %s are up to date".formatted(out)
                  : text(rendered, diff),
              data(rendered, diff));
      return (same ? ExitCode.DONE : ExitCode.DEGRADED).number();
    } catch (BundleException e) {
      throw Failure.usage(String.valueOf(e.getMessage()));
    }
  }

  private static String text(RenderedCluster rendered, BundleDiff diff) {
    StringBuilder text = new StringBuilder();
    rendered.refusal().ifPresent(sentence -> text.append(sentence).append("\n\n"));
    rendered.made().forEach(each -> text.append("would be made: ").append(each).append('\n'));
    return text.append(diff.text()).toString().stripTrailing();
  }

  private static Fields data(RenderedCluster rendered, BundleDiff diff) {
    return Fields.of("changes", diff.changes().stream().map(ClusterDiffVerb::data))
        .put("would-be-made", rendered.made())
        .put("refusal", rendered.refusal().orElse(""));
  }

  private static Fields data(BundleDiff.Change change) {
    return Fields.of("host", change.host())
        .put("path", change.path())
        .put("kind", Format.printConstant(change.kind()))
        .put("details", change.details());
  }
}
