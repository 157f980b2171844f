package io.understudy.controller;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of verbs in {@code understudy --help}, grouped by what an operator wants to do. */
final class VerbsByTask {
  private static final int NAME_WIDTH = 24;

  private static final ImmutableMap<String, ImmutableList<String>> TASKS =
      ImmutableMap.of(
          "See what happens",
          ImmutableList.of(
              "status", "interruptions", "history", "events", "positions", "discrepancies"),
          "Stop and continue",
          ImmutableList.of("halt", "unhalt", "logout", "login", "pause", "resume"),
          "Repair",
          ImmutableList.of(
              "failover", "reconcile", "unlock", "gateway", "engine", "secret", "support-bundle"),
          "Quiet an alert",
          ImmutableList.of("alerts silence", "alerts unsilence", "drawdown reset"),
          "Install and change",
          ImmutableList.of("setup", "cluster apply", "cluster", "webapi"),
          "Check before it matters",
          ImmutableList.of("cluster doctor", "alerts test", "drill"));

  private VerbsByTask() {}

  /** Call it on the root, once that has all verbs. */
  static void useIn(CommandLine root) {
    root.getCommandSpec().usageMessage().commandListHeading("");
    root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, VerbsByTask::list);
  }

  private static String list(Help help) {
    List<String> others = new ArrayList<>();
    help.subcommands().values().forEach(verb -> others.add(verb.commandSpec().name()));
    StringBuilder text = new StringBuilder();
    TASKS.forEach((task, verbs) -> {
      text.append(group(help, task, verbs));
      verbs.forEach(verb -> others.remove(verb.replaceFirst(" .*", "")));
    });
    return text.append(group(help, "Other verbs", others)).toString();
  }

  private static String group(Help help, String task, List<String> verbs) {
    int width = help.commandSpec().usageMessage().width();
    Help.TextTable table =
        Help.TextTable.forColumns(
            help.colorScheme(),
            new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
            new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
    for (String verb : verbs) {
      CommandSpec spec = help.commandSpec();
      for (String word : Splitter.on(' ').split(verb)) {
        spec = requireNonNull(spec.subcommands().get(word), verb).getCommandSpec();
      }
      List<String> names = new ArrayList<>(List.of(verb));
      names.addAll(List.of(spec.aliases()));
      String description = spec.usageMessage().description()[0];
      table.addRowValues(
          help.colorScheme().commandText(String.join(", ", names)),
          help.colorScheme()
              .text(verb.contains(" ") ? description.replaceFirst("\\. .*", ".") : description));
    }
    return "%n%s:%n%s".formatted(task, table);
  }
}
