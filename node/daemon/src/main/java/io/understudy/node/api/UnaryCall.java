package io.understudy.node.api;

import io.grpc.stub.StreamObserver;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.spi.DriverException;
import java.util.Optional;
import java.util.function.Function;

/** Computes the only answer to a call, on the call's own thread. */
@FunctionalInterface
interface UnaryCall<T> {
  T run() throws RefusedException, DriverException;

  /** Ends the call with its answer or its refusal; {@code failure} explains a driver's error. */
  static <T> void answer(
      StreamObserver<T> observer, UnaryCall<T> call, Function<DriverException, Rejection> failure) {
    try {
      observer.onNext(call.run());
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    } catch (DriverException e) {
      observer.onError(RefusalStatus.status(failure.apply(e)));
    }
  }

  /** The failure of a call that reads from coordination. */
  static Function<DriverException, Rejection> unreadable(String what) {
    return e ->
        new Rejection.NoQuorum(what + " cannot be read now: " + e.getMessage() + "; retry later");
  }

  /** A failure in the driver's own words. */
  static Function<DriverException, Rejection> precondition(String code) {
    return e -> new Rejection.Precondition(code, e.getMessage(), Optional.empty());
  }
}
