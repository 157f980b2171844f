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
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The report names the first discrepancies only; each may be accepted. */
final class AcceptedDiscrepanciesTest {
  @Test
  void oneThatTheReportDoesNotNameCanBeAccepted() throws DriverException {
    assertThat(accepting("d49", 50)).isInstanceOf(CommandAnswer.Accepted.class);
  }

  @Test
  void oneThatDoesNotExistIsRefusedWhereTheReportNamesAll() throws DriverException {
    assertThat(accepting("d49", 5)).isInstanceOf(CommandAnswer.Rejected.class);
  }

  @Test
  void whatDifferedIsForgottenWhenThePositionsCannotBeRead() throws DriverException {
    OneNode node =
        OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
    node.reconciles();
    node.compares(discrepancy("d1"));
    assertThat(node.record().reconciliation()).isPresent();

    node.isOrdered(Directives.NONE.withReconcile("request", ImmutableList.of(), Epoch.NONE));
    node.waits(Duration.ofMillis(100));
    node.cannotCompare();
    assertThat(node.record().reconciliation()).isEmpty();
    assertThat(node.record().reason().sentence()).isEqualTo("no positions");
  }

  private static CommandAnswer accepting(String id, int discrepancies) throws DriverException {
    OneNode node =
        OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
    node.reconciles();
    node.compares(
        IntStream.range(0, discrepancies)
            .mapToObj(i -> discrepancy("d" + i))
            .toArray(Discrepancy[]::new));
    assertThat(node.phase()).isEqualTo(Phase.NEEDS_OPERATOR);

    Command.Meta meta = new Command.Meta(OneNode.LIVE, "request", Epoch.NONE, "why", "ann", false);
    node.sees(
        new Observation.CommandReceived(1, new Command.Reconcile(meta, ImmutableList.of(id))));
    node.waits(Duration.ofMillis(100));
    return node.asked(Effect.AnswerCommand.class).answer();
  }

  private static Discrepancy discrepancy(String id) {
    return new Discrepancy(id, "U1", id, "STK", BigDecimal.ONE, BigDecimal.TWO, BigDecimal.ZERO);
  }
}
