package io.understudy.node.loop;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Route;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.TradingRelay;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A relay that only remembers whether it is open, and since when; its log knows neither gateway nor
 * epoch.
 */
final class FakeRelay implements TradingRelay {
  private static final Logger LOG = LoggerFactory.getLogger(FakeRelay.class);

  private Optional<Epoch> open = Optional.empty();
  private Optional<Route> route = Optional.empty();
  private long openedNanos;
  private long shutNanos;
  private volatile long refused;

  @Override
  public synchronized void open(Epoch epoch) {
    LOG.debug("Opened");
    open = Optional.of(epoch);
    openedNanos = System.nanoTime();
  }

  @Override
  public void openForReads(Epoch epoch) {
    open(epoch);
  }

  @Override
  public CompletableFuture<Void> awaitBacklog() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public int cutOffByDrain() {
    return 0;
  }

  @Override
  public CompletableFuture<Void> drain() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public OrderIntake intake() {
    return OrderIntake.NONE;
  }

  @Override
  public long undelivered(OrderIntake.Undelivered reason) {
    return 0;
  }

  @Override
  public void onWait(Consumer<Duration> listener) {}

  @Override
  public synchronized void passOn(Optional<Route> next) {
    if (next.isPresent() && open.isPresent()) {
      throw new IllegalStateException("the relay leads to this node's gateway");
    }
    route = next;
  }

  synchronized Optional<Route> route() {
    return route;
  }

  @Override
  public synchronized void shut() {
    if (open.isPresent()) {
      shutNanos = System.nanoTime();
    }
    open = Optional.empty();
  }

  void refusedSoFar(long clients) {
    refused = clients;
  }

  synchronized boolean isOpen() {
    return open.isPresent();
  }

  synchronized long openedNanos() {
    return openedNanos;
  }

  synchronized long shutNanos() {
    return shutNanos;
  }

  @Override
  public long servingOpening() {
    return listens() ? 1 : 0;
  }

  @Override
  public boolean refusesOrders() {
    return false;
  }

  @Override
  public boolean listens() {
    return isOpen();
  }

  @Override
  public Traffic traffic() {
    return new Traffic(0, 0, 0, 0, 0, refused, 0, 0, 0);
  }

  @Override
  public void close() {
    shut();
  }
}
