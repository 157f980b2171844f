package io.understudy.node.supervisor.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs programs for one purpose, such as a start. Any thread may cancel it, which kills them. */
public final class ProgramRunner {
  /** Tells the node's Compose from the owner's. */
  static final String MARK = "BY_UNDERSTUDY";

  /** The {@code timeout} of uutils has this status, and kills the program without its children. */
  private static final int TIMED_OUT_WITH_UUTILS = 124;

  private static final int OUTPUT_MAX = 8 << 20;
  private static final Duration DRAIN = Duration.ofSeconds(2);

  /** Makes a thread whenever none is free, so one that hangs holds up no other work. */
  public static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("work-", 1).factory());

  private final Set<Process> running = new HashSet<>();
  private volatile boolean cancelled;

  /** Runs the task on another thread. */
  public static CompletableFuture<Void> runAsync(Runnable task) {
    return CompletableFuture.runAsync(task, THREADS);
  }

  public static <T> CompletableFuture<T> supplyAsync(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, THREADS);
  }

  public static Optional<Path> find(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
        .filter(folder -> folder.startsWith("/"))
        .map(folder -> Path.of(folder, program))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  public boolean isCancelled() {
    return cancelled;
  }

  @CanIgnoreReturnValue
  public Outcome run(Command command) {
    Process process;
    try {
      process = start(command);
    } catch (IOException e) {
      return new Outcome(cancelled ? Outcome.KILLED : 127, "", String.valueOf(e.getMessage()));
    }
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    CompletableFuture<Void> read =
        CompletableFuture.allOf(
            runAsync(() -> copy(process.getInputStream(), output)),
            runAsync(() -> copy(process.getErrorStream(), errors)));
    try (OutputStream input = process.getOutputStream()) {
      input.write(command.input().getBytes(UTF_8));
    } catch (IOException _) {
      // It has ended without reading that, and its status says so.
    }
    int status = awaitEnd(process);
    // A container's monitor may keep the pipes open.
    read.completeOnTimeout(null, DRAIN.toMillis(), TimeUnit.MILLISECONDS).join();
    return new Outcome(status, output.toString(UTF_8), errors.toString(UTF_8));
  }

  private int awaitEnd(Process process) {
    try {
      int status = process.waitFor();
      if (status != TIMED_OUT_WITH_UUTILS) {
        return status;
      }
      Processes.send("KILL", List.of(-process.pid()));
      return Outcome.KILLED;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Outcome.KILLED;
    } finally {
      synchronized (this) {
        running.remove(process);
      }
    }
  }

  /** {@code timeout} gives it a process group, and ends that even if this program is gone. */
  private synchronized Process start(Command command) throws IOException {
    if (cancelled) {
      throw new IOException("it was cancelled");
    }
    List<String> words = new ArrayList<>(List.of("timeout", "--signal=KILL"));
    words.add(Double.toString(Math.max(1, command.limit().toMillis()) / 1000.0));
    words.addAll(command.words());
    Process process =
        prepared(words, command.variables())
            .directory(command.folder().toFile())
            .redirectInput(inheritedIf(command.streams() == Command.Streams.OWN_INPUT))
            .redirectOutput(inheritedIf(command.streams() == Command.Streams.OWN_OUTPUT))
            .start();
    running.add(process);
    return process;
  }

  private static Redirect inheritedIf(boolean own) {
    return own ? Redirect.INHERIT : Redirect.PIPE;
  }

  /** With few variables of this process, because Compose would put them into the project. */
  static ProcessBuilder prepared(List<String> words, Map<String, String> variables) {
    ProcessBuilder builder = new ProcessBuilder(words);
    Map<String, String> environment = builder.environment();
    environment.keySet().retainAll(Set.of("PATH", "DOCKER_HOST"));
    environment.putAll(Map.of("LC_ALL", "C", "HOME", "/root", MARK, "yes"));
    environment.putAll(variables);
    return builder;
  }

  private static void copy(InputStream from, ByteArrayOutputStream to) {
    byte[] bytes = new byte[4_096];
    try (from) {
      for (int count = from.read(bytes); count >= 0; count = from.read(bytes)) {
        to.write(bytes, 0, Math.min(count, OUTPUT_MAX - to.size()));
      }
    } catch (IOException _) {
      // The program has ended.
    }
  }

  /** When this returns, its programs have been killed with their children, and none will start. */
  public void cancel() {
    List<Process> processes;
    synchronized (this) {
      cancelled = true;
      processes = List.copyOf(running);
    }
    for (Process process : processes) {
      // The leader first, which may not have made its group yet.
      var _ = process.toHandle().destroyForcibly();
      Processes.send("KILL", List.of(-process.pid()));
    }
  }
}
