package io.understudy.controller.verb.cluster;

import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.authority.AuthorityException;
import io.understudy.bundle.authority.Step;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Plan;
import io.understudy.controller.verb.Questions;
import io.understudy.controller.verb.Understudy;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * One command on the authority's folder: opens it, explains, asks, acts, and reports the next step.
 */
final class AuthorityOperation {
  private final Understudy root;
  private final AuthorityOptions options;
  private final Questions questions;

  AuthorityOperation(Understudy root, AuthorityOptions options) {
    this.root = root;
    this.options = options;
    this.questions = new Questions(root.environment());
  }

  /** Opens the folder of the cluster for as long as it is used. */
  static <T> T on(
      Understudy root, ClusterOptions options, BiFunction<Authority, ClusterFile, T> use) {
    ClusterFile cluster = options.read();
    try (Authority authority =
        Authority.open(options.authority(), cluster.name(), root.environment().clock())) {
      return use.apply(authority, cluster);
    } catch (AuthorityException e) {
      throw Failure.usage(e.sentence());
    }
  }

  static void with(Understudy root, ClusterOptions options, Consumer<Authority> use) {
    var _ =
        on(
            root,
            options,
            (authority, cluster) -> {
              use.accept(authority);
              return cluster;
            });
  }

  int change(
      BiFunction<Authority, ClusterFile, Step> plan, BiConsumer<Authority, ClusterFile> action) {
    Step step =
        on(
            root,
            options.cluster(),
            (authority, cluster) -> {
              Step planned = plan.apply(authority, cluster);
              if (!options.dryRun()) {
                confirm(planned);
                action.accept(authority, cluster);
              }
              return planned;
            });
    tell(step);
    return ExitCode.DONE.number();
  }

  private void confirm(Step step) {
    if (options.yes()) {
      return;
    }
    String explained =
        step.before().isEmpty() ? step.will() : step.will() + "\nMake sure: " + step.before();
    if (!questions.possible()) {
      throw Failure.usage(
          explained
              + "\nThis must be confirmed, and there is no terminal for a prompt: add --yes.");
    }
    root.environment().notes().text(explained);
    questions.confirm(new Plan.YesNo());
  }

  private void tell(Step step) {
    String prefix = options.dryRun() ? "Dry run, nothing was changed: " : "";
    root.printer()
        .fact(
            prefix + step.will() + "\n\nNext: " + step.next(),
            Fields.of("changed", !options.dryRun())
                .put("before", step.before())
                .put("what", step.will())
                .put("next", step.next()));
  }
}
