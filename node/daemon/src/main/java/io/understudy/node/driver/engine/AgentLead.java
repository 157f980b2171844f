package io.understudy.node.driver.engine;

import io.understudy.node.supervisor.api.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Tells an agent whether this node leads, which lapses with the connection. It has a connection and
 * a thread of its own, because a probe may take many seconds. Any thread.
 */
public final class AgentLead implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  /** An agent that was restarted knows nothing until then. */
  private static final Duration REPEAT = Duration.ofSeconds(3);

  private final AgentLine line;
  private final Thread teller;
  private final Semaphore changes = new Semaphore(0);
  private boolean begun;
  private volatile boolean leads;

  public AgentLead(Path socket) {
    line = new AgentLine(socket);
    teller = Thread.ofVirtual().name("agent-lead").unstarted(this::keepTelling);
  }

  /** Never waits for the agent. */
  public synchronized void set(boolean now) {
    boolean changed = leads != now;
    leads = now;
    if (!begun) {
      begun = true;
      teller.start();
    } else if (changed) {
      changes.release();
    }
  }

  private void keepTelling() {
    try {
      while (true) {
        var _ = changes.drainPermits();
        tell();
        var _ = changes.tryAcquire(REPEAT.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException _) {
      // It was closed.
    }
  }

  private void tell() {
    try {
      var _ = line.ask(new Request.Lead(leads), TIMEOUT);
    } catch (IOException _) {
      // The probes report an agent that does not answer.
    }
  }

  @Override
  public synchronized void close() {
    begun = true;
    teller.interrupt();
    line.close();
  }
}
