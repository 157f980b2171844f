package io.understudy.lab.week;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.GatewayAgent;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.SimulatedBroker;
import io.understudy.lab.fault.LabNetwork;
import io.understudy.lab.fault.SupervisedHosts;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Signals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deals the faults of a storm, mends them, and knows which are in force. Closing thaws what is
 * frozen. One thread.
 */
final class Damage implements AutoCloseable {
  private static final String EVERYBODY = "all";

  /** A person whose session was taken back logs in again after this time. */
  private static final Duration PERSON_RETURNS = Duration.ofSeconds(8);

  /** The lab sees within this time that a node has begun to lead. */
  private static final Duration SEEN_WITHIN = Duration.ofSeconds(5);

  private static final ImmutableList<String> LISTS =
      ImmutableList.of("/portfolio", "/iserver/account/orders", "/iserver/account/trades");

  /** Something that is in force until {@code isOver}. */
  private record Harm(Blow.Kind kind, String host, BooleanSupplier isOver, Runnable mend) {}

  private final LabCluster cluster;
  private final SupervisedHosts hosts;
  private final SimulatedBroker broker;
  private final StatusWatch watch;
  private final Timeline timeline;
  private final Driver driver;
  private final List<Harm> harms = new ArrayList<>();
  private final Map<Harm, FalseAlarms.Cause> dealt = new LinkedHashMap<>();
  private Instant personReturns = Instant.MAX;
  private Instant lastTouched = Instant.EPOCH;
  private String lastStruck = "";

  Damage(LabCluster cluster, SupervisedHosts hosts, StatusWatch watch, Timeline timeline) {
    this.cluster = cluster;
    this.hosts = hosts;
    this.broker = cluster.broker();
    this.watch = watch;
    this.timeline = timeline;
    this.driver = cluster.settings().drivers().getFirst();
  }

  /** Programs may be connected through a bystander of a healthy leader. */
  Span.Hit deal(Blow blow) {
    String host = victim(blow.victim());
    if (has(host, Blow.Kind::silences)) {
      timeline.event(blow.kind() + ": " + host + " is away already");
      return Span.Hit.NONE;
    }
    boolean bystander =
        watch.leader().map(StatusWatch.Status::node).filter(this::isHealthy).stream()
            .anyMatch(leader -> !host.equals(leader) && !host.equals(EVERYBODY));
    Instant end = blow.lasts().map(Instant.now()::plus).orElse(Instant.MAX);
    timeline.event(blow.kind() + (host.equals(EVERYBODY) ? "" : ": " + host));
    harms.add(harm(blow, host, () -> !Instant.now().isBefore(end)));
    FalseAlarms.Role role =
        blow.victim() == Blow.Victim.LEADER ? FalseAlarms.Role.LEADER : FalseAlarms.Role.ANY;
    dealt.put(harms.getLast(), new FalseAlarms.Cause(blow.kind(), host).as(role));
    lastTouched = Instant.now();
    lastStruck = blow.victim() == Blow.Victim.LEADER ? host : lastStruck;
    return bystander ? Span.Hit.PROGRAMS : Span.Hit.LEADER;
  }

  /** Mends what is over. */
  void goOn() {
    if (Instant.now().isAfter(personReturns)) {
      personReturns = Instant.MAX;
      broker.logInElsewhere(LabCluster.USER);
    }
    for (Harm harm : List.copyOf(harms)) {
      if (harm.isOver().getAsBoolean()) {
        harm.mend().run();
        harms.remove(harm);
        dealt.computeIfPresent(harm, (_, cause) -> cause.ended());
        lastTouched = Instant.now();
        if (harm.kind() != Blow.Kind.KILL) {
          String where = harm.host().equals(EVERYBODY) ? "" : ": " + harm.host();
          timeline.event("over: " + harm.kind() + where);
        }
      }
    }
  }

  /**
   * The next order, change or cancellation is carried out, and its answer is lost. A gap saves up
   * no more than one such loss. Returns whether one is due now.
   */
  boolean loseAnswer(boolean silently) {
    if (driver.speaksTws()) {
      Optional<StatusWatch.Status> serving =
          watch
              .leader()
              .filter(leader -> leader.phase().equals("SERVING") && isHealthy(leader.node()));
      serving.ifPresent(leader -> tell(leader.node(), "lose-answer"));
      return serving.isPresent();
    }
    if (!broker.hasFault("answer-withheld") && !broker.hasFault("answer-dropped")) {
      ObjectNode fault = fault(silently ? "answer-withheld" : "answer-dropped", Optional.empty());
      add(fault.put("path", "/iserver/account/" + LabCluster.ACCOUNT + "/order").put("count", 1));
    }
    return true;
  }

