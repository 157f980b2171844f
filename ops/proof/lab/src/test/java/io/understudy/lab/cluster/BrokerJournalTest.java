package io.understudy.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BrokerJournalTest {
  private static final String LOGIN_A = "{\"event\":\"login\",\"source\":\"a\"}";
  private static final String B_DISPLACES_A =
      "{\"event\":\"displacement\",\"from\":\"a\",\"by\":\"b\"}";

  @TempDir Path directory;

  @Test
  void theSessionOfALivingGatewayIsDisplacedAlive() throws IOException {
    assertThat(displacedAlive(LOGIN_A, B_DISPLACES_A)).isEqualTo(1);
  }

  @Test
  void theRemnantOfAnEndedGatewayIsNot() throws IOException {
    assertThat(
            displacedAlive(LOGIN_A, "{\"event\":\"source-ended\",\"source\":\"a\"}", B_DISPLACES_A))
        .isZero();
  }

  @Test
  void aSessionThatWasLoggedOutIsNot() throws IOException {
    assertThat(
            displacedAlive(
                LOGIN_A,
                "{\"event\":\"call\",\"source\":\"a\",\"path\":\"/v1/api/logout\",\"status\":200}",
                B_DISPLACES_A))
        .isZero();
  }

  @Test
  void aSessionThatIbGatewayClosedIsNot() throws IOException {
    assertThat(
            displacedAlive(
                LOGIN_A,
                "{\"event\":\"desktop\",\"source\":\"a\",\"verb\":\"close\"}",
                B_DISPLACES_A))
        .isZero();
  }

  @Test
  void onlyButtonsThatTakeTheSessionAfterTheMomentCount() throws IOException {
    Instant moment = Instant.parse("2026-01-05T14:30:00Z");
    String pressed = "{\"event\":\"desktop\",\"source\":\"%s\",\"verb\":\"%s\",\"at\":\"%s\"}";
    Files.write(
        BrokerJournal.file(directory),
        List.of(
            pressed.formatted("a", "relogin", moment.minusMillis(1)),
            pressed.formatted("a", "relogin", moment),
            pressed.formatted("a", "continue", moment.plusSeconds(1)),
            pressed.formatted("a", "close", moment.plusSeconds(1)),
            pressed.formatted("b", "relogin", moment.plusSeconds(1))));

    assertThat(BrokerJournal.read(directory).sessionButtons("a", moment)).isEqualTo(2);
  }

  @Test
  void anEndBeforeTheLastLoginDoesNotCount() throws IOException {
    assertThat(
            displacedAlive(
                LOGIN_A, "{\"event\":\"source-ended\",\"source\":\"a\"}", LOGIN_A, B_DISPLACES_A))
        .isEqualTo(1);
  }

  @Test
  void aNodeThatLogsInAgainDisplacesNobody() throws IOException {
    assertThat(displacedAlive(LOGIN_A, "{\"event\":\"displacement\",\"from\":\"a\",\"by\":\"a\"}"))
        .isZero();
  }

  @Test
  void aPersonIsNoOtherNode() throws IOException {
    assertThat(
            displacedAlive(
                LOGIN_A, "{\"event\":\"displacement\",\"from\":\"a\",\"by\":\"human:tws\"}"))
        .isZero();
  }

  @Test
  void aLoginWaitsFromItsPasswordUntilTheStepOfItsCode() throws IOException {
    assertThat(timeStepWait(submission("b", "00:24"), submission("b", "00:31")))
        .isEqualTo(Duration.ofSeconds(6));
  }

  @Test
  void aCodeInTheStepOfThePasswordHasNotWaited() throws IOException {
    assertThat(timeStepWait(submission("b", "00:32"), submission("b", "00:35"))).isZero();
  }

  @Test
  void otherNodesAndOtherLoginsAreNoWait() throws IOException {
    assertThat(
            timeStepWait(
                submission("b", "00:05"),
                submission("a", "00:20"),
                submission("b", "00:32"),
                submission("b", "00:33"),
                submission("b", "01:05")))
        .isZero();
  }

  private static String submission(String node, String minuteAndSecond) {
    return "{\"event\":\"call\",\"path\":\"/sso/Authenticator\",\"source\":\"%s\",\"at\":\"%s\"}"
        .formatted(node, at(minuteAndSecond));
  }

  private static Instant at(String minuteAndSecond) {
    return Instant.parse("2026-01-05T10:" + minuteAndSecond + "Z");
  }

  /** For node b, in a takeover from 00:10 to 00:50. */
  private Duration timeStepWait(String... lines) throws IOException {
    Files.write(BrokerJournal.file(directory), List.of(lines));
    return BrokerJournal.read(directory).timeStepWait("b", at("00:10"), at("00:50"));
  }

  private int displacedAlive(String... lines) throws IOException {
    Files.write(BrokerJournal.file(directory), List.of(lines));
    return BrokerJournal.read(directory).displacedAlive();
  }
}
