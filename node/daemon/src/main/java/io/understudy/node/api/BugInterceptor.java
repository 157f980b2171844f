package io.understudy.node.api;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outermost interceptor: an exception from a handler is a bug. It is logged with a correlation
 * id, and the caller gets only that id.
 */
final class BugInterceptor implements ServerInterceptor {
  private static final Logger LOG = LoggerFactory.getLogger(BugInterceptor.class);

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    try {
      return new Guarded<>(next.startCall(call, headers), call);
    } catch (RuntimeException e) {
      close(call, e);
      return new ServerCall.Listener<>() {};
    }
  }

  /** Logs the bug with a new id and returns the status for the caller. */
  static StatusRuntimeException report(String method, Throwable bug) {
    String correlationId = "%08x".formatted(ThreadLocalRandom.current().nextInt());
    LOG.error(
        "A call failed because of a bug method={} correlationId={}", method, correlationId, bug);
    return RefusalStatus.internal(correlationId);
  }

  private static void close(ServerCall<?, ?> call, RuntimeException bug) {
    StatusRuntimeException answer = report(call.getMethodDescriptor().getFullMethodName(), bug);
    try {
      var _ = RefusalStatus.refuse(call, answer);
    } catch (IllegalStateException e) {
      LOG.debug("Found the call already closed", e);
    }
  }

  private static final class Guarded<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;

    Guarded(ServerCall.Listener<Q> delegate, ServerCall<Q, ?> call) {
      super(delegate);
      this.call = call;
    }

    @Override
    public void onMessage(Q message) {
      guard(() -> super.onMessage(message));
    }

    @Override
    public void onHalfClose() {
      guard(super::onHalfClose);
    }

    @Override
    public void onReady() {
      guard(super::onReady);
    }

    private void guard(Runnable step) {
      try {
        step.run();
      } catch (RuntimeException e) {
        close(call, e);
      }
    }
  }
}
