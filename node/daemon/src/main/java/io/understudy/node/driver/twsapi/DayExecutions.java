package io.understudy.node.driver.twsapi;

import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the answer to a request for executions. IB Gateway keeps those since midnight (that it
 * is the midnight of its own zone was not verified).
 *
 * <p>IBKR's guide gives those of other clients only to the master client, and those entered by hand
 * only to client 0. This client places no orders, so one execution in the answer proves that it
 * sees the other clients. An empty answer proves nothing.
 */
final class DayExecutions {
  private final ZoneId zone;
  private final List<Execution> read = new ArrayList<>();
  private boolean understood = true;

  /**
   * @param zone the gateway's
   */
  DayExecutions(ZoneId zone) {
    this.zone = zone;
  }

  /**
   * Takes one message.
   *
   * @param report empty if it could not be read
   * @return how many there are now
   */
  int add(Optional<ExecutionReport> report) {
    if (report.filter(ExecutionReport::isCombination).isEmpty()) {
      Optional<Execution> execution = report.flatMap(each -> each.execution(zone));
      execution.ifPresent(read::add);
      understood &= execution.isPresent();
    }
    return read.size();
  }

  /**
   * The executions collected so far.
   *
   * @param connected whether the gateway reaches IBKR
   */
  Executions all(Instant now, boolean connected) {
    Instant midnight = now.atZone(zone).toLocalDate().atStartOfDay(zone).toInstant();
    return Executions.of(
        read, Optional.of(midnight).filter(_ -> connected && understood && !read.isEmpty()));
  }
}
