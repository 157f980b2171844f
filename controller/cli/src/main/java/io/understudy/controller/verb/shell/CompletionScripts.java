package io.understudy.controller.verb.shell;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Completion scripts. They know verbs and options by themselves, and ask the program for names that
 * only the cluster or the file of contexts has.
 */
final class CompletionScripts {
  /**
   * The words that such a name follows, by its kind. In a fixed order, because the package has the
   * same bytes each time.
   */
  private static final Map<CompletionVerb.What, List<String>> NAMES =
      new EnumMap<>(
          Map.of(
              CompletionVerb.What.gateways,
                  List.of("--gateway", "-g", "picture", "windows", "press"),
              CompletionVerb.What.nodes, List.of("--to", "--node"),
              CompletionVerb.What.contexts, List.of("--context", "use-context", "set-context")));

  /** Around the script of picocli, whose function completes all else. */
  private static final String BASH =
      """

      # Names come from the program, everything else from the function above.
      function _understudy_names() {
        local before=$3 typed=$2 name
        [[ $typed != = ]] || typed=
        [[ $before != = ]] || before=${COMP_WORDS[COMP_CWORD-2]}
        case $before in
      @CASES@    *) _complete_understudy "$@"; return ;;
        esac
        COMPREPLY=()
        while IFS= read -r name; do
          [[ -z $name || $name != "$typed"* ]] || COMPREPLY+=("$name")
        done <<<"$(understudy completion "$what" 2>/dev/null)"
      }
      complete -o default -F _understudy_names understudy
      """;

  /** Also for a file that zsh loads at the first completion, which it then answers. */
  private static final String ZSH =
      """
      #compdef understudy
      (( $+functions[compdef] )) || { autoload -U +X compinit && compinit }
      autoload -U +X bashcompinit && bashcompinit
      (( $+functions[compopt] )) || function compopt { true }
      @SCRIPT@
      [[ ${funcstack[1]:-} != _understudy ]] || _bash_complete -o default -F _understudy_names
      """;

  private static final String FISH = "complete -c understudy";

  private CompletionScripts() {}

  static String bash(CommandLine root) {
    StringBuilder cases = new StringBuilder();
    NAMES.forEach((what, words) ->
        cases.append("    %s) local what=%s ;;\n".formatted(String.join("|", words), what)));
    return AutoComplete.bash("understudy", root) + BASH.replace("@CASES@", cases);
  }

  static String zsh(CommandLine root) {
    return ZSH.replace("@SCRIPT@", bash(root));
  }

  static String fish(CommandSpec root) {
    List<String> lines = new ArrayList<>();
    lines.add(FISH + " -f");
    root.options().forEach(option -> lines.add(FISH + described(option)));
    describe(root, List.of(), lines);
    return String.join("\n", lines) + "\n";
  }

  /** What may come behind these verbs. */
  private static void describe(CommandSpec command, List<String> verbs, List<String> lines) {
    List<String> here = new ArrayList<>();
    verbs.forEach(verb -> here.add("__fish_seen_subcommand_from " + verb));
    if (!command.subcommands().isEmpty()) {
      here.add(
          "not __fish_seen_subcommand_from " + String.join(" ", command.subcommands().keySet()));
    }
    String start = FISH + " -n " + quoted(String.join("; and ", here));
    command
        .subcommands()
        .forEach((name, verb) -> {
          String[] description = verb.getCommandSpec().usageMessage().description();
          lines.add(start + " -a " + name + " -d " + quoted(String.join(" ", description)));
          List<String> below = new ArrayList<>(verbs);
          below.add(name);
          describe(verb.getCommandSpec(), below, lines);
        });
    command.options().stream()
        .filter(option -> !command.root().optionsMap().containsKey(option.longestName()))
        .forEach(option -> lines.add(start + described(option)));
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      // Only the first one comes behind the verb.
      boolean isFirst = parameter.index().min() == 0;
      lines.add(start + values(isFirst ? List.of(command.name()) : List.of(), parameter));
    }
  }

  private static String described(OptionSpec option) {
    StringBuilder line = new StringBuilder();
    for (String name : option.names()) {
      line.append(name.startsWith("--") ? " -l " : " -s ").append(name.replaceFirst("-+", ""));
    }
    line.append(option.arity().min() > 0 ? values(List.of(option.names()), option) : "");
    return line + " -d " + quoted(String.join(" ", option.description()));
  }

  /** What may stand for this argument, which comes behind one of the words. */
  private static String values(List<String> before, ArgSpec argument) {
    for (Map.Entry<CompletionVerb.What, List<String>> names : NAMES.entrySet()) {
      if (!Collections.disjoint(names.getValue(), before)) {
        return " -x -a '(understudy completion " + names.getKey() + " 2>/dev/null)'";
      }
    }
    Iterable<String> candidates = argument.completionCandidates();
    return candidates == null
        ? argument.type() == Path.class ? " -r -F" : " -x"
        : " -x -a " + quoted(String.join(" ", candidates));
  }

  private static String quoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
