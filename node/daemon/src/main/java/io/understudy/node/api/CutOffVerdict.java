package io.understudy.node.api;

import io.understudy.node.api.Verdict.Ending;
import io.understudy.node.api.Verdict.Reached;
import io.understudy.node.api.Verdict.Settling;
import io.understudy.node.core.records.CutOffOrders;
import io.understudy.v1.Result.Outcome;
import java.util.Optional;

/** A switchover that has cut orders off is not simply done, however else it ends. Pure. */
final class CutOffVerdict {
  private CutOffVerdict() {}

  /** The former leader has published the number before its logout, so every node knows it. */
  static Verdict amended(Verdict verdict, Goals.Facts facts) {
    Optional<String> loss =
        facts
            .now()
            .located()
            .flatMap(located ->
                located.cell().relay().cutOff().stream()
                    .filter(orders -> orders.request().equals(facts.requestId()))
                    .map(orders -> CutOffOrders.sentence(located.node(), orders.count())))
            .findFirst();
    if (loss.isEmpty()) {
      return verdict;
    }
    return switch (verdict) {
      case Verdict.Running running -> running;
      case Reached(Ending ending) -> new Reached(with(ending, loss.get()));
      case Settling(Ending ending, var grace) -> new Settling(with(ending, loss.get()), grace);
    };
  }

  private static Ending with(Ending ending, String loss) {
    return new Ending(
        ending.outcome() == Outcome.OUTCOME_DONE ? Outcome.OUTCOME_DEGRADED : ending.outcome(),
        ending.sentence() + "; " + loss + "; see its log",
        ending.epoch(),
        ending.reconciliation());
  }
}
