package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A driver does not know why it got no code. */
final class LoginTalkTest {
  private static final LoginResult UNANSWERED = LoginResult.of(LoginResult.Kind.NO_ANSWER, "why");

  @ParameterizedTest
  @CsvSource({"TOTP, NODE", "OPERATOR, OWNER"})
  void aMissingCodeIsTheFaultOfWhoeverOwesIt(SecondFactorKind factor, LoginCause cause) {
    CellDrivers cell =
        PlainDrivers.of(
            new GatewayId("live"),
            new FakeGateway(new NodeId("a"), new FakeBroker()),
            factor,
            Optional.empty(),
            Optional.empty(),
            Tolerances.EXACT,
            new FakeRelay(),
            Duration.ZERO,
            Duration.ZERO);
    LoginTalk talk =
        new LoginTalk(
            new EffectId(1),
            cell,
            new Epoch(1),
            (_, _) -> true,
            new Clocks(InstantSource.system()),
            new Mailbox(),
            new OperatorCodes(),
            _ -> {});
    assertThat(talk.explained(UNANSWERED).cause()).isEqualTo(LoginCause.UNKNOWN);

    assertThatThrownBy(() -> talk.requestCode(Duration.ZERO).close())
        .isInstanceOf(LoginAbandoned.class);

    assertThat(talk.explained(UNANSWERED).cause()).isEqualTo(cause);
  }
}
