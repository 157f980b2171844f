package io.understudy.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;

/** The load case measures the nodes, so no other fault may delay a gateway. */
@ComputeTier
final class LoadRunTest {
  @Test
  void tenGatewaysServeWithinOneStepOfTheCodes() {
    LoadRun.Figures figures = new LoadRun(10, 1).run();

    assertThat(figures.startedAfter()).isLessThan(30);
    assertThat(figures.allAfter()).isLessThan(30);
  }
}
