package io.understudy.node.supervisor.loop;

import io.understudy.node.supervisor.core.Decision;
import io.understudy.node.supervisor.core.Effect;
import io.understudy.node.supervisor.core.Now;
import io.understudy.node.supervisor.core.Observation;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.RunDecider;
import io.understudy.node.supervisor.core.RunRecord;
import io.understudy.node.supervisor.core.RunState;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.task.Installations;
import io.understudy.node.supervisor.task.OverrideKeeper;
import io.understudy.node.supervisor.task.TaskRunner;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Hands each observation to the decider, and carries out its effects. It waits for nothing but the
 * next observation: its only I/O is the run's folder, which lies in memory. One thread, except
 * {@link #post}.
 */
final class Loop implements Closeable {
  interface HangLimit {
    void set(Duration limit) throws IOException;
  }

  private static final int MAILBOX_MAX = 1_024;

  /** A pass at least so often tells the deadman that the loop is alive. */
  private static final Duration REST_MAX = Duration.ofSeconds(5);

  private final BlockingQueue<Observation> mailbox = new ArrayBlockingQueue<>(MAILBOX_MAX);
  private final Selector selector = Selector.open();
  private final Map<Long, Connection> connections = new HashMap<>();
  private final Installations installations;
  private final RunFiles files;
  private final Lanes lanes;
  private Optional<OverrideKeeper> idleKeeper;
  private HangLimit hangLimit = _ -> {};
  private RunState state;

  /** The record whose files could not all be written. */
  private Optional<RunRecord> unsaved = Optional.empty();

  private Duration wakeAt = Clocks.monotonic();
  private long lastConnection;

  Loop(
      Installations installations,
      RunFiles files,
      TaskRunner tasks,
      Optional<OverrideKeeper> keeper)
      throws IOException {
    this.installations = installations;
    this.files = files;
    lanes = new Lanes(tasks, this::post);
    idleKeeper = keeper;
    state = RunState.restore(installations.read(), files.read(), now());
  }

  private static Now now() {
    return new Now(Clocks.monotonic(), Instant.now());
  }

  RunState state() {
    return state;
  }

  void wakeAtConnection(ServerSocketChannel socket) throws IOException {
    socket.configureBlocking(false);
    socket.register(selector, SelectionKey.OP_ACCEPT);
  }

  /** The limit is set before an answer can promise it. */
  void beforeEffects(HangLimit listener) {
    hangLimit = listener;
  }

  void connect(InputStream requests, OutputStream answers) {
    Connection connection = new Connection(++lastConnection, requests, answers);
    connections.put(lastConnection, connection);
    Lanes.startThread("requests", () -> connection.read(installations, this::post));
  }

  int connections() {
    connections.values().removeIf(Connection::isClosed);
    return connections.size();
  }

  /** Any thread. It waits while the mailbox is full. */
  void post(Observation observation) {
    try {
      mailbox.put(observation);
      selector.wakeup();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the next observations or the next deadline, and decides. */
  void step() throws IOException {
    Duration end = lanes.nextDeadline().filter(next -> next.compareTo(wakeAt) < 0).orElse(wakeAt);
    selector.select(_ -> {}, Math.max(1, Clocks.until(end).toMillis() + 1));
    List<Observation> observations = new ArrayList<>();
    mailbox.drainTo(observations);
    observations.addAll(lanes.enforceDeadlines());
    for (Observation observation : observations) {
      if (!(observation instanceof Observation.Finished finished)
          || lanes.finish(finished.task())) {
        decide(observation);
      }
    }
    if (Clocks.hasPassed(wakeAt)) {
      decide(new Observation.Woken());
    }
  }

  /** The supervisor that has written the run's files has ended. */
  void takeOver() throws IOException {
    decide(new Observation.Released(files.read()));
  }

  private void decide(Observation observation) throws IOException {
    Now now = now();
    Decision decision = decideDespiteBug(observation, now);
    state = decision.state();
    Duration rest = Collections.min(List.of(decision.hangLimit().dividedBy(4), REST_MAX));
    Duration restEnd = now.monotonic().plus(rest.isPositive() ? rest : REST_MAX);
    wakeAt = decision.wakeAt().filter(next -> next.compareTo(restEnd) < 0).orElse(restEnd);
    hangLimit.set(decision.hangLimit());
    Optional<Boolean> saved = Optional.empty();
    for (Effect effect : decision.effects()) {
      switch (effect) {
        case Effect.Save save -> saved = Optional.of(save(save.previous(), save.next()));
        case Effect.Begin begin -> begin(begin.number(), begin.task());
        case Effect.Cancel cancel -> lanes.cancel(cancel.number());
        case Effect.Reply reply ->
            connection(reply.connection()).ifPresent(to -> to.reply(reply.answer()));
        case Effect.Close close ->
            connection(close.connection()).ifPresent(each -> each.close(selector::wakeup));
        case Effect.KeepOverride _ -> keepOverride();
        case Effect.Log log -> lanes.log(log);
      }
    }
    if (saved.isPresent()) {
      decide(new Observation.Saved(saved.get()));
    }
  }

  private boolean save(Optional<RunRecord> previous, RunRecord next) {
    try {
      files.save(previous.filter(_ -> unsaved.isEmpty()), next);
      unsaved = Optional.empty();
    } catch (IOException e) {
      if (unsaved.isEmpty()) {
        lanes.log(new Effect.Log(true, "Could not write the run's files: " + e.getMessage()));
      }
      unsaved = Optional.of(next);
    }
    return unsaved.isEmpty();
  }

  /** Nothing starts from outdated files, which may tell a service that its handover was clean. */
  private void begin(long number, Task task) {
    boolean starts = task instanceof Task.Starting || task instanceof Task.Prepare;
    if (starts && unsaved.isPresent() && !save(Optional.empty(), unsaved.get())) {
      lanes.refuse(number, RunRecord.failureIn(files.folder().folder()));
    } else {
      lanes.begin(number, task);
    }
  }

  /**
   * An observation that meets a bug counts as its own failure, and stops nothing that trades. If
   * that meets one too, this process ends, and systemd runs the release.
   */
  private Decision decideDespiteBug(Observation observation, Now now) {
    try {
      return RunDecider.decide(state, observation, now);
    } catch (RuntimeException e) {
      String sentence = Journal.bug(e);
      Observation substitute =
          switch (observation) {
            case Observation.Finished finished ->
                new Observation.Finished(finished.task(), new Result.Failed(sentence, true));
            case Observation.EventSeen _, Observation.FilesResolved _ -> new Observation.Woken();
            default -> throw e;
          };
      return RunDecider.decide(state, substitute, now);
    }
  }

  private Optional<Connection> connection(long number) {
    return Optional.ofNullable(connections.get(number));
  }

  private void keepOverride() {
    idleKeeper.ifPresent(keeper ->
        Lanes.startThread(
            "override", () -> keeper.keep(plan -> post(new Observation.FilesResolved(plan)))));
    idleKeeper = Optional.empty();
  }

  @Override
  public void close() throws IOException {
    lanes.flushLog();
    selector.close();
  }
}
