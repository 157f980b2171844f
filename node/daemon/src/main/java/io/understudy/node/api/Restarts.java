package io.understudy.node.api;

import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.desk.RestartDesk;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.DriverException;
import io.understudy.v1.RestartProgramRequest;
import io.understudy.v1.RestartProgramResponse;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.util.Optional;

/** Answers a request to restart a gateway's program. Blocks the call's own thread. */
final class Restarts {
  private Restarts() {}

  static RestartProgramResponse answer(
      NodeControl control, GatewayId gateway, RestartProgramRequest request, ApiCaller caller)
      throws RefusedException {
    String reason = request.getDryRun() ? "" : Requests.reason(request.getReason());
    try {
      RestartDesk desk = control.restarts(gateway);
      RestartDesk.Forecast forecast = desk.forecast();
      if (request.getDryRun()) {
        return response(forecast, Outcome.OUTCOME_DRY_RUN, forecast.sentence());
      }
      if (forecast.wholeLogin() && !request.getAcceptWholeLogin()) {
        throw refused("WHOLE_LOGIN_NEEDED", "it would now need a whole login");
      }
      RestartDesk.End end = desk.restart(forecast, caller.name(), reason);
      Outcome without = end.restarted() ? Outcome.OUTCOME_DEGRADED : Outcome.OUTCOME_FAILED;
      return response(forecast, end.serves() ? Outcome.OUTCOME_DONE : without, end.sentence());
    } catch (DriverException e) {
      throw refused("NO_RESTART", String.valueOf(e.getMessage()));
    }
  }

  private static RestartProgramResponse response(
      RestartDesk.Forecast forecast, Outcome outcome, String sentence) {
    return RestartProgramResponse.newBuilder()
        .setResult(
            Result.newBuilder()
                .setOutcome(outcome)
                .setSentence(sentence)
                .setEpoch(forecast.epoch().number()))
        .setWholeLogin(forecast.wholeLogin())
        .build();
  }

  private static RefusedException refused(String code, String why) {
    return new RefusedException(
        new Rejection.Precondition(code, "The program is not restarted: " + why, Optional.empty()));
  }
}
