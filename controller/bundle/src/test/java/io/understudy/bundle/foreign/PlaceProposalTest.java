package io.understudy.bundle.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterFileEditor;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        app/main.py app/README.md app/config.json app/run.log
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
            "local: [app/logs, backups, bot.db, graphs, my?dumps??old?, cache:/data]",
            "code: [app, risk.yaml]");
  }

  @Test
  void anInheritedPlaceNeverBeginsToMove() throws Exception {
    write("app/fills.json app/ticks-0101.csv app/ticks-0102.csv");
    List<String> keys = keys(usualProject().stream().map(EnginePlace::asInherited).toList());

    assertThat(keys).hasSize(2).endsWith("code: [app, risk.yaml]");
    assertThat(keys.getFirst())
        .contains(
            "local: [", "app/books", "app/fills.json, app/ticks-*.csv", ", pg", "proposal-test_db");
  }

  private void track(String files) throws IOException {
    write(files);
    assumeTrue(
        TOOLS.output("sh", "-c", "cd $0 && git init -q && git add .", "" + root).isPresent(),
        "git is missing");
  }

  @Test
  void gitKnowsBetterThanANameWhatIsTheOwners() throws Exception {
    track("app/main.py app/risk.json app/symbols.csv app/out/.gitkeep");
    write("app/last-order-id app/out/a");
    EnginePlace app = place("app", "/app");

    assertThat(keys(List.of(app)))
        .containsExactly("state: [app]", "code: [app/main.py, app/risk.json, app/symbols.csv]");
    assertThat(keys(List.of(app.asInherited())))
        .containsExactly("local: [app/out, app/last-order-id]", "code: [app]");
  }

  @Test
  void aTrackedFileThatHasChangedIsWrittenUnlessItIsNamedLikeCodeOrSettings() throws Exception {
    track("app/main.py app/risk.yaml app/symbols.csv app/book.json");
    for (String name : List.of("main.py", "risk.yaml", "book.json")) {
      Files.writeString(root.resolve("app/" + name), "2");
    }

    assertThat(keys(List.of(place("app", "/app"))))
        .containsExactly("state: [app]", "code: [app/main.py, app/risk.yaml, app/symbols.csv]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # tracked | other files | target | new | inherited
          p/README.md p/seed.json | p/positions.json p/orders.jsonl | /state | state: [p] | local: [p]; code: [p/README.md, p/seed.json]
          p/README.md | x | /records | state: [p] | local: [p]; code: [p/README.md]
          p/risk.yaml | x | /config | state: [p]; code: [p/risk.yaml] | code: [p]
          p/tool.py | p/a/1 | /db | state: [p]; code: [p/tool.py] | local: [p]; code: [p/tool.py]
          x | p/bot.py p/lib/a.py p/state.json | /app | state: [p]; code: [p/bot.py, p/lib] | local: [p/state.json]; code: [p]
          x | p/bot.py p/state.txt p/dump.rdb | /app | state: [p]; code: [p/bot.py] | local: [p/dump.rdb, p/state.txt]; code: [p]
          x | p/postgresql.conf p/PG_VERSION p/base/1 | /pgdata | state: [p] | local: [p]; code: [p/postgresql.conf]
          p/bot.py p/risk.json | p/0101.json p/0102.json | /app | state: [p]; code: [p/bot.py, p/risk.json] | local: [p/0101.json, p/0102.json]; code: [p]
          p/bot.py p/a-risk.json | p/a-1.json p/a-2.json | /app | state: [p]; code: [p/a-risk.json, p/bot.py] | local: [p/a-1.json, p/a-2.json]; code: [p]
          p/bot.py p/state.json | x | /app | state: [p]; code: [p/bot.py] | local: [p/state.json]; code: [p]
          p/bot.py | p/a~b/1 | /app | state: [p]; code: [p/bot.py] | local: [p]; code: [p/bot.py]
          p/bot.py p/data/.gitkeep | p/run.log | /app | state: [p/data]; code: [p] | local: [p/data]; code: [p]
          p/bot.py | p/.state/1 p/.cache/1 | /app | state: [p/.state]; local: [p/.cache]; code: [p] | local: [p/.cache, p/.state]; code: [p]
          """)
  void noRecordStaysBehindAndNoCodeLeavesTheVersion(
      String tracked, String others, String target, String asNew, String asInherited)
      throws Exception {
    track(tracked);
    write(others);
    EnginePlace place = place("p", target);

    assertThat(String.join("; ", keys(List.of(place)))).isEqualTo(asNew);
    assertThat(String.join("; ", keys(List.of(place.asInherited())))).isEqualTo(asInherited);
  }

  @Test
  void aMountWithinAFolderThatMovesDoesNotBecomeCode() throws Exception {
    write("app/state.json app/lib/main.py app/lib/pg/1");

    assertThat(keys(List.of(place("app", "/app"), place("app/lib/pg", "/pg"))))
        .containsExactly("state: [app]", "code: [app/lib/main.py]");
  }

  @Test
  void anEmptyFolderAmongCodeMoves() throws Exception {
    write("app/main.py");
    Files.createDirectory(root.resolve("app/data"));

    assertThat(keys(List.of(place("app", "/app"))))
        .containsExactly("state: [app/data]", "code: [app]");
  }

  @Test
  void aNameWhosePatternMatchesOtherFilesGetsNoAnswer() throws Exception {
    write("bot.py");

    assertThat(
            keys(
                List.of(
                    place("~~~~~~", "/a"),
                    new EnginePlace("bot", "bot", root + "/données", "/b", false))))
        .containsExactly("local: [donn??es]");
  }

  @Test
  void onlyAFolderThatIsCalledLogsStays() {
    List<String> keys =
        keys(
            List.of(
                place("logs", "/a"),
                place("trade_logs", "/b"),
                place(VOLUME.replace("_db", "_kafka-logs"), "/c")));

    assertThat(keys.getFirst()).contains("state: [", "trade_logs", "kafka-logs");
    assertThat(keys).hasSize(2).endsWith("local: [logs]");
  }

  @Test
  void aDatabaseBesideTheCodeMovesWithItsFolder() throws Exception {
    write("app/main.py app/ledger.db app/ledger.db-wal");
    EnginePlace app = place("app", "/app");

    assertThat(keys(List.of(app))).containsExactly("state: [app]", "code: [app/main.py]");
    assertThat(keys(List.of(app.asInherited())))
        .containsExactly("local: [app/ledger.db*]", "code: [app]");
  }

  @Test
  void dumpsInTheProjectStayAlthoughNoServiceWritesThem() throws Exception {
    track("main.py seed-dump/init.sql");
    write("backups/monday.sql.gz db/dumps/1.sql tools/backup/run.sh data/dumps/1 old/dumps/1");
    ClusterFile cluster =
        ClusterFileEditor.check(
            """
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            hosts: {alpha: {role: primary, address: 10.77.0.1}}
            gateways:
              live: {driver: web-api, mode: live, relay-port: 4001,
                     engine: {compose: ROOT/compose.yaml, state: [ROOT/data], local: ["ROOT/o*"]}}
            operators: {anna: {role: operator, host: alpha}}
            """
                .replace("ROOT", root.toString()),
            "");

    PlaceProposal proposal =
        new PlaceProposal(
            List.of(new PlaceProposal.Node(TOOLS, List.of())),
            Optional.of(cluster.engines().getFirst()));

    assertThat(proposal.keys(false))
        .map(key -> key.replace(root + "/", ""))
        .containsExactly("local: [\"o*\", \"backups\", \"db/dumps\"]");
    assertThat(proposal.hasNewPlaces()).isFalse();
  }
}
