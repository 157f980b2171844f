package io.understudy.node.supervisor.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs seeds, and makes a failure small. */
public final class Search {
  private Search() {}

  /** The promise that this seed breaks, and how. */
  public static Optional<String> failure(long seed) {
    return broken(Scenario.of(seed), _ -> {}).map(Judge.Broken::getMessage);
  }

  private static Optional<Judge.Broken> broken(Scenario scenario, Consumer<String> trace) {
    try {
      new World(scenario, trace).run();
      return Optional.empty();
    } catch (Judge.Broken broken) {
      return Optional.of(broken);
    }
  }

  /** The trace of that seed's failure, without each fault that it does not need. */
  static Optional<String> explain(long seed) {
    Scenario smallest = Scenario.of(seed);
    Optional<Judge.Promise> promise = broken(smallest, _ -> {}).map(each -> each.promise);
    if (promise.isEmpty()) {
      return Optional.empty();
    }
    for (Scenario.Fault fault : smallest.faults().reversed()) {
      Scenario smaller = smallest.without(fault);
      if (broken(smaller, _ -> {}).map(each -> each.promise).equals(promise)) {
        smallest = smaller;
      }
    }
    List<String> trace = new ArrayList<>(List.of(smallest.toString()));
    broken(smallest, trace::add).ifPresent(each -> trace.add(each.getMessage()));
    return Optional.of(String.join("\n", trace));
  }
}
