package io.understudy.node.driver.engine;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.EngineState;
import io.understudy.settings.gateway.GatewayKeys;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks root's copier. Its class {@code Keeper} describes the requests. */
public final class CopierState implements EngineState {
  private static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration DISK_TIMEOUT = Duration.ofMinutes(5);

  /** The first copy of large state, over a slow line. */
  private static final Duration PULL_TIMEOUT = Duration.ofMinutes(30);

  /** A standby is late when an order has waited so long for it. */
  private static final Duration LATE = Duration.ofSeconds(1);

  private static final Duration GLANCE = Duration.ofMillis(50);

  private final Path socket;
  private final InstantSource clock;
  private final HeldOrders orders;

  CopierState(Path socket, InstantSource clock) {
    this.socket = socket;
    this.clock = clock;
    orders = new HeldOrders(new AgentLine(socket), LATE);
  }

  /** Empty if the gateway has no engine with state. */
  public static Optional<EngineState> of(GatewayConfig gateway) {
    return gateway
        .findPath(GatewayKeys.ENGINE_STATE_SOCKET)
        .map(socket -> new CopierState(socket, InstantSource.system()));
  }

  @Override
  public StateStamp snapshot(Epoch epoch, boolean last) throws DriverException {
    String request = "snapshot " + epoch.number() + " " + clock.millis() + (last ? " final" : "");
    return change(request, DISK_TIMEOUT, () -> true)
        .status()
        .flatMap(StateStatus::live)
        .orElseThrow(() -> failure("its answer names no snapshot"));
  }

  @Override
  public void pull(NodeId from, BooleanSupplier mayGoOn) throws DriverException {
    var _ = change("pull " + from, PULL_TIMEOUT, mayGoOn);
  }

  @Override
  public void fetch(NodeId from, BooleanSupplier mayGoOn) throws DriverException {
    var _ = change("fetch " + from, PULL_TIMEOUT, mayGoOn);
  }

  @Override
  public void putInPlace(StateStamp copy) throws DriverException {
    String request =
        "place "
            + copy.epoch().number()
            + " "
            + copy.sequence()
            + " "
            + copy.begunAt().toEpochMilli();
    var _ = change(request, DISK_TIMEOUT, () -> true);
  }

  @Override
  public void acceptEmpty() throws DriverException {
    var _ = change("accept", DISK_TIMEOUT, () -> true);
  }

  @Override
  public void holdFor(ImmutableSet<NodeId> nodes, Consumer<Optional<String>> told) {
    orders.holdFor(nodes, told);
  }

  @Override
  public Optional<CompletableFuture<Void>> hold() {
    return orders.hold();
  }

  @Override
  public StateStatus observe() throws DriverException {
    try {
      StateAnswer answer = ask("status", OBSERVE_TIMEOUT, () -> true);
      return answer.status().orElseThrow(() -> failure(answer.error().orElse("it says nothing")));
    } catch (IOException e) {
      throw failure(e.getMessage());
    }
  }

  private StateAnswer change(String request, Duration timeout, BooleanSupplier mayGoOn)
      throws DriverException {
    try {
      StateAnswer answer = ask(request, timeout, mayGoOn);
      if (answer.error().isPresent()) {
        throw DriverException.transientError(answer.error().get());
      }
      return answer;
    } catch (Abandoned e) {
      throw DriverException.transientError("the copy was abandoned for something more urgent", e);
    } catch (IOException e) {
      throw failure(e.getMessage());
    }
  }

  @Override
  public void close() {
    orders.close();
  }

  private StateAnswer ask(String request, Duration timeout, BooleanSupplier mayGoOn)
      throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try (AgentConnection agent = AgentConnection.open(socket)) {
      agent.send(request);
      return StateAnswer.read(() -> line(agent, deadline, mayGoOn));
    }
  }

  private String line(AgentConnection agent, long deadline, BooleanSupplier mayGoOn)
      throws IOException {
    while (mayGoOn.getAsBoolean()) {
      try {
        return agent.readLine(GLANCE).orElseThrow(() -> new EOFException("it ended too early"));
      } catch (SocketTimeoutException e) {
        if (System.nanoTime() - deadline >= 0) {
          throw e;
        }
      }
    }
    throw new Abandoned();
  }

  private DriverException failure(@Nullable String reason) {
    return DriverException.transientError(
        "the copier at %s failed: %s; run sudo understudy cluster doctor"
            .formatted(socket, reason));
  }

  private static final class Abandoned extends IOException {
    private static final long serialVersionUID = 1L;
  }
}
