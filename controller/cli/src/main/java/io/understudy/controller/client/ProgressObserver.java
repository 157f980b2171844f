package io.understudy.controller.client;

import io.understudy.v1.Progress;

/** Receives the progress of an operation, on the thread that runs it. */
public interface ProgressObserver {
  void progressed(Progress progress);

  /** Nothing new; called several times a second. */
  default void stillRunning() {}

  /** The login waits for a one-time code. Blocks until there is one. */
  default String oneTimeCode(Progress progress) {
    throw new IllegalStateException("only a login takes a one-time code");
  }
}
