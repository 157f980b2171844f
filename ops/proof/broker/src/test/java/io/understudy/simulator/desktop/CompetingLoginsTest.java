package io.understudy.simulator.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two programs with one username, step by step as IBC's source describes it. */
final class CompetingLoginsTest {
  private DesktopWorld world;
  private BrokerLink first;
  private BrokerLink second;

  @BeforeEach
  void logInTwice() throws IOException {
    world = DesktopWorld.withoutSecondFactor();
    first = world.logIn("first");
    second = world.logIn("second");
  }

  @AfterEach
  void end() {
    world.close();
  }

  private static String state(JsonNode answer) {
    return answer.path("state").asText();
  }

  private void assertStates(String ofFirst, String ofSecond) throws IOException {
    assertThat(state(first.call("look"))).as("first").isEqualTo(ofFirst);
    assertThat(state(second.call("look"))).as("second").isEqualTo(ofSecond);
  }

  @Test
  void theHolderIsAskedFromTheSecondReloginOnAndMayKeepTheSession() throws IOException {
    assertStates("held", "refused");
    var _ = second.call("continue");
    assertStates("taken", "held");
    var _ = first.call("relogin");
    assertStates("held", "taken");
    var _ = second.call("relogin");
    assertStates("asked", "waiting");

    var _ = first.call("continue");
    assertStates("held", "refused");
    var _ = second.call("continue");
    assertStates("held", "refused");
  }

  @Test
  void theOneThatWaitsGetsTheSessionWhenTheHolderGivesUp() throws IOException {
    var _ = second.call("continue");
    var _ = first.call("relogin");
    var _ = second.call("relogin");

    var _ = first.call("yield");

    assertStates("ended", "held");
  }

  @Test
  void theOtherLoginIsDescribed() throws IOException {
    JsonNode other = second.call("look").path("other");

    assertThat(other.path("address").asText()).isEqualTo("192.0.2.7");
    assertThat(other.path("since").asLong()).isPositive();
  }

  @Test
  void aResetWindowDropsTheSessionUntilItsEnd() throws IOException {
    var _ = world.control("faults", "{\"kind\": \"maintenance\", \"count\": 1000}");
    assertStates("lost", "refused");

    world.noFaults();
    assertStates("held", "refused");
  }

  @Test
  void afterTheEndOfTheWeekATokenNeedsAWholeLogin() throws IOException {
    var _ = world.control("end-of-week/ana", "");
    String old = first.close(true).path("token").asText();
    assertThatThrownBy(() -> first.open("token", old)).hasMessageContaining("expired");

    String fresh = world.logIn("first").close(true).path("token").asText();
    assertThat(first.open("token", fresh).path("user").asText()).isEqualTo("ana");
  }

  @Test
  void aTokenIsGoodForTheUserThatGotIt() throws IOException {
    String token = first.close(true).path("token").asText();

    assertThat(new BrokerLink(world.address(), "first", "").open("token", token).path("user"))
        .hasToString("\"ana\"");
    assertThatThrownBy(() -> second.open("token", "guess")).hasMessageContaining("expired");
  }
}
