package io.understudy.controller.verb;

import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** What goes with every request that changes something. */
public final class RequestOptions {
  @Option(
      names = {"-m", "--reason"},
      paramLabel = "TEXT",
      preprocessor = Verbatim.class,
      description = "Why, for the history; all but `resume` and a bare `reconcile` need one.")
  private @Nullable String reason;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(
      names = "--dry-run",
      description = "Let the cluster check everything and say what would happen; change nothing.")
  private boolean dryRun;

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description =
          "Id of the request, 1 to 64 characters. With the id of an earlier command it reports that"
              + " one's outcome and never acts twice.")
  private @Nullable String requestId;

  /**
   * Accepts text that begins like an option. Only an argument that is exactly an option is refused,
   * because there the text was forgotten.
   */
  public static final class Verbatim implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      boolean apart = " ".equals(info.get("separator"));
      if (arguments.isEmpty() || (apart && command.optionsMap().containsKey(arguments.peek()))) {
        return false;
      }
      option.setValue(arguments.pop());
      return true;
    }
  }

  public Optional<String> reason() {
    return Optional.ofNullable(reason).map(String::strip).filter(text -> !text.isEmpty());
  }

  public boolean yes() {
    return yes;
  }

  public boolean dryRun() {
    return dryRun;
  }

  public Optional<String> requestId() {
    return Optional.ofNullable(requestId);
  }
}
