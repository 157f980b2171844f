package io.understudy.node.api;

import static io.understudy.node.api.RefusalStatus.refuse;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.rpc.Code;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.understudy.node.api.CallerSource.Identification;
import org.jspecify.annotations.Nullable;

/** Admits a call only if the caller's role allows it, and gives the caller to the handler. */
final class RoleInterceptor implements ServerInterceptor {
  private final CallerSource callers;

  RoleInterceptor(CallerSource callers) {
    this.callers = callers;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return switch (callers.identify(call)) {
      case Identification.Unknown(String sentence) ->
          refuse(call, CallPermission.refusal(sentence));
      case Identification.Known(ApiCaller caller) -> {
        ImmutableSet<CallerRole> allowed = AccessTable.allowed(call.getMethodDescriptor());
        yield allowed.contains(caller.role())
            ? Contexts.interceptCall(
                Context.current()
                    .withValue(ApiCaller.KEY, caller)
                    .withValue(CallPermission.KEY, CallPermission.of(call, callers)),
                call,
                headers,
                next)
            : refuse(call, denied(caller, call.getMethodDescriptor().getBareMethodName(), allowed));
      }
    };
  }

  private static StatusRuntimeException denied(
      ApiCaller caller, @Nullable String method, ImmutableSet<CallerRole> allowed) {
    String needed = allowed.isEmpty() ? "no role" : CallerRole.anyOf(allowed);
    return RefusalStatus.status(
        Code.PERMISSION_DENIED,
        "PERMISSION_DENIED",
        "'%s' has the role %s, and %s needs the role %s: use a certificate with that role"
            .formatted(caller.name(), caller.role().wireName(), method, needed),
        ImmutableMap.of("role", caller.role().wireName(), "needed_role", needed));
  }
}
