package io.understudy.node.core.records;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.positions.ReconciliationReport;
import java.time.Instant;
import java.util.Optional;

/**
 * What a cell has done under its epoch, by request id. A cell's reason lasts only until the next
 * pass, so commands are judged by this record.
 *
 * @param switchover the request for the switchover that gave the cell its epoch; may be empty
 * @param comparisons how the last requests to compare positions ended, oldest first
 * @param failure present if the last comparison, requested or not, could not be made
 * @param settings how the gateway program's settings differ from the declared ones; may be empty
 * @param remarks on settings that are not declared; may be empty
 * @param openWindow the title of a window of that program that can hold up orders
 * @param program its version, and the deadlines that IBKR has announced
 */
@Immutable
@RecordBuilder
public record TermResults(
    String switchover,
    ImmutableList<Compared> comparisons,
    Optional<Failure> failure,
    String settings,
    String remarks,
    Optional<String> openWindow,
    Optional<ProgramReport> program)
    implements TermResultsBuilder.With {
  public static final TermResults NONE = claimedFor("");

  /** Few, because they are written with each renewal of the lease. */
  static final int COMPARISONS_MAX = 4;

  /**
   * The first comparison that began after a request.
   *
   * @param failure why nothing was compared
   */
  @Immutable
  public record Compared(String requestId, int differing, Optional<String> failure) {
    public Compared {
      failure = failure.map(Sentence::cut);
    }
  }

  /** A comparison that could not be made. */
  @Immutable
  public record Failure(Instant at, String sentence) {
    public Failure {
      sentence = Sentence.cut(sentence);
    }
  }

  public static TermResults claimedFor(String switchover) {
    return new TermResults(
        switchover,
        ImmutableList.of(),
        Optional.empty(),
        "",
        "",
        Optional.empty(),
        Optional.empty());
  }

  public TermResults withSettings(String differences, String undeclared) {
    return with().settings(differences).remarks(undeclared).build();
  }

  public Optional<Compared> comparison(String requestId) {
    return comparisons.stream().filter(each -> each.requestId().equals(requestId)).findFirst();
  }

  /** After a comparison; the request id is empty if no operator has ever asked for one. */
  public TermResults compared(String requestId, ReconciliationReport report) {
    Compared result = new Compared(requestId, report.differing(), Optional.empty());
    return with().comparisons(with(result)).failure(Optional.empty()).build();
  }

  public TermResults notCompared(String requestId, Failure why) {
    Compared result = new Compared(requestId, 0, Optional.of(why.sentence()));
    return with().comparisons(with(result)).failure(Optional.of(why)).build();
  }

  /** A request keeps its first result, so every reader gets the same answer. */
  private ImmutableList<Compared> with(Compared result) {
    if (result.requestId().isEmpty() || comparison(result.requestId()).isPresent()) {
      return comparisons;
    }
    int dropped = Math.max(0, comparisons.size() + 1 - COMPARISONS_MAX);
    return ImmutableList.<Compared>builder()
        .addAll(comparisons.subList(dropped, comparisons.size()))
        .add(result)
        .build();
  }

  /** As records hold it: absent while there is nothing, as in records of earlier versions. */
  public Optional<TermResults> ifAny() {
    return equals(NONE) ? Optional.empty() : Optional.of(this);
  }
}