  Span.Weather weather() {
    if (has(EVERYBODY, Blow.Kind::isOutage)) {
      return Span.Weather.OUTAGE;
    }
    long votesLost =
        harms.stream().filter(harm -> harm.kind().takesVote()).map(Harm::host).distinct().count();
    return votesLost > 1
            || has(EVERYBODY, Blow.Kind.COMPETING_SESSION::equals)
            || nodes().noneMatch(this::isHealthy)
        ? Span.Weather.FOUL
        : Span.Weather.FAIR;
  }

  boolean isAnyNodeSilent() {
    return nodes().anyMatch(node -> has(node, Blow.Kind::silences));
  }

  /** Whether the leader has a fault for which it has to make way. */
  boolean isLeaderLame() {
    return watch.leader().filter(leader -> has(leader.node(), Blow.Kind::lames)).isPresent();
  }

  /** Whether a fault keeps IBKR's lists from that node, whatever its status says. */
  boolean blinds(String node) {
    return has(EVERYBODY, _ -> true)
        || has(node, kind -> kind.lames() && kind != Blow.Kind.ODD_LOGIN_PAGE);
  }

  /** Whether every node that could lead is still starting its processes. */
  boolean areAllStarting() {
    return nodes()
        .filter(this::isHealthy)
        .allMatch(node -> watch.of(node).map(StatusWatch.Status::starts).orElse(true));
  }

  /** Every fault so far. */
  Stream<FalseAlarms.Cause> causes() {
    return dealt.values().stream()
        .map(cause -> hasHitBystander(cause) ? cause.as(FalseAlarms.Role.BYSTANDER) : cause);
  }

  private boolean hasHitBystander(FalseAlarms.Cause cause) {
    return cause.role() == FalseAlarms.Role.ANY
        && !cause.host().equals(EVERYBODY)
        && watch.openTimes().contains(cause.from())
        && !watch.leadTimes(cause.host()).intersects(cause.timeAnd(SEEN_WITHIN));
  }

  /** Whether no fault was in force since that moment. */
  boolean isCalmSince(Instant moment) {
    return harms.isEmpty() && lastTouched.isBefore(moment);
  }

  @Override
  public void close() {
    harms.stream().filter(harm -> harm.kind() == Blow.Kind.FREEZE).forEach(h -> h.mend().run());
  }

  private Harm harm(Blow blow, String host, BooleanSupplier due) {
    if (driver.speaksTws() && blow.kind() == Blow.Kind.NO_LISTS) {
      return spoilProgram(blow.kind(), host, due, "api no-lists", "api none");
    }
    if (driver.speaksTws() && blow.kind() == Blow.Kind.NO_NEW_CONNECTIONS) {
      return spoilProgram(blow.kind(), host, due, "api no-new-connections", "api none");
    }
    if (driver.speaksTws() && blow.kind() == Blow.Kind.ODD_LOGIN_PAGE) {
      return spoilProgram(blow.kind(), host, due, "at-login ask unknown-frame", "dismiss");
    }
    Runnable mend =
        switch (blow.kind()) {
          case KILL -> {
            cluster.node(host).killDaemon();
            yield () -> {};
          }
          case FREEZE -> {
            List<Long> daemon = List.of(cluster.node(host).daemon().pid());
            Signals.send("STOP", daemon);
            yield () -> Signals.send("CONT", daemon);
          }
          case LOST_HOST -> {
            hosts.powerOff(host);
            yield () -> hosts.powerOn(host);
          }
          case CUT_LINE -> cut(host, LabNetwork.behindTunnel(host));
          case CUT_FROM_IBKR -> cut(host, List.of(LabNetwork.BROKER));
          case NO_LISTS -> {
            LISTS.forEach(
                path -> add(fault("hang", blow.lasts()).put("source", host).put("path", path)));
            yield () -> {};
          }
          case ODD_LOGIN_PAGE -> {
            add(oddPage(host, blow.lasts()));
            yield () -> {};
          }
          case COMPETING_SESSION -> {
            broker.logInElsewhere(LabCluster.USER);
            personReturns = Instant.now().plus(PERSON_RETURNS);
            yield () -> broker.leaveElsewhere(LabCluster.USER);
          }
          case OUTAGE, UNSEEN_OUTAGE -> {
            add(fault("outage", Optional.empty()).put("unseen", blow.kind() != Blow.Kind.OUTAGE));
            yield () -> broker.removeFaults("outage");
          }
          case NO_NEW_CONNECTIONS,
              HALT,
              EXPIRY,
              ASSIGNMENT,
              SPLIT,
              CURRENCY_CONVERSION,
              PLANTED_LOTS,
              UNADOPTED_LOTS,
              UNADOPTED_SHARES ->
              throw new IllegalArgumentException(blow.kind() + " is no fault of " + driver);
        };
    return new Harm(blow.kind(), host, due, mend);
  }

