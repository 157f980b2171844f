package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A leader gets a request id that a former leader accepted for an unlock. */
final class RepeatedRequestTest {
  private static Command.Meta meta(boolean dryRun) {
    return new Command.Meta(OneNode.LIVE, "r1", Epoch.NONE, "why", "ann", dryRun);
  }

  static Stream<Arguments> commands() {
    return Stream.of(
        Arguments.of(new Command.UnlockLogins(meta(false)), CommandAnswer.Accepted.class),
        Arguments.of(new Command.UnlockLogins(meta(true)), CommandAnswer.WouldDo.class),
        Arguments.of(new Command.Login(meta(false)), CommandAnswer.Rejected.class),
        Arguments.of(new Command.AbortDrill(meta(false), "d1"), CommandAnswer.Rejected.class));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void onlyTheSameCommandCountsAsAccepted(Command command, Class<?> answer) throws DriverException {
    OneNode node =
        OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
    node.serves();
    node.isOrdered(
        Directives.NONE.withCompleted(
            new Directives.CompletedRequest(
                "r1", "unlock", "ann", "why", Epoch.NONE, node.now().wall())));
    node.waits(Duration.ofMillis(100));

    node.sees(new Observation.CommandReceived(1, command));

    assertThat(node.asked(Effect.AnswerCommand.class).answer()).isInstanceOf(answer);
  }
}
