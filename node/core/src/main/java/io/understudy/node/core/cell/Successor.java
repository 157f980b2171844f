package io.understudy.node.core.cell;

import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.peers.PeerWatch;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import java.util.Optional;

/**
 * AnsweredHandover: what a node that is to take over says when it is probed. Its record is not
 * enough, because that outlives it by a session timeout.
 */
public record Successor(CellFacts cell, NodeId node) {
  private Optional<PeerWatch> watch() {
    return Optional.ofNullable(cell.peers().get(node)).map(WatchedPeer::watch);
  }

  /** Whether it has answered the last probe. */
  public boolean answers() {
    return watch().filter(PeerWatch::answering).isPresent();
  }

  /** Whether it has answered a probe that was sent at that time or later. */
  public boolean answeredSince(MonotonicTime time) {
    return watch().flatMap(PeerWatch::answeredAt).filter(at -> !at.isBefore(time)).isPresent();
  }

  /** Why it is not ready, by its last answer. */
  public Optional<Reason> obstacle() {
    return watch()
        .flatMap(PeerWatch::answer)
        .map(answer -> answer.report().obstacles().get(cell.gateway()));
  }

  /** Whether several probes in a row were lost. */
  public boolean silent() {
    return !answers() && watch().filter(PeerWatch::lost).isPresent();
  }

  /** Whether it answers, and names no other obstacle than its record does. */
  public boolean confirms() {
    Optional<String> recorded =
        cell.cellAt(node).filter(there -> !there.ready()).map(CellRecord::reason).map(Reason::code);
    return answers() && (obstacle().isEmpty() || obstacle().map(Reason::code).equals(recorded));
  }

  /**
   * Whether a leader in trouble may hand over to it. Liveness: a record that outlasts a long
   * silence shows that only the line between the two is cut, which is enough for a leader that
   * passes no orders.
   */
  public boolean mayRelieve(CellPass leader) {
    boolean trades =
        cell.status().usable()
            && !leader.accountPoll().silent()
            && (leader.gateOpen() || cell.directives().tradingHalted());
    return confirms()
        || (silent()
            && !trades
            && cell.elapsed(
                watch().orElseThrow().since(), cell.node.lease().sessionTimeout().multipliedBy(2)));
  }
}
