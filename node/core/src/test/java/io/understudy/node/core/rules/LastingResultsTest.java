package io.understudy.node.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.TermResults;
import io.understudy.node.core.records.TermResults.Compared;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a serving cell has to report outlasts the pass in which it happened. */
final class LastingResultsTest {
  private OneNode node;

  @BeforeEach
  void begin() throws DriverException {
    node = OneNode.begun(new FakeEnsemble(ImmutableList.of(OneNode.LIVE)), SecondFactorKind.NONE);
  }

  private void isAsked(String request) throws DriverException {
    node.isOrdered(Directives.NONE.withReconcile(request, ImmutableList.of(), Epoch.NONE));
    node.waits(Duration.ofMillis(100));
  }

  private TermResults results() {
    return node.record().recorded();
  }

  @Test
  void aFailureStaysUntilAComparisonSucceedsAndTheNodeKeepsServing() throws DriverException {
    node.serves();
    isAsked("r1");
    node.cannotCompare();
    node.waits(Duration.ofSeconds(2));
    assertThat(results().failure().orElseThrow().sentence()).isEqualTo("no positions");
    assertThat(node.record().gateOpen()).isTrue();

    isAsked("r2");
    node.compares();
    assertThat(results().failure()).isEmpty();
    assertThat(results().comparisons())
        .containsExactly(
            new Compared("r1", 0, Optional.of("no positions")),
            new Compared("r2", 0, Optional.empty()));
  }

  @Test
  void aComparisonThatBeganBeforeARequestDoesNotAnswerIt() throws DriverException {
    node.reconciles();
    isAsked("r1");
    node.compares();
    assertThat(results().comparisons()).isEmpty();
    node.waits(Duration.ofMillis(100));
    isAsked("r2");
    node.compares();
    assertThat(results().comparisons()).extracting(Compared::requestId).containsExactly("r1");
  }

  @Test
  void aRequestKeepsItsFirstResultWhenTheNodeTriesAgain() throws DriverException {
    node.reconciles();
    node.cannotCompare();
    isAsked("r1");
    node.waits(Duration.ofSeconds(7));
    node.cannotCompare();
    node.waits(Duration.ofSeconds(13));
    node.compares();
    assertThat(node.phase()).isEqualTo(Phase.SERVING);
    assertThat(results().comparisons())
        .containsExactly(new Compared("r1", 0, Optional.of("no positions")));
  }

  @Test
  void whyTheRelayDoesNotOpenIsShownUntilItOpens() {
    node.relayOpensSlowly();
    node.serves();
    node.fails(Effect.OpenRelay.class);
    node.waits(Duration.ofSeconds(10));
    assertThat(node.record().reason().code()).isEqualTo("RelayDoesNotOpen");
    node.ends(Effect.OpenRelay.class);
    assertThat(node.record().reason().code()).isEqualTo("Serving");
  }

  @Test
  void onlyTheLastResultsAreKept() throws DriverException {
    node.serves();
    for (int request = 1; request <= 6; request++) {
      isAsked("r" + request);
      node.compares();
    }
    assertThat(results().comparisons())
        .extracting(Compared::requestId)
        .containsExactly("r3", "r4", "r5", "r6");
  }
}
