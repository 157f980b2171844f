package io.understudy.node.sim.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;
import io.understudy.node.sim.Search;
import io.understudy.testing.ComputeTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A comparison objects to each real difference, and to no other. */
@ComputeTier
final class PositionMutantsTest {
  static ImmutableList<Mutant> mutants() {
    return ImmutableList.of(
        mutant(
            "fills that nearly add up explain a difference",
            1,
            "Fills",
            "agreeing(booksCuts, inBooks, tolerance)",
            "agreeing(booksCuts, inBooks, BigDecimal.ONE)"),
        mutant(
            "the last execution of the books is ignored",
            6,
            "Fills",
            "if (last.isEmpty()) {",
            "if (last.orElse(0) >= 0) {"),
        mutant(
            "a manual trade explains a difference",
            1,
            "Fills",
            "return fill.origin() == Execution.Origin.API",
            "return fill.origin() != Execution.Origin.UNKNOWN"),
        mutant(
            "a fill of unknown origin explains a difference",
            2,
            "Fills",
            "return fill.origin() == Execution.Origin.API",
            "return fill.origin() != Execution.Origin.OTHER"),
        mutant(
            "a fill explains a second change beside the one that is remembered",
            2,
            "Fills",
            "all.stream().filter(fill -> isBeyond(fill, allowance))",
            "all.stream()"),
        mutant(
            "an explanation is not carried over midnight",
            2,
            "Learned",
            "one.doubt().isEmpty()",
            "one.accepted() || one.stop().isPresent()"),
        mutant(
            "only a comparison explains a fill before midnight",
            1,
            "Assessor",
            "Optional.empty() : explaining(found, own)",
            "Optional.empty() : Optional.empty()"),
        mutant(
            "midnight takes a fill that the books have just missed",
            134,
            "Assessor",
            "Optional.empty() : explaining(found, own)",
            "Optional.empty() : explaining(found, own).filter(one -> one.doubt().isEmpty())"),
        mutant(
            "an explanation hides a later fill of its last second",
            1540,
            "Assessor",
            ".filter(allowance -> !fills.missedBy(allowance))",
            ""),
        mutant(
            "a new leader does not inherit a stop",
            3,
            "Learned",
            "inherits || one.allows()",
            "one.allows()"),
        mutant(
            "the ids give the order within the second of the last execution",
            1,
            "Fills",
            "fill.equals(last) ? Booked.YES : Booked.PERHAPS",
            "fill.id().compareTo(last.id()) <= 0 ? Booked.YES : Booked.NO"),
        mutant(
            "the books contain the fills of a second in the order of the list",
            1,
            "Cut",
            "anyOrder ? ofSecond : end - 1",
            "end - 1"),
        mutant(
            "a manual trade that the books contain is an obstacle",
            2,
            "Fills",
            "foreign > books.likely()",
            "foreign > 0"),
        mutant("a later fill ends a stop", 1, "Assessor", "STOPS_MAX = 20", "STOPS_MAX = 0"),
        mutant(
            "a stop outlasts corrected books",
            1,
            "Fills",
            "expected.subtract(found.expected()).compareTo(added) != 0",
            "added.scale() < 0"),
        mutant(
            "a dividend in an accepted holding stops orders",
            1,
            "Assessor",
            "own.stream().anyMatch(Allowance::owners)",
            "own.size() < 0"),
        mutant(
            "a change of an accepted holding raises no alert",
            1,
            "Assessor",
            "leniency != Leniency.IN_FLIGHT && own.stream()",
            "own.stream()"),
        mutant(
            "an accepted holding may change although the books name it",
            3,
            "Assessor",
            "isNamed(one) ||",
            ""),
        mutant(
            "an accepted holding may change although an API order trades it",
            11,
            "Assessor",
            "|| fills.tradedSince(one)",
            ""),
        mutant(
            "an accepted holding may change again once the books drop its row",
            3,
            "Assessor",
            "own.stream().filter(Allowance::accepted).forEach(allowances::add);",
            "earlier.get(found.instrument()).stream().filter(Allowance::accepted).forEach(allowances::add);"));
  }

  private static Mutant mutant(String name, long seed, String type, String from, String to) {
    return new Mutant(
        name, Promise.GATE_AFTER_RECONCILE, seed, "core/positions/" + type + ".java", from, to);
  }

  @Test
  void theRealCoreKeepsThePromise() {
    assertThat(Search.POSITIONS.firstFailure(300)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void theSearchFindsEveryMutant(Mutant mutant) throws Exception {
    var _ = Workshop.find(Search.POSITIONS, mutant);
  }
}
