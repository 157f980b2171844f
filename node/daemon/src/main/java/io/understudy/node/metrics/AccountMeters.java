package io.understudy.node.metrics;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.account.OrderCounts;
import io.understudy.node.core.cell.Observations.AccountSnapshot;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The value of the accounts, exported by the serving node only while it is known. An account's
 * label is the sequence number of its high-water mark, never the account number.
 */
final class AccountMeters {
  /** After two failed readings the last values are too old. */
  private static final Duration AGE_MAX = Duration.ofSeconds(150);

  private static final String DOLLAR = "USD";

  private final ImmutableList<GatewayId> gateways;
  private final Meters meters;
  private final NodeControl control;
  private final InstantSource clock;

  private AccountMeters(
      ImmutableList<GatewayId> gateways, Meters meters, NodeControl control, InstantSource clock) {
    this.gateways = gateways;
    this.meters = meters;
    this.control = control;
    this.clock = clock;
  }

  static void register(
      ImmutableList<GatewayId> gateways, Meters meters, NodeControl control, InstantSource clock) {
    AccountMeters account = new AccountMeters(gateways, meters, control, clock);
    account.registerFigures();
    account.registerOrders();
  }

  /** Computes a gauge's value for an account; empty: no series. */
  private interface Calculation {
    Optional<BigDecimal> of(AccountFigures figures, HighWaterMarks marks);
  }

  private void registerFigures() {
    amount(
        MeterName.ACCOUNT_NAV,
        MeterName.NAV,
        (figures, _) -> Optional.of(figures.netLiquidation()));
    amount(
        MeterName.ACCOUNT_GROSS_EXPOSURE,
        MeterName.GROSS_EXPOSURE,
        (figures, _) -> figures.grossExposure());
    amount(
        MeterName.ACCOUNT_NET_EXPOSURE,
        MeterName.NET_EXPOSURE,
        (figures, _) -> figures.netExposure());
    amount(
        MeterName.ACCOUNT_NAV_HIGH_WATER,
        MeterName.NAV_HIGH_WATER,
        (figures, marks) ->
            marks
                .of(figures.account())
                .filter(mark -> mark.currency().equals(figures.currency()))
                .map(HighWaterMarks.Mark::netLiquidation));
    gauge(
        MeterName.DRAWDOWN,
        /* namesCurrency= */ false,
        (figures, marks) -> marks.drawdownPercent(figures));
  }

  /** The second metric has only accounts whose base currency is the dollar. */
  private void amount(MeterName inBaseCurrency, MeterName inDollars, Calculation reckoning) {
    gauge(inBaseCurrency, /* namesCurrency= */ true, reckoning);
    gauge(
        inDollars,
        /* namesCurrency= */ false,
        (figures, marks) ->
            figures.currency().equals(DOLLAR) ? reckoning.of(figures, marks) : Optional.empty());
  }

  private void gauge(MeterName name, boolean namesCurrency, Calculation reckoning) {
    meters.gauges(
        name,
        points -> {
          NodeStatus status = control.status();
          gateways.forEach(gateway -> add(status, gateway, namesCurrency, reckoning, points));
        });
  }

  private void add(
      NodeStatus status,
      GatewayId gateway,
      boolean namesCurrency,
      Calculation reckoning,
      Meters.Points points) {
    Optional<AccountSnapshot> snapshot =
        snapshot(status, gateway).filter(l -> isCurrent(status, gateway, l));
    if (snapshot.isEmpty()) {
      return;
    }
    HighWaterMarks marks = marks(status, gateway);
    for (AccountFigures figures : snapshot.get().reading().accounts()) {
      Optional<Integer> number = marks.number(figures.account());
      Optional<BigDecimal> value = reckoning.of(figures, marks);
      if (number.isPresent() && value.isPresent()) {
        double amount = value.get().doubleValue();
        String account = Integer.toString(number.get());
        if (namesCurrency) {
          points.add(amount, gateway.value(), account, figures.currency());
        } else {
          points.add(amount, gateway.value(), account);
        }
      }
    }
  }

  private boolean isCurrent(NodeStatus status, GatewayId gateway, AccountSnapshot snapshot) {
    boolean serves =
        status.self().cell(gateway).filter(cell -> cell.phase() == Phase.SERVING).isPresent();
    Duration age = Duration.between(snapshot.readAt(), clock.instant());
    return serves && age.compareTo(AGE_MAX) < 0;
  }

  private void registerOrders() {
    orders(MeterName.ORDERS_SUBMITTED, OrderCounts::submitted);
    orders(MeterName.ORDERS_FILLED, OrderCounts::filled);
    orders(MeterName.ORDERS_REJECTED, OrderCounts::rejected);
    meters.gauges(
        MeterName.ORDERS_COUNTED,
        points -> {
          NodeStatus status = control.status();
          for (GatewayId gateway : gateways) {
            snapshot(status, gateway)
                .filter(snapshot -> isCurrent(status, gateway, snapshot))
                .ifPresent(snapshot ->
                    points.add(snapshot.reading().ordersKnown() ? 1 : 0, gateway.value()));
          }
        });
  }

  /**
   * Registered at the first reading, so that a node that has never served does not report "no
   * orders".
   */
  private void orders(MeterName name, ToLongFunction<OrderCounts> count) {
    meters.counters(
        name,
        points -> {
          NodeStatus status = control.status();
          for (GatewayId gateway : gateways) {
            snapshot(status, gateway)
                .ifPresent(snapshot ->
                    points.add(
                        (double) count.applyAsLong(snapshot.reading().orders()), gateway.value()));
          }
        });
  }

  private static Optional<AccountSnapshot> snapshot(NodeStatus status, GatewayId gateway) {
    return Optional.ofNullable(status.accounts().get(gateway));
  }

  private static HighWaterMarks marks(NodeStatus status, GatewayId gateway) {
    return status
        .records(gateway)
        .map(records -> records.marks().value())
        .orElse(HighWaterMarks.NONE);
  }
}
