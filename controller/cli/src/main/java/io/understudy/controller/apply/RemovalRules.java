package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;

import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Directives;
import io.understudy.v1.Engine;
import io.understudy.v1.EngineFolders;
import io.understudy.v1.EngineSnapshot;
import io.understudy.v1.Gateway;
import io.understudy.v1.Phase;
import java.util.List;
import java.util.Optional;

/** When a cluster may be removed, and when its owner's project may start afterwards. No I/O. */
final class RemovalRules {
  /**
   * Begins the request id of the removal's own logout, which is no operator's wish to stop trading.
   */
  static final String REQUEST = "cluster-remove-";

  private RemovalRules() {}

  /** Why nothing may start, by what operators have ordered. */
  static Optional<String> forbidden(Gateway gateway) {
    List<String> inForce =
        gateway.getCellsList().stream()
            .flatMap(cell -> cell.getCompliance().getKnownList().stream())
            .toList();
    long ours = inForce.stream().filter(id -> id.startsWith(REQUEST)).count();
    Directives ordered = gateway.getDirectives();
    if (ordered.getTradingHalted()) {
      return Optional.of("trading on " + gateway.getId() + " is halted");
    }
    if (gateway.getEngineTakenDown()) {
      return Optional.of("the engine of " + gateway.getId() + " was taken down");
    }
    // The ids do not show their kind, so one beside a pause may be a logout.
    if (ordered.getPaused()) {
      return Optional.of(gateway.getId() + " is paused");
    }
    return Optional.of("an operator has left " + gateway.getId() + " logged out")
        .filter(_ -> ordered.getLoggedOut() && (ours == 0 || ours < inForce.size()));
  }

  /** Why the newest state of the engine cannot come to that node. */
  static Optional<String> obstacle(String home, int nodes, Gateway gateway) {
    Engine here = Rules.cell(home, gateway).getEngine();
    if (nodes == 1
        || (gateway.getCellsCount() == nodes
            && !Rules.hasRun(gateway)
            && here.getFolders().getObserved()
            && Rules.stateElsewhere(gateway).isEmpty())) {
      return Optional.empty();
    }
    Optional<Engine> holder = holder(gateway);
    if (holder.isEmpty() || !here.getFolders().getObserved()) {
      return Optional.of(
          "%s, or the node on which the engine ran last, does not report on its state"
              .formatted(home));
    }
    EngineFolders there = holder.get().getFolders();
    if (!there.getEmptied().isEmpty()
        || (there.getRebooted() && !holder.get().getActivity().equals("running"))) {
      return Optional.of("the node on which the engine ran last may have lost a part of its state");
    }
    return Optional.of(here.getFolders().getFailure())
        .filter(failure -> !failure.isEmpty() && !here.getFolders().getHolder());
  }

  /** Whether it is logged out, and no engine is seen to run. */
  static boolean rests(Gateway gateway) {
    return gateway.getDirectives().getLoggedOut()
        && gateway.getCellsList().stream()
            .allMatch(cell ->
                cell.getPhase() == Phase.PHASE_STANDBY
                    && !cell.getEngine().getActivity().matches("starting|running|stopping"));
  }

  static boolean hasState(String home, Gateway gateway) {
    EngineFolders here = Rules.cell(home, gateway).getEngine().getFolders();
    return here.getHolder()
        || (here.getObserved() && !Rules.hasRun(gateway))
        || isLast(here.getLive(), gateway);
  }

  /** That node's copy, if it has all that the engine wrote before its end. */
  static Optional<EngineSnapshot> lastCopy(String home, Gateway gateway) {
    return Optional.of(Rules.cell(home, gateway).getEngine().getFolders().getCopy())
        .filter(copy -> isLast(copy, gateway));
  }

  private static boolean isLast(EngineSnapshot own, Gateway gateway) {
    return own.getLast()
        && holder(gateway)
            .map(engine -> engine.getFolders().getOffer())
            .filter(offer ->
                offer.getLast()
                    && offer.getEpoch() == own.getEpoch()
                    && offer.getSequence() <= own.getSequence())
            .isPresent();
  }

  private static Optional<Engine> holder(Gateway gateway) {
    return gateway.getCellsList().stream()
        .map(Cell::getEngine)
        .filter(engine -> engine.getFolders().getHolder())
        .findFirst();
  }

  /** Changes when a node may log in, or has. */
  static String mark(Cluster status) {
    return status.getGatewaysList().stream()
        .map(each -> each.getEpoch() + " " + each.getDirectives().getLoggedOut())
        .collect(joining(" "));
  }
}
