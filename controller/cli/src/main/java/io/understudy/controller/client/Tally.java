package io.understudy.controller.client;

import io.understudy.v1.Confirmations;
import io.understudy.v1.Result;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Adds up the results of nodes that could not be certain of a prohibition by themselves. */
final class Tally {
  private Tally() {}

  /**
   * Done if each node has confirmed it to one of them.
   *
   * @param subject for example "The halt of live"
   * @param results at least one
   */
  static Result of(String subject, List<Result> results) {
    SortedSet<String> confirmed = new TreeSet<>();
    SortedSet<String> unconfirmed = new TreeSet<>();
    boolean allKnown = false;
    boolean recorded = false;
    for (Result result : results) {
      confirmed.addAll(result.getConfirmations().getConfirmedList());
      unconfirmed.addAll(result.getConfirmations().getUnconfirmedList());
      allKnown |= result.getConfirmations().getAllNodesKnown();
      recorded |= result.getConfirmations().getRecorded();
    }
    unconfirmed.removeAll(confirmed);
    Result.Builder sum =
        results.getFirst().toBuilder()
            .setConfirmations(
                Confirmations.newBuilder()
                    .setRecorded(recorded)
                    .setAllNodesKnown(allKnown)
                    .addAllConfirmed(confirmed)
                    .addAllUnconfirmed(unconfirmed));
    if (allKnown && unconfirmed.isEmpty()) {
      return sum.setOutcome(Result.Outcome.OUTCOME_DONE)
          .setSentence(
              "%s is in force on every node (%s), also after a restart%s"
                  .formatted(
                      subject,
                      String.join(", ", confirmed),
                      recorded ? "" : ", and goes to ZooKeeper when that answers again"))
          .build();
    }
    List<String> said = results.stream().map(Result::getSentence).distinct().sorted().toList();
    if (said.size() > 1) {
      sum.setSentence(
          said.stream()
              .collect(
                  Collectors.joining(
                      "\"; \"",
                      "%s is not confirmed by %s. The nodes answered: \""
                          .formatted(
                              subject,
                              unconfirmed.isEmpty()
                                  ? "every node"
                                  : String.join(", ", unconfirmed)),
                      "\"")));
    }
    return sum.build();
  }
}
