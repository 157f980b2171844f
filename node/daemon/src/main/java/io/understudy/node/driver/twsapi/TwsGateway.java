package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.account.AccountFigures;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.core.holdings.Orders;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What the drivers of the TWS API share: they read the account and cancel its orders alike. */
public abstract class TwsGateway implements GatewayDriver {
  private static final String NET_LIQUIDATION = "NetLiquidation";
  private static final String GROSS_POSITIONS = "GrossPositionValue";
  private static final ImmutableList<String> TAGS =
      ImmutableList.of(NET_LIQUIDATION, GROSS_POSITIONS);

  protected final ApiSession api;
  private final OrderWatch orders;
  private final boolean readOnly;
  private final String driver;

  /**
   * @param orders counts those of the trading programs that pass the relay
   * @param driver names the section that has the key {@code read-only}
   */
  protected TwsGateway(ApiSession api, OrderWatch orders, boolean readOnly, String driver) {
    this.api = api;
    this.orders = orders;
    this.readOnly = readOnly;
    this.driver = driver;
  }

  /** Before the first call. The driver shares IBKR's limit with the relay's clients. */
  public final void countRequestsIn(RequestAllowance allowance) {
    api.onRequest(allowance::countOwn);
  }

  /** Before the first call. The relay shows that watch how trading programs fare. */
  public final void watchAdmissionsWith(AdmissionWatch watch) {
    api.watchedBy(watch);
  }

  @Override
  public final void onBug(Consumer<Throwable> listener) {
    api.onBug(listener);
  }

  /** Whether a read-only gateway gives a new client an order id was not verified. */
  protected final GatewayStatus withConnectionTrouble(GatewayStatus status) {
    return status.usable()
        ? status.withConnectionTrouble(api.connectionTrouble(/* withOrderId= */ !readOnly))
        : status;
  }

  @Override
  public final ImmutableList<Position> positions(BooleanSupplier mayGoOn) throws DriverException {
    return api.use(TwsClient::positions);
  }

  @Override
  public final Orders orders(ImmutableSet<String> followed, BooleanSupplier mayGoOn)
      throws DriverException {
    if (readOnly) {
      throw refusal("list");
    }
    return api.use(client -> ApiOrders.read(client, followed));
  }

  @Override
  public final ImmutableMap<String, String> cancel(
      ImmutableList<WorkingOrder> open, BooleanSupplier mayGoOn) throws DriverException {
    if (readOnly) {
      throw refusal("cancel");
    }
    return api.use(client -> {
      client.cancelAllOrders(mayGoOn);
      return ImmutableMap.of();
    });
  }

  private DriverException refusal(String verb) {
    return DriverException.permanentError(
        "IB Gateway's API is read-only and does not "
            + verb
            + " orders: set "
            + driver
            + ".read-only to false");
  }

  @Override
  public final Executions executions(Instant since, BooleanSupplier mayGoOn)
      throws DriverException {
    return api.executions();
  }

  @Override
  public final boolean forgetsExecutionsAtMidnight() {
    return true;
  }

  @Override
  public final boolean listsOrders() {
    return !readOnly;
  }

  @Override
  public final AccountReading account(BooleanSupplier mayGoOn) throws DriverException {
    if (!mayGoOn.getAsBoolean()) {
      throw DriverException.transientError("Reading the account was cut short");
    }
    // A gateway can report values and never its positions, and only a request for them shows that.
    var _ = api.use(TwsClient::positions);
    return api.use(client -> reading(client, orders));
  }

  static AccountReading reading(TwsClient client, OrderWatch orders) throws DriverException {
    Map<String, AccountValue> worth = new LinkedHashMap<>();
    Map<String, BigDecimal> gross = new LinkedHashMap<>();
    for (AccountValue value : client.accountSummary(TAGS)) {
      if (value.tag().equals(NET_LIQUIDATION) && value.amount().isPresent()) {
        var _ = worth.put(value.account(), value);
      } else if (value.tag().equals(GROSS_POSITIONS)) {
        value.amount().ifPresent(amount -> gross.put(value.account(), amount));
      }
    }
    return new AccountReading(
        worth.values().stream()
            .map(value ->
                new AccountFigures(
                    value.account(),
                    value.currency(),
                    value.amount().orElseThrow(),
                    Optional.ofNullable(gross.get(value.account())),
                    Optional.empty()))
            .collect(ImmutableList.toImmutableList()),
        orders.counts(),
        orders.isComplete());
  }
}
