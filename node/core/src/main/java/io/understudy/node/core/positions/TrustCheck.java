package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multimaps;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives {@link Trust} to each difference that passes the gate, and checks it at the periodic
 * comparisons; mutable inside, pure outside.
 *
 * <p>A difference is overdue if books that were written after the engine's time still have it, and
 * no fill that such books may lack accounts for it. Two equal findings in a row make a {@link
 * Stop}. A busy holding is not judged, because a lag could hide or feign any difference in it.
 */
public final class TrustCheck {
  private static final int TRUSTED_MAX = 1_000;

  private record Holding(String account, String instrument) {
    static Holding of(Allowance one) {
      return new Holding(one.account(), one.instrument());
    }

    static Holding of(Discrepancy one) {
      return new Holding(one.account(), one.instrument());
    }

    static Holding of(Execution one) {
      return new Holding(one.account(), one.instrument());
    }
  }

  private final Assessment assessed;
  private final ImmutableListMultimap<Holding, Allowance> acceptances;
  private final ImmutableListMultimap<String, Discrepancy> reported;
  private final Executions listed;
  private final Optional<Execution> lastBooked;
  private final Moments moments;
  private final List<Allowance> trusts = new ArrayList<>();
  private final Map<Holding, Stop> stops = new LinkedHashMap<>();

  private TrustCheck(Assessment assessed, Executions listed, Moments moments) {
    this.assessed = assessed;
    this.acceptances =
        Multimaps.index(
            assessed.allowances().stream().filter(Allowance::accepted).iterator(), Holding::of);
    this.reported = Multimaps.index(assessed.discrepancies(), Discrepancy::instrument);
    this.listed = listed;
    this.lastBooked =
        moments.lastExecution().stream()
            .flatMap(id -> listed.place(id).stream().mapToObj(listed.all()::get))
            .findFirst();
    this.moments = moments;
  }

  /**
   * Adds the trust that the next comparison needs to an assessment, and the stops that end it.
   *
   * @param found what was assessed
   * @param earlier the allowances of the last assessment
   * @param written when the engine is known to have written these books; empty if they only stand
   *     in for its current ones
   */
  public static Assessment apply(
      Assessment assessed,
      Comparison found,
      ImmutableList<Allowance> earlier,
      Leniency leniency,
      Executions listed,
      Moments moments,
      Optional<Instant> written) {
    ImmutableMap<Holding, Allowance> trusted =
        earlier.stream()
            .filter(one -> one.trust().isPresent())
            .collect(toImmutableMap(Holding::of, Function.identity(), (first, _) -> first));
    if (trusted.isEmpty() && assessed.report().explanation().passed() == 0) {
      return assessed;
    }
    TrustCheck check = new TrustCheck(assessed, listed, moments);
    if (leniency == Leniency.IN_FLIGHT) {
      ImmutableMap<Holding, Discrepancy> differing =
          found.discrepancies().stream()
              .filter(one -> trusted.containsKey(Holding.of(one)))
              .collect(toImmutableMap(Holding::of, Function.identity(), (first, _) -> first));
      trusted.forEach((holding, one) ->
          check.review(one, Optional.ofNullable(differing.get(holding)), written));
    } else {
      found.discrepancies().stream()
          .filter(one -> !one.account().isEmpty() && !check.isOwnersMatter(one))
          .forEach(one -> check.give(one, Optional.ofNullable(trusted.get(Holding.of(one)))));
    }
    return check.result();
  }

  /** The engine may have been cut off before such a comparison, so its time begins again. */
  private void give(Discrepancy found, Optional<Allowance> before) {
    before
        .map(one -> one.with(Trust.GIVEN))
        .or(() ->
            Optional.of(Allowance.trusted(found, moments.heldAt())).filter(_ -> !isReported(found)))
        .ifPresent(trusts::add);
  }

