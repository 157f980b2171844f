package io.understudy.bundle.played;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One connection of the daemon to an agent, with the unit that systemd runs for it. When the main
 * process ends, systemd ends the unit's other processes, and then runs {@code ExecStopPost}. A
 * session stands for the unit's control group.
 */
public final class AgentUnit {
  /** Ends only what hangs. */
  private static final int SECONDS_MAX = 60;

  private static final Executor OWN_THREAD = task -> Thread.ofPlatform().daemon().start(task);

  private final Process main;
  private final CompletableFuture<Void> end;

  /** Both commands must begin a session. */
  AgentUnit(ProcessBuilder execStart, ProcessBuilder execStopPost) throws IOException {
    main = PlayedFiles.start(execStart);
    end = main.onExit().thenRunAsync(() -> stop(execStopPost), OWN_THREAD);
  }

  private void stop(ProcessBuilder execStopPost) {
    endSession(main, ProcessHandle::destroy);
    try {
      Process post =
          PlayedFiles.start(execStopPost.redirectOutput(ProcessBuilder.Redirect.DISCARD));
      post.getOutputStream().close();
      try {
        var _ = post.onExit().orTimeout(SECONDS_MAX, SECONDS).join();
      } finally {
        endSession(post, ProcessHandle::destroyForcibly);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void endSession(Process leader, Consumer<ProcessHandle> signal) {
    await("the end of the unit's processes")
        .until(() -> {
          List<ProcessHandle> left =
              ProcessHandle.allProcesses().filter(each -> livesIn(each, leader.pid())).toList();
          left.forEach(signal);
          return left.isEmpty();
        });
  }

  private static boolean livesIn(ProcessHandle process, long session) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      List<String> fields = Splitter.on(' ').splitToList(stat.substring(stat.lastIndexOf(')') + 2));
      return !fields.getFirst().equals("Z") && fields.get(3).equals(Long.toString(session));
    } catch (IOException | IndexOutOfBoundsException _) {
      return false;
    }
  }

  public String ask(String request) {
    send(request);
    return answer();
  }

  public void send(String request) {
    try {
      main.getOutputStream().write((request + "\n").getBytes(UTF_8));
      main.getOutputStream().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String answer() {
    return CompletableFuture.supplyAsync(this::readLine, OWN_THREAD)
        .orTimeout(SECONDS_MAX, SECONDS)
        .join();
  }

  private String readLine() {
    try {
      return Objects.requireNonNull(main.inputReader(UTF_8).readLine(), "the agent has ended");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Repeats "look" until the answer matches the regular expression. */
  public void awaitLook(String expected) {
    await().untilAsserted(() -> assertThat(ask("look")).matches(expected));
  }

  /** What the kernel does when the daemon dies. */
  public void disconnect() throws IOException {
    main.getOutputStream().close();
  }

  /** Signals only the main process. */
  public void kill() {
    var _ = main.toHandle().destroyForcibly();
  }

  /** Signals only the main process. */
  public void freeze() throws IOException {
    Process kill = PlayedFiles.start(new ProcessBuilder("sh", "-c", "kill -STOP " + main.pid()));
    assertThat(kill.onExit().join().exitValue()).isZero();
  }

  public void awaitEnd() {
    end.copy().orTimeout(SECONDS_MAX, SECONDS).join();
  }
}
