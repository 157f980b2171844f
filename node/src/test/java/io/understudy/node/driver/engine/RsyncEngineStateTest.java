package io.understudy.node.driver.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the agent, with the answers that {@code StateAgentTest} sees of the real one. */
@Timeout(60)
class RsyncEngineStateTest {
  private static final StateStamp LAST =
      new StateStamp(new Epoch(7), 3, Instant.ofEpochMilli(1000), true);
  private static final NodeId ALPHA = new NodeId("alpha");

  @TempDir private Path directory;
  private final AtomicLong nanos = new AtomicLong();
  private ServerSocketChannel agent;
  private RsyncEngineState state;

  @BeforeEach
  void listen() throws IOException {
    Path socket = directory.resolve("state");
    agent = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    agent.bind(UnixDomainSocketAddress.of(socket));
    state =
        new RsyncEngineState(
            socket, InstantSource.fixed(LAST.begunAt().plusNanos(999)), nanos::get);
  }

  @AfterEach
  void close() throws IOException {
    agent.close();
  }

  private static <T> Future<T> begin(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.ofVirtual().start(task);
    return task;
  }

  private SocketChannel expect(String request) throws IOException {
    SocketChannel connection = agent.accept();
    assertThat(new BufferedReader(Channels.newReader(connection, UTF_8)).readLine())
        .isEqualTo(request);
    return connection;
  }

  private static void answer(SocketChannel connection, String lines) throws IOException {
    try (connection) {
      connection.write(UTF_8.encode(lines.replace('|', '\n') + "\n"));
    }
  }

  private void takeSnapshot() throws Exception {
    Future<StateStamp> taken = begin(() -> state.snapshot(new Epoch(7), true));
    answer(expect("snapshot 7 1000 final"), "seen|live 7 3 1000 final|end");
    assertThat(taken.get()).isEqualTo(LAST);
  }

  private Future<Boolean> beginPlacing() {
    return begin(() -> {
      state.putInPlace(LAST);
      return true;
    });
  }

  @Test
  void anAnswerIsRememberedForAWhile() throws Exception {
    takeSnapshot();
    assertThat(state.observe())
        .isEqualTo(new StateStatus(Optional.of(LAST), false, Optional.empty()));

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    Future<StateStatus> seen = begin(state::observe);
    answer(expect("observe"), "seen|empty|end");
    assertThat(seen.get()).isEqualTo(StateStatus.NOTHING);
  }

  @Test
  void aFailureHasTheAgentsSentenceAndWhatItLeft() throws Exception {
    takeSnapshot();
    Future<Boolean> placed = beginPlacing();
    answer(expect("place 7 3 1000"), "seen|empty|copy 7 3 1000 final|error: the disk is full");

    assertThatThrownBy(placed::get).cause().hasMessage("the disk is full");
    assertThat(state.observe())
        .isEqualTo(new StateStatus(Optional.empty(), true, Optional.of(LAST)));
  }

  @Test
  void afterAnAgentDiedNothingIsKnown() throws Exception {
    takeSnapshot();
    Future<Boolean> placed = beginPlacing();
    answer(expect("place 7 3 1000"), "seen");
    assertThatThrownBy(placed::get).cause().hasMessageContaining("ended too early");

    Future<StateStatus> seen = begin(state::observe);
    answer(expect("observe"), "seen|live 7 x|end");
    assertThatThrownBy(seen::get).cause().hasMessageContaining("not understood");
  }

  @Test
  void anOlderObservationDoesNotReplaceTheAnswerToAChange() throws Exception {
    Future<StateStatus> seen = begin(state::observe);
    SocketChannel slow = expect("observe");
    takeSnapshot();
    answer(slow, "seen|empty|end");

    assertThat(seen.get().live()).contains(LAST);
    assertThat(state.observe().live()).contains(LAST);
  }

  @Test
  void aSlowAgentDoesNotMakeKnownStateUnknown() throws Exception {
    takeSnapshot();
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    Future<StateStatus> seen = begin(state::observe);
    try (SocketChannel _ = expect("observe")) {
      nanos.addAndGet(Duration.ofMinutes(1).toNanos());
      assertThat(seen.get().live()).contains(LAST);
    }
  }

  @Test
  void aPullThatMayNotGoOnEndsItsConnection() throws Exception {
    AtomicBoolean mayGoOn = new AtomicBoolean(true);
    Future<Boolean> pulled =
        begin(() -> {
          state.pull(ALPHA, mayGoOn::get);
          return true;
        });
    try (SocketChannel hanging = expect("pull alpha")) {
      mayGoOn.set(false);

      assertThatThrownBy(pulled::get).hasCauseInstanceOf(DriverException.class);
      assertThat(hanging.read(ByteBuffer.allocate(1))).isEqualTo(-1);
    }
  }

  @Test
  void aMissingSocketIsNamed() throws IOException {
    agent.close();

    assertThatThrownBy(state::observe)
        .isInstanceOf(DriverException.class)
        .hasMessageContaining(directory.resolve("state").toString());
  }
}
