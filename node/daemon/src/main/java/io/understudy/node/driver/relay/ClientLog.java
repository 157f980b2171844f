package io.understudy.node.driver.relay;

import com.google.common.base.CaseFormat;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.OrderIntake;
import io.understudy.settings.gateway.GatewayKeys;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the clients of a relay with their addresses. In each period, the first connections of a
 * machine get a line each, and one more line counts the rest. So a flood can neither fill the log
 * nor hide the clients of another machine. Event loop only.
 */
final class ClientLog {
  static final Duration PERIOD = Duration.ofMinutes(1);
  static final int LINES_MAX = 5;
  static final int SUBJECTS_MAX = 100;

  private static final Logger log = LoggerFactory.getLogger(ClientLog.class);

  private final GatewayId gateway;
  private final Consumer<Runnable> afterPeriod;
  private final Map<Subject, Long> counts = new LinkedHashMap<>();

  /** What happened to the connections of one machine, or to orders for one reason. */
  private record Subject(Level level, String event, String group, int linesMax) {}

  /**
   * @param afterPeriod runs a task on the event loop when {@link #PERIOD} has passed
   */
  ClientLog(GatewayId gateway, Consumer<Runnable> afterPeriod) {
    this.gateway = gateway;
    this.afterPeriod = afterPeriod;
  }

  void accepted(Epoch epoch, Client client) {
    note(Level.INFO, "Accepted a trading client gateway=" + gateway + " epoch=" + epoch, client);
  }

  void passedOn(NodeId to, Client client) {
    note(Level.INFO, "Passed a trading client on gateway=" + gateway + " to=" + to, client);
  }

  void turnedAway(Client client) {
    note(Level.INFO, "Told a trading client that no node serves gateway=" + gateway, client);
  }

  void refusedAsFull(Epoch epoch, int max, Client client) {
    refused(epoch, "ConnectionsMax max=" + max, client);
  }

  void refusedAsSilent(Epoch epoch, Client client) {
    refused(epoch, "Silent", client);
  }

  void refusedAsFenced(Epoch epoch, Client client) {
    refused(epoch, "OtherNode", client);
  }

  /** The peer is a client, or the relay of another node. */
  void lost(Client peer) {
    note(Level.WARN, "Reset a connection whose peer no longer answered gateway=" + gateway, peer);
  }

  void delayed(OrderIntake.Delay cause, Duration time) {
    String advice =
        switch (cause) {
          case PACE ->
              "The programs send more requests than %s allows (raise it if IBKR allows you more, or send fewer)"
                  .formatted(GatewayKeys.RELAY_REQUESTS_PER_SECOND);
          case NO_ANSWERS ->
              "The program's earlier orders had no answer yet (check that the gateway keeps up, and that the program reads its answers)";
        };
    String event = "Delayed an order or cancellation gateway=" + gateway;
    note(
        new Subject(Level.WARN, event, reason(cause), LINES_MAX),
        "%s waited_ms=%d advice=\"%s\"".formatted(reason(cause), time.toMillis(), advice));
  }

  void undelivered(OrderIntake.Undelivered reason, String request) {
    Subject subject = ordersFor(reason);
    note(subject, subject.group() + " " + request);
  }

  void undeliveredUnnamed(OrderIntake.Undelivered reason, int requests) {
    var _ = count(ordersFor(reason), requests);
  }

  private Subject ordersFor(OrderIntake.Undelivered reason) {
    return new Subject(
        Level.WARN,
        "Refused or cut off an order or cancellation gateway=" + gateway,
        reason(reason),
        OrderIntake.NAMED_MAX);
  }

  private static String reason(Enum<?> reason) {
    return "reason=" + CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, reason.name());
  }

  private void refused(Epoch epoch, String reason, Client client) {
    note(
        Level.WARN,
        "Refused a trading client gateway=" + gateway + " epoch=" + epoch + " reason=" + reason,
        client);
  }

  private void note(Level level, String event, Client client) {
    Subject own = new Subject(level, event, client.machine(), LINES_MAX);
    note(
        counts.size() < SUBJECTS_MAX || counts.containsKey(own)
            ? own
            : new Subject(level, event, "client=others", LINES_MAX),
        client.connection());
  }

  private void note(Subject subject, String details) {
    if (count(subject, 1) <= subject.linesMax()) {
      log.atLevel(subject.level()).log("{} {}", subject.event(), details);
    }
  }

  /** Returns the sum of this period. */
  private long count(Subject subject, long more) {
    if (counts.isEmpty()) {
      afterPeriod.accept(this::endPeriod);
    }
    return counts.merge(subject, more, Long::sum);
  }

  /** Counts the connections that got no line of their own. */
  void endPeriod() {
    counts.forEach((subject, count) -> {
      if (count > subject.linesMax()) {
        log.atLevel(subject.level())
            .log("{} {} more={}", subject.event(), subject.group(), count - subject.linesMax());
      }
    });
    counts.clear();
  }
}
