package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.model.Sentence;

/**
 * What fills say about the differences of a comparison.
 *
 * @param passed explained differences that were let pass; the report does not count them
 * @param held explained differences that wait for an operator; the report counts them
 * @param fills how many fills this comparison needed for that
 * @param first the first of them in words, without their accounts
 * @param obstacle why fills could not explain more, if that is known
 */
@Immutable
public record Explanation(
    int passed, int held, int fills, ImmutableList<String> first, String obstacle) {
  private static final int FILL_LENGTH_MAX = 120;

  public static final Explanation NONE = new Explanation(0, 0, 0, ImmutableList.of(), "");

  public Explanation {
    first =
        first.stream()
            .limit(ReconciliationReport.SHOWN_MAX)
            .map(fill -> Sentence.cut(fill, FILL_LENGTH_MAX))
            .collect(toImmutableList());
    obstacle = Sentence.cut(obstacle);
  }

  public Explanation withObstacle(String why) {
    return new Explanation(passed, held, fills, first, why);
  }

  static String words(Execution fill) {
    String symbol = fill.description().symbol();
    return (fill.quantity().signum() < 0 ? "sold " : "bought ")
        + fill.quantity().abs().toPlainString()
        + " of "
        + fill.instrument()
        + (symbol.isEmpty() ? "" : " (" + symbol + ")")
        + " at "
        + fill.price().toPlainString()
        + ", "
        + fill.time()
        + (fill.orderId().isEmpty() ? "" : ", order " + fill.orderId())
        + ", execution "
        + fill.id();
  }
}
