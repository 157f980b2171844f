package io.understudy.controller.verb.cluster;

import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Questions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of verbs that change keys and certificates. */
final class AuthorityOptions {
  @Mixin private final ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Say what would be done; change nothing.")
  private boolean dryRun;

  static AuthorityOptions dryRunOn(ClusterFolder folder) {
    AuthorityOptions options = new AuthorityOptions();
    options.cluster.use(folder);
    options.dryRun = true;
    return options;
  }

  ClusterOptions cluster() {
    return cluster;
  }

  boolean yes() {
    return yes;
  }

  /** Returns only when the plan that was just shown is confirmed. */
  void confirm(Environment environment) {
    confirm(environment, new Plan.YesNo());
  }

  void confirm(Environment environment, Plan.Caution caution) {
    Questions questions = new Questions(environment);
    if (!yes && !questions.possible()) {
      throw Failure.usage(
          "This must be confirmed, and there is no terminal for a prompt: add --yes.");
    }
    questions.confirm(yes ? new Plan.None() : caution);
  }

  boolean dryRun() {
    return dryRun;
  }
}
