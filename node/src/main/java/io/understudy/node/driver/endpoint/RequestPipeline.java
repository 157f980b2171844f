package io.understudy.node.driver.endpoint;

import io.understudy.node.driver.rest.ExecutionList;
import io.understudy.node.driver.rest.OrderList;
import io.understudy.node.driver.rest.Sessions;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.ChoiceStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Puts together the way of a request, and prepares its stages for each new session. It lasts as
 * long as the daemon.
 */
final class RequestPipeline implements RequestStage, Sessions.Watcher {
  /** If the gate opens later than this, the first request prepares the stages. */
  private static final Duration GATE_MAX = Duration.ofMinutes(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Endpoint.Gate gate;
  private final Sessions sessions;
  private final Optional<OrderBook> book;
  private final Optional<RepeatedOrders> repeated;
  private final SessionChoices choices;
  private final Runnable comparisonIsAwaited;

  /**
   * The stages are listed from IBKR's end.
   *
   * @param exchange sends a request at once
   */
  RequestPipeline(
      RequestStage exchange,
      EndpointSettings settings,
      Endpoint.Gate gate,
      ChoiceStore store,
      Sessions sessions,
      Endpoints shared) {
    this.gate = gate;
    this.sessions = sessions;
    InstantSource clock = () -> Instant.EPOCH.plusNanos(shared.nanoTime.getAsLong());
    book =
        settings.ordersOnce()
            ? Optional.of(new OrderBook(clock, InstantSource.system()))
            : Optional.empty();
    RequestStage paced =
        new AccountsFirst(
            new Pacing(settings.gateway(), settings.places(), shared.limits, exchange));
    this.comparisonIsAwaited = () -> shared.limits.comparisonIsAwaited(settings.gateway());
    RequestStage counted =
        new CountedOrders(
            new ReadsOnly(
                gate, new AfterCopy(gate.orders(), time -> gate.intake().waited(time), paced)),
            sessions.tally(),
            sessions.relayed(),
            this::listed);
    repeated =
        book.map(each ->
            new RepeatedOrders(settings.gateway(), counted, each, clock, RepeatedOrders.WAIT_MAX));
    RequestStage once = repeated.isPresent() ? repeated.get() : counted;
    choices = new SessionChoices(settings.gateway(), once, store, clock);
  }

  @Override
  public Response send(Request request, Caller caller) {
    if (gate.refusesOrders() && !gate.intake().halted()) {
      comparisonIsAwaited.run();
    }
    return choices.send(request, caller);
  }

  @Override
  public void listed(OrderList list) {
    book.ifPresent(each -> each.add(list));
  }

  @Override
  public void listed(ExecutionList list) {
    book.ifPresent(each -> each.add(list));
  }

  @Override
  public void began(boolean afterLogin) {
    long session = sessions.number();
    choices.beginSession(afterLogin);
    repeated.ifPresent(stage -> stage.beginSession(afterLogin));
    when(() -> gate.opening() != 0, session, this::restoreChoices);
    if (afterLogin && repeated.isPresent()) {
      // Not earlier: the calls would hold up those of the reconciliation, and so the gate.
      OrderBook seen = book.orElseThrow();
      when(
          () -> gate.opening() != 0 || seen.hasSeenList() || seen.hasSeenExecutions(),
          session,
          () -> repeated.get().warmUp(new Caller(() -> sessions.number() == session, () -> true)));
    }
  }

  private void restoreChoices() {
    long opening = gate.opening();
    var _ =
        choices.restore(new Caller(() -> opening != 0 && gate.opening() == opening, () -> true));
  }

  /** Does the work on a thread of its own, unless another session begins first. */
  private void when(BooleanSupplier condition, long session, Runnable work) {
    Countdown limit = Countdown.of(GATE_MAX);
    Thread.ofVirtual()
        .name("prepare-session")
        .start(() -> {
          while (sessions.number() == session && !limit.isOver()) {
            if (condition.getAsBoolean()) {
              work.run();
              return;
            }
            if (!limit.pause(POLL_INTERVAL)) {
              return;
            }
          }
        });
  }
}
