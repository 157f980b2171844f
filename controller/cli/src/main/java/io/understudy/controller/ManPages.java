package io.understudy.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.controller.output.Canvas;
import io.understudy.controller.output.Glossary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/** Writes a man page for each verb, from its {@code --help}. Used by ops/package. */
public final class ManPages {
  private static final int WIDTH = 72;

  private final Path folder;

  private ManPages(Path folder) {
    this.folder = folder;
  }

  /** The argument is the folder. */
  public static void main(String[] arguments) throws IOException {
    write(Path.of(arguments[0]));
  }

  static void write(Path folder) throws IOException {
    Files.createDirectories(folder);
    new ManPages(folder).write(Commands.line(Main.system()));
  }

  private void write(CommandLine line) {
    line.setUsageHelpAutoWidth(false).setUsageHelpWidth(WIDTH);
    Help help = line.getHelp();
    String name = line.getCommandSpec().qualifiedName("-");
    String text =
        ".TH \"%s\" 1 \"\" \"%s\" \"Understudy\"\n"
                .formatted(name.toUpperCase(Locale.ROOT), line.getCommandSpec().version()[0])
            + section("NAME", name + " - " + firstSentence(help.description()))
            + section("SYNOPSIS", help.synopsis(0))
            + section("DESCRIPTION", help.description())
            + section("PARAMETERS", help.parameterList())
            + section("OPTIONS", help.optionList())
            + section("VERBS", help.commandList())
            + section("EXIT STATUS", help.exitCodeList())
            + section("WORDS", line.getParent() == null ? words() : "")
            + section("SEE ALSO", seeAlso(line));
    try {
      Files.writeString(folder.resolve(name + ".1"), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    line.getSubcommands().values().stream().distinct().forEach(this::write);
  }

  private static String words() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream page = new PrintStream(bytes, false, UTF_8)) {
      Glossary.print(new Canvas(page, false, Optional.of(WIDTH), ZoneOffset.UTC));
    }
    return bytes.toString(UTF_8);
  }

  private static String firstSentence(String description) {
    return description.replaceAll("\\s+", " ").replaceFirst("\\. .*", "").strip();
  }

  private static String seeAlso(CommandLine line) {
    CommandLine parent = line.getParent();
    List<CommandLine> others =
        parent == null ? List.copyOf(line.getSubcommands().values()) : List.of(parent);
    return others.stream()
        .distinct()
        .map(other -> other.getCommandSpec().qualifiedName("-") + "(1)")
        .collect(Collectors.joining(", "));
  }

  /** A section, unless it is empty. */
  private static String section(String heading, String text) {
    if (text.isBlank()) {
      return "";
    }
    String lines =
        text.stripTrailing()
            .lines()
            .map(line -> "\\&" + line.replace("\\", "\\e").replace("-", "\\-"))
            .collect(Collectors.joining("\n"));
    return ".SH " + heading + "\n.nf\n" + lines + "\n.fi\n";
  }
}
