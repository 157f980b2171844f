package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.TakeoverFigures;
import io.understudy.lab.trading.TradingClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * What a scenario expects to see from outside: through the trading clients' connections, the
 * broker's records and the command line. A disappointed expectation is a {@link LabException}.
 */
final class Expectations {
  /** How long a node that serves may be slow to answer. */
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

  private static final Duration QUIET = Duration.ofSeconds(1);
  private static final int OUTCOME_UNKNOWN = 4;
  private static final ImmutableList<String> STORM =
      ImmutableList.of(
          "failover --to primary",
          "failover --to standby",
          "reconcile",
          "halt",
          "unhalt",
          "pause",
          "resume",
          "login",
          "failover --force");

  private final ScenarioWorld world;
  private final LostServers servers;
  private final long begun = System.nanoTime();
  private Optional<Fault> fault = Optional.empty();
  private Optional<NaivePair> naivePair = Optional.empty();
  private final List<String> notes = new ArrayList<>();
  private Optional<TakeoverFigures> takeover = Optional.empty();

  /** When the first fault began, by both clocks, and the logins until then. */
  private record Fault(Instant wall, long nanos, Logins logins) {}

  Expectations(ScenarioWorld world) {
    this.world = world;
    this.servers = new LostServers(world.cluster().zookeeper());
  }

  /** The figures of the takeover that was expected, if any. */
  Optional<TakeoverFigures> takeover() {
    return takeover;
  }

  /** Further results. */
  ImmutableList<String> notes() {
    ImmutableList.Builder<String> all = ImmutableList.builder();
    servers
        .summary()
        .map(summary ->
            summary
                + ", longest pause between two answers "
                + Narrator.seconds(world.clients().longestPause(begun)))
        .ifPresent(all::add);
    return all.addAll(notes).build();
  }

  /** Adds what came out. */
  void note(String sentence) {
    notes.add(sentence);
  }

  /** The next step is a fault; the first one counts. */
  void faultBegins() {
    if (fault.isEmpty()) {
      Logins logins = logins();
      fault = Optional.of(new Fault(Instant.now(), System.nanoTime(), logins));
    }
  }

  /**
   * Trading clients are served by the other node, after one login, and after no wait but that for
   * the end of the former leader's ZooKeeper session. How long it took is a figure, and no
   * expectation: a login may have to wait for the next time step, and any machine may be slow.
   *
   * @return how the right to log in passed to it
   */
  Succession takeover(String host) {
    Fault since = since();
    LabNode node = world.node(host);
    long resumed = world.clients().awaitFirst(node, since.nanos());
    Instant served = since.wall().plusNanos(resumed - since.nanos());
    takeover = Optional.of(TakeoverFigures.of(world.cluster(), node, since.wall(), served));
    logins().expectOneMore(host, since.logins());
    Succession succession =
        Succession.after(
            since.wall(), CustodyLog.read(world.cluster().zookeeper().dataOf(LabNetwork.WITNESS)));
    succession.expectNoFurtherWait(world.cluster().sessionTimeout());
    return succession;
  }

  /** The node goes on serving its trading client, and the other node does not. */
  void trading(String host, Duration time) {
    LabNode node = world.node(host);
    TradingClient client = world.clients().at(node);
    long before = System.nanoTime();
    Waiting.pause(time);
    long end = System.nanoTime();
    if (!Waiting.until(ANSWER_LIMIT, () -> client.firstAfter(end).isPresent())) {
      throw new LabException(
          "No trading client is answered through " + host + node.daemon().last());
    }
    if (world.clients().at(world.cluster().other(node)).firstAfter(before).isPresent()) {
      throw new LabException("A trading client was answered through the other node");
    }
  }

  /** Within the limit nothing passes through the node for at least a second. */
  void silence(String host, Duration limit) {
    TradingClient client = world.clients().at(world.node(host));
    boolean silent =
        Waiting.until(
            limit.plus(QUIET),
            () -> client.firstAfter(System.nanoTime() - QUIET.toNanos()).isEmpty());
    if (!silent) {
      throw new LabException("A trading client is still answered through " + host);
    }
  }

