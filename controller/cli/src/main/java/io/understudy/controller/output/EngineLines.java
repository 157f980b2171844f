package io.understudy.controller.output;

import com.google.protobuf.Timestamp;
import io.understudy.v1.Cell;
import io.understudy.v1.Engine;
import io.understudy.v1.EngineFolders;
import io.understudy.v1.EngineSnapshot;
import io.understudy.v1.Gateway;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a gateway's engine runs, and what each node has of its state. Nothing without one. */
public final class EngineLines {
  private EngineLines() {}

  static List<String> engines(Gateway gateway, Timestamp now, Canvas canvas) {
    return gateway.getCellsList().stream()
        .filter(Cell::hasEngine)
        .map(cell -> cell.getNode() + ": " + engine(cell.getEngine(), now, canvas))
        .toList();
  }

  static List<String> state(Gateway gateway, Timestamp now, Canvas canvas) {
    return gateway.getCellsList().stream()
        .filter(cell -> cell.getEngine().hasFolders())
        .map(cell ->
            cell.getNode()
                + ": "
                + folders(cell.getNode(), cell.getEngine().getFolders(), now, canvas))
        .toList();
  }

  /** What an engine would start with on that node; empty if it declares no state. */
  public static Optional<String> copy(Cell cell, Timestamp now, ZoneId zone) {
    if (!cell.getEngine().hasFolders()) {
      return Optional.empty();
    }
    EngineFolders folders = cell.getEngine().getFolders();
    if (!folders.getObserved()) {
      return Optional.of(
          "It is not known what node %s has of the engine's state.".formatted(cell.getNode()));
    }
    if (folders.getHolder()) {
      return Optional.of(
          "Node %s has the original of the engine's state.".formatted(cell.getNode()));
    }
    return Optional.of(
        newest(folders)
            .map(copy ->
                "The copy of the engine's state on node %s is of %s. It lacks what the engine wrote later."
                    .formatted(cell.getNode(), Times.ago(copy.getBegunAt(), now, zone)))
            .orElse("Node %s has no copy of the engine's state.".formatted(cell.getNode())));
  }

  private static String engine(Engine engine, Timestamp now, Canvas canvas) {
    String why = engine.getSentence().isEmpty() ? "" : ": " + engine.getSentence();
    return switch (engine.getCondition()) {
      case "idle" ->
          "stopped"
              + (engine.getDetail().isEmpty()
                  ? ""
                  : ": " + canvas.paint(Style.BUSY, engine.getDetail()));
      case "running" ->
          engine.getStoppedCount() == 0
              ? running(engine, now, canvas)
              : canvas.paint(Style.BUSY, "stopped by its owner")
                  + ": "
                  + String.join(", ", engine.getStoppedList());
      case "needs_operator" -> canvas.paint(Style.BAD, "needs an operator") + why;
      case "failed" -> canvas.paint(Style.BAD, "failed") + why;
      default -> canvas.paint(Style.BUSY, engine.getCondition()) + why;
    };
  }

  private static String running(Engine engine, Timestamp now, Canvas canvas) {
    int restarts = engine.getRestarts();
    return canvas.paint(Style.GOOD, "running")
        + (engine.hasStartedAt()
            ? " since " + Times.ago(engine.getStartedAt(), now, canvas.zone())
            : "")
        + switch (engine.getHealth()) {
          case "unchecked" -> "";
          case "healthy" -> ", healthy";
          case "unhealthy" -> ", " + canvas.paint(Style.BAD, "unhealthy");
          default -> ", health not known";
        }
        + (restarts == 0 ? "" : ", " + restarts + (restarts == 1 ? " restart" : " restarts"));
  }

  private static String folders(String node, EngineFolders folders, Timestamp now, Canvas canvas) {
    String failure =
        folders.getFailure().isEmpty() ? "" : "; " + canvas.paint(Style.BAD, "copying fails");
    if (!folders.getObserved()) {
      return "not known" + failure;
    }
    if (folders.getHolder()) {
      String paused =
          ", paused for %d.%d %% of the time, at most %d ms at once"
              .formatted(
                  folders.getPausedPerMille() / 10,
                  folders.getPausedPerMille() % 10,
                  folders.getLongestPauseMillis());
      return "the original"
          + (folders.getLongestPauseMillis() == 0 ? "" : paused)
          + failure
          + (folders.getSlowFile().isEmpty() ? "" : "; " + folders.getSlowFile());
    }
    if (folders.getLinkedCount() > 0) {
      return (folders.getInStepList().contains(node) ? "a copy, in step" : "a copy that follows")
          + failure;
    }
    return newest(folders)
            .map(newest -> "a copy of " + Times.ago(newest.getBegunAt(), now, canvas.zone()))
            .orElse("no copy")
        + failure;
  }

  private static Optional<EngineSnapshot> newest(EngineFolders folders) {
    return Stream.of(folders.getLive(), folders.getCopy())
        .filter(EngineSnapshot::hasBegunAt)
        .max(
            Comparator.comparingLong(EngineSnapshot::getEpoch)
                .thenComparingLong(EngineSnapshot::getSequence));
  }
}
