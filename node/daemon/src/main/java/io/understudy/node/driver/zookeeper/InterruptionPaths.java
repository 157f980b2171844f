package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.InterruptionStore;
import io.understudy.node.wire.InterruptionMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gateway's interruptions in two paths. The small one has the record's times and its newest
 * entry, and changes with each write. The large one is read and written only when it changes.
 */
final class InterruptionPaths implements InterruptionStore {
  private static final Logger LOG = LoggerFactory.getLogger(InterruptionPaths.class);
  private static final String PURPOSE = "keep the interruptions";

  private final String newestPath;
  private final String earlierPath;
  private final ChoiceRecord.Link link;
  private final Duration callTimeout;
  private Optional<StoredValue> earlier = Optional.empty();

  /** Empty if they are damaged. The record then begins again, or it would show too few. */
  private Optional<ImmutableList<Interruption>> earlierEntries = Optional.of(ImmutableList.of());

  InterruptionPaths(String path, ChoiceRecord.Link link, Duration callTimeout) {
    this.newestPath = path;
    this.earlierPath = path + "-earlier";
    this.link = link;
    this.callTimeout = callTimeout;
  }

  /** No decision depends on these paths, so their changes are no reason to read the others. */
  static boolean isOne(String path) {
    return path.matches(".*/gateways/[^/]+/interruptions(-earlier)?");
  }

  @Override
  public InterruptionRecord update(UnaryOperator<InterruptionRecord> change)
      throws DriverException {
    Deadline deadline = Deadline.in(callTimeout);
    CoordinationSession session = link.session();
    Optional<StoredValue> newest = read(session, deadline);
    InterruptionRecord before =
        decoded(newest)
            .flatMap(head -> earlierEntries.map(entries -> whole(head, entries)))
            .orElse(InterruptionRecord.EMPTY);
    InterruptionRecord after = change.apply(before);
    if (after.equals(before)) {
      return before;
    }
    ImmutableList<Interruption> all = after.interruptions();
    int last = Math.max(0, all.size() - 1);
    List<Op> writes = new ArrayList<>();
    writes.add(
        write(
            session,
            newestPath,
            newest,
            new InterruptionRecord(after.from(), after.to(), all.subList(last, all.size()))));
    if (!earlierEntries.equals(Optional.of(all.subList(0, last)))) {
      writes.add(
          write(
              session,
              earlierPath,
              earlier,
              new InterruptionRecord(Instant.EPOCH, Instant.EPOCH, all.subList(0, last))));
    }
    session.awaitOrFail(session.transaction(writes), deadline, PURPOSE);
    return after;
  }

  /** Returns the small path's value, and brings {@link #earlier} to the same state. */
  private Optional<StoredValue> read(CoordinationSession session, Deadline deadline)
      throws DriverException {
    Optional<StoredValue> newest =
        session.awaitOrFail(session.value(newestPath), deadline, PURPOSE);
    Optional<Stat> stat = session.awaitOrFail(session.stat(earlierPath), deadline, PURPOSE);
    if (stat.equals(earlier.map(StoredValue::stat))) {
      return newest;
    }
    Reading both =
        session.awaitOrFail(
            session.read(List.of(), List.of(newestPath, earlierPath)), deadline, PURPOSE);
    earlier = Optional.ofNullable(both.values().get(earlierPath));
    earlierEntries = decoded(earlier).map(InterruptionRecord::interruptions);
    return Optional.ofNullable(both.values().get(newestPath));
  }

  private static InterruptionRecord whole(InterruptionRecord head, List<Interruption> entries) {
    ImmutableList<Interruption> all =
        ImmutableList.<Interruption>builder().addAll(entries).addAll(head.interruptions()).build();
    return head.isEmpty() ? head : new InterruptionRecord(head.from(), head.to(), all);
  }

  private static Optional<InterruptionRecord> decoded(Optional<StoredValue> value) {
    try {
      return Optional.of(
          value.isEmpty()
              ? InterruptionRecord.EMPTY
              : value.get().decode(InterruptionMessages::decode));
    } catch (DriverException e) {
      LOG.warn("Ignored a damaged record reason=\"{}\"", e.getMessage());
      return Optional.empty();
    }
  }

  private static Op write(
      CoordinationSession session, String path, Optional<StoredValue> was, InterruptionRecord to) {
    byte[] bytes = InterruptionMessages.encode(to);
    return was.isPresent()
        ? Op.setData(path, bytes, was.get().version())
        : session.createInTransaction(path, bytes, CreateMode.PERSISTENT);
  }
}
