package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.ZooKeeperEnsemble;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.util.Optional;

/**
 * The ZooKeeper servers that a scenario takes away, one after the other, and which of them led the
 * ensemble at that time: the loss of that one costs an election, too.
 */
final class LostServers {
  private static final ImmutableList<String> HOSTS =
      ImmutableList.of(LabNetwork.PRIMARY, LabNetwork.STANDBY, LabNetwork.WITNESS);

  /** Each poll is a TLS handshake with every server. */
  private static final Duration POLL_PAUSE = Duration.ofMillis(300);

  private final ZooKeeperEnsemble ensemble;
  private Optional<String> leader = Optional.empty();
  private int lost;
  private int leading;

  LostServers(ZooKeeperEnsemble ensemble) {
    this.ensemble = ensemble;
  }

  /** Waits until all of them belong to the quorum, and remembers who leads it. */
  void awaitAll() {
    if (!Waiting.until(Waiting.PATIENCE, POLL_PAUSE, ensemble::isWhole)) {
      throw new LabException(
          "Within %d s the ZooKeeper servers did not form one quorum: %s are away"
              .formatted(
                  Waiting.PATIENCE.toSeconds(),
                  HOSTS.stream().filter(host -> !ensemble.serves(host)).toList()));
    }
    leader = ensemble.leader();
  }

  /** The server on that host is away from now on; it counts if all were there before. */
  void lose(String host) {
    if (leader.isPresent()) {
      lost++;
      leading += leader.filter(host::equals).isPresent() ? 1 : 0;
      leader = Optional.empty();
    }
  }

  /** Half a sentence; empty where none counted. */
  Optional<String> summary() {
    return lost == 0
        ? Optional.empty()
        : Optional.of(
            "%d ZooKeeper servers were lost in a row, %d of them while they led the ensemble"
                .formatted(lost, leading));
  }
}
