package io.understudy.node.loop;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.spi.LeaseGuard;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The edge's side of NoStaleEffect and SelfFence. The loop publishes when the lease ends and under
 * which epoch each cell may act; every question compares that with the clock at that instant, so a
 * process that was frozen gets the right answer before the loop has made a single pass.
 */
public final class EpochGuard implements LeaseGuard {
  private final Supplier<MonotonicTime> clock;
  private final CopyOnWriteArrayList<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile View view =
      new View(Optional.empty(), ImmutableMap.of(), ImmutableMap.of(), Optional.empty());

  /**
   * Permits nothing before the first {@link #publish}.
   *
   * @param clock read at every question, on the thread that asks
   */
  public EpochGuard(Supplier<MonotonicTime> clock) {
    this.clock = clock;
  }

  /** Called by the loop before it hands out the effects of a pass. */
  public void publish(Optional<MonotonicTime> leaseEnd, Decision decision) {
    NodeRecord self = decision.self();
    ImmutableMap.Builder<GatewayId, Epoch> epochs =
        ImmutableMap.builderWithExpectedSize(self.cells().size());
    for (NodeRecord.CellRecord cell : self.cells()) {
      if (cell.phase().mayAct() && cell.epoch().isAfter(Epoch.NONE)) {
        epochs.put(cell.gateway(), cell.epoch());
      }
    }
    View before = view;
    view = new View(leaseEnd, decision.ownLeases(), epochs.buildOrThrow(), Optional.of(self));
    if (!before.epochs.keySet().stream().allMatch(gateway -> view.keeps(before, gateway))) {
      listeners.forEach(Runnable::run);
    }
  }

  /** Called by the loop between two passes, after a renewal in the same session. */
  public void prolong(Optional<MonotonicTime> leaseEnd) {
    View before = view;
    view = new View(leaseEnd, before.ownLeases, before.epochs, before.self);
  }

  @Override
  public void onWithdrawal(Runnable listener) {
    listeners.add(listener);
  }

  @Override
  public boolean permits(GatewayId gateway, Epoch epoch) {
    View now = view;
    return epoch.equals(now.epochs.get(gateway)) && leaseRuns(now, gateway);
  }

  private boolean leaseRuns(View now, GatewayId gateway) {
    return now.end(gateway).filter(end -> clock.get().isBefore(end)).isPresent();
  }

  /**
   * This node's cell as of the last pass, if the lease runs at this instant. For what an operator
   * may also do in a cell that waits for one.
   */
  Optional<NodeRecord.CellRecord> leased(GatewayId gateway) {
    View now = view;
    return now.self.filter(_ -> leaseRuns(now, gateway)).flatMap(self -> self.cell(gateway));
  }

  /** Unlike {@link #permits}, also while the cell hands over or waits for an operator. */
  boolean leads(GatewayId gateway) {
    return leased(gateway).filter(cell -> cell.phase().entitled()).isPresent();
  }

  @Override
  public boolean givenUp(GatewayId gateway, Epoch epoch) {
    return !epoch.equals(view.epochs.get(gateway));
  }

  @Override
  public Duration left(GatewayId gateway) {
    return view.end(gateway)
        .map(end -> end.since(clock.get()))
        .filter(Duration::isPositive)
        .orElse(Duration.ZERO);
  }

  @Override
  public boolean alone(GatewayId gateway) {
    return view.ownLeases.containsKey(gateway);
  }

  @Override
  public boolean refusesOrders(GatewayId gateway) {
    return view.self
        .flatMap(self -> self.cell(gateway))
        .filter(cell -> cell.relay().refusesOrders())
        .isPresent();
  }

  private record View(
      Optional<MonotonicTime> leaseEnd,
      ImmutableMap<GatewayId, MonotonicTime> ownLeases,
      ImmutableMap<GatewayId, Epoch> epochs,
      Optional<NodeRecord> self) {
    /** Whether this permits for the gateway all that the former view did. */
    boolean keeps(View before, GatewayId gateway) {
      return Objects.equals(epochs.get(gateway), before.epochs.get(gateway))
          && before
              .end(gateway)
              .map(former -> end(gateway).filter(end -> !end.isBefore(former)).isPresent())
              .orElse(true);
    }

    /** The later one of the node's lease and of the one that the cell has given itself. */
    Optional<MonotonicTime> end(GatewayId gateway) {
      MonotonicTime own = ownLeases.get(gateway);
      return own == null || leaseEnd.filter(own::isBefore).isPresent()
          ? leaseEnd
          : Optional.of(own);
    }
  }
}
