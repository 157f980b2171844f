package io.understudy.node.driver.endpoint;

import com.google.common.primitives.Bytes;
import io.understudy.node.driver.rest.GuardedBody;
import io.understudy.node.program.Countdown;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The last stage: sends a request at once, but only while its gate stays open, and reads the answer
 * within the memory that the daemon can spare. Any thread; blocks.
 */
final class GuardedExchange implements RequestStage {
  /** For the beginning of an answer, and for each further part. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

  /** How soon a request ends after its gate was shut. */
  private static final long POLL_MILLIS = 50;

  private static final int PART_BYTES = 16 << 10;

  /** A larger answer is streamed. */
  private static final int WHOLE_BYTES_MAX = 4 << 20;

  private static final String UNKNOWN = ": whether IBKR has the request is not known.";

  private final Supplier<Optional<Upstream>> upstream;
  private final Endpoint.Gate gate;
  private final ByteBudget memory;

  /** This node stopped waiting for an answer. */
  private static final class GivenUp extends IOException {
    private static final long serialVersionUID = 1L;

    GivenUp(String reason) {
      super(reason);
    }
  }

  GuardedExchange(Supplier<Optional<Upstream>> upstream, Endpoint.Gate gate, ByteBudget memory) {
    this.gate = gate;
    this.upstream = upstream;
    this.memory = memory;
  }

  @Override
  public Response send(Request request, Caller caller) {
    // Orders may have been allowed when the request began to wait for its turn.
    Optional<Response> refusal = ReadsOnly.refusal(gate, request, caller);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    BooleanSupplier mayLeave = () -> caller.isAdmitted() && !ReadsOnly.refuses(gate, request);
    HttpRequest.Builder builder = HttpRequest.newBuilder();
    try {
      builder.method(request.method(), new GuardedBody(request.body(), mayLeave));
      request
          .headers()
          .map()
          .forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
    } catch (IllegalArgumentException _) {
      return Response.problem(400, "The request's method or one of its headers is not valid.");
    }
    Optional<Upstream> present = upstream.get();
    // The request may have waited in a socket while the process was frozen.
    if (present.isEmpty() || !present.get().authorise(request, builder) || !caller.isAdmitted()) {
      return Response.notServing();
    }
    Wait wait = new Wait(caller, request.method().equals("GET"));
    var call = present.get().client().sendAsync(builder.build(), BodyHandlers.ofPublisher());
    try (ArrivingBody body = new ArrivingBody(wait)) {
      var response = wait.await(call);
      response.body().subscribe(body);
      return read(response, body, caller);
    } catch (GivenUp e) {
      return Response.problem(504, e.getMessage() + UNKNOWN);
    } catch (IOException e) {
      return Response.problem(
          502,
          e.getCause() instanceof ConnectException
                  || e.getCause() instanceof HttpConnectTimeoutException
              ? "IBKR cannot be reached."
              : "The connection broke" + UNKNOWN);
    } finally {
      if (!call.isDone()) {
        var _ = call.cancel(true);
      }
    }
  }

  private Response read(HttpResponse<?> response, InputStream body, Caller caller)
      throws IOException {
    int status = response.statusCode();
    HttpHeaders headers = Headers.endToEnd(response.headers().map());
    List<byte[]> parts = new ArrayList<>();
    try (ByteBudget.Share share = memory.share()) {
      int size = 0;
      while (size <= WHOLE_BYTES_MAX && share.growTo(size)) {
        byte[] part = body.readNBytes(PART_BYTES);
        parts.add(part);
        size += part.length;
        if (part.length < PART_BYTES) {
          byte[] whole = Bytes.concat(parts.toArray(byte[][]::new));
          return new Response(status, headers, whole, Response.Source.IBKR);
        }
      }
      if (caller.outlet().isEmpty()) {
        return Response.problem(502, "IBKR's answer is too large for this node.");
      }
      List<InputStream> all = new ArrayList<>();
      parts.forEach(part -> all.add(new ByteArrayInputStream(part)));
      all.add(body);
      Response head = new Response(status, headers, new byte[0], Response.Source.STREAMED);
      try {
        caller.outlet().get().write(head, new SequenceInputStream(Collections.enumeration(all)));
      } catch (IOException _) {
        // The outlet has told its program. Others who wait for this answer ask for themselves.
      }
      return head;
    }
  }

  /**
   * Waits while the gate is open.
   *
   * @param onlyReads whether the answer is of no use once the program is gone; what became of an
   *     order still matters to the stages
   */
  private record Wait(Caller caller, boolean onlyReads) implements ArrivingBody.Waiter {
    @Override
    public <T> T await(Future<T> result) throws IOException {
      Countdown deadline = Countdown.of(SILENCE_MAX);
      while (true) {
        try {
          return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
          throw new IOException(e.getCause());
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
          throw new GivenUp("This node is stopping");
        } catch (TimeoutException _) {
          if (!caller.isAdmitted()) {
            throw new GivenUp("This node has just stopped serving");
          }
          if (deadline.isOver() || (onlyReads && !caller.isWaiting())) {
            throw new GivenUp("IBKR did not answer in time");
          }
        }
      }
    }
  }
}
