package io.understudy.controller;

import com.google.protobuf.util.Durations;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.DocumentPrinter;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.Style;
import io.understudy.controller.output.Times;
import io.understudy.controller.text.Fields;
import io.understudy.controller.text.Spans;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.account.DiscrepanciesVerb;
import io.understudy.controller.verb.account.DrawdownVerb;
import io.understudy.controller.verb.account.PositionsVerb;
import io.understudy.controller.verb.account.ReconcileVerb;
import io.understudy.controller.verb.cluster.AlertsVerb;
import io.understudy.controller.verb.cluster.ClusterFolder;
import io.understudy.controller.verb.cluster.ClusterVerb;
import io.understudy.controller.verb.cluster.SetupVerb;
import io.understudy.controller.verb.control.EngineVerb;
import io.understudy.controller.verb.control.FailoverVerb;
import io.understudy.controller.verb.control.HaltVerb;
import io.understudy.controller.verb.control.LoginVerb;
import io.understudy.controller.verb.control.LogoutVerb;
import io.understudy.controller.verb.control.PauseVerb;
import io.understudy.controller.verb.control.ResumeVerb;
import io.understudy.controller.verb.control.UnhaltVerb;
import io.understudy.controller.verb.control.UnlockVerb;
import io.understudy.controller.verb.drill.DrillVerb;
import io.understudy.controller.verb.gateway.GatewayVerb;
import io.understudy.controller.verb.secret.SecretVerb;
import io.understudy.controller.verb.secret.WebApiVerb;
import io.understudy.controller.verb.shell.CompletionVerb;
import io.understudy.controller.verb.shell.ConfigVerb;
import io.understudy.controller.verb.shell.HelpVerb;
import io.understudy.controller.verb.shell.VersionVerb;
import io.understudy.controller.verb.status.EventsVerb;
import io.understudy.controller.verb.status.HistoryVerb;
import io.understudy.controller.verb.status.InterruptionsVerb;
import io.understudy.controller.verb.status.StatusVerb;
import io.understudy.controller.verb.support.SupportBundleVerb;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Puts the verbs under the root, and turns whatever goes wrong into a sentence and an exit code.
 */
final class Commands {
  /** They describe every verb. */
  private static final Set<String> WANT_ALL = Set.of("help", "completion");

  /** No verbs, but what an operator may type who wants orders to stop. */
  private static final Set<String> MEAN_HALT = Set.of("stop", "kill");

  private static final String[] EXIT_CODES = {
    " 0:done; status: every gateway is served",
    " 1:the command, the configuration or a certificate file cannot be used",
    " 2:refused by the cluster, nothing was changed; the reason and, where there is one,"
        + " the earliest time that it can succeed are shown",
    " 3:carried out, but the goal was not reached; status: a gateway is not served, or the answer"
        + " is stale",
    " 4:outcome unknown: it may or may not have been carried out",
    " 5:no node reachable",
    "130:cancelled at a prompt or interrupted"
  };

  /** An error repeats a value up to this length in full, so that a long path stays readable. */
  private static final int VALUE_MAX = 300;

  private static final int VALUE_BEGINNING = 60;

  private final Understudy root;

  Commands(Environment environment) {
    this.root = new Understudy(environment, Commands::execute);
  }

  /** Carries out one command line, and returns the exit code. */
  static int execute(Environment environment, String... arguments) {
    Commands commands = new Commands(environment);
    // The most frequent command has nothing to parse, and the parser, which no start-up cache can
    // hold, takes a sixth of the whole call.
    return arguments.length == 1 && arguments[0].equals("status")
        ? commands.status()
        : commands.build(arguments).execute(arguments);
  }

  /** The command line with all verbs, for the manual pages. */
  static CommandLine line(Environment environment) {
    return new Commands(environment).build(new String[0]);
  }

  private int status() {
    try {
      return new StatusVerb(root).show();
    } catch (Failure failure) {
      return failed(failure);
    }
  }

