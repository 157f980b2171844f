package io.understudy.bundle.foreign;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Asks the programs of a host for facts. */
@FunctionalInterface
public interface HostTools {
  int OUTPUT_BYTES_MAX = 1 << 24;

  /** What the command prints; empty if it is missing, fails or takes too long. */
  Optional<String> output(String... command);

  /** Those of this machine, with these variables. Without a PATH there are none. */
  static HostTools local(Map<String, String> variables) {
    return command -> {
      if (!variables.containsKey("PATH")) {
        return Optional.empty();
      }
      ProcessBuilder program = new ProcessBuilder(Lists.asList("timeout", "60", command));
      program.environment().clear();
      program.environment().putAll(variables);
      try {
        Process process = program.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readNBytes(OUTPUT_BYTES_MAX), UTF_8);
        return Optional.of(text.strip()).filter(_ -> process.onExit().join().exitValue() == 0);
      } catch (IOException _) {
        return Optional.empty();
      }
    };
  }
}
