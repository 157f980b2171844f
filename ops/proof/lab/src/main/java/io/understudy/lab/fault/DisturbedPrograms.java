package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.cluster.PlainGateways;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.cluster.ZooKeeperEnsemble;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Signals;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.PatientProgram;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A program for each gateway of a cluster, and of the one machine, and what each {@link
 * Disturbance} costs them. Any number of rows can follow each other. One thread.
 */
public final class DisturbedPrograms implements AutoCloseable {
  /** Each poll is a TLS handshake with every ZooKeeper server. */
  private static final Duration POLL_PAUSE = Duration.ofMillis(500);

  private static final int ELECTIONS_MAX = 10;

  private final LabCluster cluster;
  private final SupervisedHosts hosts;
  private final Optional<PlainGateways> plain;
  private final ImmutableList<Trader> behind;
  private final ImmutableList<Trader> all;

  private record Trader(
      Driver driver,
      boolean clustered,
      PatientProgram program,
      SimulatedBroker broker,
      String user) {
    int logins() {
      return Logins.of(user, broker.report()).all().size();
    }
  }

  /**
   * What a row has cost one program.
   *
   * @param clustered whether it ran behind the cluster, and not on one machine
   */
  public record Cost(
      Driver driver, boolean clustered, Duration withoutTrading, int logins, int lostConnections) {
    /** The sentence, if it is not what the row promises. */
    public Optional<String> breaks(Disturbance row) {
      return row.promised().stream()
          .filter(promised -> clustered && (logins != promised || lostConnections != promised))
          .mapToObj(promised ->
              "%s with %s: %d logins and %d lost connections, expected %d of each"
                  .formatted(row.name(), driver, logins, lostConnections, promised))
          .findFirst();
    }
  }

  public DisturbedPrograms(
      LabCluster cluster, SupervisedHosts hosts, Optional<PlainGateways> plain) {
    this.cluster = cluster;
    this.hosts = hosts;
    this.plain = plain;
    this.behind =
        IntStream.range(0, cluster.settings().gateways())
            .mapToObj(gateway ->
                new Trader(
                    cluster.settings().drivers().get(gateway),
                    true,
                    PatientProgram.behind(cluster, gateway),
                    cluster.broker(),
                    LabCluster.user(gateway)))
            .collect(ImmutableList.toImmutableList());
    this.all =
        Stream.concat(behind.stream(), plain.stream().flatMap(DisturbedPrograms::traders))
            .collect(ImmutableList.toImmutableList());
  }

  private static Stream<Trader> traders(PlainGateways plain) {
    return plain.gateways().stream()
        .map(gateway ->
            new Trader(
                gateway,
                false,
                PatientProgram.direct(plain.host(), plain.port(gateway), gateway),
                plain.broker(),
                plain.user(gateway)));
  }

  /** The cluster is whole before and afterwards. */
  public ImmutableList<Cost> undergo(Disturbance row) {
    awaitWhole();
    // Among equal servers the one with the highest id is elected, so hardly that of the primary.
    String leader = row.leadsEnsemble().isPresent() ? LabNetwork.PRIMARY : leaderOf(0);
    gather(leader);
    Disturber disturber =
        new Disturber(
            cluster,
            hosts,
            plain,
            leader,
            host -> all.forEach(trader -> trader.program().endsWith(host)),
            () -> awaitTrading("a takeover", behind, host -> !host.equals(leader)));
    List<Integer> logins = all.stream().map(Trader::logins).toList();
    long begun = System.nanoTime();
    row.leadsEnsemble()
        .ifPresent(leads -> {
          String victim = disturber.host(Iterables.getOnlyElement(row.victims()));
          electUntil(host -> host.equals(victim) == leads);
        });
    long struck = System.nanoTime();
    disturber.disturb(row);
    // A leader that has heard nothing since the beginning has stopped by then.
    Duration fence = cluster.sessionTimeout().multipliedBy(3).dividedBy(5);
    await("the end of a lease", () -> System.nanoTime() - struck > fence.toNanos());
    awaitWhole();
    ImmutableList<Cost> costs =
        Streams.zip(all.stream(), logins.stream(), (trader, before) -> cost(trader, before, begun))
            .collect(ImmutableList.toImmutableList());
    // The pause after many short sessions would be part of a later row.
    IntStream.range(0, behind.size())
        .filter(gateway -> costs.get(gateway).logins() > 0)
        .forEach(gateway -> type(gateway, "unlock"));
    return costs;
  }

  private static Cost cost(Trader trader, int loginsBefore, long begun) {
    PatientProgram.Experience experience = trader.program().since(begun);
    return new Cost(
        trader.driver(),
        trader.clustered(),
        experience.longestPause(),
        trader.logins() - loginsBefore,
        experience.lostConnections());
  }

  /** Each gateway has a leader of its own. */
  private void gather(String leader) {
    for (int gateway = 0; gateway < behind.size(); gateway++) {
      if (!leaderOf(gateway).equals(leader)) {
        type(gateway, "failover", "--to", leader);
        awaitWhole();
      }
    }
  }

  private String leaderOf(int gateway) {
    long now = System.nanoTime();
    PatientProgram program = behind.get(gateway).program();
    await("trading", () -> program.tradesAfter(now).isPresent());
    return program.tradesAfter(now).orElseThrow();
  }

  /** Freezes the server that leads until another one does. */
  private void electUntil(Predicate<String> wanted) {
    ZooKeeperEnsemble ensemble = cluster.zookeeper();
    for (int elections = 0; ensemble.leader().filter(wanted).isEmpty(); elections++) {
      if (elections == ELECTIONS_MAX) {
        throw new LabException("The ZooKeeper servers do not elect the one that the row needs");
      }
      List<Long> frozen =
          ensemble.leader().stream().map(host -> ensemble.server(host).pid()).toList();
      Signals.send("STOP", frozen);
      try {
        await("an election", () -> ensemble.leader().isPresent());
      } finally {
        Signals.send("CONT", frozen);
      }
      awaitWhole();
    }
  }

  private void awaitWhole() {
    ZooKeeperEnsemble ensemble = cluster.zookeeper();
    await(
        "all ZooKeeper servers, and two nodes that are ready",
        () ->
            cluster.nodes().stream().allMatch(node -> node.answers("/readyz"))
                && ensemble.isWhole());
    awaitTrading("each program to trade", all, _ -> true);
  }

  private static void awaitTrading(String what, List<Trader> traders, Predicate<String> host) {
    long now = System.nanoTime();
    for (Trader trader : traders) {
      await(
          "%s (%s, %s)"
              .formatted(what, trader.driver(), trader.clustered() ? "cluster" : "one machine"),
          () -> trader.program().tradesAfter(now).filter(host).isPresent());
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(Waiting.PATIENCE, POLL_PAUSE, condition)) {
      throw new LabException("Waited in vain for " + what);
    }
  }

  private void type(int gateway, String... verb) {
    String[] words =
        Streams.concat(
                Stream.of("--gateway", LabCluster.gateway(gateway)),
                Stream.of(verb),
                Stream.of("--reason", "comparison", "--yes"))
            .toArray(String[]::new);
    var _ =
        new Operator(cluster.commandLine(), Narrator.silent()).types(0, Waiting.PATIENCE, words);
  }

  @Override
  public void close() {
    all.forEach(trader -> trader.program().close());
  }
}
