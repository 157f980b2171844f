package io.understudy.controller.verb.drill;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.drill.DrillWords;
import io.understudy.controller.drill.ReportFiles;
import io.understudy.controller.drill.Trend;
import io.understudy.controller.output.DrillTables;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Drill;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the report of a drill, or compares drills. */
@Command(
    name = "report",
    description = {
      "Write the report of a drill, as Markdown, JSON and a picture, from what the cluster"
          + " remembers; or compare drills by quarter."
    })
final class DrillReportVerb implements Callable<Integer> {
  /** All that the cluster remembers. */
  private static final int ALL = 40;

  private final Understudy root;

  @Parameters(
      arity = "0..1",
      paramLabel = "DRILL",
      description = "Its id, or the beginning of it (default: the latest).")
  private @Nullable String id;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      defaultValue = Reports.FOLDER_DEFAULT,
      description = "Where the report goes (default: ./" + Reports.FOLDER_DEFAULT + ").")
  private Path folder = Path.of(Reports.FOLDER_DEFAULT);

  @Option(names = "--trend", description = "Compare drills by quarter instead.")
  private boolean trend;

  DrillReportVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      String gateway = root.gatewayOf(snapshot.cluster()).getId();
      List<Drill> drills = client.drills().list(snapshot, gateway, ALL);
      if (trend) {
        show(gateway, Trend.of(drills));
      } else {
        write(wanted(gateway, drills));
      }
      return ExitCode.DONE.number();
    }
  }

  private Drill wanted(String gateway, List<Drill> drills) {
    String beginning = Optional.ofNullable(id).orElse("");
    List<Drill> found =
        drills.stream().filter(drill -> drill.getId().startsWith(beginning)).toList();
    if (found.isEmpty()) {
      throw Failure.usage(
          id == null
              ? "The cluster remembers no drill of " + gateway + "."
              : "The cluster remembers no drill "
                  + id
                  + " of "
                  + gateway
                  + "; see `understudy drill list`.");
    }
    boolean exact = found.stream().anyMatch(drill -> drill.getId().equals(id));
    if (id != null && !exact && found.size() > 1) {
      throw Failure.usage(found.size() + " drills begin with " + id + "; give more of the id.");
    }
    return exact
        ? found.stream().filter(drill -> drill.getId().equals(id)).findFirst().orElseThrow()
        : found.getFirst();
  }

  private void write(Drill drill) {
    ReportFiles files = Reports.write(drill, Optional.empty(), folder);
    root.printer()
        .fact(
            "Wrote %s, with .json and .svg beside it.".formatted(files.markdown()),
            Fields.of("drill", drill.getId())
                .put("stage", DrillWords.stage(drill.getStage()))
                .put("markdown", files.markdown())
                .put("json", files.json())
                .put("svg", files.svg()));
  }

  private void show(String gateway, Trend shown) {
    if (root.output() == OutputFormat.table) {
      DrillTables.trend(root.environment().page(), shown);
      return;
    }

    root.printer()
        .fact(
            "",
            Fields.of("gateway", gateway)
                .put("quarters", shown.rows().stream().map(DrillReportVerb::data)));
  }

  private static Fields data(Trend.Row row) {
    return Fields.of("quarter", row.quarter().toString())
        .put("kind", DrillWords.kind(row.kind()))
        .put("drills", row.drills())
        .put("passed", row.passed())
        .put("medianRecovery", row.recovery())
        .put("change", row.change())
        .put("worstRecovery", row.worst())
        .put("worstOutage", row.outage());
  }
}
