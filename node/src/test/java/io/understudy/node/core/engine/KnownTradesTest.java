package io.understudy.node.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.model.Epoch;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class KnownTradesTest {
  private static final Instant BEGUN = Instant.parse("2026-03-02T10:00:00Z");
  private static final Instant EARLY = BEGUN.minusSeconds(6);
  private static final Instant TOO_LATE = BEGUN.minusSeconds(5);
  private static final StateStamp COPY = new StateStamp(new Epoch(1), 1, BEGUN, false);
  private static final Trades NO_ORDER_ROW =
      new Trades(ImmutableSet.of(), true, Optional.empty(), false, Optional.empty(), "");

  private static Trades open(String... ids) {
    return new Trades(
        ImmutableSet.copyOf(ids), false, Optional.empty(), false, Optional.empty(), "");
  }

  private static Trades executed(Instant at) {
    return new Trades(ImmutableSet.of(), false, Optional.of(at), false, Optional.empty(), "");
  }

  private static Trades noExecutionRow(long positions) {
    return new Trades(ImmutableSet.of(), false, Optional.empty(), true, Optional.of(positions), "");
  }

  private static boolean allows(KnownTrades known, Trades listed) {
    return known.objection(COPY, listed, BEGUN.plusSeconds(20)).isEmpty();
  }

  @Test
  void anExecutionMustBeOlderThanTheCopyByTheMargin() {
    assertThat(allows(KnownTrades.NONE, executed(EARLY))).isTrue();
    assertThat(allows(KnownTrades.NONE, executed(TOO_LATE))).isFalse();
  }

  @Test
  void anOpenOrderMustHaveBeenSeenBeforeTheCopy() {
    KnownTrades known = KnownTrades.NONE.with(open("1"), EARLY).with(open("1", "2"), TOO_LATE);

    assertThat(allows(known, open("1"))).isTrue();
    assertThat(allows(known, open("1", "2"))).isFalse();
    assertThat(allows(known, open("1", "3"))).isFalse();
  }

  @Test
  void onlyAWholeListForgetsOrders() {
    KnownTrades known = KnownTrades.NONE.with(open("1"), EARLY);

    assertThat(known.with(Trades.unknown("no answer"), BEGUN)).isEqualTo(known);
    assertThat(known.with(NO_ORDER_ROW, BEGUN)).isEqualTo(known);
    assertThat(known.with(open(), BEGUN)).isEqualTo(KnownTrades.NONE);
  }

  @Test
  void aListThatFailedAllowsNothingAndIsAskedForAgain() {
    assertThat(
            KnownTrades.NONE
                .objection(COPY, Trades.unknown("no answer"), BEGUN)
                .map(KnownTrades.Objection::certain))
        .contains(false);
  }

  @Test
  void aListWithoutAnyOrderCountsOnlyIfNoneWasOpenBefore() {
    assertThat(allows(KnownTrades.NONE, NO_ORDER_ROW)).isTrue();
    assertThat(allows(KnownTrades.NONE.with(open("1"), EARLY), NO_ORDER_ROW)).isFalse();
  }

  @Test
  void aListWithoutAnyExecutionCountsOnlyIfThePositionsAreAsBeforeTheCopy() {
    KnownTrades known =
        KnownTrades.NONE.with(noExecutionRow(7), EARLY).with(noExecutionRow(7), BEGUN);

    assertThat(allows(known, noExecutionRow(7))).isTrue();
    assertThat(allows(known, noExecutionRow(8))).isFalse();
    assertThat(allows(known.with(noExecutionRow(8), TOO_LATE), noExecutionRow(8))).isFalse();
    assertThat(allows(KnownTrades.NONE, noExecutionRow(7))).isFalse();
  }

  @Test
  void aCopyFromTheFutureAllowsNothing() {
    assertThat(KnownTrades.NONE.objection(COPY, open(), BEGUN.minusSeconds(60))).isPresent();
  }
}
