package io.understudy.node.supervisor.played;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Installs played programs in a folder, and answers each of their runs on a thread of its own. */
final class ProgramCalls implements AutoCloseable {
  interface Program {
    /** Returns the exit status. */
    int run(ProgramCall call) throws IOException;
  }

  private final ImmutableMap<String, Program> programs;
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  ProgramCalls(Path folder, ImmutableMap<String, Program> programs) throws IOException {
    this.programs = programs;
    for (String name : programs.keySet()) {
      PlayedFiles.installScript("program.sh", folder.resolve(name));
    }
    Files.writeString(folder.resolve("port"), Integer.toString(server.getLocalPort()));
    threads.execute(this::accept);
  }

  private void accept() {
    try {
      while (!server.isClosed()) {
        Socket socket = server.accept();
        threads.execute(() -> answer(socket));
      }
    } catch (IOException _) {
      // The test is over.
    }
  }

  private void answer(Socket socket) {
    try (socket) {
      ProgramCall call = new ProgramCall(socket);
      call.exit(Objects.requireNonNull(programs.get(call.program())).run(call));
    } catch (IOException _) {
      // The caller was killed.
    } catch (RuntimeException | AssertionError e) {
      failures.add(e);
    }
  }

  /** Fails if a call was not played: an agent would take that for an ordinary failure. */
  @Override
  public void close() throws IOException {
    server.close();
    threads.close();
    assertThat(failures).isEmpty();
  }
}
