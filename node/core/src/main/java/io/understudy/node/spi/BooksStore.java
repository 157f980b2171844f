package io.understudy.node.spi;

import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.BooksVersion;
import io.understudy.node.core.positions.Learned;
import java.time.Instant;
import java.util.Optional;

/** Where the cluster keeps the leader's expected positions for the next leader. Any thread. */
public interface BooksStore {
  /** Empty if there is none, or if it is damaged. Cheap while it has not changed. */
  Optional<Copy> read() throws DriverException;

  /** Replaces the copy; fails unless the epoch is the highest. */
  Written write(Copy copy, Epoch epoch) throws DriverException;

  /**
   * The books of one node.
   *
   * @param from the node whose source they come from
   * @param sentAt when the copy was made, by the same clock as the version's times
   * @param books empty if they are too large. The copy then only replaces an older one
   */
  record Copy(
      NodeId from,
      Instant sentAt,
      BooksVersion version,
      Optional<PositionSource.Expected> books,
      Learned learned) {}

  /**
   * What a write has stored.
   *
   * @param whole whether the rows were among it
   */
  record Written(int bytes, boolean whole) {}
}
