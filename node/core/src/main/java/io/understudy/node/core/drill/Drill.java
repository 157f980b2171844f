package io.understudy.node.core.drill;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The record of one drill, kept in coordination: it survives the operator's disconnect and every
 * takeover. The current leader runs it.
 *
 * @param id the id of the request that started it
 * @param plan with everything filled in
 * @param deadline the drill fails if it has not ended by then
 * @param endedAt empty while it is under way
 * @param sentence why it is at this stage; at the end, the verdict
 * @param origin the leader when it began, which alone may inject the fault
 * @param marks what happened, in order of writing, at most {@link #MARKS_MAX}
 * @param after empty until a node serves again
 * @param measurement empty unless a client reported what it saw
 * @param versions the version of each registered node when it began
 */
@Immutable
@RecordBuilder
public record Drill(
    String id,
    DrillPlan plan,
    String operator,
    String reason,
    Instant startedAt,
    Instant deadline,
    Optional<Instant> endedAt,
    DrillStage stage,
    String sentence,
    NodeId origin,
    InstanceId originInstance,
    Epoch originEpoch,
    ImmutableList<DrillMark> marks,
    DrillSight before,
    Optional<DrillSight> after,
    Optional<DrillMeasurement> measurement,
    ImmutableSortedMap<NodeId, String> versions)
    implements DrillBuilder.With {
  public static final int MARKS_MAX = 64;
  private static final String WAY_BACK = "/back";

  /** Whether that claim is the one under which the drill began. */
  public boolean beganUnder(Claim claim) {
    return claim.node().equals(origin)
        && claim.instance().equals(originInstance)
        && claim.epoch().equals(originEpoch);
  }

  /** The request id of its hand-over. */
  public String switchoverRequest() {
    return id;
  }

  /** The request id of its hand-over back. */
  public String wayBackRequest() {
    return id + WAY_BACK;
  }

  /** The directives without those of this drill at its present stage. */
  public Directives without(Directives directives) {
    Directives rest = directives;
    if (directives.switchover().filter(this::isOwn).isPresent()) {
      rest = rest.withSwitchover(Optional.empty());
    }
    return keepsLoggedOut(directives) ? rest.withLoggedOut(false) : rest;
  }

  /** Whether that hand-over was asked for by this drill. */
  public boolean isOwn(Directives.Switchover switchover) {
    return isOwn(switchover.requestId());
  }

  public boolean isOwn(String request) {
    return request.equals(switchoverRequest()) || request.equals(wayBackRequest());
  }

  /** Whether this drill keeps the gateway logged out; an operator's logout would have ended it. */
  public boolean keepsLoggedOut(Directives directives) {
    return plan.kind() == DrillKind.LOGIN_ONLY
        && stage == DrillStage.FAULT
        && directives.loggedOut();
  }

  public Optional<DrillMark> mark(String what) {
    return marks.stream().filter(mark -> mark.says(what)).findFirst();
  }

  // ---- updates

  public Drill at(DrillStage next, String why) {
    return with().stage(next).sentence(why).build();
  }

  /** With the marks that it does not have yet, up to the limit. */
  public Drill marked(ImmutableList<DrillMark> more) {
    ImmutableList<DrillMark> all =
        ImmutableList.<DrillMark>builder()
            .addAll(marks)
            .addAll(more.stream().filter(mark -> !marks.contains(mark)).toList())
            .build();
    return withMarks(all.subList(0, Math.min(MARKS_MAX, all.size())));
  }

  public Drill marked(DrillMark mark) {
    return marked(ImmutableList.of(mark));
  }

  public Drill seenAfter(DrillSight sight) {
    return withAfter(Optional.of(sight));
  }

  public Drill ended(DrillStage end, Instant at, String verdict) {
    return at(end, verdict).withEndedAt(Optional.of(at));
  }

  public Drill measured(DrillMeasurement value) {
    return withMeasurement(Optional.of(value));
  }
}
