package io.understudy.lab.fault;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Differences;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.LabException;
import io.understudy.lab.trading.TakeoverFigures;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Carries out one scenario: the steps, then the cluster has to be whole and serving again, then the
 * records are judged.
 */
final class ScenarioRun {
  private final Scenario scenario;
  private final ScenarioCluster cluster;
  private Optional<Differences> differences = Optional.empty();
  private Optional<String> leader = Optional.empty();
  private Optional<TakeoverFigures> takeover = Optional.empty();
  private ImmutableList<String> notes = ImmutableList.of();
  private Optional<Verdict> verdict = Optional.empty();

  ScenarioRun(Scenario scenario, ScenarioCluster cluster) {
    this.scenario = scenario;
    this.cluster = cluster;
  }

  ScenarioResult result() {
    long start = System.nanoTime();
    Optional<String> failure = run();
    return new ScenarioResult(
        scenario,
        differences,
        leader,
        takeover,
        verdict,
        failure,
        notes,
        Duration.ofNanos(System.nanoTime() - start));
  }

  private Optional<String> run() {
    try {
      ScenarioWorld world = cluster.world(scenario);
      differences = Optional.of(world.cluster().differences());
      Optional<String> disappointed = steps(world);
      // Judged in any case: a broken promise explains more than a step that was not as expected.
      Verdict given = Verdict.of(scenario, world);
      verdict = Optional.of(given);
      return given.broken().isEmpty()
          ? disappointed
          : Optional.of(
              String.join("; ", given.broken())
                  + disappointed.map(sentence -> "; and " + sentence).orElse(""));
    } catch (LabException | UncheckedIOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private Optional<String> steps(ScenarioWorld world) {
    String current = "the first check";
    try {
      Expectations expectations = new Expectations(world);
      ScenarioSteps steps = new ScenarioSteps(world, expectations);
      try {
        for (int round = 1; round <= scenario.rounds(); round++) {
          for (String step : scenario.steps()) {
            current = scenario.rounds() == 1 ? step : "round " + round + ", " + step;
            steps.run(step);
          }
        }
        current = "the cluster is whole afterwards";
        LabNode serving = world.hosts().awaitService();
        world.expectTradingOnlyAt(serving);
        leader = Optional.of(serving.id());
      } finally {
        takeover = expectations.takeover();
        notes = expectations.notes();
      }
      return Optional.empty();
    } catch (LabException e) {
      return Optional.of(current + ": " + e.getMessage());
    }
  }
}
