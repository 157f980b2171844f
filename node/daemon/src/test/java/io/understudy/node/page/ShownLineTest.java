package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.peers.PeerCondition;
import io.understudy.node.wire.ShownMessages;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ShownLineTest {
  private static ShownLine shown(String kind, String sentence) {
    String actor = kind.matches("Command|Deployment") ? "anna" : "a";
    return ShownLine.of(new HistoryEntry(Instant.EPOCH, A, new Epoch(2), kind, actor, sentence));
  }

  private static String level(String kind, String sentence) {
    return ShownMessages.word(shown(kind, sentence).level());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Claimed        | claimed epoch 2                | node a claimed epoch 2
          Serving        | holds the lease, epoch 2       | node a holds the lease, epoch 2
          Ceded          | handing over to node b         | node a is handing over to node b
          Login          | SUBMITTED: session established | node a logged in: session established
          Login          | CODE_REFUSED: IBKR says: no    | node a did not log in: IBKR says: no
          Login          | NO_ANSWER: nothing came back   | node a tried to log in: nothing came back
          Login          | OF_A_LATER_VERSION: why        | OF_A_LATER_VERSION: why
          Command        | halt: holds too much           | anna requested halt: holds too much
          Deployment     | 3f9c2ab trades                 | 3f9c2ab trades (by anna)
          FillsExplained | bought 10                      | fills explain a difference in positions: bought 10
          ClockSkewOver  | the clock is right again       | the clock is right again
          """)
  void aLineIsASentenceWithoutItsCode(String kind, String stored, String text) {
    assertThat(shown(kind, stored).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "FillsExplained,               WELL",
    "EngineStarted,                WELL",
    "EngineStopped,                WELL",
    "EngineInStep,                 WELL",
    "EngineStateSwitched,          WELL",
    "AloneEnded,                   WELL",
    "SwitchoverDone,               WELL",
    "Ceded,                        WELL",
    "Command,                      INFO",
    "Deployment,                   INFO",
    "PeerUnreachableButRegistered, WARNING",
    "VersionSkew,                  WARNING",
    "SplitView,                    CRITICAL",
    "PositionsDiffer,              CRITICAL",
    "EngineFailed,                 CRITICAL",
    "EngineNotHandedOver,          CRITICAL",
    "OfALaterVersion,              CRITICAL"
  })
  void onlyTroubleIsRed(String kind, String level) {
    assertThat(level(kind, "something")).isEqualTo(level);
  }

  @ParameterizedTest
  @EnumSource
  void theEndOfAPeersProblemIsHarmless(PeerCondition.Type type) {
    assertThat(level(type.overText(), "something")).isEqualTo("WELL");
    assertThat(level(type.text(), "something")).isNotEqualTo("WELL");
  }

  @ParameterizedTest
  @EnumSource
  void aLoginKeepsItsResultAsTheCode(LoginResult.Kind result) {
    ShownLine line = shown("Login", result + ": why");
    assertThat(line.text()).startsWith("node a ").endsWith(": why");
    assertThat(line.code()).isEqualTo("Login " + result);
  }

  @Test
  void aLoginIsRedOnlyIfIbkrRefusedIt() {
    assertThat(level("Login", "SUBMITTED: why")).isEqualTo("WELL");
    assertThat(level("Login", "IBKR_AWAY: why")).isEqualTo("WARNING");
    assertThat(level("Login", "CREDENTIALS_REFUSED: why")).isEqualTo("CRITICAL");
  }
}
