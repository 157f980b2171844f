package io.understudy.simulator.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.simulator.Example;
import io.understudy.simulator.FakeRelay;
import io.understudy.simulator.FakeRelay.Mode;
import io.understudy.testing.IndependentTest;
import io.understudy.testing.LongTier;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's programs for the TWS API. Only their addresses are replaced. */
@Timeout(120)
final class TwsExamplesTest {
  private static final String FROM_FIRST = "127.0.0.1 AAPL 100";
  private static final String FROM_SECOND = "localhost AAPL 100";

  @IndependentTest
  @SystemTier
  void stoqeyFollowsTakeovers(@TempDir Path folder) throws Exception {
    ForeignClientTest.theClientIsInstalled();

    followsTakeovers((first, second) ->
        new Example(ForeignClientTest.node(), Example.source("@stoqey/ib", first, second), folder));
  }

  /** No registry that CI reaches has this library. */
  @IndependentTest
  @LongTier
  void ibAsyncFollowsTakeovers(@TempDir Path folder) throws Exception {
    assumeTrue(
        Example.succeeds("python3", "-c", "import ib_async"),
        "skipped without the client: pip install ib_async==2.0.1");

    followsTakeovers((first, second) -> Example.trader(first, second, folder));
  }

  @FunctionalInterface
  private interface Program {
    Example start(FakeRelay first, FakeRelay second) throws IOException;
  }

  private static void followsTakeovers(Program program) throws IOException {
    try (DesktopWorld world = DesktopWorld.withoutSecondFactor()) {
      BrokerLink link = world.logIn("a");
      try (FakeRelay first = new FakeRelay(world.serve(link, 187, false).port(), Mode.SILENT);
          FakeRelay second = new FakeRelay(world.serve(link, 187, false).port(), Mode.RESETTING);
          Example example = program.start(first, second)) {
        second.awaitAttempts(example);
        second.set(Mode.PASSING);
        example.awaitOutput(FROM_SECOND);

        second.set(Mode.SILENT);
        first.set(Mode.PASSING);
        example.awaitOutput(FROM_SECOND, FROM_FIRST);

        first.set(Mode.RESETTING);
        second.set(Mode.PASSING);
        example.awaitOutput(FROM_SECOND, FROM_FIRST, FROM_SECOND);
        assertThat(example.output()).doesNotContain("Traceback");
      }
    }
  }
}
