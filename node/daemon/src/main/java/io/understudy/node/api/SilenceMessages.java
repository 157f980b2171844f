package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.understudy.node.desk.SilenceDesk.Change;
import io.understudy.node.desk.SilenceDesk.Outcome;
import io.understudy.node.desk.SilenceDesk.Reading;
import io.understudy.node.spi.Monitoring;
import io.understudy.node.spi.Monitoring.Matcher;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Silence;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.SilenceOnNode;
import io.understudy.v1.Silences;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Silences as operators see them: each once, with the nodes that have it. Pure. */
final class SilenceMessages {
  private static final int SHOWN_MAX = 20;
  private static final int TEXT_MAX = 200;

  private SilenceMessages() {}

  /** The matcher for the alert of that name. */
  static Matcher naming(String alert) {
    return new Matcher("alertname", alert, /* regex= */ false, /* equal= */ true);
  }

  static boolean names(Monitoring.Silence silence, String alert) {
    return silence.matchers().contains(naming(alert));
  }

  static Silences status(ImmutableList<Reading> readings, Instant now) {
    SetMultimap<Monitoring.Silence, String> nodes =
        nodesOf(readings, silence -> silence.endsAt().isAfter(now));
    Silences.Builder status =
        Silences.newBuilder()
            .addAllActive(shown(nodes))
            .setOmitted(Math.max(0, nodes.keySet().size() - SHOWN_MAX));
    for (Reading reading : readings) {
      reading
          .failure()
          .ifPresentOrElse(
              why -> status.putUnread(reading.node().value(), why),
              () -> status.addRead(reading.node().value()));
    }
    return status.build();
  }

  static SilenceChange.Builder change(
      ImmutableList<Change> changes, Predicate<Monitoring.Silence> others) {
    SilenceChange.Builder message = SilenceChange.newBuilder().addAllOthers(shown(changes, others));
    for (Change change : changes) {
      message.addNodes(
          SilenceOnNode.newBuilder()
              .setNode(change.after().node().value())
              .setOutcome(outcome(change.outcome()))
              .setFailure(change.after().failure().orElse("")));
    }
    return message;
  }

  private static SilenceOnNode.Outcome outcome(Outcome outcome) {
    return switch (outcome) {
      case DONE -> SilenceOnNode.Outcome.OUTCOME_DONE;
      case NOTHING_TO_DO -> SilenceOnNode.Outcome.OUTCOME_NOT_SILENCED;
      case NOT_REACHED -> SilenceOnNode.Outcome.OUTCOME_NOT_REACHED;
      case UNKNOWN -> SilenceOnNode.Outcome.OUTCOME_UNKNOWN;
    };
  }

  private static SetMultimap<Monitoring.Silence, String> nodesOf(
      List<Reading> readings, Predicate<Monitoring.Silence> wanted) {
    SetMultimap<Monitoring.Silence, String> nodes = LinkedHashMultimap.create();
    for (Reading reading : readings) {
      reading.active().stream()
          .filter(wanted)
          .forEach(silence -> nodes.put(silence, reading.node().value()));
    }
    return nodes;
  }

  /** Those of the silences that the nodes have after a change. */
  static List<Silence> shown(ImmutableList<Change> changes, Predicate<Monitoring.Silence> wanted) {
    return shown(nodesOf(changes.stream().map(Change::after).toList(), wanted));
  }

  private static List<Silence> shown(SetMultimap<Monitoring.Silence, String> nodes) {
    return nodes.keySet().stream()
        .sorted(Comparator.comparing(Monitoring.Silence::endsAt).reversed())
        .limit(SHOWN_MAX)
        .map(silence -> message(silence, nodes.get(silence)))
        .toList();
  }

  private static Silence message(Monitoring.Silence silence, Collection<String> nodes) {
    Optional<Matcher> name =
        silence.matchers().stream().filter(one -> one.equals(naming(one.value()))).findFirst();
    String matchers =
        silence.matchers().stream()
            .filter(one -> !name.equals(Optional.of(one)))
            .map(Matcher::toString)
            .collect(Collectors.joining(", "));
    return Silence.newBuilder()
        .setAlert(cut(name.map(Matcher::value).orElse("")))
        .setMatchers(cut(matchers))
        .setEndsAt(WireTimes.timestamp(silence.endsAt()))
        .setCreatedBy(cut(silence.author()))
        .setComment(cut(silence.comment()))
        .addAllNodes(nodes)
        .build();
  }

  private static String cut(String text) {
    return text.codePointCount(0, text.length()) <= TEXT_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, TEXT_MAX)) + "...";
  }
}
