package io.understudy.node.loop;

import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/** Which of a gateway's cells to judge the gateway by. Pure. */
public final class LeadingCell {
  private LeadingCell() {}

  /**
   * The node of the cell that acts under the highest epoch, else of one that fences itself, else
   * the elected node if it has a cell.
   */
  public static Optional<NodeId> among(
      NavigableMap<NodeId, CellRecord> cells, Optional<NodeId> elected) {
    return cells.entrySet().stream()
        .filter(entry -> entry.getValue().phase().entitled())
        .max(Comparator.comparing(entry -> entry.getValue().epoch()))
        .or(() ->
            cells.entrySet().stream()
                .filter(entry -> entry.getValue().phase() == Phase.SELF_FENCING)
                .findFirst())
        .map(Map.Entry::getKey)
        .or(() -> elected.filter(cells::containsKey));
  }
}
