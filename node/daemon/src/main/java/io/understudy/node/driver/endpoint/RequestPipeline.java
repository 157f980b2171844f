package io.understudy.node.driver.endpoint;

import io.understudy.node.driver.rest.ExecutionList;
import io.understudy.node.driver.rest.OrderList;
import io.understudy.node.driver.rest.Sessions;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.OrderIntake.Undelivered;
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

  /** Enough to ask twice for a list. */
  private static final Duration TWO_TURNS = Duration.ofSeconds(12);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Endpoint.Gate gate;
  private final Sessions sessions;
  private final BooleanSupplier mayList;
  private final Optional<IdempotencyCache> cache;
  private final Optional<RepeatedOrders> repeated;
  private final SessionChoices choices;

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
    mayList = () -> shared.limits.permits(settings.gateway(), OrderPages.LIST);
    InstantSource clock = () -> Instant.EPOCH.plusNanos(shared.nanoTime.getAsLong());
    cache =
        settings.ordersOnce()
            ? Optional.of(new IdempotencyCache(clock, InstantSource.system()))
            : Optional.empty();
    RequestStage paced =
        new AccountsFirst(
            new Pacing(settings.gateway(), settings.places(), shared.limits, exchange));

    RequestStage counted =
        new CountedOrders(
            new ReadsOnly(
                gate, new AfterCopy(gate.orders(), time -> gate.intake().waited(time), paced)),
            sessions.tally(),
            sessions.relayed(),
            this::listed);
    repeated =
        cache.map(each ->
            new RepeatedOrders(settings.gateway(), counted, each, clock, RepeatedOrders.WAIT_MAX));
    RequestStage once = repeated.isPresent() ? repeated.get() : counted;
    choices = new SessionChoices(settings.gateway(), once, store, clock);
  }

  @Override
  public Response send(Request request, Caller caller) {

    if (caller.cameBeforeVerdict() && !ReadsOnly.isHarmless(request)) {
      // The program will repeat it, so its search can run beside the comparison.
      OrderPages.placedAccount(request).filter(_ -> maySearch()).ifPresent(this::search);
      return ReadsOnly.refusal(Undelivered.GATE_SHUT);
    }
    return choices.send(request, caller);
  }

  @Override
  public void listed(OrderList list) {
    cache.ifPresent(each -> each.add(list));
  }

  @Override
  public void listed(ExecutionList list) {
    cache.ifPresent(each -> each.add(list));
  }

  @Override
  public void began(boolean afterLogin) {
    long session = sessions.number();
    choices.beginSession(afterLogin);
    repeated.ifPresent(stage -> stage.beginSession(afterLogin));
    when(() -> gate.opening() != 0, session, this::restoreChoices);
    if (afterLogin && repeated.isPresent()) {
      // Not earlier: the comparison and the programs get the first turn of each list.
      Countdown quiet = Countdown.of(TWO_TURNS);
      when(
          () -> maySearch() && (cache.orElseThrow().hasSeenExecutions() || quiet.isOver()),
          session,
          () -> sessions.accounts().stream().findFirst().ifPresent(this::search));
    }
  }

  /** IBKR lists the executions of the selected account. */
  private boolean maySearch() {
    return sessions.accounts().size() == 1
        || (sessions.accounts().size() > 1 && choices.isSelected());
  }

  /** For an order that does not wait yet. It ends early, so a failure counts against no order. */
  private void search(String account) {
    long session = sessions.number();
    Countdown limit = Countdown.of(TWO_TURNS);
    Caller daemon =
        new Caller(
            () -> sessions.number() == session && !limit.isOver() && mayList.getAsBoolean(),
            () -> true);
    repeated.ifPresent(stage -> stage.search(account, daemon));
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
