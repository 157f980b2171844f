package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.desk.SilenceDesk;
import io.understudy.node.desk.SilenceDesk.Change;
import io.understudy.node.desk.SilenceDesk.Outcome;
import io.understudy.node.desk.SilenceDesk.Reading;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Monitoring;
import io.understudy.node.spi.Monitoring.Alert;
import io.understudy.node.spi.Monitoring.FiringAlert;
import io.understudy.node.spi.Monitoring.Silence;
import io.understudy.node.wire.WireTimes;
import io.understudy.settings.Nearest;
import io.understudy.v1.SilenceAlertRequest;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.UnsilenceAlertRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests to silence an alert, and to end that. Blocks the call's own thread. */
record SilenceCalls(SilenceDesk desk, Requests requests, ApiCaller caller) {
  private static final Logger LOG = LoggerFactory.getLogger(SilenceCalls.class);
  private static final Duration LASTS_MIN = Duration.ofMinutes(1);
  private static final Duration LASTS_MAX = Duration.ofDays(90);
  private static final Pattern NAME = Pattern.compile("\\P{Cntrl}{1,200}");

  SilenceChange silence(SilenceAlertRequest request) throws RefusedException, DriverException {
    String alert = request.getAlert();
    SilenceScope scope = scope(alert, request.getGateway(), request.getNode());
    Duration lasts = lasts(request);
    String reason =
        request.getReason().isBlank() ? "no reason given" : Requests.reason(request.getReason());
    Requests.check(
        !alert.equals("Watchdog"),
        "alert",
        "Watchdog cannot be silenced: it is the heartbeat, and its service would report the"
            + " cluster as lost. Pause the check at that service instead");
    ImmutableList<Monitoring> nodes = nodes();
    ImmutableSet<String> severities = severities(alert, nodes);
    ImmutableList<Reading> before = SilenceDesk.survey(nodes);
    List<FiringAlert> firing = before.stream().flatMap(node -> node.alerts().stream()).toList();
    List<Alert> alerts = firing.stream().map(FiringAlert::alert).toList();
    requireKnownNode(request.getNode(), nodes, alerts);
    Instant end = Instant.now().plus(lasts).truncatedTo(ChronoUnit.SECONDS);
    ImmutableSet<Silence> wanted =
        scope.matchers(alerts, severities).stream()
            .map(matchers -> new Silence(matchers, end, caller.name(), reason))
            .collect(ImmutableSet.toImmutableSet());
    Predicate<Silence> other =
        silence -> SilenceMessages.names(silence, alert) && !wanted.contains(silence);
    Predicate<Silence> replaced =
        silence -> wanted.stream().anyMatch(one -> scope.replaces(silence, one.matchers()));
    // Without knowing what fires, the silence would cover too much.
    ImmutableList<Change> changes =
        before.stream().allMatch(node -> node.failure().isPresent())
            ? before.stream()
                .map(node -> new Change(Outcome.NOT_REACHED, node))
                .collect(ImmutableList.toImmutableList())
            : change(nodes, wanted, other.and(replaced));
    LOG.info(
        "Requested a silence matchers={} until={} operator={} nodes={}",
        wanted.stream().map(Silence::matchers).toList(),
        end,
        caller.name(),
        outcomes(changes));
    return SilenceMessages.change(changes, other)
        .setAlert(alert)
        .setGateway(request.getGateway())
        .setEndsAt(WireTimes.timestamp(end))
        .addAllMade(SilenceMessages.shown(changes, wanted::contains))
        .setFiring(alerts.stream().anyMatch(scope::covers))
        .addAllFollowers(followers(scope, firing))
        .build();
  }

  private static ImmutableSet<String> severities(String alert, ImmutableList<Monitoring> nodes)
      throws RefusedException {
    try {
      ImmutableSetMultimap<String, String> rules = SilenceDesk.rules(nodes);
      requireKnown(alert, rules.keySet());
      return rules.get(alert);
    } catch (DriverException e) {
      throw precondition(
          "NO_RULES",
          "The alert's name cannot be checked: %s. Run `sudo understudy cluster doctor` on a node"
              .formatted(e.getMessage()));
    }
  }

  private static List<String> followers(SilenceScope scope, List<FiringAlert> firing) {
    return firing.stream()
        .filter(each -> !each.silenced() && each.inhibitedBy().filter(scope::covers).isPresent())
        .map(each -> each.alert().name())
        .filter(name -> !name.equals(scope.alert()))
        .distinct()
        .sorted()
        .toList();
  }

