package io.understudy.node.sim;

import com.google.common.collect.ImmutableSet;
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
 * @param gateRules whether switchovers drain, and most gateways let programs read in a halt
 */
record Plan(
    long seed,
    OptionalInt nodes,
    OptionalInt cells,
    OptionalLong troubled,
    ImmutableSet<Action> without,
    boolean traced,
    boolean engines,
    boolean tools,
    boolean gateRules) {
  /** In ordinary runs, one seed in so many has engines. */
  static final int ENGINES_EVERY = 5;

  static Plan of(long seed) {
    return new Plan(
        seed,
        OptionalInt.empty(),
        OptionalInt.empty(),
        OptionalLong.empty(),
        ImmutableSet.of(),
        false,
        false,
        false,
        false);
  }

  Plan without(ImmutableSet<Action> actions) {
    return new Plan(seed, nodes, cells, troubled, actions, traced, engines, tools, gateRules);
  }

  Plan withEngines() {
    return new Plan(seed, nodes, cells, troubled, without, traced, true, tools, gateRules);
  }

  Plan withGateRules() {
    return new Plan(seed, nodes, cells, troubled, without, traced, engines, tools, true);
  }

  Plan withTools() {
    return new Plan(seed, nodes, cells, troubled, without, traced, engines, true, gateRules);
  }

  Plan withTrace() {
    return new Plan(seed, nodes, cells, troubled, without, true, engines, tools, gateRules);
  }

  Plan withNodes(int number) {
    return new Plan(
        seed, OptionalInt.of(number), cells, troubled, without, traced, engines, tools, gateRules);
  }

  /** The load case. */
  Plan withCells(int number) {
    return new Plan(
        seed,
        OptionalInt.of(2),
        OptionalInt.of(number),
        troubled,
        without,
        traced,
        engines,
        tools,
        gateRules);
  }

  Plan withTroubled(long nanos) {
    return new Plan(
        seed, nodes, cells, OptionalLong.of(nanos), without, traced, engines, tools, gateRules);
  }
}
