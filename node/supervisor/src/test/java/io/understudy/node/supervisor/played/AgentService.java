package io.understudy.node.supervisor.played;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The socket of one agent with its service, as {@code socket-unit.pl} plays them. */
final class AgentService implements AutoCloseable {
  private final Path socket;
  private final Process systemd;
  private final AtomicInteger ends = new AtomicInteger();
  private volatile long mainPid;

  /** The command must run that script on that socket. */
  AgentService(Path socket, ProcessBuilder command) throws IOException {
    this.socket = socket;
    systemd = PlayedFiles.start(command);
    assertThat(systemd.inputReader(UTF_8).readLine()).isEqualTo("listening");
    var _ = Thread.ofPlatform().daemon().start(this::follow);
  }

  private void follow() {
    try (Stream<String> lines = systemd.inputReader(UTF_8).lines()) {
      lines.forEach(line -> {
        mainPid = line.equals("ended") ? 0 : Long.parseLong(line.substring("started ".length()));
        ends.addAndGet(mainPid == 0 ? 1 : 0);
      });
    } catch (UncheckedIOException _) {
      // The test is over.
    }
  }

  AgentUnit connect() throws IOException {
    return new AgentUnit(this, SocketChannel.open(UnixDomainSocketAddress.of(socket)));
  }

  /** How often the service has ended, with its {@code ExecStopPost}. */
  int ends() {
    return ends.get();
  }

  /** Signals only the main process. */
  void signal(String name) throws IOException {
    long pid = await("the service's start").until(() -> mainPid, known -> known != 0);
    Process kill = PlayedFiles.start(new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid));
    assertThat(kill.onExit().join().exitValue()).isZero();
  }

  @Override
  public void close() throws IOException {
    systemd.getOutputStream().close();
    await("the end of the service").until(() -> !systemd.isAlive());
  }
}