  /**
   * Builds the command line for these arguments. To describe a verb takes milliseconds, so when the
   * first argument after the options names one, only that one is built.
   */
  CommandLine build(String[] arguments) {
    Environment environment = root.environment();
    CommandLine line = new CommandLine(root);
    Map<String, Supplier<Object>> verbs = verbs();
    String first = afterOptions(line.getCommandSpec(), arguments);
    Supplier<Object> named = verbs.get(first);
    if (named == null || WANT_ALL.contains(first)) {
      verbs.forEach((name, verb) -> line.addSubcommand(name, verb.get()));
      VerbsByTask.useIn(line);
    } else {
      line.addSubcommand(first, named.get());
    }
    boolean colour = Style.wanted(environment.terminal().outIsScreen(), environment.variables());
    line.setColorScheme(
            CommandLine.Help.defaultColorScheme(
                colour ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF))
        .setOut(writer(environment.out()))
        .setErr(writer(environment.err()))
        .setDefaultValueProvider(ClusterFolder.in(environment.home())::defaultOf)
        .setCaseInsensitiveEnumValuesAllowed(true)
        // `--reason @anna` is a reason and no file of arguments.
        .setExpandAtFiles(false)
        .setParameterExceptionHandler(this::misused)
        .setExecutionExceptionHandler((cause, _, _) -> ended(cause, arguments));
    line.getCommandSpec().usageMessage().exitCodeListHeading("%nExit codes:%n");
    line.getCommandSpec().usageMessage().exitCodeList(exitCodes());
    return line;
  }

  /** The first argument that is no option of all verbs; empty if there is none. */
  private static String afterOptions(CommandLine.Model.CommandSpec root, String[] arguments) {
    int next = 0;
    while (next < arguments.length) {
      String word = arguments[next];
      String name =
          word.startsWith("--")
              ? word.split("=", 2)[0]
              : word.substring(0, Math.min(2, word.length()));
      CommandLine.Model.OptionSpec option = root.optionsMap().get(name);
      if (option == null || option.usageHelp() || option.versionHelp()) {
        return word;
      }
      if (!word.equals(name) && option.arity().min() == 0) {
        // Several letters in one word may ask for the help.
        return word;
      }
      next += word.equals(name) ? 1 + option.arity().min() : 1;
    }
    return "";
  }

  /** {@link VerbsByTask} has their order in the help. */
  private Map<String, Supplier<Object>> verbs() {
    Map<String, Supplier<Object>> verbs = new LinkedHashMap<>();
    verbs.put("status", () -> new StatusVerb(root));
    verbs.put("login", () -> new LoginVerb(root));
    verbs.put("logout", () -> new LogoutVerb(root));
    verbs.put("failover", () -> new FailoverVerb(root));
    verbs.put("reconcile", () -> new ReconcileVerb(root));
    verbs.put("pause", () -> new PauseVerb(root));
    verbs.put("resume", () -> new ResumeVerb(root));
    verbs.put("halt", () -> new HaltVerb(root));
    verbs.put("unhalt", () -> new UnhaltVerb(root));
    verbs.put("unlock", () -> new UnlockVerb(root));
    verbs.put("positions", () -> new PositionsVerb(root));
    verbs.put("discrepancies", () -> new DiscrepanciesVerb(root));
    verbs.put("drawdown", () -> DrawdownVerb.line(root));
    verbs.put("gateway", () -> GatewayVerb.line(root));
    verbs.put("engine", () -> EngineVerb.line(root));
    verbs.put("history", () -> new HistoryVerb(root));
    verbs.put("interruptions", () -> new InterruptionsVerb(root));
    verbs.put("events", () -> new EventsVerb(root));
    verbs.put("drill", () -> DrillVerb.line(root));
    verbs.put("setup", () -> new SetupVerb(root));
    verbs.put("cluster", () -> ClusterVerb.line(root));
    verbs.put("alerts", () -> AlertsVerb.line(root));
    verbs.put("secret", () -> SecretVerb.line(root));
    verbs.put("webapi", () -> new WebApiVerb(root));
    verbs.put("support-bundle", () -> new SupportBundleVerb(root));
    verbs.put(
        "config",
        () -> new CommandLine(new ConfigVerb(root)).addSubcommand(new ConfigVerb.SetContext(root)));
    verbs.put("help", () -> new HelpVerb(root));
    verbs.put("completion", () -> new CompletionVerb(root));
    verbs.put("version", () -> new VersionVerb(root));
    return verbs;
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(new OutputStreamWriter(stream, stream.charset()), true);
  }

