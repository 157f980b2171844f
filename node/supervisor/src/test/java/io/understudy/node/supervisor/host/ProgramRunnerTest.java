package io.understudy.node.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
final class ProgramRunnerTest {
  /** The child holds the lock for as long as it lives. */
  @Test
  void theStatusOfUutilsTimeoutCountsAsKilledAndEndsTheChildren(@TempDir Path folder) {
    Command leavesAChild =
        Command.of("sh", "-c", "exec 9>lock; flock 9; sleep 60 & exit 124").within(Command.LONG);
    Command takesTheLock = Command.of("flock", "lock", "true").within(Command.LONG);

    assertThat(new ProgramRunner().run(leavesAChild.in(folder)).wasKilled()).isTrue();
    assertThat(new ProgramRunner().run(takesTheLock.in(folder)).succeeded()).isTrue();
  }
}
