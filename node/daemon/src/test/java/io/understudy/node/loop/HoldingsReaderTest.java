package io.understudy.node.loop;

import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Holdings;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.desk.HoldingsReader;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HoldingsReaderTest {
  private static final Instant NOW = Instant.parse("2026-04-13T19:00:00Z");

  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), new FakeBroker());
  private final Lane action = new Lane("action", new Mailbox());
  private volatile Optional<String> obstacle = Optional.empty();

  @AfterEach
  void closeLane() {
    action.close();
  }

  private Holdings read() {
    return new HoldingsReader(
            gateway, action, new Clocks(InstantSource.fixed(NOW))::now, () -> obstacle)
        .read();
  }

  private static Execution fill(String id, Duration ago) {
    BigDecimal one = BigDecimal.ONE;
    return new Execution(
        id,
        NOW.minus(ago),
        "U1",
        "1",
        "STK",
        one,
        one,
        "",
        "",
        Execution.Origin.API,
        Instrument.UNKNOWN);
  }

  @Test
  void anInactiveOrderIsShownAndNotCounted() {
    WorkingOrder order =
        new WorkingOrder("7", "U1", "1", "SELL", "1", "Inactive", "", Instrument.UNKNOWN);
    gateway.lists(Optional.of(ImmutableList.of()));
    gateway.listsAsInactive(order);

    assertThat(read().orders()).isEqualTo(new Holdings.Part<>(ImmutableList.of(order), 0, ""));
  }

  @Test
  void eachListIsBoundedAndFailsOnItsOwn() {
    gateway.holds(
        IntStream.range(0, Holdings.SHOWN_MAX + 1)
            .mapToObj(conid -> new Position("U1", "" + conid, "STK", BigDecimal.ONE))
            .collect(ImmutableList.toImmutableList()));
    gateway.lists(Optional.empty());

    Holdings read = read();

    assertThat(read.positions().shown()).hasSize(Holdings.SHOWN_MAX);
    assertThat(read.positions().count()).isEqualTo(Holdings.SHOWN_MAX + 1);
    assertThat(read.orders().doubt()).isEqualTo("The API is read-only");
    assertThat(read.executions().doubt()).isEqualTo("IBKR's list may be incomplete");
  }

  @Test
  void executionsAreCountedFromWhereTheListIsComplete() {
    Instant midnight = NOW.minus(Duration.ofHours(19));
    Execution today = fill("today", Duration.ofHours(1));
    gateway.executed(
        Optional.of(
            new Executions(
                ImmutableList.of(fill("yesterday", Duration.ofHours(20)), today),
                Optional.of(midnight))));

    Holdings read = read();

    assertThat(read.executionsSince()).isEqualTo(midnight);
    assertThat(read.executions()).isEqualTo(new Holdings.Part<>(ImmutableList.of(today), 1, ""));
  }

  @Test
  void itGivesWayToOtherTasksAndBeginsAgainUntilTheNodeMayNotRead() throws Exception {
    gateway.neverLoadsOrders();
    CompletableFuture<Holdings> reading = CompletableFuture.supplyAsync(this::read);
    await("it waits for the orders").until(() -> gateway.waitsForLists() == 1);

    assertThat(action.call(() -> "done", Duration.ofSeconds(10))).isEqualTo("done");
    await("it waits again").until(() -> gateway.waitsForLists() == 2);
    obstacle = Optional.of("it no longer leads");

    assertThat(reading.get(10, TimeUnit.SECONDS).orders().doubt()).isEqualTo("it no longer leads");
  }
}
