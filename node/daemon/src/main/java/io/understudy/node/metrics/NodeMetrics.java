package io.understudy.node.metrics;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.understudy.node.core.account.OrderIdEvent;
import io.understudy.node.core.gateway.RequestCount;
import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.ports.CellSettings;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.StandbyObstacle;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.spi.OrderIntake.Undelivered;
import io.understudy.node.spi.TradingRelay.Traffic;
import io.understudy.node.status.VerdictText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The node's meters. Gauges read the published status at each scrape; {@link StatusCounters} counts
 * the events that only a comparison of two statuses shows. Any thread. Counters start again with
 * the daemon.
 */
public final class NodeMetrics implements AutoCloseable {
  static final CharMatcher BREAKS = CharMatcher.javaIsoControl().or(CharMatcher.whitespace());

  private static final int HOLDINGS_NAMED_MAX = 3;
  private static final int SILENCED_MAX = 500;

  /** Each new time in a label would begin a new series. */
  private static final Pattern NEXT_LOGIN = Pattern.compile("; (next login.*|trying again)$");

  private final Meters meters = new Meters();
  private final EpochHistogram orderWaits =
      meters.histogram(
          MeterName.RELAY_ORDER_WAIT,
          0.001,
          0.0025,
          0.005,
          0.01,
          0.015,
          0.025,
          0.05,
          0.075,
          0.1,
          0.15,
          0.25,
          0.5,
          1,
          2.5,
          10);
  private final JvmGcMetrics gc = new JvmGcMetrics();
  private final NodeControl control;
  private final InstantSource clock;
  private final StatusCounters counters;
  private final PauseWatch pauses;

  /**
   * Registers every meter.
   *
   * @param cells the gateways of this node
   * @param relays the relay's counters of each gateway
   * @param certificateEnds the end of the certificate in effect, by its name
   * @param stateDirectory on the disk whose free space is reported
   */
  public NodeMetrics(
      NodeControl control,
      ImmutableList<CellSettings> cells,
      ImmutableMap<GatewayId, Supplier<Traffic>> relays,
      ImmutableMap<String, Supplier<Instant>> certificateEnds,
      Path stateDirectory,
      InstantSource clock) {
    this.control = control;
    this.clock = clock;
    registerNode();
    cells.forEach(cell -> GatewayGauges.register(cell, meters, control, clock));
    relays.forEach(this::registerRelay);
    cells.stream()
        .filter(cell -> cell.engine().isPresent())
        .map(CellSettings::gateway)
        .forEach(gateway -> registerFence(gateway, Objects.requireNonNull(relays.get(gateway))));
    certificateEnds.forEach(this::registerCertificate);
    meters.bind(new JvmMemoryMetrics());
    meters.bind(new JvmThreadMetrics());
    meters.bind(new ProcessorMetrics());
    meters.bind(gc);
    meters.bind(new DiskSpaceMetrics(stateDirectory.toFile()));
    ImmutableList<GatewayId> gateways =
        cells.stream().map(CellSettings::gateway).collect(ImmutableList.toImmutableList());
    AccountMeters.register(gateways, meters, control, clock);
    new DrillGauges(gateways, meters, control).register();
    EngineMeters.register(meters, control, clock);
    this.pauses = new PauseWatch(meters.counter(MeterName.JVM_PAUSE));
    this.counters = new StatusCounters(control, meters, gateways);
  }

  /** Adds the meters of the requests for IBKR's Web API. */
  public void watch(Supplier<ImmutableList<RequestCount>> requests) {
    RequestMeters.register(meters, requests);
  }

  /** Adds the meters of a relay's orders. Returns what records the wait of one. */
  public Consumer<Duration> watchOrders(
      GatewayId gateway, ToLongFunction<Undelivered> undelivered) {
    countEach(MeterName.RELAY_ORDERS_UNDELIVERED, gateway, Undelivered.values(), undelivered);
    orderWaits.show(gateway.value());
    return time -> orderWaits.observe(time, gateway.value());
  }

  /** Adds the meters of the order ids of a gateway with the TWS API. */
  public void watchOrderIds(GatewayId gateway, ToLongFunction<OrderIdEvent> counted) {
    countEach(MeterName.RELAY_ORDER_IDS, gateway, OrderIdEvent.values(), counted);
  }

  /**
   * Adds the meter by which Prometheus keeps a silenced alert from inhibiting others.
   *
   * @param silenced the labels of each such alert
   */
  public void watchSilences(Supplier<ImmutableList<ImmutableMap<String, String>>> silenced) {
    meters.gauges(
        MeterName.ALERT_SILENCED,
        points ->
            silenced.get().stream()
                .map(alert ->
                    MeterName.ALERT_SILENCED.labels().stream()
                        .map(label -> alert.getOrDefault(label, ""))
                        .toList())
                .distinct()
                .limit(SILENCED_MAX)
                .forEach(labels -> points.add(1, labels.toArray(String[]::new))));
  }

  /** Writes all meters, as of the last published status. */
  public String scrape(ScrapeFormat format) {
    return meters.scrape(format);
  }

  @Override
  public void close() {
    counters.close();
    pauses.close();
    gc.close();
    meters.close();
  }

  /** Adds the meters of the orders that operators had cancelled. */
  public void watchCancellations(GatewayId gateway, ToLongFunction<Cancellation.Outcome> counted) {
    countEach(MeterName.ORDER_CANCELLATIONS, gateway, Cancellation.Outcome.values(), counted);
  }

