package io.understudy.controller.view;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.WindowCalls;
import io.understudy.v1.ViewData;
import io.understudy.v1.ViewRequest;
import io.understudy.v1.ViewResponse;
import io.understudy.v1.ViewStart;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A port on loopback that leads to a node's display. Nothing of a connection reaches the node
 * before it has given the password. A viewer may connect again, and replaces the previous one.
 */
public final class LocalView implements AutoCloseable {
  private static final int WRONG_MAX = 5;
  private static final int CONNECTIONS_MAX = 16;

  /** A viewer asks for the password in the middle of the handshake. */
  private static final int HANDSHAKE_MILLIS = 120_000;

  private record Viewer(int number, Socket socket) {}

  private final ServerSocket listener;
  private final WindowCalls node;
  private final Consumer<String> notes;
  private final ViewerPassword password = new ViewerPassword();
  private final AtomicInteger wrong = new AtomicInteger();
  private final Semaphore places = new Semaphore(CONNECTIONS_MAX);
  private final CompletableFuture<Boolean> leads = new CompletableFuture<>();
  private final CompletableFuture<String> ended = new CompletableFuture<>();
  private volatile @Nullable Viewer viewer;

  /**
   * Opens the port.
   *
   * @param port 0 for any that is free
   */
  public LocalView(int port, WindowCalls node, Consumer<String> notes) {
    try {
      this.listener = new ServerSocket(port, CONNECTIONS_MAX, InetAddress.ofLiteral("127.0.0.1"));
    } catch (IOException e) {
      throw Failure.usage(
          "Port " + port + " cannot be opened (" + e.getMessage() + "): choose another --port.");
    }
    this.node = node;
    this.notes = notes;
  }

  public int port() {
    return listener.getLocalPort();
  }

  public String password() {
    return password.text();
  }

  /** Asks the node for the view, and returns whether the node leads. */
  public boolean open(ViewStart start) {
    StreamObserver<ViewRequest> requests =
        node.view(Duration.ofSeconds(start.getLength().getSeconds()), new Responses());
    requests.onNext(ViewRequest.newBuilder().setStart(start).build());
    boolean leading = await(leads);
    Thread.ofVirtual().name("view-accept").start(() -> accept(requests));
    return leading;
  }

  /** Waits, and returns why the view is over. */
  public String awaitEnd() {
    return await(ended);
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof Failure failure ? failure : e;
    }
  }

  private void fail(Failure failure) {
    leads.completeExceptionally(failure);
    ended.completeExceptionally(failure);
  }

  private void accept(StreamObserver<ViewRequest> requests) {
    try {
      while (true) {
        places.acquireUninterruptibly();
        Socket socket = listener.accept();
        Thread.ofVirtual().name("view-viewer").start(() -> serve(socket, requests));
      }
    } catch (IOException e) {
      fail(Failure.usage("Port " + port() + " no longer takes viewers: " + e.getMessage() + "."));
    }
  }

  private void serve(Socket socket, StreamObserver<ViewRequest> requests) {
    try (socket) {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(HANDSHAKE_MILLIS);
      if (password.admits(socket.getInputStream(), socket.getOutputStream())) {
        socket.setSoTimeout(0);
        carry(socket, requests);
      } else if (wrong.incrementAndGet() < WRONG_MAX) {
        notes.accept("A viewer gave a wrong password");
      } else {
        fail(
            new Failure(
                ExitCode.REFUSED,
                "WRONG_PASSWORD",
                "The view was ended after " + WRONG_MAX + " wrong passwords: begin a new one."));
      }
    } catch (IOException _) {
      // It has left, or was no viewer.
    } finally {
      places.release();
    }
  }

  private void carry(Socket socket, StreamObserver<ViewRequest> requests) throws IOException {
    int number = replace(socket);
    try {
      InputStream input = socket.getInputStream();
      byte[] bytes = new byte[4_096];
      for (int count = input.read(bytes); count >= 0; count = input.read(bytes)) {
        send(requests, data(number).setRfb(ByteString.copyFrom(bytes, 0, count)));
      }
    } finally {
      send(requests, data(number).setLast(true));
    }
  }

  private static ViewData.Builder data(int number) {
    return ViewData.newBuilder().setConnection(number);
  }

  private synchronized int replace(Socket socket) {
    Viewer previous = viewer;
    Viewer next = new Viewer(previous == null ? 1 : previous.number() + 1, socket);
    viewer = next;
    if (previous != null) {
      drop(previous.socket());
    }
    return next.number();
  }

  private synchronized void send(StreamObserver<ViewRequest> requests, ViewData.Builder data) {
    if (!ended.isDone()) {
      requests.onNext(ViewRequest.newBuilder().setData(data).build());
    }
  }

  private static void drop(Closeable socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // It is gone either way.
    }
  }

  /** The node learns of it when the connection to it is closed. */
  @Override
  public void close() {
    ended.complete("it was closed");
    drop(listener);
    Viewer current = viewer;
    if (current != null) {
      drop(current.socket());
    }
  }

  private final class Responses implements StreamObserver<ViewResponse> {
    @Override
    public void onNext(ViewResponse response) {
      switch (response.getBodyCase()) {
        case LEADS -> leads.complete(response.getLeads());
        case DATA -> show(response.getData());
        case NOTE -> notes.accept(response.getNote());
        case ENDED -> ended.complete(response.getEnded());
        case BODY_NOT_SET -> {}
      }
    }

    private void show(ViewData data) {
      Viewer current = viewer;
      if (current == null || current.number() != data.getConnection()) {
        return;
      }
      try {
        data.getRfb().writeTo(current.socket().getOutputStream());
        if (data.getLast()) {
          drop(current.socket());
        }
      } catch (IOException _) {
        drop(current.socket());
      }
    }

    @Override
    public void onError(Throwable error) {
      fail(node.failure(error));
    }

    @Override
    public void onCompleted() {
      fail(new Failure(ExitCode.UNREACHABLE, "UNREACHABLE", "The node ended the view."));
    }
  }
}
