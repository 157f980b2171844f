package io.understudy.node.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.driver.file.FilePositionSource;
import io.understudy.node.loop.PlainDrivers;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.PositionsReading;
import io.understudy.node.spi.WatchedSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a node tries its source of expected positions, and what it reports. */
final class BooksWatchTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir private Path directory;
  private final List<BooksState> news = new ArrayList<>();
  private Duration clock = Duration.ZERO;

  /** A source whose readings are counted and take time. */
  private final class Source implements WatchedSource {
    private Optional<String> stamp = Optional.empty();
    private Duration takes = Duration.ZERO;
    private Runnable bug = () -> {};
    private boolean away;
    private int readings;

    @Override
    public PositionsReading read(ExpectedRows rows) throws DriverException {
      readings++;
      clock = clock.plus(takes);
      bug.run();
      if (away) {
        throw DriverException.transientError("not reachable");
      }
      return new PositionsReading(
          "test",
          rows.kept(),
          OptionalInt.empty(),
          Optional.empty(),
          Optional.empty(),
          ImmutableList.of());
    }

    @Override
    public Optional<String> stamp() {
      return stamp;
    }
  }

  private BooksWatch watch(WatchedSource source) {
    BooksWatch watch =
        new BooksWatch(
            LIVE, source, PlainDrivers.localBooks(LIVE), news::add, () -> clock.toNanos());
    watch.poll();
    return watch;
  }

  private void passes(Duration time, BooksWatch watch) {
    for (long i = 0; i < time.toSeconds(); i++) {
      clock = clock.plus(SECOND);
      watch.poll();
    }
  }

  private FilePositionSource file() {
    return new FilePositionSource(directory.resolve("p.csv"), Columns.DEFAULT);
  }

  private void write(String rows) throws IOException {
    Path file = directory.resolve("p.csv");
    Files.writeString(file, "account,instrument,instrument_class,quantity\n" + rows);
    Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH.plus(clock)));
  }

  private long digestOf(String rows, BooksWatch watch) throws IOException {
    write(rows);
    passes(SECOND, watch);
    return ((BooksState.Read) news.getLast()).digest();
  }

  @Test
  void eachChangeOfAFileIsReportedAtTheNextPoll() throws IOException {
    BooksWatch watch = watch(file());
    assertThat(((BooksState.Unusable) news.getLast()).missing()).isTrue();

    long first = digestOf("U1,1,STK,5\nU1,2,STK,7\n", watch);
    assertThat(digestOf("U1,2,STK,7.0\nU1,1,STK,5\n", watch)).isEqualTo(first);
    assertThat(digestOf("U1,1,STK,7\nU1,2,STK,5\n", watch)).isNotEqualTo(first);

    write("U1,1,STK,many\n");
    passes(Duration.ofMinutes(1), watch);
    assertThat(news).hasSize(5);
    assertThat(((BooksState.Unusable) news.getLast()).missing()).isFalse();
  }

  @Test
  void largeBooksAreCheckedToTheirEndButNotKept() throws Exception {
    String rows = "U1,1,STK,1\n".repeat(2_001);
    write(rows);
    PositionSources.Tried tried = PositionSources.tried(LIVE, file());

    assertThat(tried.books()).isEmpty();
    assertThat(((BooksState.Read) tried.state()).digest())
        .isEqualTo(ExpectedRows.digest(file().expected()));
    write(rows + "U1,1,STK,many\n");
    assertThat(PositionSources.tried(LIVE, file()).state()).asString().contains("line 2003");
  }

  @Test
  void aDatabaseIsAskedRegularlyAndItsFailureAndReturnAreReportedOnce() {
    Source database = new Source();
    BooksWatch watch = watch(database);
    passes(BooksWatch.ASK_EVERY.multipliedBy(2), watch);
    assertThat(database.readings).isEqualTo(3);

    database.away = true;
    database.takes = Duration.ofSeconds(5);
    passes(BooksWatch.ASK_EVERY.multipliedBy(2), watch);
    database.away = false;
    passes(BooksWatch.ASK_EVERY, watch);

    assertThat(news)
        .containsExactly(
            news.getFirst(),
            new BooksState.Unusable("gateways.live.positions: not reachable", false),
            news.getFirst());
  }

  @Test
  void anUnchangedFileIsSeldomReadAndALargeOneNotAtEachChange() {
    Source file = new Source();
    file.stamp = Optional.of("first");
    file.takes = SECOND;
    BooksWatch watch = watch(file);
    passes(BooksWatch.PAUSE_MAX, watch);
    assertThat(file.readings).isEqualTo(2);

    file.stamp = Optional.of("second");
    passes(Duration.ofSeconds(9), watch);
    assertThat(file.readings).isEqualTo(2);
    passes(SECOND, watch);
    assertThat(file.readings).isEqualTo(3);
  }

  @Test
  void aBugCountsAsAFailureAndDoesNotEndTheTries() {
    Source database = new Source();
    database.bug =
        () -> {
          throw new IllegalStateException("provoked by the test");
        };
    BooksWatch watch = watch(database);
    database.bug = () -> {};
    passes(BooksWatch.ASK_EVERY, watch);

    assertThat(news).hasExactlyElementsOfTypes(BooksState.Unusable.class, BooksState.Read.class);
  }
}
