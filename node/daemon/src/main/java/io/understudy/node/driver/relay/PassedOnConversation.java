package io.understudy.node.driver.relay;

import com.google.common.base.Stopwatch;
import io.understudy.node.spi.RelayTap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * A connection of the TWS API that a standby passes on. The leader learns that its program has gone
 * only when the standby takes no further answer, and would deliver a runaway's backlog until then.
 */
final class PassedOnConversation implements RelayTap.Conversation {
  /** Several round trips between the nodes, in which the leader gets what is still on its way. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final Stopwatch gone = Stopwatch.createUnstarted();

  @Override
  public void clientGone() {
    if (!gone.isRunning()) {
      gone.start();
    }
  }

  /** Waits for an answer, because a leader that is paused or cut off has not read the rest. */
  @Override
  public RelayTap.Passage toClient(ByteBuffer bytes) {
    if (gone.elapsed().compareTo(GRACE) > 0) {
      throw new UncheckedIOException(new IOException("the client has gone"));
    }
    return RelayTap.Conversation.super.toClient(bytes);
  }
}
