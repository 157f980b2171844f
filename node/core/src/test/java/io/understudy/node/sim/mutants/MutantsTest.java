package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.testing.DefaultTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A mutant that survives is a hole in the judge or in the nemesis: fix those. */
@DefaultTier
final class MutantsTest {
  private static final long SEEDS_MAX = 1_500;

  /**
   * Seeds that found mutants, tried first to save time. Where a change of the core makes one of
   * them miss, the search goes on with all the others, and prints the seed to write here.
   */
  private static final ImmutableMap<String, Long> FOUND_BY =
      ImmutableMap.<String, Long>builder()
          .put("a code is submitted before its step is on record", 2L)
          .put("a new gateway logs in by itself", 2L)
          .put("self-fencing never begins", 3L)
          .put("the lease is measured from the reply instead of the send", 89L)
          .put("the lease runs from the last renewal instead of the last but one", 5L)
          .put("a session that does not come is asked for without a pause", 1L)
          .put("a step is used again", 6L)
          .put("an open attempt does not count against the cap", 14L)
          .put("the relay does not ask whether the lease runs", 5L)
          .put("news prolongs the lease", 5L)
          .put("no sync follows the renewal", 67L)
          .put("self-fencing begins when the lease is over", 5L)
          .put("the custody of another node is ignored", 5L)
          .put("a second node claims when the session of a single one has expired", 30L)
          .put("a single node stops when its lease ends", 6L)
          .put("the right to serve alone is withdrawn while it is used", 30L)
          .put("a phase that was entered has to wait for news", 8L)
          .put("a node that has lost its lease stays elected", 10L)
          .put("the record of a halt is believed to stop a leader that is cut off", 4L)
          .put("the end of its session is believed to stop a node that serves alone", 742L)
          .put("a step whose write got no answer is believed to be on record", 52L)
          .put("a halt is forgotten in a restart", 12L)
          .put("an unhalt ends a halt that it has not seen", 12L)
          .put("the login does not ask again whether the lease runs", 13L)
          .put("renewals are spaced from send to send", 701L)
          .put("a login without an answer waits for a person", 8L)
          .put("an unlock lifts the cap for a day", 16L)
          .put("a password that never worked is tried again", 21L)
          .put("a comparison that failed is made again at once", 23L)
          .put("positions are asked for while IBKR refuses everything", 23L)
          .put("a permit is written without the leadership check", 29L)
          .put("a fence that failed counts as done", 308L)
          .put("a halt is obeyed only when it is on record", 110L)
          .put("leadership is released before the logout is confirmed", 39L)
          .put("a position that differs is let pass", 5L)
          .put("the fault of a drill is asked for again", 112L)
          .put("a node logs in with an outdated secret", 50L)
          .put("a former holder that does not answer counts as stopped", 55L)
          .put("a cell confirms that it stopped before it has", 24L)
          .put("a lock is ignored", 96L)
          .put("the guard does not look at the clock", 161L)
          .put("a drill begins while another one is under way", 415L)
          .put("a server fault is followed by the next password at once", 8L)
          .put("a server fault spends the budget", 8L)
          .put("a probe that is wrong keeps the login away", 8L)
          .put("server faults have no cap for a day", 16L)
          .put("a refused password is taken for a server fault", 21L)
          .put("the return of IBKR does not end the wait", 162L)
          .put("orders pass although a difference lets programs only read", 5L)
          .put("fills that nearly add up explain a difference", 132L)
          .put("the last execution of the books is ignored", 679L)
          .put("an old file counts although the cluster has newer books", 5L)
          .put("a difference that remains opens the gate at the next comparison", 11L)
          .put("a manual trade explains a difference", 12L)
          .put("an explained difference opens the gate although it is to be held", 16L)
          .put("a fill of unknown origin explains a difference", 23L)
          .put("positions are not compared after a return of IBKR", 34L)
          .put("a calm node counts its lease from the reply", 3L)
          .put("a calm node holds back a status that has changed", 251L)
          .put("a calm node waits for its next pass although no renewal succeeds", 815L)
          .buildOrThrow();

  static ImmutableList<Mutant> mutants() {
    return Mutants.ALL;
  }

  @ParameterizedTest
  @MethodSource("mutants")
  @Execution(ExecutionMode.CONCURRENT)
  void theSimulationFindsEveryMutant(Mutant mutant) throws Exception {
    String found = Workshop.hunt(mutant, FOUND_BY.getOrDefault(mutant.name(), 1L), SEEDS_MAX);
    System.out.println("Mutant: " + mutant + ". Found: " + found);
    assertThat(found).as("what the simulation finds in %s seeds", SEEDS_MAX).isNotEmpty();
  }

  @Test
  void everyNameIsThereOnce() {
    assertThat(Mutants.ALL.stream().map(Mutant::name))
        .doesNotHaveDuplicates()
        .containsAll(FOUND_BY.keySet());
  }
}