  private <E extends Enum<E>> void countEach(
      MeterName name, GatewayId gateway, E[] labels, ToLongFunction<E> counted) {
    for (E each : labels) {
      meters.counter(name, () -> counted.applyAsLong(each), gateway.value(), Meters.label(each));
    }
  }

  private void registerNode() {
    gauge(MeterName.LEASE_REMAINING, this::leaseRemaining);
    gauge(MeterName.COORDINATION_CONNECTED, status -> status.connected() ? 1 : 0);
    gauge(MeterName.SNAPSHOT_AGE, status -> seconds(status.clusterAge().plus(sinceStatus(status))));
    gauge(MeterName.STATUS_AGE, status -> seconds(sinceStatus(status)));
    gauge(MeterName.READING_BUG, status -> status.self().readingBug().isPresent() ? 1 : 0);
    meters.gauge(MeterName.BUILD_INFO, () -> 1, control.status().self().version());
    meters.counter(MeterName.LOOP_PASSES, () -> control.status().passes());
    meters.gauges(MeterName.PEER_LAST_CONTACT, this::addContacts);
    meters.gauges(
        MeterName.CELL_NOT_READY_MESSAGE,
        points -> addReasons(points, cell -> StandbyObstacle.of(cell).isPresent()));
    meters.gauges(
        MeterName.LOGIN_OUTAGE_MESSAGE,
        points -> addReasons(points, cell -> cell.reason().is(ReasonCode.IBKR_AWAY)));
    meters.gauges(MeterName.POSITIONS_DIFFER_MESSAGE, this::addDifferences);
    meters.gauges(
        MeterName.VERDICT_MESSAGE,
        points ->
            VerdictText.byGateway(control.status())
                .forEach((gateway, text) -> points.add(1, gateway, text)));
    PeerGauges.register(meters, control);
  }

  /** Without accounts and quantities, because alerts leave the cluster. */
  private void addDifferences(Meters.Points points) {
    for (CellRecord cell : control.status().self().cells()) {
      String holdings =
          cell.reconciliation().stream()
              .flatMap(report -> report.discrepancies().stream())
              .limit(HOLDINGS_NAMED_MAX)
              .map(Discrepancy::named)
              .collect(Collectors.joining(", "));
      if (!holdings.isEmpty()) {
        points.add(1, cell.gateway().value(), BREAKS.collapseFrom(holdings, ' '));
      }
    }
  }

  /** The sentence that the status shows: it is already redacted, and limited in length. */
  private void addReasons(Meters.Points points, Predicate<CellRecord> wanted) {
    for (CellRecord cell : control.status().self().cells()) {
      if (wanted.test(cell)) {
        String cause = NEXT_LOGIN.matcher(cell.reason().sentence()).replaceFirst("");
        points.add(1, cell.gateway().value(), BREAKS.collapseFrom(cause, ' '));
      }
    }
  }

  private void addContacts(Meters.Points points) {
    NodeStatus status = control.status();
    status.lastContact().entrySet().stream()
        .filter(contact -> !contact.getKey().equals(status.self().node()))
        .limit(PeerGauges.PEERS_MAX)
        .forEach(contact ->
            points.add(
                seconds(contact.getValue().plus(sinceStatus(status))), contact.getKey().value()));
  }

  private void registerRelay(GatewayId gateway, Supplier<Traffic> relay) {
    String id = gateway.value();
    meters.counter(MeterName.RELAY_CONNECTIONS, () -> relay.get().connections(), id);
    meters.counter(MeterName.RELAY_BYTES, () -> relay.get().bytesToGateway(), id, "to_gateway");
    meters.counter(MeterName.RELAY_BYTES, () -> relay.get().bytesToClients(), id, "to_clients");
    meters.gauge(
        MeterName.RELAY_OPEN_CONNECTIONS, () -> (double) relay.get().openConnections(), id);
    meters.counter(MeterName.RELAY_LOST, () -> relay.get().lost(), id);
    meters.gauge(MeterName.RELAY_PASSED_ON, () -> (double) relay.get().passedOn(), id);
    meters.counter(MeterName.RELAY_REFUSALS, () -> relay.get().refusedAsFull(), id, "full");
    meters.counter(MeterName.RELAY_REFUSALS, () -> relay.get().refusedAsSilent(), id, "silent");
  }

  private void registerFence(GatewayId gateway, Supplier<Traffic> relay) {
    meters.counter(
        MeterName.RELAY_REFUSALS,
        () -> relay.get().refusedAsFenced(),
        gateway.value(),
        "other_node");
  }

  private void registerCertificate(String certificate, Supplier<Instant> ends) {
    meters.gauge(
        MeterName.CERTIFICATE_EXPIRY, () -> (double) ends.get().getEpochSecond(), certificate);
  }

  private void gauge(MeterName name, ToDoubleFunction<NodeStatus> value) {
    meters.gauge(name, () -> value.applyAsDouble(control.status()));
  }

  private double leaseRemaining(NodeStatus status) {
    return status
        .self()
        .leaseRemaining()
        .map(remaining -> Math.max(0, seconds(remaining.minus(sinceStatus(status)))))
        .orElse(0.0);
  }

  private Duration sinceStatus(NodeStatus status) {
    Instant now = clock.instant();
    return now.isAfter(status.at()) ? Duration.between(status.at(), now) : Duration.ZERO;
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }
}