  /** The daemon knows a witness only from an alert about it. */
  private static void requireKnownNode(
      String node, ImmutableList<Monitoring> nodes, List<Alert> firing) throws RefusedException {
    List<String> known =
        Stream.concat(
                nodes.stream().map(each -> each.node().value()),
                firing.stream().map(each -> each.label("node")).filter(name -> !name.isEmpty()))
            .distinct()
            .sorted()
            .toList();
    Requests.check(
        node.isEmpty() || known.contains(node),
        "node",
        "node: not a node of this cluster (expected: one of " + String.join(", ", known) + ")");
  }

  SilenceChange unsilence(UnsilenceAlertRequest request) throws RefusedException, DriverException {
    String alert = request.getAlert();
    SilenceScope scope = scope(alert, request.getGateway(), "");
    Predicate<Silence> named = silence -> SilenceMessages.names(silence, alert);
    ImmutableList<Monitoring> nodes = nodes();
    ImmutableList<Change> changes = change(nodes, ImmutableSet.of(), scope::includes);
    // A silence may outlast its rule, so the name matters only if nothing was found.
    if (changes.stream().allMatch(change -> change.outcome() == Outcome.NOTHING_TO_DO)) {
      try {
        requireKnown(alert, SilenceDesk.rules(nodes).keySet());
      } catch (DriverException e) {
        LOG.debug("Left the name of an alert unchecked cause=\"{}\"", e.getMessage());
      }
    }
    LOG.info(
        "Requested the end of a silence alert={} gateway={} operator={} nodes={}",
        alert,
        request.getGateway(),
        caller.name(),
        outcomes(changes));
    return SilenceMessages.change(changes, named)
        .setAlert(alert)
        .setGateway(request.getGateway())
        .build();
  }

  private SilenceScope scope(String alert, String gateway, String node) throws RefusedException {
    Requests.check(
        NAME.matcher(alert).matches(),
        "alert",
        "alert: not a name (expected: 1 to 200 printable characters, such as NodeDown)");
    ImmutableMap.Builder<String, String> options = ImmutableMap.builder();
    if (!gateway.isEmpty()) {
      options.put("gateway", requests.gateway(gateway).value());
    }
    if (!node.isEmpty()) {
      options.put("node", node);
    }
    return new SilenceScope(alert, options.buildOrThrow());
  }

  private static Duration lasts(SilenceAlertRequest request) throws RefusedException {
    Duration lasts = Duration.ofSeconds(request.getLasts().getSeconds());
    Requests.check(
        lasts.compareTo(LASTS_MIN) >= 0 && lasts.compareTo(LASTS_MAX) <= 0,
        "lasts",
        "lasts: out of range (expected: 1 minute to 90 days)");
    return lasts;
  }

  private ImmutableList<Monitoring> nodes() throws RefusedException, DriverException {
    ImmutableList<Monitoring> nodes = desk.nodes();
    if (nodes.isEmpty()) {
      throw precondition(
          "NO_MONITORING",
          "The node that answered knows no Alertmanager: name a channel below `alerts` in"
              + " cluster.yaml if there is none, and run `understudy cluster apply`");
    }
    return nodes;
  }

  private static void requireKnown(String alert, ImmutableSet<String> known)
      throws RefusedException {
    if (!known.contains(alert)) {
      String hint =
          known.stream()
              .filter(alert::equalsIgnoreCase)
              .findFirst()
              .or(() -> Nearest.to(alert, known))
              .map(near -> " (did you mean '" + near + "'?)")
              .orElse("");
      throw new RefusedException(
          new Rejection.InvalidField(
              "alert",
              "There is no alert '%s'%s: use the name in its message".formatted(alert, hint)));
    }
  }

  private ImmutableList<Change> change(
      ImmutableList<Monitoring> nodes, ImmutableSet<Silence> wanted, Predicate<Silence> unwanted)
      throws RefusedException {
    return desk.change(nodes, wanted, unwanted)
        .orElseThrow(() ->
            new RefusedException(
                new Rejection.OperationInProgress(
                    "Another silence is being changed: try again in a moment")));
  }

  private static ImmutableList<String> outcomes(ImmutableList<Change> changes) {
    return changes.stream()
        .map(change -> change.after().node() + ":" + change.outcome())
        .collect(ImmutableList.toImmutableList());
  }

  private static RefusedException precondition(String code, String sentence) {
    return new RefusedException(new Rejection.Precondition(code, sentence, Optional.empty()));
  }
}