  /** All ZooKeeper servers are there, one node serves, and the other one could take over. */
  void whole() {
    servers.awaitAll();
    var _ = world.hosts().awaitService();
  }

  /** A scenario takes the ZooKeeper server of that host away. */
  void serverLost(String host) {
    servers.lose(host);
  }

  void service() {
    world.hosts().awaitLeader();
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "A leader that serves",
                view -> view.leader().filter(view::serves).isPresent());
  }

  /** The status of that node has the text as its reason. */
  void waitsFor(String host, String text) {
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "That " + host + " waits for \"" + text + "\"",
                view -> view.cell(host).filter(cell -> cell.why().contains(text)).isPresent());
  }

  void needsOperator(String host) {
    var _ =
        world
            .operator()
            .waits(
                Waiting.PATIENCE,
                "That " + host + " asks for an operator",
                view ->
                    view.cell(host)
                        .filter(cell -> cell.phase().equals("NEEDS_OPERATOR"))
                        .isPresent());
  }

  void logins(int max) {
    int logins = world.cluster().broker().report().path("submissions").asInt();
    if (logins > max) {
      throw new LabException("There were " + logins + " logins, expected at most " + max);
    }
  }

  void startNaivePair() {
    naivePair = Optional.of(NaivePair.start(world.cluster()));
  }

  /** The comparison is worth something only when it shows what the product does not do. */
  void naivePair() {
    NaivePair.Handover handover =
        naivePair
            .orElseThrow(() -> new LabException("The naive pair was not started"))
            .after(since().wall());
    notes.add(
        "a naive pair beside it had two leaders for %s: the one believed for %s, the other led after %s"
            .formatted(
                Narrator.seconds(handover.overlap()),
                Narrator.seconds(handover.believed()),
                Narrator.seconds(handover.led())));
    if (!handover.overlap().isPositive()) {
      throw new LabException("The naive pair never had two leaders");
    }
  }

  /** An operator repeats the command until a node can carry it out. */
  void logIn() {
    boolean done =
        Waiting.until(
            Waiting.PATIENCE,
            () ->
                world.cluster().commandLine().run(Waiting.PATIENCE, words("login")).exitCode()
                    == 0);
    if (!done) {
      throw new LabException("No node carried out the operator's login");
    }
  }

  /** The command must be carried out. */
  void operatorTypes(String command) {
    var _ = world.operator().types(0, Waiting.PATIENCE, words(command));
  }

  /** Commands at bad moments, by three operators at once; any answer will do, but an answer. */
  void storm(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    List<Future<?>> operators = new ArrayList<>();
    // Closing waits for all of them.
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (long seed : List.of(1L, 2L, 3L)) {
        operators.add(threads.submit(() -> typeUntil(end, new Random(seed))));
      }
    }
    for (Future<?> operator : operators) {
      if (operator.state() == Future.State.FAILED) {
        throw new LabException(String.valueOf(operator.exceptionNow().getMessage()));
      }
    }
  }

  private void typeUntil(long endNanos, Random random) {
    while (System.nanoTime() - endNanos < 0) {
      String command = STORM.get(random.nextInt(STORM.size()));
      // Another operator may put its goal out of reach, and the default wait outlasts the lab's.
      String[] words = words(command + " --wait-timeout 3m");
      CommandLine.Ran ran = world.cluster().commandLine().run(Waiting.PATIENCE, words);
      if (ran.exitCode() > OUTCOME_UNKNOWN + 1) {
        throw new LabException(ran.shown() + " ended with status " + ran.exitCode());
      }
    }
  }

  private Fault since() {
    return fault.orElseThrow(() -> new LabException("There was no fault before"));
  }

  private static String[] words(String command) {
    return Streams.concat(
            List.of(command.split(" ")).stream(),
            List.of("--reason", "fault lab", "--yes").stream())
        .toArray(String[]::new);
  }

  private Logins logins() {
    return Logins.of(LabCluster.USER, world.cluster().broker().report());
  }
}
