package io.understudy.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PhaseLogTest {
  @Test
  void aLoginPageCountsOnlyIfItWasOpenedAfterTheNodeBecameAStandby(@TempDir Path directory)
      throws IOException {
    String standby =
        "2026-12-22T22:23:18.668Z INFO  ControlLoop Changed phase gateway=live from=CEDING"
            + " to=STANDBY epoch=1\n";
    String opened =
        "2026-12-22T22:23:24.117Z INFO  ReadyBrowser Opened the login page for the next login\n";
    Path log = directory.resolve("understudyd.log");

    assertThat(PhaseLog.preparedLoginPage(Files.writeString(log, standby + opened))).isTrue();
    assertThat(PhaseLog.preparedLoginPage(Files.writeString(log, opened + standby))).isFalse();
  }

  @Test
  void knowsWhenAPhaseWasFirstEnteredAfterAMoment(@TempDir Path directory) throws IOException {
    Path log =
        Files.writeString(
            directory.resolve("understudyd.log"),
            """
            2026-12-22T22:23:18.106Z INFO  NodeDaemon Started node=a api=127.0.0.1:20279
            2026-12-22T22:23:18.668Z INFO  ControlLoop Changed phase gateway=live from=STANDBY to=CLAIMING epoch=1 reason=Elected sentence="elected"
            2026-12-22T22:24:14.504Z INFO  ControlLoop Changed phase gateway=live from=SERVING to=SELF_FENCING epoch=1 reason=LeaseEnding sentence="stops"
            2026-12-22T22:24:17.117Z INFO  ControlLoop Changed phase gateway=live from=STANDBY to=CLAIMING epoch=2 reason=Elected sentence="elected"
            2026-12-22T22:24:19.117Z INFO  ControlLoop Changed phase gateway=live from=STANDBY to=CLAIMING epoch=3 reason=Elected sentence="elected"
            """);

    assertThat(PhaseLog.phasesAfter(log, Instant.parse("2026-12-22T22:24:00Z")))
        .containsExactly(
            Map.entry("SELF_FENCING", Instant.parse("2026-12-22T22:24:14.504Z")),
            Map.entry("CLAIMING", Instant.parse("2026-12-22T22:24:17.117Z")));
  }
}
