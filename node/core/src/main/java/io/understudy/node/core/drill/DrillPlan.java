package io.understudy.node.core.drill;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * What an operator asks for.
 *
 * @param target the node to switch over to; if empty, any standby that is ready
 * @param fallBack whether to hand the gateway back to the original leader afterwards
 * @param rto the time within which orders must pass again; empty: that of the gateway's settings
 * @param timeout the time after which the drill has failed, whatever it does; empty: that of the
 *     settings
 * @param overrule codes of failed checks that the operator accepts
 */
@Immutable
public record DrillPlan(
    DrillKind kind,
    Optional<NodeId> target,
    boolean fallBack,
    Optional<Duration> rto,
    Optional<Duration> timeout,
    ImmutableList<String> overrule) {
  /** How many logins it takes when all goes well. */
  public int logins() {
    return fallBack ? 2 : 1;
  }

  /** The plan with the defaults of the settings filled in. */
  public DrillPlan filledIn(Optional<NodeId> chosen, Duration objective, Duration patience) {
    return new DrillPlan(
        kind, chosen, fallBack, Optional.of(objective), Optional.of(patience), overrule);
  }
}
