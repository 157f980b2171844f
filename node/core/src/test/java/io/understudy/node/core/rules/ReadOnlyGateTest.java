package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Among the settings of a gateway program, only {@code read-only} decides about the gate. */
class ReadOnlyGateTest {
  private static OneNode compared(SettingsCheck check) throws DriverException {
    OneNode node =
        OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.TOTP);
    node.reconciles();
    node.settingsAre(check);
    node.waits(Duration.ofSeconds(2));
    node.compares();
    return node;
  }

  @Test
  void theGateStaysShutAndTheSessionIsKeptUntilTheObjectionEnds() throws DriverException {
    OneNode node = compared(new SettingsCheck("", "", "it takes orders"));
    node.waits(Duration.ofSeconds(3));
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    assertThat(node.record().gateOpen()).isFalse();
    assertThat(node.record().reason()).isEqualTo(new Reason("ReadOnlyDiffers", "it takes orders"));

    node.settingsAre(SettingsCheck.AGREES);
    node.waits(Duration.ofSeconds(2));
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.record().reason().code()).isEqualTo("Serving");
  }

  @Test
  void anotherDifferenceIsPublishedAndOrdersPass() throws DriverException {
    OneNode node = compared(new SettingsCheck("api-log stays false", "a remark", ""));
    assertThat(node.record().gateOpen()).isTrue();
    assertThat(node.record().recorded().settings()).isEqualTo("api-log stays false");
    assertThat(node.record().recorded().remarks()).isEqualTo("a remark");
  }
}
