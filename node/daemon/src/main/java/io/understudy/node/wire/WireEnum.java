package io.understudy.node.wire;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.Maps;
import io.understudy.node.core.drill.DrillKind;
import io.understudy.node.core.drill.DrillStage;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.records.Phase;
import io.understudy.v1.BrokerageSession;
import io.understudy.v1.GatewayProcess;
import io.understudy.v1.StoredLoginAttempt;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;

/**
 * An enum of the core and its counterpart in messages, whose names have a prefix. This class fails
 * to load if a constant of the core has no counterpart.
 */
final class WireEnum<C extends Enum<C>, M extends Enum<M>> {
  static final WireEnum<Phase, io.understudy.v1.Phase> PHASE =
      new WireEnum<>(Phase.class, io.understudy.v1.Phase.class, "PHASE_");
  static final WireEnum<ProcessState, GatewayProcess> PROCESS =
      new WireEnum<>(ProcessState.class, GatewayProcess.class, "GATEWAY_PROCESS_");
  static final WireEnum<SessionState, BrokerageSession> SESSION =
      new WireEnum<>(SessionState.class, BrokerageSession.class, "BROKERAGE_SESSION_");
  static final WireEnum<LoginAttempt.Verdict, StoredLoginAttempt.Verdict> VERDICT =
      new WireEnum<>(LoginAttempt.Verdict.class, StoredLoginAttempt.Verdict.class, "VERDICT_");
  static final WireEnum<LoginCause, StoredLoginAttempt.Cause> LOGIN_CAUSE =
      new WireEnum<>(LoginCause.class, StoredLoginAttempt.Cause.class, "CAUSE_");
  static final WireEnum<DrillKind, io.understudy.v1.DrillKind> DRILL_KIND =
      new WireEnum<>(DrillKind.class, io.understudy.v1.DrillKind.class, "DRILL_KIND_");
  static final WireEnum<DrillStage, io.understudy.v1.DrillStage> DRILL_STAGE =
      new WireEnum<>(DrillStage.class, io.understudy.v1.DrillStage.class, "DRILL_STAGE_");
  static final WireEnum<Prohibition.Kind, io.understudy.v1.Prohibition.Kind> PROHIBITION =
      new WireEnum<>(Prohibition.Kind.class, io.understudy.v1.Prohibition.Kind.class, "KIND_");

  private final ImmutableBiMap<C, M> messages;

  private WireEnum(Class<C> core, Class<M> wire, String prefix) {
    messages =
        ImmutableBiMap.copyOf(
            Maps.toMap(EnumSet.allOf(core), each -> Enum.valueOf(wire, prefix + each.name())));
  }

  M message(C constant) {
    return Objects.requireNonNull(messages.get(constant));
  }

  /** Empty if the value is unspecified, or this version does not know it. */
  Optional<C> read(M message) {
    return Optional.ofNullable(messages.inverse().get(message));
  }
}
