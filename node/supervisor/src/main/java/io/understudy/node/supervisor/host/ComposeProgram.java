package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Words;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The programs that can run a compose project. */
public enum ComposeProgram {
  PLUGIN("docker compose"),
  PYTHON("docker-compose");

  private static final Path DEBIANS_PLUGIN =
      Path.of("/usr/libexec/docker/cli-plugins/docker-compose");
  private static final Pattern VERSION =
      Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4}).*");

  /** The first version that can replace a list of the owner's file. */
  private static final int[] OVERRIDES_SINCE = {2, 24, 4};

  private final String line;

  ComposeProgram(String line) {
    this.line = line;
  }

  public static ComposeProgram find(ProgramRunner runner) throws HostException {
    boolean docker = ProgramRunner.find("docker").isPresent();
    // Asking takes time that a takeover should not spend.
    if (docker
        && (Files.isExecutable(DEBIANS_PLUGIN)
            || runner
                .run(PLUGIN.command().with("version"))
                .output()
                .startsWith("Docker Compose"))) {
      return PLUGIN;
    }
    if (docker && ProgramRunner.find(PYTHON.line).isPresent()) {
      return PYTHON;
    }
    throw new HostException("Docker with Compose is not installed");
  }

  public Command command() {
    return Command.of(Words.of(line));
  }

  public boolean isModern() {
    return this == PLUGIN;
  }

  /** Empty if it does not say. A build without a number, such as "dev", counts as new. */
  public Optional<Boolean> canOverride(ProgramRunner runner) {
    return !isModern()
        ? Optional.of(false)
        : runner.run(command().with("version", "--short")).text().map(ComposeProgram::isNewEnough);
  }

  private static boolean isNewEnough(String text) {
    Matcher version = VERSION.matcher(text);
    return !version.matches()
        || Arrays.compare(
                IntStream.of(1, 2, 3).map(at -> Integer.parseInt(version.group(at))).toArray(),
                OVERRIDES_SINCE)
            >= 0;
  }
}
