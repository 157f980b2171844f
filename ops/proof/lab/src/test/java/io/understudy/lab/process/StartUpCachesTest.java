package io.understudy.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java would put machine code into a cache, with which it crashes on a processor without AVX. */
@SystemTier
final class StartUpCachesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"controller/bin/understudy", "node/bin/understudyd", "node/bin/undertaker"})
  void noProgramTakesMachineCodeFromItsCache(String script) {
    String flags =
        Finished.outputOf(
            List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "JAVA_TOOL_OPTIONS=-XX:+UnlockDiagnosticVMOptions -XX:+PrintFlagsFinal",
                Installation.find().root().resolve(script).toString(),
                "--help"));

    assertThat(flags)
        .containsPattern("AOTAdapterCaching += false .*command line")
        .containsPattern("AOTStubCaching += false");
  }
}
