package io.understudy.node.driver.endpoint;

import java.net.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Answers identical reads with one call to IBKR. A read joins only one that has not left yet: an
 * answer that was requested earlier might lack an order that the program has just placed.
 */
final class SharedReads implements RequestStage {
  private static final long POLL_MILLIS = 50;

  /** Sends a request when its turn has come. */
  @FunctionalInterface
  interface Sender {
    /**
     * Sends a read when its turn has come.
     *
     * @param beforeSending run after the wait
     */
    Response send(Request request, Caller caller, Runnable beforeSending);
  }

  /**
   * All that IBKR's answer may depend on, such as cookies and the encodings that are accepted. A
   * stage's own request may get a longer list than a program's.
   */
  private record Identity(
      String method, String target, HttpHeaders headers, ByteBuffer body, boolean ofProgram) {
    static Identity of(Request request, Caller caller) {
      return new Identity(
          request.method(),
          request.target(),
          Headers.without(request.headers(), "User-Agent"),
          ByteBuffer.wrap(request.body()),
          caller.outlet().isPresent());
    }
  }

  /** One call, which the thread of its first caller makes. */
  private static final class Call {
    private final List<Caller> callers = new CopyOnWriteArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    /** Empty if the others cannot use it, and must ask again. */
    private volatile Optional<Response> answer = Optional.empty();
  }

  private final Sender sender;
  private final Runnable onShared;

  /** The calls that can still be joined; each has a connection that waits for it. */
  private final Map<Identity, Call> waiting = new ConcurrentHashMap<>();

  /**
   * @param onShared run for each read that got the answer to another one
   */
  SharedReads(Sender sender, Runnable onShared) {
    this.sender = sender;
    this.onShared = onShared;
  }

  @Override
  public Response send(Request request, Caller caller) {
    Identity identity = Identity.of(request, caller);
    while (true) {
      Call own = new Call();
      Call call =
          waiting.compute(
              identity,
              (_, present) -> {
                Call joined = present == null ? own : present;
                joined.callers.add(caller);
                return joined;
              });
      // Each round ends the wait of one caller, so there are no more rounds than callers.
      Optional<Response> answer =
          own.equals(call)
              ? Optional.of(make(own, identity, request, caller))
              : await(call, caller);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
  }

  private Response make(Call call, Identity identity, Request request, Caller caller) {
    Caller all = caller.waitingWhile(() -> call.callers.stream().anyMatch(Caller::isWaiting));
    try {
      Response response = sender.send(request, all, () -> waiting.remove(identity, call));
      // A failure after this caller has gone says nothing about the others.
      if (response.isWhole() && (response.isFromIbkr() || caller.isWanted())) {
        call.answer = Optional.of(response);
      }
      return response;
    } finally {
      waiting.remove(identity, call);
      call.ended.countDown();
    }
  }

  private Optional<Response> await(Call call, Caller caller) {
    try {
      while (caller.isWanted()) {
        if (call.ended.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
          call.answer.filter(Response::isFromIbkr).ifPresent(_ -> onShared.run());
          return call.answer;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      call.callers.remove(caller);
    }
    return Optional.of(Response.notServing());
  }
}
