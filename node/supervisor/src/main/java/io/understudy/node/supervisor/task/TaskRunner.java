package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.AnswerLines;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.Request.Verb;
import io.understudy.node.supervisor.api.RequestLines;
import io.understudy.node.supervisor.core.Result;
import io.understudy.node.supervisor.core.Task;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Timers;
import io.understudy.node.supervisor.model.Declaration;
import java.util.List;

/** Does what one {@link Task} says. It decides nothing about the run. Any thread. */
public final class TaskRunner {
  private static final Result DONE = new Result.Done();

  private final Bundle bundle;
  private final ProjectTasks project;
  private final Reports reports;
  private final Readiness readiness = new Readiness();

  public TaskRunner(Bundle bundle, OverrideFile override, EventFollower events) {
    this.bundle = bundle;
    project = new ProjectTasks(bundle, override);
    reports = new Reports(bundle, events);
  }

  /** A bug in a task is its failure, and stops nothing that trades. */
  public Result run(Task task, ProgramRunner runner) {
    try {
      return dispatch(task, runner);
    } catch (HostException e) {
      return new Result.Failed(e.sentence(), false);
    } catch (RuntimeException e) {
      return new Result.Failed(Journal.bug(e), true);
    }
  }

  private Result dispatch(Task task, ProgramRunner runner) throws HostException {
    Docker docker = new Docker(runner);
    return switch (task) {
      case Task.Probe probe -> new Prober(runner, probe).run();
      case Task.Scan scan -> ProcessTasks.scan(scan);
      case Task.Terminate terminate -> done(() -> ProcessTasks.terminate(terminate));
      case Task.Kill kill -> ProcessTasks.kill(kill);
      case Task.AwaitStopCommand await -> ProcessTasks.awaitStopCommand(await, runner);
      case Task.Prepare prepare -> project.prepare(prepare, runner);
      case Task.Up up -> resultOf(ProjectTasks.up(up, runner));
      case Task.StopContainers stop -> ProjectTasks.stop(stop, runner);
      case Task.Resolve resolve -> project.resolve(resolve.declared(), runner);
      case Task.SignalContainers signal ->
          done(() -> docker.runOn(signal.names(), "kill", "--signal", signal.signal()));
      case Task.RemoveContainers remove ->
          done(() -> docker.runOn(remove.names(), "rm", "--force"));
      case Task.StartUnits start -> startUnits(start, runner);
      case Task.RestartUnit restart ->
          resultOf(
              new Systemd(runner, restart.declared()).restart(restart.unit(), restart.alone()));
      case Task.StopUnits stop -> done(() -> stopUnits(stop, runner));
      case Task.KillUnits kill -> done(new Systemd(runner, kill.declared())::killAll);
      case Task.Report report ->
          new Result.Answered(answer(report.request(), report.declared(), runner));
      case Task.EndOwnersEngine end -> endOwnersEngine(end.declared(), runner);
      case Task.RecordAdoption adoption ->
          HostFiles.deleteDurably(adoption.declared().unadopted().orElseThrow())
              ? DONE
              : new Result.Failed("its marker cannot be removed", false);
    };
  }

  private static Result done(Runnable action) {
    action.run();
    return DONE;
  }

  private static Result resultOf(Outcome outcome) {
    return outcome.succeeded() ? DONE : new Result.Failed(outcome.complaint(), outcome.wasKilled());
  }

  private static Result startUnits(Task.StartUnits start, ProgramRunner runner)
      throws HostException {
    Declaration declared = start.declared();
    List<String> skipped =
        declared.isGateway() ? List.of() : new Timers(runner, declared).prepare();
    new Systemd(runner, declared).startAll(start.left());
    return new Result.UnitsStarted(skipped);
  }

  private static void stopUnits(Task.StopUnits stop, ProgramRunner runner) {
    if (stop.notesTimerRuns()) {
      new Timers(runner, stop.declared()).noteRuns();
    }
    new Systemd(runner, stop.declared()).stopAll();
  }

  private Result endOwnersEngine(Declaration gateway, ProgramRunner runner) {
    if (bundle.find(gateway.sibling()).isEmpty()) {
      return DONE;
    }
    Command serve = new Bundle(bundle.folder(), gateway.sibling()).launch("serve");
    Outcome outcome = runner.run(serve.reading(RequestLines.format(Verb.ADOPT) + "\n"));
    Journal.quote(outcome);
    return AnswerLines.parse(Verb.ADOPT, outcome.output().strip()) instanceof Answer.Ok
        ? DONE
        : new Result.Failed(outcome.complaint(), false);
  }

  private Answer answer(Request request, Declaration declared, ProgramRunner runner)
      throws HostException {
    return switch (request) {
      case Verb.PROJECT -> new Answer.Ok(reports.project(declared));
      case Verb.IMAGES -> new Answer.Ok(reports.images(declared));
      case Verb.UNDECLARED -> reports.undeclared(declared);
      case Verb.READY -> readiness.answer(runner, declared);
      case Verb.LOG -> new Answer.Ok(logCommand(declared, runner));
      case Verb.FINISH_JOBS -> finishJobs(declared, runner) ? Answer.Code.BUSY : Answer.OK;
      case Request.JobsRan jobs ->
          new Answer.Ok(
              new Timers(runner, declared)
                  .ranUntil(jobs.until())
                  .map(time -> "" + time.getEpochSecond())
                  .orElse(""));
      default -> throw new IllegalArgumentException("no report: " + request);
    };
  }

  private static boolean finishJobs(Declaration declared, ProgramRunner runner) {
    new Timers(runner, declared).noteRuns();
    try {
      return new Systemd(runner, declared).finishJobs();
    } catch (HostException _) {
      return false;
    }
  }

  private static String logCommand(Declaration declared, ProgramRunner runner) {
    if (!declared.units().isEmpty()) {
      return "journalctl -u " + declared.units().getFirst();
    }
    String own = "journalctl -t understudy-engine";
    try {
      return new Docker(runner)
          .list(declared, List.of()).coveredBy(declared).stream()
              .map(each -> "docker logs " + each.name())
              .reduce(own, (_, last) -> last);
    } catch (HostException _) {
      return own;
    }
  }
}
