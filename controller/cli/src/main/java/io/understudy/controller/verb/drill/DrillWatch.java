package io.understudy.controller.verb.drill;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.drill.DrillWords;
import io.understudy.controller.output.DrillLines;
import io.understudy.controller.output.Times;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Drill;
import io.understudy.v1.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows one drill from outside, by repeatedly asking whichever node answers: the one that it
 * asked last may die in the drill, and the one that leads in the end may be unreachable now. Keeps
 * the offset between this program's clock and the nodes'.
 */
final class DrillWatch {
  private static final int LIST = 20;

  private final ClusterClient client;
  private final String gateway;
  private final String id;
  private final DrillLines lines;
  private @Nullable ClusterSnapshot last;
  private @Nullable Anchor anchor;

  /**
   * @param client its timeout is how long a silent node holds this up
   */
  DrillWatch(ClusterClient client, String gateway, String id, DrillLines lines) {
    this.client = client;
    this.gateway = gateway;
    this.id = id;
    this.lines = lines;
  }

  /**
   * A moment by both clocks.
   *
   * @param wall by a node's
   * @param nanos by ours; right to within half of the time that the question took
   */
  private record Anchor(Instant wall, long nanos, long question) {}

  /** The drill as a node reports it now; empty if no node that answers knows it. */
  Optional<Drill> poll() {
    try {
      ClusterSnapshot snapshot = nextSnapshot();
      Optional<Drill> found =
          client.drills().list(snapshot, gateway, LIST).stream()
              .filter(drill -> drill.getId().equals(id))
              .findFirst();
      found.ifPresent(lines::drill);
      return found;
    } catch (Failure failure) {
      last = null;
      if (failure.exitCode() != ExitCode.UNREACHABLE && failure.exitCode() != ExitCode.UNKNOWN) {
        throw new Failure(
            ExitCode.UNKNOWN,
            failure.reason(),
            "The drill continues, but can no longer be watched from here: " + failure.sentence());
      }
      lines.sayOnce("the cluster", "no node answers at the moment: " + failure.sentence());
      return Optional.empty();
    }
  }

  /** A time of {@link System#nanoTime} by the nodes' clocks. */
  Instant wall(long nanos) {
    Anchor known = anchor;
    return known == null
        ? Instant.now().plusNanos(nanos - System.nanoTime())
        : known.wall().plusNanos(nanos - known.nanos());
  }

  private ClusterSnapshot nextSnapshot() {
    long asked = System.nanoTime();
    ClusterSnapshot snapshot = again().orElseGet(client::snapshot);
    long answered = System.nanoTime();
    last = snapshot;
    if (!snapshot.cluster().getStale()) {
      keepAnchor(snapshot.cluster(), asked, answered);
      cells(snapshot.cluster()).forEach(cell -> lines.cell(gateway, cell));
    }
    return snapshot;
  }

  /** From the node that answered last, while it answers and knows the drill. */
  private Optional<ClusterSnapshot> again() {
    ClusterSnapshot before = last;
    if (before == null) {
      return Optional.empty();
    }
    try {
      Cluster cluster = client.refresh(before);
      return cluster.getStale()
          ? Optional.empty()
          : Optional.of(new ClusterSnapshot(cluster, before.endpoint()));
    } catch (Failure gone) {
      return Optional.empty();
    }
  }

  private void keepAnchor(Cluster cluster, long asked, long answered) {
    long question = answered - asked;
    Anchor before = anchor;
    if (cluster.hasAt() && (before == null || question < before.question())) {
      anchor = new Anchor(Times.instant(cluster.getAt()), asked + question / 2, question);
    }
  }

  private List<Cell> cells(Cluster cluster) {
    return cluster.getGatewaysList().stream()
        .filter(each -> each.getId().equals(gateway))
        .map(Gateway::getCellsList)
        .flatMap(List::stream)
        .toList();
  }

  /** How long the cluster gives the drill. */
  static Duration span(Drill drill) {
    return Duration.between(
        DrillWords.instant(drill.getStartedAt()), DrillWords.instant(drill.getDeadline()));
  }
}
