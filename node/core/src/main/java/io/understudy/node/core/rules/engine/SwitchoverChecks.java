package io.understudy.node.core.rules.engine;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.drill.PreflightCheck;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.EngineView;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.ProjectComparison;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The harm that a planned switchover would do to the owner's project. Only commands ask, so no
 * handover that a node begins by itself waits for this.
 */
public final class SwitchoverChecks {
  public static final String PROJECT_DIFFERS = "PROJECT_DIFFERS";
  private static final String UNANSWERED_PLACE = "UNANSWERED_PLACE";

  private SwitchoverChecks() {}

  /** The checks that fail; none if this leader cannot trade. */
  public static ImmutableList<PreflightCheck> failed(CellPass cell, NodeId target) {
    if (!canTrade(cell)) {
      return ImmutableList.of();
    }
    return Streams.concat(olderVersion(cell, target), unansweredPlace(cell).stream())
        .collect(ImmutableList.toImmutableList());
  }

  /** A halt is no reason to hurry, because the leader trades again at its end. */
  private static boolean canTrade(CellPass cell) {
    return cell.phase() == Phase.SERVING
        && (cell.gateOpen() || cell.directives().tradingHalted())
        && !cell.refusesOrders()
        && cell.cellAt(cell.node.self())
            .filter(own ->
                own.admitsNobody() || EngineView.of(own).flatMap(EngineView::trouble).isPresent())
            .isEmpty();
  }

  /** This node's project with that of each other one. */
  public static Stream<ProjectComparison> comparisons(CellPass cell) {
    return cell.seen.snapshot().stream()
        .map(CoordinationSnapshot::nodes)
        .flatMap(nodes ->
            Stream.ofNullable(nodes.get(cell.node.self()))
                .flatMap(self -> ProjectComparison.of(cell.gateway(), self, nodes.values())));
  }

  private static Stream<PreflightCheck> olderVersion(CellPass cell, NodeId target) {
    return comparisons(cell)
        .filter(each -> each.other().equals(target) && each.otherIsBehind())
        .map(each -> failure(PROJECT_DIFFERS, each.sentence()));
  }

  /** Empty if each new place of this node's has an answer. */
  public static Optional<PreflightCheck> unansweredPlace(CellPass cell) {
    return cell.cellAt(cell.node.self())
        .flatMap(EngineView::of)
        .map(view -> view.engine().status().newPlaces())
        .filter(places -> !places.isEmpty())
        .map(places -> failure(UNANSWERED_PLACE, EngineView.leftBehind(places)));
  }

  private static PreflightCheck failure(String code, String sentence) {
    return new PreflightCheck(code, /* passed= */ false, sentence, /* mayOverrule= */ true);
  }
}
