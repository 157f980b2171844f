package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real find, du and git read the places. */
@SystemTier
final class PlaceProposalTest {
  private static final HostTools TOOLS = HostTools.local(Map.of("PATH", "/usr/bin:/bin"));
  private static final String VOLUME = "/var/lib/docker/volumes/proposal-test_db/_data";

  @TempDir private Path root;

  private void write(String files) throws IOException {
    for (String name : files.split("\\s+", -1)) {
      Files.createDirectories(root.resolve(name).resolveSibling(""));
      Files.writeString(root.resolve(name), "1");
    }
  }

  private EnginePlace place(String name, String target) {
    return new EnginePlace("bot", "bot", root.resolve(name).toString(), target, false);
  }

  private List<String> keys(List<EnginePlace> places) {
    return new PlaceProposal(List.of(new PlaceProposal.Node(TOOLS, places)), Optional.empty())
        .keys(false).stream().map(key -> key.replace(root + "/", "").replace("\"", "")).toList();
  }

  private List<EnginePlace> usualProject() throws IOException {
    write(
        """
        app/main.py app/README.md app/config.json app/fills.json app/run.log app/ticks-0101.csv app/ticks-0102.csv
        app/books/today.json app/logs/a.log app/jts/jts.ini pg/postgresql.conf pg/base/1 backups/monday.sql risk.yaml bot.db\
        """);
    return List.of(
        place("app", "/app"),
        EnginePlace.ofNode(root + "/app/jts"),
        place("pg", "/var/lib/postgresql/data"),
        place("backups", "/out"),
        place("risk.yaml", "/risk.yaml"),
        place("bot.db", "/bot.db"),
        place("my dumps (old)", "/old"),
        place(VOLUME, "/db"),
        new EnginePlace("graphs", "grafana/grafana", root + "/graphs", "/g", false),
        new EnginePlace("cache", "redis", "cache:/data", "/data", false));
  }

  @Test
  void recordsMoveAndDumpsLogsAndMonitoringStay() throws Exception {
    List<String> keys = keys(usualProject());

    assertThat(keys).hasSize(3);
    assertThat(keys.getFirst()).contains("state: [", "app/books, pg", "proposal-test_db");
    assertThat(keys.subList(1, 3))
        .containsExactly(
            "local: [app/logs, app/fills.json, app/ticks-*.csv, backups, bot.db, graphs, my*dumps*old*, cache:/data]",
            "code: [app, risk.yaml]");
  }

  @Test
  void anInheritedPlaceNeverBeginsToMove() throws Exception {
    List<String> keys = keys(usualProject().stream().map(EnginePlace::asInherited).toList());

    assertThat(keys).hasSize(2).endsWith("code: [app, risk.yaml]");
    assertThat(keys.getFirst())
        .contains("local: [", "app/books", "app/fills.json", ", pg", "proposal-test_db");
  }

  @Test
  void gitKnowsBetterThanANameWhatIsTheOwners() throws Exception {
    write("app/main.py app/risk.json app/symbols.csv app/out/.gitkeep");
    assumeTrue(
        TOOLS.output("sh", "-c", "cd $0 && git init -q && git add .", "" + root).isPresent(),
        "git is missing");
    write("app/last-order-id app/out/a");

    assertThat(keys(List.of(place("app", "/app"))))
        .containsExactly("state: [app/out]", "local: [app/last-order-id]", "code: [app]");
  }

  @Test
  void aDatabaseBesideTheCodeMovesWithItsFolder() throws Exception {
    write("app/main.py app/ledger.db app/ledger.db-wal");
    EnginePlace app = place("app", "/app");

    assertThat(keys(List.of(app))).containsExactly("state: [app]");
    assertThat(keys(List.of(app.asInherited())))
        .containsExactly("local: [app/ledger.db*]", "code: [app]");
  }
}
