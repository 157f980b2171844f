package io.understudy.node.driver.ibgateway;

import io.understudy.node.program.Countdown;
import io.understudy.node.spi.ProgramWindows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One viewer at the program's display: it always sees, and each input is checked. */
final class ViewerConnection implements ProgramWindows.Connection {
  /** A move presses nothing, and there are many: the last check of the windows is reused. */
  private static final Duration CHECK_VALID_FOR_MOVES = Duration.ofMillis(250);

  private static final byte[] CLIENT_INIT = {1};

  interface Servers {
    VncServer start(VncServer.Purpose purpose) throws IOException;
  }

  private final Servers servers;
  private final Supplier<Optional<String>> windows;
  private final ProgramWindows.Lease lease;
  private final Consumer<String> ignored;
  private final ViewerMessages messages = new ViewerMessages();
  private final VncServer show;

  /** Started for the first input that is allowed, so a standby never has one. */
  private volatile @Nullable VncServer input;

  private volatile boolean closed;
  private Optional<String> lastCheck = Optional.empty();
  private Countdown lastCheckValid = Countdown.of(Duration.ZERO);
  private int passed;

  /**
   * @param windows checks the windows, and says why they take no input now
   */
  ViewerConnection(
      Servers servers,
      Supplier<Optional<String>> windows,
      ProgramWindows.Lease lease,
      Consumer<String> ignored)
      throws IOException {
    this.servers = servers;
    this.windows = windows;
    this.lease = lease;
    this.ignored = ignored;
    this.show = servers.start(VncServer.Purpose.SHOW);
  }

  @Override
  public int read(ByteBuffer bytes) throws IOException {
    return show.read(bytes);
  }

  @Override
  public int write(ByteBuffer bytes) throws IOException {
    passed = 0;
    messages.read(bytes, this::take);
    return passed;
  }

  private void take(ViewerMessages.Kind kind, byte[] message) throws IOException {
    if (closed) {
      throw new IOException("the connection has ended");
    }
    if (kind == ViewerMessages.Kind.SHOW) {
      show.write(message);
      return;
    }
    boolean acts = kind == ViewerMessages.Kind.ACT;
    Optional<String> obstacle = obstacle(acts);
    VncServer server = input;
    if (obstacle.isPresent()) {
      if (acts) {
        // This may be the release of a key, which the display would repeat in the next window.
        endInput();
        ignored.accept(obstacle.get());
      }
    } else if (server == null) {
      startInput();
      // That took a while, so it is checked again.
      take(kind, message);
    } else {
      server.write(message);
      passed += acts ? 1 : 0;
    }
  }

  /** Checks the lease last, because checking the windows takes time. */
  private Optional<String> obstacle(boolean acts) {
    Optional<String> early = lease.obstacle();
    if (early.isPresent()) {
      return early;
    }
    if (acts || lastCheckValid.isOver()) {
      lastCheck = windows.get();
      lastCheckValid = Countdown.of(CHECK_VALID_FOR_MOVES);
    }
    return lastCheck.or(lease::obstacle);
  }

  private void startInput() throws IOException {
    VncServer started = servers.start(VncServer.Purpose.INPUT);
    input = started;
    if (closed) {
      started.close();
    }
    started.write(CLIENT_INIT);
    // Its answer shows that it has begun to serve.
    var _ = started.read(ByteBuffer.allocate(1));
  }

  /** The server releases all keys when it ends. */
  private void endInput() {
    VncServer server = input;
    if (server != null) {
      server.close();
      input = null;
    }
  }

  @Override
  public void close() {
    closed = true;
    endInput();
    show.close();
  }
}
