package io.understudy.node.driver.ibgateway;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Java options that an installation declares for its launcher. Since version 10.48, the program
 * cannot read its own settings without them.
 */
final class LauncherOptions {
  private static final int FILE_BYTES_MAX = 4 << 20;
  private static final Pattern VARIABLE =
      Pattern.compile("<variable\\s+name=\"javaOptions\"\\s+value=\"([^\"]*+)\"");
  private static final Pattern VERSION =
      Pattern.compile(
          "applicationName=\"[^\"\\d]*+([\\d.]{3,9})\"(?:[^>]{0,999}?applicationVersion=\"\\(([\\w.]{1,9})\\))?");
  private static final String PARAMETERS = ".install4j/i4jparams.conf";
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"]++|\"[^\"]*+\")++");

  private LauncherOptions() {}

  /** The installer's options, then those of the file that users edit. Either may be missing. */
  static ImmutableList<String> of(Path directory) throws IOException, DriverException {
    return Stream.concat(
            installers(text(directory.resolve(PARAMETERS))),
            text(directory.resolve("ibgateway.vmoptions"))
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("-")))
        // With it the program logs in by itself, which needs a permit.
        .filter(option -> !option.startsWith("-Drestart="))
        .collect(ImmutableList.toImmutableList());
  }

  /** The installer splits "10.50.1h" into a name "IB Gateway 10.50" and a version "(.1h) DATE". */
  static String version(Path directory) throws IOException, DriverException {
    Matcher found = VERSION.matcher(text(directory.resolve(PARAMETERS)));
    return found.find() ? found.group(1) + Strings.nullToEmpty(found.group(2)) : "";
  }

  private static Stream<String> installers(String xml) {
    Matcher variable = VARIABLE.matcher(xml);
    if (!variable.find()) {
      return Stream.empty();
    }
    String value =
        variable
            .group(1)
            .replace("&quot;", "\"")
            .replace("&apos;", "'")
            .replace("&lt;", "<")
            .replace("&gt;", ">")
            .replace("&amp;", "&");
    return WORD.matcher(value).results().map(word -> word.group().replace("\"", ""));
  }

  private static String text(Path file) throws IOException, DriverException {
    if (!Files.isRegularFile(file)) {
      return "";
    }
    try (InputStream input = Files.newInputStream(file)) {
      byte[] bytes = input.readNBytes(FILE_BYTES_MAX);
      if (input.read() >= 0) {
        throw DriverException.permanentError(
            "The file " + file + " is larger than 4 MiB: install IB Gateway again");
      }
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }
}
