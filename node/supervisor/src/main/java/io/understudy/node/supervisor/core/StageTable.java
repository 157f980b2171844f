package io.understudy.node.supervisor.core;

import static io.understudy.node.supervisor.core.Stage.CLEARING;
import static io.understudy.node.supervisor.core.Stage.FAILED;
import static io.understudy.node.supervisor.core.Stage.FINISHING;
import static io.understudy.node.supervisor.core.Stage.IDLE;
import static io.understudy.node.supervisor.core.Stage.ORPHANED;
import static io.understudy.node.supervisor.core.Stage.RUNNING;
import static io.understudy.node.supervisor.core.Stage.STARTING;
import static io.understudy.node.supervisor.core.Stage.STOPPING;

import io.understudy.node.supervisor.model.Copies;
import java.util.List;
import java.util.Optional;

/**
 * All transitions, for an engine and for a gateway. A trigger does nothing in a stage that it has
 * no row for. One that leads to a stop under way can only bring its deadline forward.
 */
public final class StageTable {
  public enum Trigger {
    START,
    NOT_RECORDED,
    STARTED,
    START_FAILED,
    FINISH_JOBS,
    /** A request, or a gateway that runs although the node has not started it. */
    STOP,
    /** The connection that has started the run has ended. */
    DAEMON_GONE,
    HOLD_EXPIRED,
    /** The supervisor that has recorded the run has ended, or another has removed its record. */
    RELEASED,
    END_SEEN,
    /** No end was seen in time. A run's own stop never gives up. */
    GAVE_UP
  }

  public record Row(Trigger trigger, List<Stage> from, Stage to) {}

  private static final List<Stage> OWN_RUN =
      List.of(STARTING, RUNNING, FAILED, FINISHING, STOPPING);
  private static final List<Stage> ANY_RUN = Copies.with(OWN_RUN, List.of(ORPHANED));

  public static final List<Row> ROWS =
      List.of(
          new Row(Trigger.START, List.of(IDLE), STARTING),
          new Row(Trigger.NOT_RECORDED, List.of(STARTING), IDLE),
          new Row(Trigger.STARTED, List.of(STARTING), RUNNING),
          new Row(Trigger.START_FAILED, List.of(STARTING), FAILED),
          new Row(Trigger.FINISH_JOBS, List.of(RUNNING), FINISHING),
          new Row(Trigger.STOP, ANY_RUN, STOPPING),
          new Row(Trigger.DAEMON_GONE, OWN_RUN, STOPPING),
          new Row(Trigger.HOLD_EXPIRED, OWN_RUN, STOPPING),
          new Row(Trigger.RELEASED, ANY_RUN, STOPPING),
          new Row(Trigger.STOP, List.of(IDLE, CLEARING), CLEARING),
          new Row(Trigger.END_SEEN, List.of(STOPPING, CLEARING), IDLE),
          new Row(Trigger.GAVE_UP, List.of(CLEARING), IDLE));

  private StageTable() {}

  public static Optional<Stage> next(Stage stage, Trigger trigger) {
    return ROWS.stream()
        .filter(row -> row.trigger == trigger && row.from.contains(stage))
        .map(Row::to)
        .findFirst();
  }
}
