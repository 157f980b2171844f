package io.understudy.node.api;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.understudy.node.desk.WindowDesk;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProgramWindows.Connection;
import io.understudy.v1.ViewData;
import io.understudy.v1.ViewRequest;
import io.understudy.v1.ViewResponse;
import io.understudy.v1.ViewStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One View call. gRPC hands over the viewer's bytes from one thread at a time, a second thread
 * sends the display's, and a third one ends the view when it must, even if the other two are
 * blocked. Each direction waits for its receiver, so nothing piles up here.
 */
final class ViewStream implements StreamObserver<ViewRequest> {
  private static final long SECONDS_MAX = 3_600;
  private static final int PIECE_BYTES = 32 << 10;
  private static final long WATCH_NANOS = Duration.ofMillis(50).toNanos();
  private static final long READY_NANOS = Duration.ofMillis(5).toNanos();

  private final WindowsService service;
  private final ServerCallStreamObserver<ViewResponse> call;
  private final ApiCaller caller = ApiCaller.current();
  private final CallPermission standing = CallPermission.KEY.get();
  private final AtomicReference<@Nullable Connection> connection = new AtomicReference<>();
  private volatile boolean left;
  private volatile boolean over;

  // Used only by gRPC's thread.
  private WindowDesk.@Nullable View view;
  private int number;
  private String ignored = "";

  ViewStream(WindowsService service, ServerCallStreamObserver<ViewResponse> call) {
    this.service = service;
    this.call = call;
    // With a handler, writing to a cancelled call is ignored instead of throwing.
    call.setOnCancelHandler(() -> {});
  }

  @Override
  public void onNext(ViewRequest request) {
    if (over) {
      return;
    }
    try {
      WindowDesk.View open = view;
      Requests.check(
          open == null ? request.hasStart() : request.hasData(),
          "start",
          "start: out of order (expected: one start, then data)");
      if (open == null) {
        start(request.getStart());
      } else if (standing.lost().isEmpty()) {
        take(open, request.getData());
      }
    } catch (RefusedException e) {
      fail(RefusalStatus.status(e.rejection()));
    } catch (DriverException e) {
      fail(RefusalStatus.status(UnaryCall.precondition("NO_VIEW").apply(e)));
    }
  }

  private void start(ViewStart start) throws RefusedException, DriverException {
    String reason = Requests.reason(start.getReason());
    long seconds = start.getLength().getSeconds();
    Requests.check(
        seconds > 0 && seconds <= SECONDS_MAX,
        "length",
        "length: " + seconds + " s (expected: 1 s to 1 h)");
    WindowDesk.View opened =
        service
            .desk(start.getGateway())
            .view(caller.name(), reason, Duration.ofSeconds(seconds), this::tellIgnored);
    view = opened;
    send(ViewResponse.newBuilder().setLeads(opened.leads()));
    Thread.ofVirtual().name("api-view").start(() -> watch(opened));
  }

  private void take(WindowDesk.View open, ViewData data) {
    try {
      if (data.getConnection() > number) {
        number = data.getConnection();
        connect(open, number);
      }
      Connection current = connection.get();
      if (data.getConnection() == number && current != null) {
        int passed = current.write(data.getRfb().asReadOnlyByteBuffer());
        open.count(passed);
        if (passed > 0) {
          ignored = "";
        }
        if (data.getLast()) {
          disconnect();
        }
      }
    } catch (DriverException | IOException e) {
      disconnect();
      send(ViewResponse.newBuilder().setNote("The viewer was disconnected: " + e.getMessage()));
      sendLast(number);
    }
  }

  private void connect(WindowDesk.View open, int next) throws DriverException {
    disconnect();
    Connection made = open.connect();
    connection.set(made);
    if (over) {
      disconnect();
    }
    Thread.ofVirtual().name("api-view-send").start(() -> show(made, next));
  }

  private void disconnect() {
    Connection current = connection.getAndSet(null);
    if (current != null) {
      current.close();
    }
  }

  private void show(Connection from, int its) {
    ByteBuffer bytes = ByteBuffer.allocate(PIECE_BYTES);
    try {
      while (from.read(bytes.clear()) >= 0) {
        ByteString piece = ByteString.copyFrom(bytes.flip());
        send(
            ViewResponse.newBuilder()
                .setData(ViewData.newBuilder().setConnection(its).setRfb(piece)));
      }
    } catch (IOException _) {
      // It was closed, or the display has ended.
    }
    if (connection.compareAndSet(from, null)) {
      from.close();
    }
    sendLast(its);
  }

  private void tellIgnored(String why) {
    if (!why.equals(ignored)) {
      ignored = why;
      send(ViewResponse.newBuilder().setNote("Input is ignored. " + why));
    }
  }

  private void watch(WindowDesk.View open) {
    Optional<String> end = Optional.empty();
    while (end.isEmpty()) {
      LockSupport.parkNanos(WATCH_NANOS);
      standing.lost().ifPresent(this::fail);
      end = left || over || call.isCancelled() ? Optional.of("the call has ended") : open.end();
    }
    boolean failed = finish();
    disconnect();
    open.close(end.get());
    if (!failed) {
      call.onNext(ViewResponse.newBuilder().setEnded(end.get()).build());
      call.onCompleted();
    }
  }

  private void sendLast(int its) {
    send(ViewResponse.newBuilder().setData(ViewData.newBuilder().setConnection(its).setLast(true)));
  }

  private void send(ViewResponse.Builder response) {
    // The first message comes before the thread that would end this wait.
    while (!response.hasLeads() && !over && !call.isReady()) {
      LockSupport.parkNanos(READY_NANOS);
    }
    synchronized (this) {
      if (!over) {
        call.onNext(response.build());
      }
    }
  }

  /** Stops all sending, and returns whether that had happened before. */
  private synchronized boolean finish() {
    boolean before = over;
    over = true;
    return before;
  }

  private void fail(StatusRuntimeException status) {
    if (!finish()) {
      call.onError(status);
    }
  }

  @Override
  public void onError(Throwable error) {
    left = true;
  }

  @Override
  public void onCompleted() {
    left = true;
    if (view == null && !finish()) {
      call.onCompleted();
    }
  }
}
