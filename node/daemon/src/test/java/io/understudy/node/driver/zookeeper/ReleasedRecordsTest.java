package io.understudy.node.driver.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.UnknownFieldSet;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.account.OrderIdMarks;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.wire.InterruptionMessages;
import io.understudy.node.wire.StoredRecords;
import io.understudy.testing.Release;
import io.understudy.testing.Release.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What each release has written to ZooKeeper, against what its command line printed and its
 * operator typed. Node "standby" leads after a switchover.
 */
final class ReleasedRecordsTest {
  private static final ClusterPaths PATHS = new ClusterPaths("demo");
  private static final GatewayId LIVE = new GatewayId("live");
  private static final NodeId LEADER = new NodeId("standby");

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void claimAndCustodyNameTheLeader(Release release) throws Exception {
    release.unpack(folder);
    Claim claim = StoredRecords.decodeClaim(record(RecordName.CLAIM)).orElseThrow();
    Custody custody = StoredRecords.decodeCustody(record(RecordName.CUSTODY)).orElseThrow();

    assertThat(claim.node()).isEqualTo(LEADER);
    assertThat(claim.epoch().number()).isEqualTo(status("/epoch").asLong());
    assertThat(custody)
        .isEqualTo(
            new Custody(
                LEADER,
                claim.instance(),
                claim.epoch(),
                time(status("/custody/since")),
                release.has(Stored.CUSTODY_OF_FORMAT_1)));
    assertThat(StoredRecords.encode(claim)).isEqualTo(record(RecordName.CLAIM));
    assertThat(StoredRecords.encodeCustody(Optional.of(custody)))
        .isEqualTo(record(RecordName.CUSTODY));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theHaltAndThePauseAreInForce(Release release) throws Exception {
    release.unpack(folder);
    Directives directives = StoredRecords.decodeDirectives(record(RecordName.DIRECTIVES));
    Optional<Duration> pause =
        release.has(Stored.TIMED_PROHIBITIONS)
            ? Optional.of(Duration.ofHours(2))
            : Optional.empty();

    assertThat(directives.tradingHalted()).isTrue();
    assertThat(directives.paused()).isTrue();
    assertThat(directives.loggedOut()).isFalse();
    assertThat(directives.switchover()).isEmpty();
    assertThat(directives.completed())
        .map(done -> tuple(done.command(), done.operator(), done.reason(), done.lasts()))
        .contains(
            tuple("pause", "alice", "a new disk", pause),
            tuple("halt", "alice", "an odd fill", Optional.empty()));
    assertThat(StoredRecords.encode(directives)).isEqualTo(record(RecordName.DIRECTIVES));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theLedgerHasEachLoginOfTheHistory(Release release) throws Exception {
    release.unpack(folder);
    LoginLedger ledger = StoredRecords.decodeLedger(record(RecordName.LEDGER));

    assertThat(ledger.attempts())
        .hasSizeGreaterThan(1)
        .map(each -> tuple(each.node().value(), each.epoch().number(), each.verdict()))
        .containsExactlyElementsOf(
            history().stream()
                .filter(line -> line.path("kind").asText().equals("Login"))
                .map(line ->
                    tuple(
                        line.path("node").asText(),
                        line.path("epoch").asLong(),
                        LoginAttempt.Verdict.SUCCEEDED))
                .toList());
    assertThat(ledger.lastSuccess()).contains(time(status("/lastLogin")));
    assertThat(ledger.lockedUntil()).isEmpty();
    // Field 2 is the last time step of a one-time code. The user's own tool needs none.
    assertThat(ledger.steps().reverse().stream().limit(1).map(TotpStep::number))
        .containsExactlyElementsOf(fields(record(RecordName.LEDGER)).getField(2).getVarintList());
    assertThat(fields(StoredRecords.encode(ledger)).asMap())
        .containsAllEntriesOf(fields(record(RecordName.LEDGER)).asMap());
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theHistoryIsWhatTheReleasePrinted(Release release) throws Exception {
    release.unpack(folder);
    List<HistoryEntry> entries = new ArrayList<>();
    try (Stream<Path> files = Files.list(file(PATHS.history(LIVE)))) {
      for (Path file : files.sorted().toList()) {
        entries.add(StoredRecords.decodeHistoryEntry(Files.readAllBytes(file)));
      }
    }

    // A node may have added a line after the command line has printed them.
    assertThat(entries.subList(0, history().size()))
        .anyMatch(entry -> entry.sentence().contains("a new kernel"))
        .map(entry ->
            tuple(
                entry.at(),
                entry.node().value(),
                entry.epoch().number(),
                entry.kind(),
                entry.actor(),
                entry.sentence()))
        .containsExactlyElementsOf(
            history().stream()
                .map(line ->
                    tuple(
                        time(line.path("at")),
                        line.path("node").asText(),
                        line.path("epoch").asLong(),
                        line.path("kind").asText(),
                        line.path("actor").asText(),
                        line.path("sentence").asText()))
                .toList());
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theLeadersOwnRecordShowsItsShutGate(Release release) throws Exception {
    release.unpack(folder);
    NodeRecord node = StoredRecords.decodeNode(Files.readAllBytes(file(PATHS.node(LEADER))));

    assertThat(node.node()).isEqualTo(LEADER);
    assertThat("understudy " + node.version())
        .isEqualTo(Files.readString(folder.resolve("printed/version")).strip());
    assertThat(node.cells())
        .map(cell -> tuple(cell.gateway(), cell.epoch().number(), cell.gateOpen()))
        .containsExactly(tuple(LIVE, status("/epoch").asLong(), false));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theAccountKeepsItsHighWaterMark(Release release) throws Exception {
    release.unpack(folder);
    HighWaterMarks marks = StoredRecords.decodeMarks(record(RecordName.MARKS));

    assertThat(marks.marks())
        .map(mark -> tuple(mark.account(), mark.currency()))
        .containsExactly(tuple("U7654321", "USD"));
    assertThat(StoredRecords.encode(marks)).isEqualTo(record(RecordName.MARKS));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theEngineRanLastOnTheLeader(Release release) throws Exception {
    release.unpack(folder);
    if (!release.has(Stored.ENGINE_RECORD)) {
      assertThat(file(PATHS.record(LIVE, RecordName.ENGINE))).doesNotExist();
      return;
    }
    EngineHolder holder = StoredRecords.decodeEngine(record(RecordName.ENGINE)).orElseThrow();

    assertThat(holder.node()).isEqualTo(LEADER);
    assertThat(holder.epoch().number()).isEqualTo(status("/epoch").asLong());
    assertThat(holder.stamped()).isEqualTo(release.has(Stored.COPIER_JOURNAL));
    assertThat(holder.endedCleanly()).isFalse();
    assertThat(holder.stopped().<List<String>>map(StoppedServices::names).orElse(List.of()))
        .isEqualTo(release.has(Stored.OWNERS_STOPS) ? List.of("engine.service") : List.of());
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theEnginesOrderIdsStayReserved(Release release) throws Exception {
    Path file = release.unpack(folder).resolve("zookeeper" + PATHS.orderIds(LIVE));
    if (!release.has(Stored.ORDER_IDS)) {
      assertThat(file).doesNotExist();
      return;
    }
    byte[] bytes = Files.readAllBytes(file);
    // Field 1 has an entry for each client, with the highest id in its field 2.
    byte[] entry = fields(bytes).getField(1).getLengthDelimitedList().getFirst().toByteArray();
    int highest = Math.toIntExact(fields(entry).getField(2).getVarintList().getFirst());

    OrderIdMarks marks = OrderIdRecord.parsed(file.toString(), bytes);

    assertThat(highest).isPositive();
    assertThat(marks.clients()).isEqualTo(Map.of(3, highest));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theBooksAreThoseOfTheLab(Release release) throws Exception {
    Path file = release.unpack(folder).resolve("zookeeper" + PATHS.books(LIVE));
    if (!release.has(Stored.BOOKS)) {
      assertThat(file).doesNotExist();
      return;
    }
    BooksStore.Copy copy = BooksMessages.copy(Files.readAllBytes(file)).orElseThrow();

    assertThat(copy.books().orElseThrow().positions())
        .map(row ->
            tuple(
                row.account(),
                row.instrument(),
                row.instrumentClass(),
                row.quantity().toPlainString()))
        .containsExactlyInAnyOrder(
            tuple("U7654321", "265598", "STK", "100"), tuple("U7654321", "495512563", "FUT", "-2"));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theInterruptionsAreWhatTheReleasePrinted(Release release) throws Exception {
    String path = "zookeeper" + PATHS.interruptions(LIVE);
    Path newest = release.unpack(folder).resolve(path);
    if (!release.has(Stored.INTERRUPTIONS)) {
      assertThat(newest).doesNotExist();
      return;
    }
    JsonNode printed = printed("interruptions.json").at("/gateways/0");
    InterruptionRecord head = InterruptionMessages.decode(Files.readAllBytes(newest));
    InterruptionRecord earlier =
        InterruptionMessages.decode(Files.readAllBytes(folder.resolve(path + "-earlier")));

    assertThat(head.from()).isEqualTo(time(printed.path("from")));
    // The newest one has not ended, so its end moves.
    assertThat(earlier.interruptions())
        .isNotEmpty()
        .map(Interruption::to)
        .isSubsetOf(printed.findValues("to").stream().map(ReleasedRecordsTest::time).toList());
    assertThat(Stream.concat(earlier.interruptions().stream(), head.interruptions().stream()))
        .map(each ->
            tuple(
                each.from(),
                each.kind().name().toLowerCase(Locale.ROOT),
                each.code(),
                each.sentence(),
                each.logins()))
        .containsExactlyElementsOf(
            printed
                .path("interruptions")
                .valueStream()
                .map(line ->
                    tuple(
                        time(line.path("from")),
                        line.path("kind").asText(),
                        line.path("cause").asText(),
                        line.path("sentence").asText(),
                        line.path("logins").asInt()))
                .toList());
  }

  private Path file(String path) {
    return folder.resolve("zookeeper" + path);
  }

  private byte[] record(RecordName name) throws IOException {
    return Files.readAllBytes(file(PATHS.record(LIVE, name)));
  }

  /** By their numbers, without today's {@code stored.proto}. */
  private static UnknownFieldSet fields(byte[] bytes) throws IOException {
    return UnknownFieldSet.parseFrom(bytes);
  }

  private JsonNode printed(String name) throws IOException {
    return new ObjectMapper().readTree(folder.resolve("printed").resolve(name).toFile());
  }

  private JsonNode status(String path) throws IOException {
    return printed("status.json").requiredAt("/gateways/0" + path);
  }

  /** Oldest first. */
  private List<JsonNode> history() throws IOException {
    return printed("history.json").required("entries").valueStream().toList().reversed();
  }

  private static Instant time(JsonNode text) {
    return Instant.parse(text.asText());
  }
}
