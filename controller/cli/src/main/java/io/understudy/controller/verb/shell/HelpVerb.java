package io.understudy.controller.verb.shell;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.output.Glossary;
import io.understudy.controller.verb.Understudy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The same as {@code --help} behind the verb. picocli's own knows no verbs of groups. */
@Command(
    name = "help",
    description =
        "Explain a verb: `understudy help cluster init`; or the terms that are used here:"
            + " `understudy help words`.")
public final class HelpVerb implements Callable<Integer> {
  private static final List<String> WORDS = List.of("words");

  private final Understudy root;

  @Parameters(paramLabel = "VERB", description = "The verb, or a group and its verb; or `words`.")
  private List<String> verbs = new ArrayList<>();

  @Spec private @Nullable CommandSpec spec;

  public HelpVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    CommandSpec own = spec;
    if (own == null) {
      throw new IllegalStateException("picocli sets the specification");
    }
    if (verbs.equals(WORDS)) {
      Glossary.print(root.environment().page());
      return ExitCode.DONE.number();
    }
    CommandLine line = own.root().commandLine();
    for (String verb : verbs) {
      CommandLine next = line.getSubcommands().get(verb);
      if (next == null) {
        throw new ParameterException(line, "There is no verb " + verb + ".");
      }
      line = next;
    }
    line.usage(root.environment().out(), line.getColorScheme());
    return ExitCode.DONE.number();
  }
}
