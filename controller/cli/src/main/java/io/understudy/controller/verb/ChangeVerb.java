package io.understudy.controller.verb;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that sends one change to the cluster, after it has shown the plan. */
public abstract class ChangeVerb implements Callable<Integer>, Intent {
  private final Understudy root;

  @Mixin private final MutationOptions options = new MutationOptions();

  protected ChangeVerb(Understudy root) {
    this.root = root;
  }

  protected final Understudy root() {
    return root;
  }

  /** Whether the operator named the request id, so that the cluster may have carried it out. */
  protected final boolean mayBeRepeated() {
    return options.request().requestId().isPresent();
  }

  @Override
  public final Integer call() {
    return run(options);
  }

  protected int run(MutationOptions given) {
    return new Operation(root, given).run(this);
  }
}