  private static Map<String, String> exitCodes() {
    Map<String, String> codes = new LinkedHashMap<>();
    for (String entry : EXIT_CODES) {
      int colon = entry.indexOf(':');
      codes.put(entry.substring(0, colon), entry.substring(colon + 1));
    }
    return codes;
  }

  private int misused(ParameterException failure, String[] arguments) {
    CommandLine line = failure.getCommandLine();
    root.environment().tell(shortened(String.valueOf(failure.getMessage()), arguments));
    String verb = line.getParent() == null ? afterOptions(line.getCommandSpec(), arguments) : "";
    if (MEAN_HALT.contains(verb)) {
      line.getErr().println("Nothing was stopped. To stop all orders, run: understudy halt");
    } else if (!verb.isEmpty() && ClusterVerb.line(root).getSubcommands().containsKey(verb)) {
      line.getErr().println("Did you mean: understudy cluster " + verb + "?");
    } else if (!CommandLine.UnmatchedArgumentException.printSuggestions(failure, line.getErr())) {
      line.getErr().print(line.getHelp().commandList());
    }
    line.getErr()
        .println("Try `" + line.getCommandSpec().qualifiedName() + " --help` for details.");
    return ExitCode.USAGE.number();
  }

  /** The sentence, with only the beginning of each huge value that it repeats. */
  private static String shortened(String sentence, String... arguments) {
    String shown = sentence;
    for (String argument : arguments) {
      String value = argument.replaceFirst("^(--[a-z-]+=|-[a-zA-Z]=?)", "");
      if (value.length() > VALUE_MAX) {
        String beginning = value.substring(0, value.offsetByCodePoints(0, VALUE_BEGINNING));
        shown = shown.replace(value, beginning + "...");
      }
    }
    return shown;
  }

  private int ended(Exception cause, String[] arguments) throws Exception {
    if (cause instanceof Failure failure) {
      return failed(failure, arguments);
    }
    throw cause;
  }

  private int failed(Failure failure, String... arguments) {
    Environment environment = root.environment();
    String sentence = shortened(failure.sentence(), arguments);
    environment.tell(heading(failure) + sentence);
    failure
        .earliest()
        .ifPresent(span ->
            environment
                .notes()
                .println(
                    "The earliest retry is in "
                        + Spans.text(span)
                        + ", at "
                        + Times.time(environment.clock().instant().plus(span), environment.zone())
                        + "."));
    if (root.output() != OutputFormat.table) {
      new DocumentPrinter(environment.out(), root.output() == OutputFormat.yaml, false)
          .fact("", data(failure, sentence));
    }
    return failure.exitCode().number();
  }

  private static String heading(Failure failure) {
    return switch (failure.exitCode()) {
      case REFUSED -> "refused (" + failure.reason() + "): ";
      case UNKNOWN -> "outcome unknown (" + failure.reason() + "): ";
      case UNREACHABLE -> "unreachable (" + failure.reason() + "): ";
      case ABORTED -> "aborted: ";
      case DONE, USAGE, DEGRADED -> "";
    };
  }

  private static Fields data(Failure failure, String sentence) {
    Fields error = Fields.of("reason", failure.reason()).put("sentence", sentence);
    failure
        .earliest()
        .ifPresent(span ->
            error.put("earliest", Durations.toString(Durations.fromMillis(span.toMillis()))));
    return Fields.of("error", error);
  }
}
