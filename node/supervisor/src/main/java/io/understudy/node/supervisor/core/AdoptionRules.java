package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import java.util.Optional;

/**
 * Ends what the owner had started before the first login. The engine ends first, while it can still
 * cancel its orders.
 */
final class AdoptionRules {
  private AdoptionRules() {}

  static void request(Pass pass, long connection) {
    if (!pass.installation.isUnadopted()) {
      pass.reply(connection, Answer.OK);
    } else if (pass.isGateway()) {
      pass.defer(connection, Request.Verb.ADOPT, false);
      pass.begin(new Task.EndOwnersEngine(connection, pass.declared()));
    } else {
      stop(pass, connection);
    }
  }

  private static void stop(Pass pass, long connection) {
    pass.defer(connection, Request.Verb.ADOPT, true);
    StopRules.stop(pass, Optional.of(pass.declared().stopTimeout()));
  }

  static void apply(Pass pass) {
    pass.resultOf(Task.EndOwnersEngine.class)
        .ifPresent(result -> {
          long connection = pass.finished(Task.EndOwnersEngine.class).orElseThrow().connection();
          if (result instanceof Result.Failed) {
            refuse(pass, connection, "engine");
          } else {
            stop(pass, connection);
          }
        });
    pass.resultOf(Task.RecordAdoption.class)
        .ifPresent(result -> {
          long connection = pass.finished(Task.RecordAdoption.class).orElseThrow().connection();
          if (result instanceof Result.Failed) {
            refuse(pass, connection, "gateway");
          } else {
            pass.installation = new Installation(pass.installation.declared(), false, false);
            pass.reply(connection, Answer.OK);
          }
        });
  }

  /** Takes in how the stop of the owner's gateway has gone. */
  static void stopped(Pass pass, long connection, boolean hasEnded) {
    if (hasEnded) {
      pass.defer(connection, Request.Verb.ADOPT, false);
      pass.begin(new Task.RecordAdoption(connection, pass.declared()));
    } else {
      refuse(pass, connection, "gateway");
    }
  }

  private static void refuse(Pass pass, long connection, String what) {
    pass.reply(
        connection,
        new Answer.Refusal(
            "the "
                + what
                + " that you had started has not ended (run understudy cluster doctor on this node)"));
  }
}
