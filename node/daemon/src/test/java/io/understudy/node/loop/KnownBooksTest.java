package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.PositionSource.Expected;
import java.math.BigDecimal;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes with a file each, and one store. */
final class KnownBooksTest {
  private static final Instant START = Instant.parse("2026-03-02T10:00:00Z");

  private Duration time = Duration.ZERO;
  private Epoch highest = Epoch.NONE;
  private Optional<BooksStore.Copy> stored = Optional.empty();
  private int writes;
  private int bytes = 100;
  private boolean storeFails;

  private final BooksStore store =
      new BooksStore() {
        @Override
        public Optional<Copy> read() {
          return stored;
        }

        @Override
        public Written write(Copy copy, Epoch epoch) throws DriverException {
          assertThat(epoch).isEqualTo(highest);
          if (storeFails) {
            throw DriverException.transientError("no quorum");
          }
          stored = Optional.of(copy);
          writes++;
          return new Written(bytes, true);
        }
      };
  private final Node a = new Node("a");
  private final Node b = new Node("b");

  private final class Node {
    final KnownBooks books;
    Duration skew = Duration.ZERO;
    Epoch epoch = Epoch.NONE;
    Optional<Expected> file = Optional.empty();

    Node(String name) {
      books =
          new KnownBooks(
              new GatewayId("live"),
              new NodeId(name),
              store,
              (_, under) -> under.isAfter(Epoch.NONE) && under.equals(highest),
              this::now,
              () -> time.toNanos());
    }

    Instant now() {
      return START.plus(time).plus(skew);
    }

    void writes(int shares) {
      writes(shares, now());
    }

    void writes(int shares, Instant at) {
      Position row = new Position("U1", "265598", "STK", BigDecimal.valueOf(shares));
      file = Optional.of(new Expected(ImmutableList.of(row), OptionalInt.empty(), Optional.of(at)));
      books.read(ExpectedRows.digest(file.orElseThrow()), Optional.of(at), file);
    }

    KnownBooks.Newest takesOver() throws DriverException {
      highest = new Epoch(highest.number() + 1);
      epoch = highest;
      return newest();
    }

    KnownBooks.Newest newest() throws DriverException {
      return books.newest(
          () ->
              file.orElseThrow(() ->
                  DriverException.permanentError("no such file", new NoSuchFileException("p.csv"))),
          epoch);
    }
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      time = time.plusSeconds(1);
      a.books.carry();
      b.books.carry();
    }
  }

  private void aLeadsWith(int shares) throws DriverException {
    a.writes(shares);
    assertThat(shares(a.takesOver())).isEqualTo(shares);
    pass(2);
  }

  private static int shares(KnownBooks.Newest books) {
    return books.expected().positions().getFirst().quantity().intValueExact();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -3600, 3600})
  void theCopyReplacesAnOlderFileUntilThatChangesWhateverTheLeadersClockSays(int skew)
      throws DriverException {
    a.skew = Duration.ofSeconds(skew);
    b.writes(1);
    pass(60);
    aLeadsWith(100);

    KnownBooks.Newest used = b.takesOver();
    assertThat(shares(used)).isEqualTo(100);
    assertThat(used.carriedFrom()).contains(new NodeId("a"));
    assertThat(used.version().writtenAt()).isEqualTo(START.plusSeconds(60));

    b.writes(105);
    assertThat(shares(b.newest())).isEqualTo(105);
    assertThat(b.newest().carriedFrom()).isEmpty();
  }

  @Test
  void aNewerFileWinsAndIsCarriedBack() throws DriverException {
    aLeadsWith(100);
    b.writes(105);

    assertThat(shares(b.takesOver())).isEqualTo(105);
    pass(2);
    assertThat(shares(a.takesOver())).isEqualTo(105);
  }

  @Test
  void theCopyStandsInForAMissingFileAndIsTheLastKnownBesideABrokenOne() throws DriverException {
    assertThat(b.books.standIn()).isEmpty();
    b.writes(1);
    pass(5);
    aLeadsWith(100);
    assertThat(shares(b.takesOver())).isEqualTo(100);

    KnownBooks.Newest known =
        b.books.newest(
            () -> {
              throw DriverException.permanentError("line 3");
            },
            b.epoch);
    assertThat(shares(known)).isEqualTo(100);
    assertThat(known.failure().orElseThrow()).hasMessage("line 3");

    b.file = Optional.empty();
    assertThat(b.books.standIn()).isPresent();
    assertThat(shares(b.newest())).isEqualTo(100);
    assertThat(b.newest().failure()).isEmpty();
  }

  @Test
  void aLeaderThatLosesItsFileHasOnlyTheLastKnownBooks() throws DriverException {
    aLeadsWith(100);
    a.file = Optional.empty();

    assertThat(shares(a.newest())).isEqualTo(100);
    assertThat(a.newest().failure().orElseThrow()).hasMessage("no such file");
    assertThat(a.books.standIn()).isEmpty();
  }

  @Test
  void aCorrectionOnTheLeaderCountsEvenWithAnOldTime() throws DriverException {
    b.writes(1);
    pass(5);
    aLeadsWith(100);
    assertThat(shares(b.takesOver())).isEqualTo(100);

    b.writes(90, START.minusSeconds(600));

    assertThat(shares(b.newest())).isEqualTo(90);
  }

  @Test
  void booksThatAreWrittenAgainKeepTheirTimeAndAreNotCarriedAgain() throws DriverException {
    aLeadsWith(100);
    pass(100);
    a.writes(100);
    b.writes(100);
    pass(2);

    assertThat(writes).isEqualTo(1);
    assertThat(b.takesOver().version().asOf()).isEqualTo(START);
  }

  @Test
  void theNextLeaderKnowsWhenTheBooksLastAgreed() throws DriverException {
    b.writes(100);
    aLeadsWith(100);
    pass(300);
    Instant agreed = a.now();
    a.books.agreed(a.newest().version().digest(), agreed);
    pass(2);

    assertThat(b.takesOver().version().asOf()).isEqualTo(agreed);
  }

  @Test
  void aLargeCopyIsReplacedLessOftenAndAFailedWriteIsRepeated() throws DriverException {
    bytes = 20 << 10;
    aLeadsWith(100);
    a.writes(101);
    pass(8);
    assertThat(writes).isEqualTo(1);

    storeFails = true;
    pass(2);
    storeFails = false;
    pass(6);
    assertThat(shares(b.takesOver())).isEqualTo(101);
  }

  @Test
  void booksThatAreTooLargeTakeAnOlderCopyAway() throws DriverException {
    aLeadsWith(100);
    a.books.read(7, Optional.of(a.now()), Optional.empty());
    pass(2);

    assertThat(b.books.standIn()).isEmpty();
    assertThatThrownBy(b::takesOver).hasMessage("no such file");
  }
}
