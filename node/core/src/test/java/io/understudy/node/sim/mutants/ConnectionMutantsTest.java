package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader whose gateway takes no new connection makes way, but only if that stops the trading. */
@ComputeTier
final class ConnectionMutantsTest {
  private static final String RULES = "core/rules/phases/ConnectionRules.java";
  private static final long SEED = 2;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          programs stay outside; return trouble.turnsAway(); return false; were turned away
          it makes way for nobody; return trouble.turnsAway(); return true; no program tries
          it cuts off a program that trades; !trouble.othersTrade(); true; program trades
          it makes way when it is full; !trouble.mayBeFull(); true; is full
          """)
  void theSearchFindsEveryMutant(String name, String from, String to, String finding)
      throws Exception {
    Mutant mutant = new Mutant(name, Promise.LIVENESS, SEED, RULES, from, to);
    assertThat(Workshop.find(Search.CONNECTIONS, mutant)).contains(finding);
  }
}
