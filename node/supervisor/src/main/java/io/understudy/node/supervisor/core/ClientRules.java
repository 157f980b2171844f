package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.Request.Verb;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Declaration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Hands each request to its rules, and ends what a connection has started together with it. */
final class ClientRules {
  private ClientRules() {}

  static void request(Pass pass, Observation.Requested requested) {
    pass.installation = requested.installation().orElse(pass.installation);
    long connection = requested.connection();
    Request request = requested.request();
    switch (request) {
      case Request.Start _ -> pass.defer(connection, request, false);
      case Verb.STATUS -> pass.defer(connection, request, false);
      case Request.Stop stop -> stop(pass, connection, stop);
      case Verb.ADOPT -> AdoptionRules.request(pass, connection);
      case Verb.REPLACE -> GatewayOwnerRules.replace(pass, connection);
      case Verb.FINISH_JOBS -> finishJobs(pass, connection);
      case Verb.SKIPPED_JOBS ->
          pass.reply(connection, new Answer.Ok(String.join(";", pass.run.skippedJobs())));
      case Verb.PROJECT, Verb.IMAGES, Verb.UNDECLARED, Verb.READY ->
          report(pass, connection, request, pass.installation.declared());
      case Verb.LOG -> report(pass, connection, request, pass.declared());
      case Request.JobsRan _ -> report(pass, connection, request, pass.declared());
      case Request.Hold hold -> confirm(pass, connection, () -> HoldRules.renew(pass, hold.time()));
      case Request.Lead lead -> confirm(pass, connection, () -> lead(pass, connection, lead));
      case Request.Leave leave ->
          confirm(
              pass,
              connection,
              () -> pass.services = pass.services.withRecorded(Optional.of(leave)));
      case Verb.RESUME -> confirm(pass, connection, () -> ServiceStopRules.resume(pass));
      case Request.Deploy deploy ->
          confirm(pass, connection, () -> beginDeployment(pass, connection, deploy));
      case Verb.DEPLOYED -> confirm(pass, connection, () -> endDeployment(pass, connection, true));
    }
  }

  private static void confirm(Pass pass, long connection, Runnable change) {
    change.run();
    pass.reply(connection, Answer.OK);
  }

  private static void report(Pass pass, long connection, Request request, Declaration declared) {
    pass.defer(connection, request, false);
    pass.begin(new Task.Report(connection, request, declared));
  }

  private static void stop(Pass pass, long connection, Request.Stop request) {
    if (pass.installation.isUnadopted() && !pass.stage().hasRun()) {
      pass.reply(connection, Answer.OK);
      return;
    }
    pass.defer(connection, request, true);
    StopRules.stop(pass, request.grace());
  }

  private static void finishJobs(Pass pass, long connection) {
    if (!pass.stage().isWanted()
        || pass.stage() == Stage.STARTING
        || pass.declared().timers().isEmpty()) {
      pass.reply(connection, Answer.OK);
      return;
    }
    pass.fire(StageTable.Trigger.FINISH_JOBS);
    report(pass, connection, Verb.FINISH_JOBS, pass.declared());
  }

  private static void lead(Pass pass, long connection, Request.Lead lead) {
    if (!pass.clients.knowsRole()) {
      pass.add(new Effect.KeepOverride());
    }
    if (!lead.leads()) {
      endLead(pass);
    }
    pass.clients =
        pass.clients
            .withKnowsRole(true)
            .withLeader(Optional.of(connection).filter(_ -> lead.leads()));
  }

  /** Docker may have begun to start a gateway for its owner just before. */
  private static void endLead(Pass pass) {
    if (pass.clients.isLeading() && pass.isGateway() && !pass.isForeign()) {
      DoubtRules.awaitConfirmation(pass);
    }
    pass.clients = pass.clients.withLeader(Optional.empty());
  }

  private static void beginDeployment(Pass pass, Long connection, Request.Deploy deploy) {
    Map<Long, List<String>> all = pass.clients.deployments();
    List<String> mayStop = Copies.with(all.getOrDefault(connection, List.of()), deploy.mayStop());
    pass.clients = pass.clients.withDeployments(Copies.with(all, connection, mayStop));
  }

  private static void endDeployment(Pass pass, Long connection, boolean isComplete) {
    if (pass.clients.deployments().containsKey(connection)) {
      pass.clients =
          pass.clients.withDeployments(
              Copies.without(pass.clients.deployments(), connection::equals));
      ServiceStopRules.endDeployment(pass, isComplete);
    }
  }

  static void disconnect(Pass pass, long connection) {
    close(pass, connection);
    endDeployment(pass, connection, false);
    if (pass.clients.leader().equals(Optional.of(connection))) {
      endLead(pass);
    }
    if (pass.run.isStartedBy(connection)) {
      StopRules.fence(pass, StageTable.Trigger.DAEMON_GONE);
    }
  }

  static void close(Pass pass, long connection) {
    pass.clients =
        pass.clients.withClosing(Copies.with(pass.clients.closing(), List.of(connection)));
  }

  static void apply(Pass pass) {
    pass.resultOf(Task.Report.class)
        .ifPresent(result ->
            pass.reply(
                pass.finished(Task.Report.class).orElseThrow().connection(), answerOf(result)));
    for (Long connection : pass.clients.closing()) {
      boolean isEnding =
          pass.run.isStartedBy(connection)
              && pass.stop.filter(stop -> stop.step() != Stop.Step.OVERDUE).isPresent();
      if (!isEnding && pass.pending(each -> each.connection() == connection).isEmpty()) {
        pass.clients =
            pass.clients.withClosing(Copies.without(pass.clients.closing(), connection::equals));
        pass.add(new Effect.Close(connection));
      }
    }
  }

  private static Answer answerOf(Result result) {
    return result instanceof Result.Failed failed
        ? new Answer.Refusal(failed.sentence())
        : ((Result.Answered) result).answer();
  }
}
