package io.understudy.controller.verb;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that does nothing without one of its verbs. */
public abstract class VerbGroup implements Runnable {
  @Spec private @Nullable CommandSpec spec;

  /** What the user reads after typing only the group's name. */
  protected String withoutVerb(String name) {
    return "`" + name + "` needs a verb.";
  }

  @Override
  public final void run() {
    CommandSpec own = requireNonNull(spec);
    throw new ParameterException(own.commandLine(), withoutVerb(own.name()));
  }
}
