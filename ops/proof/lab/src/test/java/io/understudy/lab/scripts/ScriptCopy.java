package io.understudy.lab.scripts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Installation;
import java.nio.file.Path;
import java.time.Duration;

/** Runs a shell script in a checkout that has only copies of the scripts. */
final class ScriptCopy {
  private static final String PRELUDE =
      """
      unset SEED LAB_SLOT SKIPS_FAIL
      (cd "$1" && cp -a --parents ops/{lib,demo,test} {node,controller}/bin pom.xml .gitignore "$2") && cd "$2" || exit
      """;

  private ScriptCopy() {}

  static Finished run(Path folder, String script) {
    return Finished.run(
        Duration.ofMinutes(2),
        "the script",
        ImmutableList.of(
            "bash",
            "-c",
            PRELUDE + script,
            "test",
            Installation.find().root().toString(),
            folder.toString()));
  }
}
