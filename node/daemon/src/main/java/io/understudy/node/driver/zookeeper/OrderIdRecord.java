package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.InvalidProtocolBufferException;
import io.understudy.node.core.account.OrderIdMarks;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.OrderIdStore;
import io.understudy.v1.StoredOrderIds;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reserved order ids of a gateway in ZooKeeper. A write merges with the version that it
 * replaces, so any node may write at any time, also a deposed leader.
 */
final class OrderIdRecord implements OrderIdStore {
  private static final Logger LOG = LoggerFactory.getLogger(OrderIdRecord.class);
  private static final String PURPOSE = "reserve order ids";

  private final String path;
  private final ChoiceRecord.Link link;
  private final Duration callTimeout;

  OrderIdRecord(String path, ChoiceRecord.Link link, Duration callTimeout) {
    this.path = path;
    this.link = link;
    this.callTimeout = callTimeout;
  }

  @Override
  public OrderIdMarks raise(OrderIdMarks marks) throws DriverException {
    Deadline deadline = Deadline.in(callTimeout);
    CoordinationSession session = link.session();
    // The node's claim went through this session, so no sync is needed to see what came before.
    Optional<StoredValue> value = session.awaitOrFail(session.value(path), deadline, PURPOSE);
    OrderIdMarks before =
        value.isEmpty() ? OrderIdMarks.NONE : value.get().decode(bytes -> parsed(path, bytes));
    if (before.covers(marks)) {
      return before;
    }
    OrderIdMarks after = before.merged(marks);
    byte[] bytes =
        StoredOrderIds.newBuilder()
            .putAllClients(after.clients())
            .setOthers(after.others())
            .build()
            .toByteArray();
    Op write =
        value.isPresent()
            ? Op.setData(path, bytes, value.get().version())
            : session.createInTransaction(path, bytes, CreateMode.PERSISTENT);
    session.awaitOrFail(session.transaction(ImmutableList.of(write)), deadline, PURPOSE);
    return after;
  }

  static OrderIdMarks parsed(String path, byte[] bytes) {
    try {
      StoredOrderIds stored = StoredOrderIds.parseFrom(bytes);
      return OrderIdMarks.atLeast(stored.getClientsMap(), stored.getOthers());
    } catch (InvalidProtocolBufferException _) {
      LOG.warn("Ignored a damaged record, so order ids may be reused path={}", path);
      return OrderIdMarks.NONE;
    }
  }
}
