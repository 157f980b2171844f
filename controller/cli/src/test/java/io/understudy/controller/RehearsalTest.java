package io.understudy.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The run from which the start-up cache is made, with the libraries that the start script gives to
 * verbs that ask the nodes. A cache of a run that failed lacks half of what a call loads.
 */
@Timeout(120)
@SystemTier
final class RehearsalTest {
  private static final String JAVA_HOME = System.getProperty("java.home");
  private static final String OF_BUNDLES =
      ".*/(understudy-(bundle|settings)-|bc[a-z]+-jdk|jackson-)[^/]*[.]jar|.*/(ops|bundle/target)/.*";

  @TempDir private Path folder;

  @Test
  void theStatusIsShownWithoutTheLibrariesThatMakeBundles() throws Exception {
    run(
        "bash",
        "-c",
        ". ../bin/start.sh; java_home=$1; make_certificates \"$2\"",
        "",
        JAVA_HOME,
        "" + folder);
    String libraries =
        Arrays.stream(System.getProperty("java.class.path").split(":", -1))
            .filter(library -> !library.matches(OF_BUNDLES))
            .collect(Collectors.joining(":"));
    String shown =
        run(JAVA_HOME + "/bin/java", "-cp", libraries, Rehearsal.class.getName(), "" + folder);
    assertThat(shown).contains("rehearsal  leader  SERVING", "\"leader\": \"rehearsal\"");
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(text).isZero();
    return text;
  }
}