  /** As users report, the restart of IB Gateway mends it too. */
  private Harm spoilProgram(
      Blow.Kind kind, String host, BooleanSupplier due, String order, String remedy) {
    Optional<GatewayAgent> agent = cluster.node(host).agent();
    if (agent.filter(own -> own.gateway().isEmpty()).isPresent()) {
      return spoilNextStart(kind, host, due, order, remedy);
    }
    List<ProcessHandle> program =
        hosts.pids(host, false, true).stream()
            .flatMap(pid -> ProcessHandle.of(pid).stream())
            .toList();
    boolean told = tell(host, order);
    BooleanSupplier lasts = () -> told && program.stream().anyMatch(ProcessHandle::isAlive);
    return new Harm(
        kind,
        host,
        () -> !lasts.getAsBoolean() || (due.getAsBoolean() && isReached(host)),
        () -> {
          if (lasts.getAsBoolean()) {
            var _ = tell(host, remedy);
          }
        });
  }

  /** A standby does not run the user's own gateway, so the fault waits for its start. */
  private Harm spoilNextStart(
      Blow.Kind kind, String host, BooleanSupplier due, String order, String remedy) {
    GatewayAgent agent = cluster.node(host).agent().orElseThrow();
    Path waiting = PrivateFiles.write(agent.ordersForNextStart(), order + "\n");
    BooleanSupplier lasts = () -> Files.exists(waiting) || agent.gateway().isPresent();
    return new Harm(
        kind,
        host,
        () -> !lasts.getAsBoolean() || (due.getAsBoolean() && isReached(host)),
        () -> {
          if (!waiting.toFile().delete() && lasts.getAsBoolean()) {
            var _ = tell(host, remedy);
          }
        });
  }

  private boolean isReached(String host) {
    return !has(host, Blow.Kind.CUT_FROM_IBKR::equals);
  }

  private boolean tell(String node, String order) {
    try {
      broker.tellGateway(node, order);
      return true;
    } catch (LabException e) {
      if (!String.valueOf(e.getMessage()).contains("no gateway is present")) {
        throw e;
      }
      timeline.event("IB Gateway does not run on " + node + ", and misses: " + order);
      return false;
    }
  }

  /** The Web API has no page, so there it comes in place of a token. */
  private ObjectNode oddPage(String host, Optional<Duration> lasts) {
    return driver == Driver.WEB_API
        ? fault("status", lasts)
            .put("source", cluster.node(host).host().address())
            .put("path", "/oauth")
            .put("status", 200)
            .put("body", "<html><body>Please wait.</body></html>")
        : fault("page", lasts).put("source", host).put("variant", "stale-selectors");
  }

  private Runnable cut(String host, List<String> others) {
    others.forEach(other -> hosts.network().cut(host, other));
    return () -> others.forEach(other -> hosts.network().join(host, other));
  }

  private static ObjectNode fault(String kind, Optional<Duration> lasts) {
    ObjectNode fault = JsonNodeFactory.instance.objectNode().put("kind", kind);
    lasts.ifPresent(time -> fault.put("for", time.toSeconds() + "s"));
    return fault;
  }

  private void add(ObjectNode fault) {
    broker.addFault(fault.toString());
  }

  private String victim(Blow.Victim victim) {
    return switch (victim) {
      case LEADER -> leader();
      case STANDBY -> cluster.other(cluster.node(leader())).id();
      case WITNESS -> LabNetwork.WITNESS;
      case ALL -> EVERYBODY;
    };
  }

  /** While none leads, the one that is most likely to be next. */
  private String leader() {
    Predicate<String> present = node -> !has(node, Blow.Kind::silences);
    return watch
        .leader()
        .map(StatusWatch.Status::node)
        .filter(present)
        .or(() -> nodes().filter(present).filter(node -> !node.equals(lastStruck)).findFirst())
        .or(() -> nodes().filter(present).findFirst())
        .orElse(LabNetwork.PRIMARY);
  }

  /** A node that has only to restart its program is healthy. */
  private boolean isHealthy(String node) {
    boolean curable = driver.speaksTws();
    return !has(
        node,
        kind -> kind.silences() || kind == Blow.Kind.CUT_FROM_IBKR || (kind.lames() && !curable));
  }

  private boolean has(String host, Predicate<Blow.Kind> kind) {
    return harms.stream().anyMatch(harm -> harm.host().equals(host) && kind.test(harm.kind()));
  }

  private Stream<String> nodes() {
    return cluster.nodes().stream().map(LabNode::id);
  }
}
