package io.understudy.node.wire;

import io.understudy.node.core.holdings.Cancellation;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Holdings;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.v1.Cancellation.Outcome;
import io.understudy.v1.Execution.Origin;
import io.understudy.v1.Holding;
import io.understudy.v1.InstrumentDescription;
import io.understudy.v1.ListExtent;

/** Positions, orders and executions as the messages of {@code account.proto}. */
public final class AccountMessages {
  private AccountMessages() {}

  public static io.understudy.v1.Holdings holdings(
      GatewayId gateway, NodeId node, Holdings holdings) {
    io.understudy.v1.Holdings.Builder message =
        io.understudy.v1.Holdings.newBuilder()
            .setGateway(gateway.value())
            .setNode(node.value())
            .setReadAt(WireTimes.timestamp(holdings.readAt()))
            .setPositionsExtent(extent(holdings.positions()))
            .setOrdersExtent(extent(holdings.orders()))
            .setExecutionsExtent(extent(holdings.executions()))
            .setExecutionsSince(WireTimes.timestamp(holdings.executionsSince()));
    holdings.positions().shown().forEach(each -> message.addPositions(holding(each)));
    holdings.orders().shown().forEach(each -> message.addOrders(order(each)));
    holdings.executions().shown().reverse().forEach(each -> message.addExecutions(execution(each)));
    return message.build();
  }

  public static io.understudy.v1.Cancellation cancellation(Cancellation cancellation) {
    io.understudy.v1.Cancellation.Builder message =
        io.understudy.v1.Cancellation.newBuilder()
            .setOutcome(outcome(cancellation.outcome()))
            .setSentence(cancellation.sentence())
            .setCount(cancellation.entries().size());
    cancellation.entries().stream()
        .limit(Holdings.SHOWN_MAX)
        .forEach(entry ->
            message.addEntries(
                io.understudy.v1.Cancellation.Entry.newBuilder()
                    .setOrder(order(entry.order()))
                    .setOutcome(outcome(entry.outcome()))
                    .setSentence(entry.sentence())));
    return message.build();
  }

  static io.understudy.v1.WorkingOrder order(WorkingOrder order) {
    return io.understudy.v1.WorkingOrder.newBuilder()
        .setId(order.id())
        .setAccount(order.account())
        .setInstrument(order.instrument())
        .setSide(order.side())
        .setQuantity(order.quantity())
        .setStatus(order.status())
        .setReference(order.reference())
        .setDescription(description(order.description()))
        .build();
  }

  static Instrument instrument(InstrumentDescription message) {
    return new Instrument(
        message.getSymbol(),
        message.getInstrumentClass(),
        message.getCurrency(),
        message.getExpiry(),
        message.getStrike(),
        message.getRight());
  }

  private static InstrumentDescription description(Instrument instrument) {
    return InstrumentDescription.newBuilder()
        .setSymbol(instrument.symbol())
        .setInstrumentClass(instrument.instrumentClass())
        .setCurrency(instrument.currency())
        .setExpiry(instrument.expiry())
        .setStrike(instrument.strike())
        .setRight(instrument.right())
        .build();
  }

  private static ListExtent extent(Holdings.Part<?> part) {
    return part.doubt().isEmpty()
        ? ListExtent.newBuilder().setCount(part.count()).build()
        : ListExtent.newBuilder().setUnknown(part.doubt()).build();
  }

  private static Holding holding(Position position) {
    return Holding.newBuilder()
        .setAccount(position.account())
        .setInstrument(position.instrument())
        .setDescription(description(position.description()))
        .setQuantity(position.quantity().toPlainString())
        .build();
  }

  private static io.understudy.v1.Execution execution(Execution execution) {
    return io.understudy.v1.Execution.newBuilder()
        .setId(execution.id())
        .setAt(WireTimes.timestamp(execution.time()))
        .setAccount(execution.account())
        .setInstrument(execution.instrument())
        .setDescription(description(execution.description()))
        .setQuantity(execution.quantity().toPlainString())
        .setPrice(execution.price().toPlainString())
        .setOrderId(execution.orderId())
        .setReference(execution.reference())
        .setOrigin(
            switch (execution.origin()) {
              case API -> Origin.ORIGIN_API;
              case OTHER -> Origin.ORIGIN_OTHER;
              case UNKNOWN -> Origin.ORIGIN_UNSPECIFIED;
            })
        .build();
  }

  private static Outcome outcome(Cancellation.Outcome outcome) {
    return switch (outcome) {
      case CANCELLED -> Outcome.OUTCOME_CANCELLED;
      case INACTIVE -> Outcome.OUTCOME_INACTIVE;
      case FILLED -> Outcome.OUTCOME_FILLED;
      case STILL_OPEN -> Outcome.OUTCOME_STILL_OPEN;
      case UNKNOWN -> Outcome.OUTCOME_UNSPECIFIED;
    };
  }
}
