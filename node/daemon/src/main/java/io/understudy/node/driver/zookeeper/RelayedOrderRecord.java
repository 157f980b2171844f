package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.protobuf.InvalidProtocolBufferException;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.RelayedOrderStore;
import io.understudy.v1.StoredRelayedOrders;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A write merges with the version that it replaces, so a deposed leader may still write. */
record RelayedOrderRecord(String path, ChoiceRecord.Link link, Duration callTimeout)
    implements RelayedOrderStore {
  private static final Logger LOG = LoggerFactory.getLogger(RelayedOrderRecord.class);
  private static final String PURPOSE = "keep the numbers of orders";

  @Override
  public ImmutableSet<Long> add(ImmutableSet<Long> numbers) throws DriverException {
    Deadline deadline = Deadline.in(callTimeout);
    CoordinationSession session = link.session();
    Optional<StoredValue> value = session.awaitOrFail(session.value(path), deadline, PURPOSE);
    ImmutableSet<Long> before =
        value.isEmpty() ? ImmutableSet.of() : value.get().decode(this::parsed);
    ImmutableSet<Long> after = RelayedOrderStore.joined(before, numbers);
    if (!before.containsAll(numbers)) {
      byte[] bytes = StoredRelayedOrders.newBuilder().addAllNumbers(after).build().toByteArray();
      Op write =
          value.isPresent()
              ? Op.setData(path, bytes, value.get().version())
              : session.createInTransaction(path, bytes, CreateMode.PERSISTENT);
      session.awaitOrFail(session.transaction(ImmutableList.of(write)), deadline, PURPOSE);
    }
    return after;
  }

  private ImmutableSet<Long> parsed(byte[] bytes) {
    try {
      return ImmutableSet.copyOf(StoredRelayedOrders.parseFrom(bytes).getNumbersList());
    } catch (InvalidProtocolBufferException _) {
      LOG.warn("Ignored a damaged record path={}", path);
      return ImmutableSet.of();
    }
  }
}
