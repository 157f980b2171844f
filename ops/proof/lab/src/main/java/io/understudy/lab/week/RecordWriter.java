package io.understudy.lab.week;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import io.understudy.lab.cluster.CoordinationProgram;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.Waiting;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.data.Stat;

/** A program that writes to ZooKeeper beside the nodes of a long run. */
final class RecordWriter {
  private static final String ORDERS =
      "/understudy/%s/gateways/%s/relayed-orders".formatted(LabCluster.NAME, LabCluster.GATEWAY);

  /** As many as a node keeps. Each takes eight bytes, as they about do with brackets. */
  private static final int NUMBERS = 7_000;

  private static final long FIRST_NUMBER = 1L << 50;
  private static final int NUMBERS_TAG = 1 << 3;
  private static final int FULL_BYTES_MIN = 30_000;

  /** Their garbage fills a server's heap. The run itself places too few such orders for that. */
  private static final int EARLIER_ORDERS = 1_500;

  /** A server keeps so many writes in its heap. */
  private static final int WRITES_KEPT = 500;

  private static final int BATCHES = 10;
  private static final String DISPLACED = "Displaced the kept writes";

  private enum Task {
    FILL,
    CHECK,
    DISPLACE
  }

  private RecordWriter() {}

  /** Fills the record that each REST order without a cOID rewrites, as weeks of trading do. */
  static void fillOrders(LabCluster cluster) {
    finish(start(cluster, "relayed-orders", Task.FILL));
  }

  /** Fails unless the nodes have rewritten that record at its full size. */
  static void expectOrdersRewritten(LabCluster cluster) {
    finish(start(cluster, "relayed-orders", Task.CHECK));
  }

  /** Takes a sample while the writes that the servers keep are empty, and so hide no leak. */
  static void withEmptyWrites(LabCluster cluster, Trading trading, int round, Runnable sample) {
    LabProcess writer = start(cluster, "empty-writes-" + round, Task.DISPLACE);
    trading.await(
        "empty writes", Waiting.PATIENCE, () -> writer.said(DISPLACED) || !writer.isAlive());
    sample.run();
    if (!writer.isAlive()) {
      throw new LabException(writer.name() + " has ended" + writer.last());
    }
    writer.kill();
  }

  private static LabProcess start(LabCluster cluster, String name, Task task) {
    return CoordinationProgram.start(
        cluster, cluster.nodes().getFirst(), name, RecordWriter.class, task.name());
  }

  private static void finish(LabProcess writer) {
    if (writer.awaitExit(Waiting.PATIENCE) != 0) {
      throw new LabException(writer.name() + " failed" + writer.last());
    }
  }

  /** Arguments: how to connect, and the task. */
  public static void main(String[] arguments) throws Exception {
    try (CuratorFramework client = CoordinationProgram.connect(arguments[0])) {
      switch (Task.valueOf(arguments[1])) {
        case FILL -> fill(client);
        case CHECK -> check(client.checkExists().forPath(ORDERS));
        case DISPLACE -> displace(client);
      }
    }
  }

  /** The earlier writes go to the root, so that the record's version counts those of the nodes. */
  private static void fill(CuratorFramework client) throws Exception {
    byte[] record = fullRecord();
    for (int order = 0; order < EARLIER_ORDERS; order++) {
      client.transaction().forOperations(client.transactionOp().setData().forPath("/", record));
    }
    client.create().forPath(ORDERS, record);
  }

  /** A {@code StoredRelayedOrders} in protobuf's encoding. */
  private static byte[] fullRecord() {
    ByteArrayDataOutput record = ByteStreams.newDataOutput();
    for (int i = 0; i < NUMBERS; i++) {
      record.write(NUMBERS_TAG);
      for (long rest = FIRST_NUMBER + i; rest > 0; rest >>= 7) {
        record.write((int) (rest & 0x7f) | (rest > 0x7f ? 0x80 : 0));
      }
    }
    return record.toByteArray();
  }

  private static void check(Stat record) {
    String found =
        "The nodes wrote %s %d times, last with %d bytes"
            .formatted(ORDERS, record.getVersion(), record.getDataLength());
    System.out.println(found);
    if (record.getVersion() < LongRun.ROUNDS || record.getDataLength() < FULL_BYTES_MIN) {
      throw new LabException(found + " (expected: a full record, once in each round at least)");
    }
  }

  /** It goes on, because the nodes do. Their writes must stay a small part of the last ones. */
  private static void displace(CuratorFramework client) throws Exception {
    long begun = System.nanoTime();
    for (int batch = 0; System.nanoTime() - begun < Waiting.PATIENCE.toNanos(); batch++) {
      for (int write = 0; write < WRITES_KEPT / BATCHES; write++) {
        client.setData().inBackground().forPath("/", new byte[0]);
      }
      client.setData().forPath("/", new byte[0]);
      if (batch == BATCHES) {
        System.out.println(DISPLACED);
      }
    }
  }
}
