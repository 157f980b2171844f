package io.understudy.node.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import org.junit.jupiter.api.Test;

/** What a {@link GatewayDriver} must also do if its programs may outlive the daemon. */
public abstract class GatewayProgramContract extends GatewayContract {
  @Test
  void theFirstFenceEndsWhatThePreviousRunLeft() throws Exception {
    var _ = driver().start();
    logIn();
    try (GatewayDriver next = create()) {
      next.fence(END);

      assertThat(next.probe().process()).isEqualTo(ProcessState.STOPPED);
      assertThat(driver().probe().process()).isEqualTo(ProcessState.STOPPED);
    }
  }

  @Test
  void theFirstStartEndsWhatThePreviousRunLeft() throws Exception {
    var _ = driver().start();
    try (GatewayDriver next = create()) {
      assertLoggedOut(next.start());

      next.fence(END);
    }
  }
}
