package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The command lines of the README's section on installing.
 *
 * @param toOne the first block: from a clone to a node that serves
 * @param toThree the second block: from there to a cluster of three
 * @param fromPackages what replaces the first line for a user who has the packages
 */
record Readme(ImmutableList<String> toOne, ImmutableList<String> toThree, String fromPackages) {
  private static final String HEADING = "## Install a cluster\n";
  private static final String IMPORT = "setup --import";
  private static final Pattern BLOCK = Pattern.compile("(?m)(^ {4}\\S.*\n)+");
  private static final Pattern APT = Pattern.compile("`(sudo apt-get install [^`]*)`");
  private static final Pattern CHAINED = Pattern.compile("&&|;|\\|");
  private static final int TO_ONE_MAX = 4;
  private static final int TO_THREE_MAX = 3;

  static Readme in(Path checkout) {
    return parse(read(checkout));
  }

  /** The lines to a node that serves, for a user of a gateway image. */
  static ImmutableList<String> withOwnGateway(Path checkout) {
    return blockWith(IMPORT, checkout);
  }

  static ImmutableList<String> toLeave(Path checkout) {
    return blockWith("cluster remove", checkout);
  }

  private static ImmutableList<String> blockWith(String words, Path checkout) {
    return BLOCK
        .matcher(read(checkout))
        .results()
        .map(MatchResult::group)
        .filter(block -> block.contains(words))
        .findFirst()
        .map(block -> lines(block, TO_ONE_MAX))
        .orElseThrow(() -> new LabException("The README has no commands with " + words));
  }

  private static String read(Path checkout) {
    Path file = checkout.resolve("README.md");
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new LabException("Cannot read " + file, e);
    }
  }

  static Readme parse(String text) {
    int start = text.indexOf(HEADING);
    String section = start < 0 ? "" : text.substring(start).split("\n## ", 2)[0];
    List<String> blocks =
        BLOCK
            .matcher(section)
            .results()
            .map(MatchResult::group)
            .filter(block -> !block.contains(IMPORT))
            .toList();
    if (blocks.size() < 2) {
      throw new LabException("The README has no two blocks of commands below " + HEADING.strip());
    }
    return new Readme(
        lines(blocks.get(0), TO_ONE_MAX),
        lines(blocks.get(1), TO_THREE_MAX),
        APT.matcher(section)
            .results()
            .map(found -> found.group(1))
            .findFirst()
            .orElseThrow(
                () -> new LabException("The README does not say how to install the packages")));
  }

  private static ImmutableList<String> lines(String block, int max) {
    ImmutableList<String> lines =
        block
            .lines()
            .map(line -> line.replaceFirst(" +# .*", "").strip())
            .collect(ImmutableList.toImmutableList());
    if (lines.size() > max || lines.stream().anyMatch(CHAINED.asPredicate())) {
      throw new LabException(
          "The README may take %d lines of one command each, and has %s".formatted(max, lines));
    }
    return lines;
  }
}