  /**
   * @param now empty if both sides agree
   */
  private void review(Allowance one, Optional<Discrepancy> now, Optional<Instant> written) {
    Trust trust = one.trust().orElseThrow();
    Allowance undecided = one.with(trust.undecided());
    ImmutableList<Execution> fills =
        those(listed.all(), fill -> Holding.of(fill).equals(Holding.of(one)));
    if (Fills.busy(fills, moments)) {
      trusts.add(undecided);
      return;
    }
    if (now.isEmpty() || isOwnersMatter(now.get())) {
      return;
    }
    Discrepancy found = now.get();
    // The engine has had its time for each fill before this moment.
    Optional<Instant> due =
        written
            .map(at -> at.minus(Fills.IN_FLIGHT))
            .filter(at -> trust.since().filter(since -> !at.isBefore(since)).isPresent())
            .filter(at -> listed.covers(found.account(), at));
    if (due.isEmpty()) {
      trusts.add(undecided);
      return;
    }
    ImmutableList<Execution> own = those(fills, fill -> fill.origin() == Execution.Origin.API);
    ImmutableList<Execution> later = those(own, fill -> fill.time().isAfter(written.orElseThrow()));
    BigDecimal sinceWritten = Cut.first(later.size(), later).sum();
    if (unaccepted(found).anyMatch(rest -> agree(rest, sinceWritten, found))) {
      return;
    }
    ImmutableList<Execution> inFlight =
        those(own, fill -> !fill.time().isBefore(due.get()) && !isNamedAsBooked(fill));
    ImmutableList<Execution> byHand =
        those(
            fills,
            fill ->
                fill.origin() != Execution.Origin.API
                    && !fill.time().isBefore(one.until().orElseThrow()));
    if (!isReported(found) || mayLack(found, inFlight, byHand)) {
      trusts.add(undecided);
    } else if (trust.lacking().filter(seen -> agree(seen, found.difference(), found)).isEmpty()) {
      trusts.add(one.with(trust.lacks(found.difference())));
    } else {
      stops.put(Holding.of(found), Stop.overdue(found, moments));
    }
  }

  /** Whether the last fills of these two kinds add up to the difference. */
  private boolean mayLack(
      Discrepancy found, ImmutableList<Execution> inFlight, ImmutableList<Execution> byHand) {
    NavigableMap<BigDecimal, List<Cut>> lastOwn = Cut.bySum(fromTheEnd(inFlight));
    return fromTheEnd(byHand).stream()
        .flatMap(cut -> unaccepted(found).map(rest -> rest.subtract(cut.sum())))
        .anyMatch(rest -> !Reconciliation.agreeing(lastOwn, rest, found.tolerance()).isEmpty());
  }

  private static ImmutableList<Cut> fromTheEnd(ImmutableList<Execution> fills) {
    return Cut.within(0, fills.size(), fills.reverse());
  }

  private boolean isNamedAsBooked(Execution fill) {
    return lastBooked
        .filter(last -> fill.equals(last) || fill.time().isBefore(last.time()))
        .isPresent();
  }

  /** The books may have adopted an accepted difference, or not. */
  private Stream<BigDecimal> unaccepted(Discrepancy found) {
    return Stream.concat(
        Stream.of(found.difference()),
        acceptances.get(Holding.of(found)).stream()
            .map(one -> found.difference().subtract(one.difference())));
  }

  /** Whether an operator has accepted this difference, or the holding as one of the owner's. */
  private boolean isOwnersMatter(Discrepancy found) {
    return acceptances.get(Holding.of(found)).stream()
        .anyMatch(one -> one.owners() || agree(one.difference(), found.difference(), found));
  }

  private boolean isReported(Discrepancy found) {
    return reported.get(found.instrument()).contains(found);
  }

  private static boolean agree(BigDecimal one, BigDecimal other, Discrepancy in) {
    return Reconciliation.agrees(one.subtract(other), in.tolerance());
  }

  private static ImmutableList<Execution> those(List<Execution> fills, Predicate<Execution> which) {
    return fills.stream().filter(which).collect(toImmutableList());
  }

  /** A stop ends the explanations of its holding. */
  private Assessment result() {
    ImmutableList.Builder<Allowance> allowances = ImmutableList.builder();
    assessed.allowances().stream()
        .filter(one -> one.trust().isEmpty())
        .filter(one -> !one.explained() || !stops.containsKey(Holding.of(one)))
        .forEach(allowances::add);
    stops.values().stream()
        .limit(Assessor.STOPS_MAX)
        .map(Allowance::stopped)
        .forEach(allowances::add);
    trusts.stream().limit(TRUSTED_MAX).forEach(allowances::add);
    ReconciliationReport report = assessed.report();
    return new Assessment(
        stops.values().stream()
            .findFirst()
            .map(stop ->
                report.withExplanation(report.explanation().withObstacle(stop.whyOverdue())))
            .orElse(report),
        assessed.discrepancies(),
        allowances.build(),
        assessed.fillsLag(),
        assessed.notes());
  }
}
