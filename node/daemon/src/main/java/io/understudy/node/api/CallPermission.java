package io.understudy.node.api;

import com.google.rpc.Code;
import io.grpc.Context;
import io.grpc.ServerCall;
import io.grpc.StatusRuntimeException;
import io.understudy.node.api.CallerSource.Identification;
import java.util.Optional;

/**
 * Whether the caller of a long call is still permitted: its certificate may have been revoked
 * meanwhile. Any thread; never blocks.
 */
@FunctionalInterface
interface CallPermission {
  /** Set by {@link RoleInterceptor} for every call that it admits. */
  Context.Key<CallPermission> KEY = Context.keyWithDefault("understudy-standing", Optional::empty);

  /** The status to end the call with; empty while it may continue. */
  Optional<StatusRuntimeException> lost();

  static CallPermission of(ServerCall<?, ?> call, CallerSource callers) {
    return () ->
        switch (callers.identify(call)) {
          case Identification.Known _ -> Optional.empty();
          case Identification.Unknown(String sentence) -> Optional.of(refusal(sentence));
        };
  }

  static StatusRuntimeException refusal(String sentence) {
    return RefusalStatus.status(Code.UNAUTHENTICATED, "UNAUTHENTICATED", sentence);
  }
}
