package io.understudy.node.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.node.supervisor.agent.Agent;
import io.understudy.node.supervisor.agent.Session;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.Request;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Answers each line of one connection with one line. "error: " begins a refusal. */
final class Conversation {
  private static final int UNREAD_MAX = 16;

  final Session session = new Session();

  private final Agent agent;
  private final InputStream requests;
  private final OutputStream answers;
  private final Runnable beforeAnswer;

  /** An empty one is the end. */
  private final BlockingQueue<Optional<String>> unread = new ArrayBlockingQueue<>(UNREAD_MAX);

  private volatile boolean over;

  Conversation(Agent agent, InputStream requests, OutputStream answers, Runnable beforeAnswer) {
    this.agent = agent;
    this.requests = new BufferedInputStream(requests, 256);
    this.answers = answers;
    this.beforeAnswer = beforeAnswer;
  }

  /** Returns at the end of the requests, at one that is unknown, and when a hold has run out. */
  void run() {
    Thread.ofPlatform().daemon().name("requests").start(this::read);
    try {
      for (Optional<String> line = next(); line.isPresent(); line = next()) {
        Optional<String> answer = agent.answer(line.get(), session);
        beforeAnswer.run();
        answers.write(
            (answer.orElse(Words.printable(Request.refusal(line.get()))) + "\n").getBytes(UTF_8));
        answers.flush();
        if (answer.isEmpty()) {
          return;
        }
      }
    } catch (IOException | InterruptedException _) {
      // The daemon is gone.
    } finally {
      over = true;
      unread.clear();
    }
  }

  private Optional<String> next() throws InterruptedException {
    Optional<Duration> hold = session.hold();
    if (hold.isEmpty()) {
      return unread.take();
    }
    Optional<String> line = unread.poll(hold.get().toMillis(), TimeUnit.MILLISECONDS);
    return Objects.requireNonNullElse(line, Optional.empty());
  }

  private void read() {
    try {
      Optional<String> line;
      do {
        line = readLine();
        unread.put(line);
      } while (line.isPresent() && !over);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** A line that is too long is cut, and then unknown. */
  private Optional<String> readLine() {
    StringBuilder line = new StringBuilder();
    try {
      for (int next = requests.read(); next != '\n'; next = requests.read()) {
        if (next < 0) {
          return Optional.empty();
        }
        if (line.append((char) next).length() > Request.LENGTH_MAX) {
          return Optional.of(line.append(" ...").toString());
        }
      }
    } catch (IOException _) {
      return Optional.empty();
    }
    return Optional.of(line.toString());
  }
}
