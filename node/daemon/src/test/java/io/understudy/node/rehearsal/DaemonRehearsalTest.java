package io.understudy.node.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The runs from which the start-up caches are made. A cache of a run that failed lacks half of what
 * a start loads.
 */
@Timeout(240)
@SystemTier
final class DaemonRehearsalTest {
  private static final String JAVA_HOME = System.getProperty("java.home");

  @TempDir private Path folder;

  @BeforeEach
  void makeCertificates() throws Exception {
    var _ =
        run(
            "bash",
            "-c",
            ". ../bin/start.sh; java_home=$1; make_certificates \"$2\"",
            "",
            JAVA_HOME,
            folder.toString());
  }

  @Test
  void theNodeLeadsAndStartsItsGatewayProgram() throws Exception {
    assertThat(rehearse(DaemonRehearsal.class)).contains("to=LOGGING_IN", "Stopped end=STOPPED");
    assertThat(folder.resolve("state/client-portal/rehearsal/gateway.pid")).exists();
  }

  @Test
  void theServersFormAnEnsembleThatAClientReaches() throws Exception {
    // Its exit status says so.
    var _ = rehearse(ServersRehearsal.class);
  }

  @Test
  void aNodeThatDoesNotLeadInTimeMakesNoCache() {
    assertThatThrownBy(
            () -> DaemonRehearsal.awaitStart(folder.resolve("gateway.pid"), Duration.ZERO))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("did not start its gateway program");
  }

  private String rehearse(Class<?> program) throws IOException, InterruptedException {
    return run(
        JAVA_HOME + "/bin/java",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        System.getProperty("java.class.path"),
        program.getName(),
        folder.toString());
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(text).isZero();
    return text;
  }
}
