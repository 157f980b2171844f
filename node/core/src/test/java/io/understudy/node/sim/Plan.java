package io.understudy.node.sim;

import com.google.common.collect.ImmutableSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Which run is wanted. Everything else follows from it: the same plan gives the same run.
 *
 * @param nodes how many; drawn by chance when empty
 * @param cells that many gateways on two nodes with the defaults; drawn by chance when empty
 * @param troubled nanoseconds during which anything may fail; drawn by chance when empty
 * @param without actions that are left out
 * @param traced whether the lines of the trace are made
 * @param engines whether each gateway has an engine
 * @param tools whether the users' own tools log in, which submit up to three times at each start
 * @param gateRules whether most gateways let programs read in a halt, and some during a comparison
 * @param weeklyWindow whether the gateways know IBKR's weekly window, with which the run ends
 * @param manualTakeover whether the gateways have that key, in some runs not on every node
 */
@RecordBuilder
record Plan(
    long seed,
    OptionalInt nodes,
    OptionalInt cells,
    OptionalLong troubled,
    ImmutableSet<Action> without,
    boolean traced,
    boolean engines,
    boolean tools,
    boolean gateRules,
    boolean weeklyWindow,
    boolean manualTakeover)
    implements PlanBuilder.With {
  /** In ordinary runs, one seed in so many has engines. */
  static final int ENGINES_EVERY = 5;

  /** And one in so many has a manual takeover. */
  static final int MANUAL_EVERY = 7;

  static Plan of(long seed) {
    return PlanBuilder.builder().seed(seed).without(ImmutableSet.of()).build();
  }

  Plan without(ImmutableSet<Action> actions) {
    return withWithout(actions);
  }

  Plan withEngines() {
    return withEngines(true);
  }

  Plan withGateRules() {
    return withGateRules(true);
  }

  Plan withTools() {
    return withTools(true);
  }

  Plan withWeeklyWindow() {
    return withWeeklyWindow(true);
  }

  Plan withManualTakeover() {
    return withManualTakeover(true);
  }

  Plan withTrace() {
    return withTraced(true);
  }

  Plan withNodes(int number) {
    return withNodes(OptionalInt.of(number));
  }

  /** The load case. */
  Plan withCells(int number) {
    return withNodes(2).withCells(OptionalInt.of(number));
  }

  Plan withTroubled(long nanos) {
    return withTroubled(OptionalLong.of(nanos));
  }
}
