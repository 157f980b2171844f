package io.understudy.controller.verb.cluster;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Words;
import io.understudy.controller.verb.Environment;
import io.understudy.files.AtomicFile;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which cluster is meant: its file, and the folder with its keys and certificates. */
final class ClusterOptions {
  static final String FILE_DEFAULT = "cluster.yaml";

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      defaultValue = FILE_DEFAULT,
      description = "The cluster file (default: ./" + FILE_DEFAULT + ").")
  private Path file = Path.of(FILE_DEFAULT);

  @Option(
      names = "--authority",
      paramLabel = "DIR",
      description = "The folder with keys and certificates (default: authority, beside the file).")
  private @Nullable Path authority;

  /** The checked file, or a failure that lists all that is wrong with it. */
  ClusterFile read() {
    return read(file);
  }

  /** As it was written, with its comments. */
  String text() {
    try {
      return SettingsFile.text(file(), "name another with --file");
    } catch (ConfigException e) {
      throw Failure.usage(sentence(e));
    }
  }

  /** Whether the user has named nothing, and no cluster file is in a usual place. */
  boolean findsNothing() {
    return file.equals(Path.of(FILE_DEFAULT)) && authority == null && !Files.exists(file);
  }

  void use(ClusterFolder folder) {
    file = folder.file();
  }

  Path file() {
    return file.toAbsolutePath().normalize();
  }

  Path authority() {
    return authority == null ? file().resolveSibling("authority") : authority;
  }

  /** All mistakes, each on its own line, whatever the file contains. */
  static String sentence(ConfigException e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("")
        + e.problems().stream()
            .map(problem -> "\n  " + Words.visible(problem.toString()))
            .collect(Collectors.joining());
  }

  /** Replaces the text of a cluster file, which keeps its permissions. */
  static void write(Path file, String text) {
    try {
      AtomicFile.replace(
          file.toRealPath(), text, ImmutableSet.copyOf(Files.getPosixFilePermissions(file)));
    } catch (IOException e) {
      throw Failure.usage(
          file + " cannot be written: check its folder and your permissions there.");
    }
  }

  static ClusterFile read(Path file) {
    try {
      return ClusterFile.load(file);
    } catch (ConfigException e) {
      throw Failure.usage(sentence(e));
    }
  }

  /** The value of an option or an answer; a refusal begins with {@code where}. */
  static <T> T parsed(String where, String text, Format<T> format) {
    try {
      return format.parse(text);
    } catch (Format.Rejected e) {
      throw Failure.usage(where + ": " + e.sentence());
    }
  }

  static <T> ImmutableList<T> parsed(String option, List<String> texts, Format<T> format) {
    return texts.stream().map(text -> parsed(option, text, format)).collect(toImmutableList());
  }

  static String defaultOperator(Environment environment) {
    String user = environment.variables().getOrDefault("USER", "");
    return ClusterDraft.mayBeOperator(user) ? user : "operator";
  }
}
