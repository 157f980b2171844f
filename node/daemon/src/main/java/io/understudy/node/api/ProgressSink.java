package io.understudy.node.api;

import io.grpc.StatusRuntimeException;
import io.understudy.v1.Progress;

/** A caller that follows an operation. For the API lane only. */
interface ProgressSink {
  /** May be skipped or delayed if the caller is slow; a later one replaces it. */
  void progress(Progress progress);

  /** The last message; ends the call. */
  void done(Progress last);

  void failed(StatusRuntimeException refusal);

  /** Sends a delayed message if the caller reads again. */
  void flush();

  /** Whether the caller has disconnected; the operation continues without it. */
  boolean gone();
}
