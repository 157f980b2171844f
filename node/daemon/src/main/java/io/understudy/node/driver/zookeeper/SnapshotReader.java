package io.understudy.node.driver.zookeeper;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.leadership.ElectionView;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GatewayRecords.Versioned;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.spi.DriverException;
import io.understudy.node.wire.MalformedMessageException;
import io.understudy.node.wire.StoredRecords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all records in one round trip: a sync, and behind it one request for all lists, all single
 * records, and the entries that the lists had last time. New entries take a second round trip; one
 * that disappears in between counts as deleted. A missing permanent record is an error, since it
 * must never be mistaken for one that names no node.
 */
final class SnapshotReader {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReader.class);
  private static final String READ = "read the cluster's records";

  private final ClusterPaths paths;
  private final Elections elections;

  /** So that it is logged once and not with every reading. */
  private final Set<GatewayId> unreadableMarks = ConcurrentHashMap.newKeySet();

  private final ImmutableList<String> lists;
  private final ImmutableMap<GatewayId, ImmutableMap<RecordName, String>> recordPaths;

  /** The paths of the lists' entries in the last reading. They only save a round trip. */
  private volatile ImmutableList<String> expectedEntries = ImmutableList.of();

  /** Records that were read again unchanged are not decoded again. */
  private final Map<GatewayId, Decoded> decoded = new ConcurrentHashMap<>();

  private record Decoded(Map<RecordName, StoredValue> values, GatewayRecords records) {}

  SnapshotReader(ClusterPaths paths, ImmutableList<GatewayId> gateways, Elections elections) {
    this.paths = paths;
    this.elections = elections;
    lists =
        Stream.concat(Stream.of(paths.nodes()), gateways.stream().map(paths::election))
            .collect(toImmutableList());
    recordPaths =
        Maps.toMap(
            gateways,
            gateway ->
                Maps.toMap(
                    Arrays.asList(RecordName.values()), name -> paths.record(gateway, name)));
  }

  CoordinationSnapshot read(CoordinationSession session, Deadline deadline)
      throws DriverException, MissingRecordException {
    List<String> wanted = new ArrayList<>(expectedEntries);
    recordPaths.values().forEach(records -> wanted.addAll(records.values()));
    // The server answers the calls of a session in order, so the request need not wait for the
    // sync.
    CompletableFuture<String> synced = session.sync(paths.root());
    CompletableFuture<Reading> answer = session.read(lists, wanted);
    session.awaitOrFail(synced, deadline, READ);
    Reading reading =
        withNewEntries(session, session.awaitOrFail(answer, deadline, READ), deadline);

    ImmutableSortedMap.Builder<GatewayId, GatewayRecords> records =
        ImmutableSortedMap.naturalOrder();
    for (Map.Entry<GatewayId, ImmutableMap<RecordName, String>> each : recordPaths.entrySet()) {
      GatewayId gateway = each.getKey();
      ElectionView election =
          elections.view(gateway, session, entries(reading, paths.election(gateway)));
      records.put(gateway, records(gateway, election, permanent(reading, each.getValue())));
    }
    return new CoordinationSnapshot(nodes(entries(reading, paths.nodes())), records.buildOrThrow());
  }

  private Reading withNewEntries(CoordinationSession session, Reading first, Deadline deadline)
      throws DriverException {
    ImmutableList<String> entries =
        first.children().entrySet().stream()
            .flatMap(list -> list.getValue().stream().map(name -> list.getKey() + "/" + name))
            .collect(toImmutableList());
    expectedEntries = entries;
    List<String> unread =
        entries.stream().filter(path -> !first.values().containsKey(path)).toList();
    if (unread.isEmpty()) {
      return first;
    }
    Reading second = session.awaitOrFail(session.read(List.of(), unread), deadline, READ);
    return new Reading(
        first.children(),
        ImmutableMap.<String, StoredValue>builder()
            .putAll(first.values())
            .putAll(second.values())
            .buildOrThrow());
  }

  private static ImmutableList<StoredValue> entries(Reading reading, String list)
      throws MissingRecordException {
    List<String> names = reading.children().get(list);
    if (names == null) {
      throw new MissingRecordException(list);
    }
    return names.stream()
        .map(name -> reading.values().get(list + "/" + name))
        .filter(Objects::nonNull)
        .collect(toImmutableList());
  }

  private static Map<RecordName, StoredValue> permanent(
      Reading reading, Map<RecordName, String> paths) throws MissingRecordException {
    Map<RecordName, StoredValue> values = new EnumMap<>(RecordName.class);
    for (Map.Entry<RecordName, String> path : paths.entrySet()) {
      StoredValue value = reading.values().get(path.getValue());
      if (value == null) {
        throw new MissingRecordException(path.getValue());
      }
      values.put(path.getKey(), value);
    }
    return values;
  }

  private static ImmutableMap<NodeId, NodeRecord> nodes(ImmutableList<StoredValue> values)
      throws DriverException {
    ImmutableSortedMap.Builder<NodeId, NodeRecord> nodes = ImmutableSortedMap.naturalOrder();
    for (StoredValue value : values) {
      NodeRecord node = value.decode(bytes -> nodeNamed(value.name(), bytes));
      nodes.put(node.node(), node);
    }
    return nodes.buildOrThrow();
  }

  private static NodeRecord nodeNamed(String name, byte[] bytes) throws MalformedMessageException {
    NodeRecord node = StoredRecords.decodeNode(bytes);
    if (!node.node().value().equals(name)) {
      throw new IllegalArgumentException("it is the record of node '" + node.node() + "'");
    }
    return node;
  }

  private GatewayRecords records(
      GatewayId gateway, ElectionView election, Map<RecordName, StoredValue> values)
      throws DriverException {
    Decoded before = decoded.get(gateway);
    if (before != null
        && before.values().equals(values)
        && before.records().election().equals(election)) {
      return before.records();
    }
    GatewayRecords records =
        new GatewayRecords(
            election,
            decode(values, RecordName.CLAIM, StoredRecords::decodeClaim),
            decode(values, RecordName.CUSTODY, StoredRecords::decodeCustody),
            decode(values, RecordName.LEDGER, StoredRecords::decodeLedger),
            decode(values, RecordName.DIRECTIVES, StoredRecords::decodeDirectives),
            marks(gateway, values),
            decode(values, RecordName.DRILL, StoredRecords::decodeDrill),
            decode(values, RecordName.ENGINE, StoredRecords::decodeEngine));
    decoded.put(gateway, new Decoded(values, records));
    return records;
  }

  private static <T> Versioned<T> decode(
      Map<RecordName, StoredValue> values, RecordName name, StoredValue.Decoder<T> decoder)
      throws DriverException {
    StoredValue value = Objects.requireNonNull(values.get(name));
    return new Versioned<>(value.decode(decoder), value.version());
  }

  private Versioned<HighWaterMarks> marks(GatewayId gateway, Map<RecordName, StoredValue> values)
      throws DriverException {
    Versioned<HighWaterMarks> marks = decode(values, RecordName.MARKS, StoredRecords::decodeMarks);
    if (marks.value().readable()) {
      unreadableMarks.remove(gateway);
    } else if (unreadableMarks.add(gateway)) {
      LOG.warn(
          "Left the unreadable high-water marks unchanged gateway={} path={}; delete"
              + " them to start again",
          gateway,
          paths.record(gateway, RecordName.MARKS));
    }
    return marks;
  }

  /** A permanent path does not exist. */
  static final class MissingRecordException extends Exception {
    private static final long serialVersionUID = 1L;

    MissingRecordException(String path) {
      super(path);
    }
  }
}
