package io.understudy.node.driver.engine;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RequestLines;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the engine's agent that stays open between requests, and is opened again after it
 * broke. One thread asks; any thread may close it.
 */
public final class AgentLine implements AutoCloseable {
  private final Path socket;
  private final Object turn = new Object();
  private @Nullable AgentConnection connection;
  private boolean closed;

  public AgentLine(Path socket) {
    this.socket = socket;
  }

  /** For a line that several threads share. */
  public Answer askInTurn(Request request, Duration timeout) throws IOException {
    synchronized (turn) {
      return ask(request, timeout);
    }
  }

  Answer ask(Request request, Duration timeout) throws IOException {
    return AnswerLines.parse(request, ask(RequestLines.format(request), timeout));
  }

  /** After a failure the connection is ended, so a late answer is never taken for the next one. */
  String ask(String request, Duration timeout) throws IOException {
    try {
      return askOnce(request, timeout);
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException _) {
      // The agent may have ended long ago. Then it has also undone what it had started.
      return askOnce(request, timeout);
    }
  }

  /** For a request that relies on what the same agent was told before. */
  Answer askOnce(Request request, Duration timeout) throws IOException {
    return AnswerLines.parse(request, askOnce(RequestLines.format(request), timeout));
  }

  private String askOnce(String request, Duration timeout) throws IOException {
    AgentConnection open = connection();
    try {
      open.send(request);
      return open.readLine(timeout).orElseThrow(() -> new EOFException("it has ended"));
    } catch (IOException e) {
      drop();
      throw e;
    }
  }

  private synchronized AgentConnection connection() throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    if (connection == null) {
      connection = AgentConnection.open(socket);
    }
    return connection;
  }

  private synchronized void drop() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    drop();
  }
}
