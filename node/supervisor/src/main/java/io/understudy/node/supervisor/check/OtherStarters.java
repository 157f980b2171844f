package io.understudy.node.supervisor.check;

import static java.util.function.Predicate.not;

import io.understudy.node.supervisor.check.HostJobs.CronLine;
import io.understudy.node.supervisor.check.HostJobs.Job;
import io.understudy.node.supervisor.check.HostJobs.Unit;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The units and cron lines of this host that may start, stop or need the project's containers.
 *
 * @param isDeclared whether the cluster file names that unit
 */
record OtherStarters(Findings found, Project project, Predicate<String> isDeclared) {
  private static final String ARGUMENTS = "(?![\\w./-])([^;&|<>\"'\\n]*)";
  private static final Pattern COMPOSE =
      Pattern.compile("compose[^;&|\\n]*? (up|start|restart|run|stop|down|exec)" + ARGUMENTS);
  private static final Pattern CONTAINER =
      Pattern.compile("docker(?: +container)? +(start|restart|stop)" + ARGUMENTS);

  /** An option with its value, or the number of a redirection. What remains are names. */
  private static final Pattern NO_NAME =
      Pattern.compile(
          " (?:-t|--(?:time|timeout|wait-timeout|pull|scale|rmi)) +\\S+| -\\S+| [0-9]$|\\)");

  /** A line that tests for this file runs only on the leader. */
  private static final Pattern GUARDED =
      Pattern.compile("-e /run/understudy-engine/[^/]+/wanted ] &&");

  private static final Pattern DOCKER =
      Pattern.compile("docker(-compose)?( +[a-z]+)?( +(prune|up|down|run|exec))?");

  /**
   * @param names of services or containers; none stands for the whole project
   */
  private record Call(String verb, List<String> names) {
    static Call of(MatchResult call) {
      return new Call(call.group(1), Words.of(NO_NAME.matcher(call.group(2)).replaceAll("")));
    }

    boolean starts() {
      return !verb.matches("stop|down");
    }
  }

  void check(List<Job> jobs) {
    for (Job job : jobs) {
      if (!(job instanceof Unit unit
          && (isDeclared.test(unit.enabled()) || isDeclared.test(unit.service())))) {
        check(job);
      }
    }
  }

  private void check(Job job) {
    List<Call> calls = namesFolder(job) ? calls(COMPOSE, job) : List.of();
    List<Call> ofGateway = calls.stream().filter(this::reachesGateway).toList();
    if (ofGateway.stream().anyMatch(Call::starts)) {
      found.add(
          "EngineUnguarded",
          job.place() + " starts the gateway, also on a standby.",
          gatewayRemedy(job));
    } else if (calls.stream().anyMatch(Call::starts)) {
      found.add(
          "EngineUnguarded",
          job.place() + " starts containers of the project, also on a standby.",
          engineRemedy(job));
    } else if (!ofGateway.isEmpty()
        || calls(CONTAINER, job).stream().anyMatch(this::namesGateway)) {
      found.add(
          "EngineTimer",
          job.place()
              + " stops or starts the gateway on this machine, whichever node leads. After such a stop, no node logs in by itself.",
          gatewayRemedy(job));
    } else if (found.detailed && job instanceof CronLine line) {
      tell(line);
    }
  }

  private static List<Call> calls(Pattern program, Job job) {
    return job.text()
        .lines()
        .filter(not(GUARDED.asPredicate()))
        .flatMap(line -> program.matcher(line).results())
        .map(Call::of)
        // What follows it is the command of a container.
        .filter(call -> !call.verb().equals("exec"))
        .toList();
  }

  private boolean namesFolder(Job job) {
    return pathBelowFolder().matcher(job.text()).find()
        || (job instanceof CronLine line && pathBelowFolder().matcher(line.variables()).find());
  }

  private Pattern pathBelowFolder() {
    return Pattern.compile(Pattern.quote("" + found.declared.folder()) + "(?![\\w.-])[\\w./-]*");
  }

  /** Empty if the project has no gateway. */
  private String gatewayService() {
    Declaration declared = found.declared;
    return declared.isGateway() ? declared.ownService() : declared.gatewayService();
  }

  private boolean reachesGateway(Call call) {
    return !gatewayService().isEmpty()
        && !call.verb().equals("run")
        && (call.names().isEmpty() || call.names().contains(gatewayService()));
  }

  private boolean namesGateway(Call call) {
    return (found.declared.isGateway() ? project.services().stream() : project.gateway().stream())
        .map(service ->
            service
                .get("container_name")
                .findText()
                .orElse(project.name() + "-" + gatewayService() + "-1"))
        .anyMatch(call.names()::contains);
  }

  /** No key of the cluster file takes such a job: the engine's timers do not run in a logout. */
  private String gatewayRemedy(Job job) {
    return removal(job)
        + ", because the node runs the gateway. For a pause at fixed times, let a timer run `understudy logout --gateway %s --for 20h --yes --reason pause`, after which the node logs in again"
            .formatted(found.declared.gateway());
  }

  private static String engineRemedy(Job job) {
    return switch (job) {
      case CronLine _ ->
          "let it follow the leader, as docs/connect/engine.md shows; or " + removal(job);
      case Unit unit when unit.isTimed() ->
          unit.user().map(user -> "make it a system unit with User=" + user + ", and ").orElse("")
              + "add %s to engine.units; or %s".formatted(unit.enabled(), removal(job));
      case Unit _ -> removal(job) + ", because the node starts the project";
    };
  }

  /** A service is left running, because its stop may take the project down. */
  private static String removal(Job job) {
    return switch (job) {
      case CronLine _ -> "remove that line";
      case Unit unit ->
          "run `systemctl %sdisable %s%s`%s"
              .formatted(
                  unit.user().isPresent() ? "--user " : "",
                  unit.isTimed() ? "--now " : "",
                  unit.enabled(),
                  unit.user().map(" as "::concat).orElse(""));
    };
  }

  /**
   * What such a line does is not known, because no script of the owner is read. Only the words that
   * name Docker or the folder are quoted, because the rest may hold a password.
   */
  private void tell(CronLine line) {
    Optional<String> named =
        Stream.of(DOCKER, pathBelowFolder())
            .flatMap(pattern -> pattern.matcher(line.text()).results())
            .map(MatchResult::group)
            .findFirst();
    named.ifPresent(words ->
        found.add(
            "EngineTimer",
            line.place() + " (" + words + ") stays on this machine, also when another node leads.",
            remedy(words)));
  }

  private static String remedy(String words) {
    if (words.endsWith("prune")) {
      return "give it no -a or --all, which deletes your images on a standby";
    }
    String follow =
        "if it needs your containers or starts one, let it follow the leader, as docs/connect/engine.md shows";
    return words.matches(".* (run|exec|down)")
        ? follow
        : follow
            + "; remove it if it runs up -d as a watchdog: it ends a stop or a down, and with -f it may cost a login";
  }
}
