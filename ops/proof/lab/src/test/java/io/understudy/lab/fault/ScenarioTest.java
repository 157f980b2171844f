package io.understudy.lab.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.lab.cluster.Driver;
import io.understudy.lab.process.LabException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ScenarioTest {
  private static final String HEADER =
      """
      Purpose: A cable is pulled.
      Fault: That.
      Expect: The other node serves.
      Logins: 2
      """;

  @Test
  void everyScenarioIsWrittenInWordsThatTheLabKnows() {
    assertThat(Scenario.all())
        .isNotEmpty()
        .allSatisfy(
            scenario -> assertThat(scenario.steps()).isNotEmpty().allMatch(ScenarioSteps::knows));
  }

  @Test
  void someScenariosAreSafeForContinuousIntegration() {
    assertThat(Scenario.all()).anyMatch(Scenario::safe);
  }

  @Test
  void aScenarioIsAHeaderAnEmptyLineAndSteps() {
    Scenario scenario =
        Scenario.parse(
            "example", HEADER + "Session-timeout: 6 s\n\nunplug primary\nheal the network\n");

    assertThat(scenario.purpose()).isEqualTo("A cable is pulled.");
    assertThat(scenario.loginsMax()).isEqualTo(2);
    assertThat(scenario.displacedMax()).isZero();
    assertThat(scenario.sessionTimeout()).contains(Duration.ofSeconds(6));
    assertThat(scenario.ensembleLeader()).isEqualTo("witness");
    assertThat(scenario.steps()).containsExactly("unplug primary", "heal the network");
  }

  @Test
  void aScenarioGoesAsManyRoundsAsItsFileSaysUnlessSomebodyWantsAnotherNumber() {
    Scenario once = Scenario.parse("example", HEADER + "\nunplug witness\n");
    Scenario often = Scenario.parse("example", HEADER + "Rounds: 20\n\nunplug witness\n");

    assertThat(once.rounds()).isEqualTo(1);
    assertThat(once.withRounds(3).rounds()).isEqualTo(1);
    assertThat(often.rounds()).isEqualTo(20);
    assertThat(often.withRounds(3).rounds()).isEqualTo(3);
  }

  @Test
  void aScenarioMayNeedMoreLoginsWithIbGatewayOrShowNothingWithIt() {
    Scenario usual =
        Scenario.parse(
            "example",
            HEADER
                + "Logins-of-ib-gateway: 4\nNot-with-ib-gateway: It has no such page.\n\n"
                + "unplug witness\n");
    assertThat(usual.loginsMax()).isEqualTo(2);
    assertThat(usual.inapplicable()).isEmpty();
    Scenario other = usual.withDriver(Driver.IB_GATEWAY);
    assertThat(other.loginsMax()).isEqualTo(4);
    assertThat(other.inapplicable()).contains("It has no such page.");
  }

  @Test
  void aMisspeltKeyIsAnErrorThatNamesTheKnownOnes() {
    assertThatThrownBy(() -> Scenario.parse("example", HEADER + "Login: 3\n\nunplug primary\n"))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("\"Login: 3\"")
        .hasMessageContaining("Logins");
  }

  @Test
  void aScenarioWithoutItsPurposeIsRefused() {
    assertThatThrownBy(() -> Scenario.parse("example", "Logins: 2\n\nunplug primary\n"))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("Purpose");
  }
}
