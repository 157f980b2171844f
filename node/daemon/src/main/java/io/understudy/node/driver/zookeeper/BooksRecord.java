package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.spi.BooksStore;
import io.understudy.node.spi.DriverException;
import io.understudy.node.wire.StoredRecords;
import io.understudy.v1.StoredBooks;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's expected positions in ZooKeeper. They are not part of a node's regular reading. */
final class BooksRecord implements BooksStore {
  private static final Logger LOG = LoggerFactory.getLogger(BooksRecord.class);
  private static final String READ = "read the carried positions";
  private static final String WRITE = "carry the expected positions";
  private static final int ANY_VERSION = -1;

  /** The record as the transaction with this id left it. */
  private record Cached(long change, Optional<Copy> copy) {}

  private final GatewayId gateway;
  private final ClusterPaths paths;
  private final ChoiceRecord.Link link;
  private final Duration callTimeout;
  private volatile Cached cached = new Cached(-1, Optional.empty());

  BooksRecord(GatewayId gateway, ClusterPaths paths, ChoiceRecord.Link link, Duration callTimeout) {
    this.gateway = gateway;
    this.paths = paths;
    this.link = link;
    this.callTimeout = callTimeout;
  }

  @Override
  public Optional<Copy> read() throws DriverException {
    Deadline deadline = Deadline.in(callTimeout);
    CoordinationSession session = link.session();
    String path = paths.books(gateway);
    Optional<Stat> stat = session.awaitOrFail(session.stat(path), deadline, READ);
    if (stat.isEmpty()) {
      return Optional.empty();
    }
    Cached known = cached;
    if (known.change() != stat.get().getMzxid()) {
      Optional<StoredValue> value = session.awaitOrFail(session.value(path), deadline, READ);
      Optional<Copy> copy =
          value.isEmpty() ? Optional.empty() : value.get().decode(BooksMessages::copy);
      if (copy.isEmpty()) {
        LOG.warn("Ignored a damaged record gateway={} path={}", gateway, path);
      }
      known = new Cached(stat.get().getMzxid(), copy);
      cached = known;
    }
    return known.copy();
  }

  @Override
  public Written write(Copy copy, Epoch epoch) throws DriverException {
    Deadline deadline = Deadline.in(callTimeout);
    CoordinationSession session = link.session();
    String claimPath = paths.record(gateway, RecordName.CLAIM);
    Optional<StoredValue> claim = session.awaitOrFail(session.value(claimPath), deadline, WRITE);
    if (claim.isEmpty()
        || claim
            .get()
            .decode(StoredRecords::decodeClaim)
            .filter(c -> c.epoch().equals(epoch))
            .isEmpty()) {
      throw DriverException.transientError("this node no longer leads");
    }
    StoredBooks message = BooksMessages.message(copy);
    byte[] bytes = message.toByteArray();
    String path = paths.books(gateway);
    Op write =
        session.awaitOrFail(session.stat(path), deadline, WRITE).isPresent()
            ? Op.setData(path, bytes, ANY_VERSION)
            : session.createInTransaction(path, bytes, CreateMode.PERSISTENT);
    Op stillLeads = Op.check(claimPath, claim.get().version());
    session.awaitOrFail(session.transaction(ImmutableList.of(stillLeads, write)), deadline, WRITE);
    return new Written(bytes.length, message.hasRows());
  }
}
