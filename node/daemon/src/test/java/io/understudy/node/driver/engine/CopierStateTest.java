package io.understudy.node.driver.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the copier, with the answers that {@code CopierTest} sees of the real one. */
@Timeout(60)
class CopierStateTest {
  private static final StateStamp LAST =
      new StateStamp(new Epoch(7), 3, Instant.ofEpochMilli(1000), true);
  private static final NodeId ALPHA = new NodeId("alpha");

  @TempDir private Path directory;
  private ServerSocketChannel agent;
  private CopierState state;

  @BeforeEach
  void listen() throws IOException {
    Path socket = directory.resolve("state");
    agent = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    agent.bind(UnixDomainSocketAddress.of(socket));
    state = new CopierState(socket, InstantSource.fixed(LAST.begunAt().plusNanos(999)));
  }

  @AfterEach
  void close() throws IOException {
    state.close();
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

  @Test
  void aSnapshotIsNamedByItsAnswer() throws Exception {
    Future<StateStamp> taken = begin(() -> state.snapshot(new Epoch(7), true));
    answer(expect("snapshot 7 1000 final"), "seen|live 7 3 1000 final|end");

    assertThat(taken.get()).isEqualTo(LAST);
  }

  @Test
  void theStatusSaysWhatTheCopierDoes() throws Exception {
    Future<StateStatus> seen = begin(state::observe);
    answer(
        expect("status"),
        "seen|live 7 3 1000 final|offers|emptied /a/b|linked alpha|slow /a/b/c makes orders wait\nsuspended\npaused 12 3|end");

    assertThat(seen.get().copier())
        .isEqualTo(
            new StateStatus.Copier(
                true,
                ImmutableSet.of(ALPHA),
                Optional.of("/a/b"),
                false,
                12,
                3,
                Optional.of("/a/b/c makes orders wait"),
                true));
  }

  @Test
  void aPullGivesWay() throws Exception {
    AtomicBoolean wanted = new AtomicBoolean(true);
    Future<Boolean> pulled =
        begin(() -> {
          state.pull(ALPHA, wanted::get);
          return true;
        });
    try (SocketChannel _ = expect("pull alpha")) {
      wanted.set(false);

      assertThatThrownBy(pulled::get).hasMessageContaining("abandoned");
    }
  }

  @Test
  void anOrderWaitsForAFlushThatBeginsAfterItOrUntilTheCoreLetsItPass() throws Exception {
    BlockingQueue<Optional<String>> told = new LinkedBlockingQueue<>();
    assertThat(state.hold()).isEmpty();
    state.holdFor(ImmutableSet.of(ALPHA), told::add);
    SocketChannel first = expect("flush alpha");
    CompletableFuture<Void> order = state.hold().orElseThrow();

    answer(first, "end");
    try (SocketChannel _ = expect("flush alpha")) {
      // On a slow machine, the first flush is late too.
      Optional<String> said = told.take();
      assertThat((said.isPresent() ? said : told.take()).orElseThrow())
          .contains("alpha has not confirmed");
      assertThat(order).isNotDone();

      state.holdFor(ImmutableSet.of(), told::add);

      assertThat(order).isCompleted();
      assertThat(state.hold()).isEmpty();
    }
  }
}
