package io.understudy.node.supervisor.loop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RequestLines;
import io.understudy.node.supervisor.core.Installation;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.task.Installations;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * One client. Its thread goes on reading while a request waits for its answer, so the client's end
 * is noticed at once, also during a logout.
 */
final class Connection {
  private final long number;
  private final InputStream requests;
  private final OutputStream answers;

  /** Taken by a request, and given back after its answer. */
  private final Semaphore turn = new Semaphore(1);

  private volatile boolean isClosed;

  /** The last write that the loop has asked for. */
  private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

  Connection(long number, InputStream requests, OutputStream answers) {
    this.number = number;
    this.requests = new BufferedInputStream(requests, 256);
    this.answers = answers;
  }

  /** Returns at the end of the requests, and at one that is unknown. */
  void read(Installations installations, Consumer<Observation> mailbox) {
    for (Optional<String> line = readLine(); line.isPresent(); line = readLine()) {
      turn.acquireUninterruptibly();
      if (isClosed) {
        break;
      }
      Optional<Request> request =
          RequestLines.parse(line.get()).filter(each -> each.isTakenBy(installations.isGateway()));
      if (request.isEmpty()) {
        write(RequestLines.refusal(line.get()));
        break;
      }
      boolean isUrgent =
          request.get() instanceof Request.Hold || request.get() instanceof Request.Stop;
      Optional<Installation> installation =
          isUrgent ? Optional.empty() : Optional.of(installations.read());
      mailbox.accept(new Observation.Requested(number, request.get(), installation));
    }
    mailbox.accept(new Observation.Disconnected(number));
  }

  /** A line that is too long is cut, and then unknown. */
  private Optional<String> readLine() {
    StringBuilder line = new StringBuilder();
    try {
      for (int next = requests.read(); next != '\n'; next = requests.read()) {
        if (next < 0) {
          return Optional.empty();
        }
        if (line.append((char) next).length() > RequestLines.LENGTH_MAX) {
          return Optional.of(line.append(" ...").toString());
        }
      }
    } catch (IOException _) {
      return Optional.empty();
    }
    return Optional.of(line.toString());
  }

  /** Does not wait for the client to read it. */
  void reply(Answer answer) {
    written = written.thenRunAsync(() -> write(answer), ProgramRunner.THREADS);
  }

  private void write(Answer answer) {
    try {
      answers.write((AnswerLines.format(answer) + "\n").getBytes(UTF_8));
      answers.flush();
    } catch (IOException _) {
      // The client is gone, which its reader reports.
    }
    turn.release();
  }

  /** After its last answer. */
  void close(Runnable afterwards) {
    written =
        written.thenRunAsync(
            () -> {
              try {
                answers.close();
              } catch (IOException _) {
                // It is closed anyway.
              }
              isClosed = true;
              turn.release();
              afterwards.run();
            },
            ProgramRunner.THREADS);
  }

  boolean isClosed() {
    return isClosed;
  }
}
