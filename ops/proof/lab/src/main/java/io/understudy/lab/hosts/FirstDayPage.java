package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.LabException;
import io.understudy.lab.runbook.ExpectedOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commands, samples of output and snippets of docs/first-day.md. */
record FirstDayPage(String text) {
  private static final String FILE = "docs/first-day.md";

  /** A line of a console block that begins with a dollar sign, and the lines below it. */
  record Command(String line, ImmutableList<String> sample) {
    /** Empty if the output is as the sample shows it, where three dots stand for any text. */
    Optional<String> difference(String output) {
      return ExpectedOutput.difference(
              sample.stream()
                  .map(each -> each.replace("...", "…"))
                  .collect(ImmutableList.toImmutableList()),
              output)
          .map(what -> "`%s`: %s".formatted(line, what));
    }
  }

  static FirstDayPage in(Path checkout) {
    try {
      return new FirstDayPage(Files.readString(checkout.resolve(FILE)));
    } catch (IOException e) {
      throw new LabException("Cannot read " + FILE, e);
    }
  }

  ImmutableList<Command> commands() {
    return blocks("console")
        .flatMap(block -> Arrays.stream(block.split("(?m)^\\$ ", -1)).skip(1))
        .map(each -> each.lines().collect(ImmutableList.toImmutableList()))
        .map(lines -> new Command(lines.getFirst(), lines.subList(1, lines.size())))
        .collect(ImmutableList.toImmutableList());
  }

  /** The first block in that language which has these words. */
  String snippet(String language, String words) {
    return blocks(language)
        .filter(block -> block.contains(words))
        .findFirst()
        .orElseThrow(
            () -> new LabException("%s has no %s with '%s'".formatted(FILE, language, words)));
  }

  private Stream<String> blocks(String language) {
    return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
        .matcher(text)
        .results()
        .map(found -> found.group(1));
  }
}
