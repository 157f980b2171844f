package io.understudy.node.supervisor.played;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** One connection of the daemon to an agent, and the service that answers it. */
public final class AgentUnit {
  /** A look runs programs, so a shorter pause would take the processor from the other tests. */
  public static final Duration LOOK_EVERY = Duration.ofMillis(75);

  /** Ends only what hangs. */
  private static final int SECONDS_MAX = 60;

  private static final Executor OWN_THREAD = task -> Thread.ofPlatform().daemon().start(task);

  private final AgentService service;
  private final SocketChannel channel;
  private final BufferedReader answers;
  private int endsAwaited;

  AgentUnit(AgentService service, SocketChannel channel) {
    this.service = service;
    this.channel = channel;
    answers = new BufferedReader(Channels.newReader(channel, UTF_8));
  }

  public String ask(String request) {
    send(request);
    return answer();
  }

  public void send(String request) {
    try {
      var _ = channel.write(UTF_8.encode(request + "\n"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String answer() {
    return nextLine().orElseThrow(() -> new AssertionError("the agent has ended"));
  }

  private Optional<String> nextLine() {
    return CompletableFuture.supplyAsync(this::readLine, OWN_THREAD)
        .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
        .join();
  }

  private Optional<String> readLine() {
    try {
      return Optional.ofNullable(answers.readLine());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** The answer to "look", without the code that says that no service was stopped. */
  public String look() {
    return ask("look").replaceFirst(" \\[Stopped \\d+ 0 -]", "");
  }

  /** Repeats {@link #look} until the answer matches the regular expression. */
  public void awaitLook(String expected) {
    await().pollInterval(LOOK_EVERY).untilAsserted(() -> assertThat(look()).matches(expected));
  }

  /** What the agent sees when the daemon dies. */
  public void disconnect() throws IOException {
    channel.shutdownOutput();
  }

  /** Signals only the main process. */
  public void kill() throws IOException {
    endsAwaited = service.ends() + 1;
    service.signal("KILL");
  }

  /** Signals only the main process, and returns when that has been replaced. */
  public void freeze() throws IOException {
    endsAwaited = service.ends() + 1;
    service.signal("STOP");
    awaitEnd();
  }

  /** Returns when the agent has closed this connection, or its unit has ended after a signal. */
  public void awaitEnd() {
    assertThat(nextLine()).isEmpty();
    await("the unit's end").until(() -> service.ends() >= endsAwaited);
  }

  void close() throws IOException {
    channel.close();
  }
}
