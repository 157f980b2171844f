package io.understudy.node.api;

import io.grpc.Context;

/** The caller: the common name in the client certificate, and the role. */
public record ApiCaller(String name, CallerRole role) {
  /** Set by {@link RoleInterceptor} for every call that it admits. */
  static final Context.Key<ApiCaller> KEY = Context.key("understudy-caller");

  /** The caller of the call whose handler runs on this thread. */
  static ApiCaller current() {
    ApiCaller caller = KEY.get();
    if (caller == null) {
      throw new IllegalStateException("no caller: a handler runs outside the role interceptor");
    }
    return caller;
  }
}
