package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.TermResults;
import io.understudy.node.wire.ShownMessages;
import io.understudy.v1.ListDiscrepanciesRequest;
import io.understudy.v1.ListDiscrepanciesResponse;
import java.util.Optional;

/**
 * The discrepancies of the last comparison, page by page. A page's token is its last id, so that a
 * new comparison between two pages neither repeats nor omits a remaining difference.
 */
final class DiscrepancyPages {
  private static final int SIZE_DEFAULT = 500;
  private static final int SIZE_MAX = 1_000;

  private DiscrepancyPages() {}

  /**
   * One page.
   *
   * @param cell this node's own, if it has the gateway
   * @param all what its last comparison found
   */
  static ListDiscrepanciesResponse page(
      Optional<CellRecord> cell, ImmutableList<Discrepancy> all, ListDiscrepanciesRequest request)
      throws RefusedException {
    int size = Requests.limit("page_size", request.getPageSize(), SIZE_DEFAULT, SIZE_MAX);
    Optional<TermResults.Failure> failure = cell.flatMap(own -> own.recorded().failure());
    if (failure.isPresent()) {
      throw refused(
          "NOT_COMPARED", "The last comparison of positions failed: " + failure.get().sentence());
    }
    Optional<ReconciliationReport> report = cell.flatMap(CellRecord::reconciliation);
    if (report.filter(last -> last.clean() || !all.isEmpty()).isEmpty()) {
      throw refused(
          "NOT_COMPARED",
          "This node holds no comparison of positions: reconcile, and ask the gateway's leader");
    }
    if (report.get().clean()) {
      return ListDiscrepanciesResponse.getDefaultInstance();
    }
    int begin = begin(all, request.getPageToken());
    ImmutableList<Discrepancy> page = all.subList(begin, Math.min(begin + size, all.size()));
    ListDiscrepanciesResponse.Builder response = ListDiscrepanciesResponse.newBuilder();
    page.stream().map(ShownMessages::discrepancy).forEach(response::addDiscrepancies);
    if (begin + size < all.size()) {
      response.setNextPageToken(Iterables.getLast(page).id());
    }
    return response.build();
  }

  private static int begin(ImmutableList<Discrepancy> all, String token) throws RefusedException {
    if (token.isEmpty()) {
      return 0;
    }
    for (int last = all.size() - 1; last >= 0; last--) {
      if (all.get(last).id().equals(token)) {
        return last + 1;
      }
    }
    throw refused("COMPARED_ANEW", "Positions have been compared again: start over");
  }

  private static RefusedException refused(String code, String sentence) {
    return new RefusedException(new Rejection.Precondition(code, sentence, Optional.empty()));
  }
}
