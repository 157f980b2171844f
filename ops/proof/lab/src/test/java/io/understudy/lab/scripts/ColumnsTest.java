package io.understudy.lab.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.lab.process.Finished;
import io.understudy.testing.SystemTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The linter's limit on the width of shell scripts. */
@SystemTier
final class ColumnsTest {
  @TempDir private Path folder;

  @Test
  void aWideLineIsRefusedUnlessItIsAnUnchangedOldOne() {
    Finished checked =
        ScriptCopy.run(
            folder,
            """
            printf '%0150d\\n' 0 >script
            cksum <script | cut -d' ' -f1 >ops/lib/lint/wide-lines
            printf '%0139d\\303\\251\\n%0141d\\n%0150d\\n' 0 0 1 >>script
            ops/lib/columns.sh script
            """);

    assertThat(checked.exitCode()).isEqualTo(1);
    assertThat(checked.output().lines())
        .containsExactly(
            "script:3: a line of 141 columns (at most 140); wrap it",
            "script:4: a line of 150 columns (at most 140); wrap it");
  }
}
