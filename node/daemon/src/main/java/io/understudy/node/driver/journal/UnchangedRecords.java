package io.understudy.node.driver.journal;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Removes unchanged records from a pass's reads of coordination, and restores them. A gateway's
 * records hold its last commands and logins: written with each of some hundred reads a minute, they
 * would take up nearly the whole journal.
 */
final class UnchangedRecords {
  private UnchangedRecords() {}

  /** The same pass without the records of gateways that did not change in any of its reads. */
  static JournalLine.Pass leaveOut(JournalLine.Pass pass, Observations known) {
    ImmutableMap<GatewayId, GatewayRecords> before = records(known);
    ImmutableList<CoordinationSnapshot> reads =
        pass.observations().stream()
            .flatMap(observation -> snapshot(observation).stream())
            .collect(ImmutableList.toImmutableList());
    if (reads.isEmpty()) {
      return pass;
    }
    ImmutableList<GatewayId> unchanged =
        before.entrySet().stream()
            .filter(entry ->
                reads.stream()
                    .allMatch(read -> entry.getValue().equals(read.gateways().get(entry.getKey()))))
            .map(Map.Entry::getKey)
            .collect(ImmutableList.toImmutableList());
    return with(
        pass,
        unchanged,
        found -> ImmutableMap.copyOf(Maps.filterKeys(found, id -> !unchanged.contains(id))));
  }

  /** The pass as it was before {@link #leaveOut}. */
  static JournalLine.Pass putBack(JournalLine.Pass pass, Observations known) {
    if (pass.unchanged().isEmpty()) {
      return pass;
    }
    ImmutableMap<GatewayId, GatewayRecords> before = records(known);
    // In the order of the reads of coordination.
    return with(
        pass,
        ImmutableList.of(),
        found ->
            ImmutableMap.copyOf(
                ImmutableSortedMap.<GatewayId, GatewayRecords>naturalOrder()
                    .putAll(found)
                    .putAll(Maps.filterKeys(before, pass.unchanged()::contains))
                    .buildOrThrow()));
  }

  private static ImmutableMap<GatewayId, GatewayRecords> records(Observations known) {
    return known.snapshot().map(CoordinationSnapshot::gateways).orElse(ImmutableMap.of());
  }

  private static Optional<CoordinationSnapshot> snapshot(Observation observation) {
    return observation instanceof Observation.CoordinationRead read
        ? read.snapshot()
        : Optional.empty();
  }

  private static JournalLine.Pass with(
      JournalLine.Pass pass,
      ImmutableList<GatewayId> unchanged,
      UnaryOperator<ImmutableMap<GatewayId, GatewayRecords>> change) {
    return new JournalLine.Pass(
        pass.now(),
        pass.observations().stream()
            .map(observation -> with(observation, change))
            .collect(ImmutableList.toImmutableList()),
        unchanged,
        pass.effects(),
        pass.transitions());
  }

  private static Observation with(
      Observation observation, UnaryOperator<ImmutableMap<GatewayId, GatewayRecords>> change) {
    return observation instanceof Observation.CoordinationRead read
        ? new Observation.CoordinationRead(
            read.effect(),
            read.startedAt(),
            read.snapshot()
                .map(found ->
                    new CoordinationSnapshot(found.nodes(), change.apply(found.gateways()))))
        : observation;
  }
}
