package io.understudy.node.command;

import io.understudy.node.driver.journal.JournalReplay;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Inspects a journal. */
@Command(
    name = "journal",
    description = "Inspects the journal of a node.",
    mixinStandardHelpOptions = true,
    subcommands = JournalCommand.Replay.class)
public final class JournalCommand extends CommandGroup {

  /** Runs a journal through the decision core again. */
  @Command(
      name = "replay",
      description = "Repeats each decision in DIRECTORY and reports whether the results agree.",
      mixinStandardHelpOptions = true)
  static final class Replay implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIRECTORY", description = "journal, below the state directory.")
    private Path directory = Path.of("");

    @Override
    public Integer call() {
      try {
        JournalReplay.Result result = JournalReplay.replay(directory, Version.text());
        PrintWriter out =
            result.exact() ? spec.commandLine().getOut() : spec.commandLine().getErr();
        out.println(result.sentence());
        return result.exact() ? 0 : ExitStatus.USAGE;
      } catch (IOException _) {
        spec.commandLine()
            .getErr()
            .println("understudyd: " + directory + " cannot be read as a journal");
        return ExitStatus.USAGE;
      }
    }
  }
}
