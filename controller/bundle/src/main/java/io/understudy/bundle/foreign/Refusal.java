package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import io.understudy.settings.ConfigException;
import io.understudy.settings.ConfigException.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/** Why nothing is imported. A refusal names files, lines and settings, and never a value. */
final class Refusal {
  /** The way around everything that only compose itself can work out. */
  static final String ASK_COMPOSE =
      "save the output of `docker compose config` in a private file, and import that file";

  /** The one way for live beside paper. */
  static final String ONE_LOGIN =
      "keep the live login here, and run the other one outside the cluster, as a compose project in another folder (docs/install/own-gateway.md#live-beside-paper)";

  private Refusal() {}

  static ConfigException of(Path file, String name, String sentence) {
    return of(List.of(file), name, sentence);
  }

  static ConfigException of(List<Path> files, String name, String sentence) {
    return new ConfigException(
        String.join(", ", files.stream().map(Path::toString).toList()),
        ImmutableList.of(new Problem(name, OptionalInt.empty(), sentence)));
  }

  static ConfigException at(Path file, int line, String sentence) {
    return new ConfigException(
        file.toString(), ImmutableList.of(new Problem("", OptionalInt.of(line), sentence)));
  }

  static String shell(String variable) {
    return "depends on the variable %s of the shell, which import does not follow: set it in .env, and not in the shell"
        .formatted(variable);
  }
}
