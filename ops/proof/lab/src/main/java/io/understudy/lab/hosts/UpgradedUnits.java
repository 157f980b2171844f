package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.require;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A service and a daily timer that belong to the engine of first-day/external/upgrade, beside its
 * compose project. The service counts in the project's state.
 */
record UpgradedUnits(KeptGateway stack) {
  private static final String KEY = "units: [counter.service, job.timer]";

  /** The growth's apply installs them. */
  String grow() {
    engine().put(UpgradedUnits.class, "counter/", "set-up.sh");
    stack.world().nodes().forEach(node -> node.shell("cd " + HostEngine.HOME + "; sh set-up.sh"));
    var _ =
        stack
            .day()
            .types("sed -i '/^    engine:/a\\      %s' %s".formatted(KEY, FirstDay.CLUSTER_FILE));
    String note = stack.growth();
    awaitCounting(stack.leader());
    // The overdue job has run, as it should.
    engine().unset("jobs");
    return note;
  }

  /** A start on an older state would have logged a number again. */
  String expectWhole() {
    awaitCounting(stack.leader());
    List<Integer> logged =
        stack.world().nodes().stream().flatMap(node -> numbers(node).stream()).sorted().toList();
    require(
        logged.equals(IntStream.rangeClosed(logged.getFirst(), logged.getLast()).boxed().toList()),
        "The service has lost state, for it counted " + logged);
    expectNoJob();
    return "the service counted to %d, and no job ran again".formatted(logged.getLast());
  }

  String powerCut() {
    DebianHost from = stack.leader();
    DebianHost to = stack.world().other(from);
    Recorders.awaitInStep(from);
    int known = numbers(from).getLast();
    awaitCounting(from);
    int before = numbers(to).size();
    String note = stack.powerCut();
    awaitCounting(to);
    int resumed = numbers(to).get(before);
    require(
        resumed >= known,
        "The service had counted to %d, and goes on at %d".formatted(known, resumed));
    expectNoJob();
    // Only an order waits for the copy, so the crash may have repeated the last numbers.
    engine().unset("log");
    return note;
  }

  private void expectNoJob() {
    for (DebianHost node : stack.world().nodes()) {
      String jobs = engine().get(node, "jobs");
      require(jobs.isEmpty(), node.id() + " ran the day's job again: " + jobs);
    }
  }

  /** For five seconds. */
  private void awaitCounting(DebianHost node) {
    int before = numbers(node).size();
    EngineCluster.await("the service on " + node.id(), () -> numbers(node).size() >= before + 10);
  }

  private List<Integer> numbers(DebianHost node) {
    return engine().get(node, "log").lines().map(Integer::valueOf).toList();
  }

  private HostEngine engine() {
    return new HostEngine(stack.world());
  }
}
