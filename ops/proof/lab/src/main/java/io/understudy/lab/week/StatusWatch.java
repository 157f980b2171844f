package io.understudy.lab.week;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.Probe;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What each node says of itself. Owns a thread for each, since a lost one is slow to answer;
 * closing ends them. Thread-safe.
 */
final class StatusWatch implements AutoCloseable {
  private static final Duration POLL_PAUSE = Duration.ofMillis(700);
  private static final JsonMapper JSON = new JsonMapper();

  private static final String DRIFT = "differ from what is expected";

  /** Reading the metrics costs more than reading the status. */
  private static final int METRICS_EVERY = 5;

  private final Map<String, Status> statuses = new ConcurrentHashMap<>();
  private final Times open = new Times();
  private final Times refusing = new Times();
  private final Map<String, Times> leading = new ConcurrentHashMap<>();
  private final Timeline timeline;
  private volatile Optional<String> operatorNeeded = Optional.empty();
  private volatile boolean closed;

  /**
   * @param reason the code of {@code why}
   * @param open whether it has a session and an open gate
   * @param refuses whether it refuses orders because positions differ
   * @param differs whether it reports that positions differ
   * @param lastLogin of any node
   */
  record Status(
      String node,
      String phase,
      long epoch,
      String reason,
      String why,
      boolean open,
      boolean refuses,
      boolean differs,
      Instant lastLogin) {
    /** Not a pause "when IBKR is back, or by" a time, which has to end with the outage. */
    private static final Pattern PAUSE =
        Pattern.compile("(?:next login(?! when)[^;]* by|waiting to log in until) (\\d{4}-\\S+Z)");

    private static final Pattern DIFFERENCES =
        Pattern.compile("differ from the expected ones \\(([^)]+)\\)");

    boolean leads() {
      return !phase.equals("STANDBY") && !phase.equals("SELF_FENCING");
    }

    boolean hasSession() {
      return phase.equals("RECONCILING") || phase.equals("SERVING");
    }

    /** Whether the daemon or its gateway program is starting. */
    boolean starts() {
      return phase.equals("SELF_FENCING")
          || reason.matches("StartingGateway|GatewayStarting|GatewayRenewed");
    }

    /** The end of the pause between logins that it announces. */
    Optional<Instant> pausesUntil() {
      return PAUSE.matcher(why).results().findFirst().map(pause -> Instant.parse(pause.group(1)));
    }

    /** The ids of the first differences for which it refuses orders. */
    List<String> differences() {
      Matcher ids = DIFFERENCES.matcher(why);
      return ids.find() ? Splitter.on(", ").splitToList(ids.group(1)) : List.of();
    }

    boolean namesAllDifferences() {
      return why.startsWith(differences().size() + " of ");
    }

    @Override
    public String toString() {
      return "%s, %s: %s".formatted(phase, reason, why)
          + (open ? " (gate open)" : "")
          + (differs ? " (positions differ)" : "");
    }
  }

  /** When some node gave an answer of one kind, from the first in a row to the last. */
  private static final class Times {
    private final Map<String, Instant> since = new HashMap<>();
    private final RangeSet<Instant> times = TreeRangeSet.create();

    synchronized void note(String node, boolean holds) {
      if (holds) {
        Instant now = Instant.now();
        times.add(Range.closed(since.computeIfAbsent(node, _ -> now), now));
      } else {
        since.remove(node);
      }
    }

    synchronized ImmutableRangeSet<Instant> all() {
      return ImmutableRangeSet.copyOf(times);
    }
  }

  StatusWatch(LabCluster cluster, Timeline timeline) {
    this.timeline = timeline;
    Pager pager = new Pager(cluster);
    for (LabNode node : cluster.nodes()) {
      read(node);
      Thread.ofPlatform().daemon().name("status-" + node.id()).start(() -> watch(node, pager));
    }
  }

  /** The one with the newest epoch among those that answer and lead. */
  Optional<Status> leader() {
    return statuses.values().stream()
        .filter(Status::leads)
        .max(Comparator.comparingLong(Status::epoch));
  }

  /** Empty if the node does not answer. */
  Optional<Status> of(String node) {
    return Optional.ofNullable(statuses.get(node));
  }

  /** When some node let orders pass. */
  ImmutableRangeSet<Instant> openTimes() {
    return open.all();
  }

  /** When some node refused orders because positions differ. */
  ImmutableRangeSet<Instant> refusalTimes() {
    return refusing.all();
  }

  /** When that host led. */
  ImmutableRangeSet<Instant> leadTimes(String host) {
    return leading.getOrDefault(host, new Times()).all();
  }

  /** The first need for an operator that a node has shown. */
  Optional<String> operatorNeeded() {
    return operatorNeeded;
  }

  @Override
  public void close() {
    closed = true;
  }

  private void watch(LabNode node, Pager pager) {
    for (int turn = 0; !closed; turn++) {
      read(node);
      if (turn % METRICS_EVERY == 0 && pager.shows(node, Pager.LOCKED)) {
        need("Logins are locked, says node " + node.id());
      }
      Waiting.pause(POLL_PAUSE);
    }
  }

  private void read(LabNode node) {
    Optional<Status> status =
        Probe.read(node.host(), node.endpoints().http(), "/health")
            .flatMap(text -> parse(node.id(), text));
    status.ifPresentOrElse(now -> statuses.put(node.id(), now), () -> statuses.remove(node.id()));
    open.note(node.id(), status.filter(now -> now.open() && !now.refuses()).isPresent());
    refusing.note(node.id(), status.filter(Status::refuses).isPresent());
    leading
        .computeIfAbsent(node.id(), _ -> new Times())
        .note(node.id(), status.filter(Status::leads).isPresent());
    timeline.status(node.id(), status.map(Status::toString).orElse("no answer"));
    status
        .filter(now -> now.phase().equals("NEEDS_OPERATOR"))
        .ifPresent(now -> need("Node " + node.id() + " needs an operator: " + now.why()));
  }

  private synchronized void need(String sentence) {
    operatorNeeded = operatorNeeded.or(() -> Optional.of(sentence));
  }

  /** Empty if the node died while it answered. */
  private static Optional<Status> parse(String node, String text) {
    try {
      return Optional.of(JSON.readTree(text).at("/gateways/0"))
          .filter(JsonNode::isObject)
          .map(cell ->
              new Status(
                  node,
                  cell.path("phase").asText(),
                  cell.path("epoch").asLong(),
                  cell.path("reason").asText(),
                  cell.path("why").asText(),
                  cell.path("gate_open").asBoolean()
                      && cell.path("gateway_authenticated").asBoolean(),
                  cell.path("refuses_orders").asBoolean(),
                  cell.path("refuses_orders").asBoolean()
                      || cell.path("verdict").toString().contains(DRIFT),
                  Instant.parse(
                      cell.path("last_successful_login").asText(Instant.EPOCH.toString()))));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }
}
