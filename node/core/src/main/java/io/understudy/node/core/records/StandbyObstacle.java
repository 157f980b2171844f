package io.understudy.node.core.records;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import java.util.Optional;

/**
 * Why a node could not take over a gateway, as a fixed set of codes that monitoring can use as
 * labels. The sentence, with what a driver said, is in the reason.
 */
public enum StandbyObstacle {
  STOPPING("Stopping"),
  GATEWAY_NOT_FENCED("GatewayNotFenced"),
  COORDINATION_UNREACHABLE("CoordinationUnreachable"),
  NO_LEASE("NoLease"),
  SHUT_OUT_BY_IBKR(ReasonCode.SHUT_OUT.text()),
  ADDRESS_NOT_CONFIRMED(LoginResult.Kind.ADDRESS_NOT_CONFIRMED.name()),
  IBKR_UNREACHABLE("IbkrUnreachable"),
  SECRET_OUTDATED("SecretOutdated"),
  GATEWAY_DOES_NOT_START("GatewayDoesNotStart"),
  TRIAL_FAILED("TrialFailed"),
  GATEWAY_STARTING("GatewayStarting"),
  HANDED_OVER("HandedOver"),
  POSITIONS_UNUSABLE(ReasonCode.UNUSABLE_INPUT.text()),
  ENGINE_NOT_READY(ReasonCode.ENGINE_NOT_READY.text()),
  /** Any other reason. */
  OTHER("");

  private final String code;

  StandbyObstacle(String code) {
    this.code = code;
  }

  /** The obstacle on that node; empty while it could take over, and while it leads. */
  public static Optional<StandbyObstacle> of(CellRecord cell) {
    if (cell.ready() || cell.phase().entitled()) {
      return Optional.empty();
    }
    if (cell.phase() == Phase.SELF_FENCING) {
      return Optional.of(GATEWAY_NOT_FENCED);
    }
    for (StandbyObstacle obstacle : values()) {
      if (obstacle.matches(cell.reason())) {
        return Optional.of(obstacle);
      }
    }
    return Optional.of(OTHER);
  }

  public String code() {
    return code;
  }

  public Reason because(String sentence) {
    return new Reason(code, sentence);
  }

  public boolean matches(Reason reason) {
    return code.equals(reason.code());
  }
}
