package io.understudy.node.driver.relay;

import io.netty.channel.SingleThreadEventLoop;

/** The JDK releases a channel from its selector only in the next selection. */
final class Selections {
  private Selections() {}

  /**
   * An iteration of the loop selects, handles ready channels, runs tasks, then tail tasks. A task
   * that a tail task submits therefore runs after a selection.
   */
  static void afterNext(SingleThreadEventLoop loop, Runnable task) {
    loop.executeAfterEventLoopIteration(() -> loop.execute(task));
  }
}
