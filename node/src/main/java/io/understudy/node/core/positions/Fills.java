package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableListMultimap.toImmutableListMultimap;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The executions since the books were written, and which differences they explain.
 *
 * <p>The books contain a holding's fills up to some point, and IBKR's position up to another. The
 * difference is explained if the fills between the two points add up to it. Clocks and delays blur
 * both points, so each may lie anywhere within a few seconds. Every fill in between must count.
 *
 * <p>The list may begin later than the books, as it does after midnight: if the listed fills add up
 * exactly, the earlier ones have cancelled each other out.
 */
public final class Fills {
  /** An engine may write its books before it has heard of a fill that is this old. */
  private static final Duration ENGINE_LAG = Duration.ofSeconds(30);

  /** IBKR's clock against ours, its stamps of whole seconds, and the lag of its positions. */
  private static final Duration BLUR = Duration.ofSeconds(10);

  /** While it is connected, an engine should have booked a fill after this time. */
  private static final Duration IN_FLIGHT = Duration.ofMinutes(2);

  private record Holding(String account, String instrument) {}

  private final ImmutableListMultimap<Holding, Execution> byHolding;
  private final Instant booksAsOf;
  private final Instant heldAt;
  private final Leniency leniency;
  private final String doubt;

  private Fills(
      ImmutableList<Execution> fills,
      Instant booksAsOf,
      Instant heldAt,
      Leniency leniency,
      String doubt) {
    this.byHolding =
        fills.stream()
            .collect(
                toImmutableListMultimap(
                    fill -> new Holding(fill.account(), fill.instrument()), fill -> fill));
    this.booksAsOf = booksAsOf;
    this.heldAt = heldAt;
    this.leniency = leniency;
    this.doubt = doubt;
  }

  /** They explain nothing, for this reason; empty if IBKR was not asked. */
  public static Fills unknown(String why) {
    return new Fills(ImmutableList.of(), Instant.EPOCH, Instant.EPOCH, Leniency.NONE, why);
  }

  /**
   * Those of the list that matter.
   *
   * @param booksAsOf when the books got their content, or last agreed with IBKR
   * @param heldAt when the reading of IBKR's positions began
   */
  public static Fills of(Executions listed, Instant booksAsOf, Instant heldAt, Leniency leniency) {
    if (listed.completeSince().isEmpty()) {
      return unknown("IBKR's list of fills may be incomplete");
    }
    Instant since = since(booksAsOf, heldAt, leniency);
    ImmutableList<Execution> fills =
        listed.all().stream()
            .filter(fill -> !fill.time().isBefore(since))
            .collect(toImmutableList());
    return new Fills(fills, booksAsOf, heldAt, leniency, "");
  }

  /** The time of the earliest fill that can explain anything. */
  public static Instant since(Instant booksAsOf, Instant heldAt, Leniency leniency) {
    Instant from =
        leniency == Leniency.IN_FLIGHT
            ? Comparators.max(booksAsOf, heldAt.minus(IN_FLIGHT))
            : booksAsOf;
    // A large account takes long to read, so the books may be far ahead of its positions.
    return Comparators.min(from.minus(ENGINE_LAG), heldAt.minus(BLUR));
  }

  /** The fills that add up to {@code difference} in that holding. */
  Optional<ImmutableList<Execution>> explaining(Discrepancy holding, BigDecimal difference) {
    ImmutableList<Execution> fills = in(holding);
    if (!fills.stream().allMatch(this::counts)) {
      return Optional.empty();
    }
    BigDecimal[] sums = new BigDecimal[fills.size() + 1];
    sums[0] = BigDecimal.ZERO;
    for (int i = 0; i < fills.size(); i++) {
      sums[i + 1] = sums[i].add(fills.get(i).quantity());
    }
    int bookedMin = before(fills, booksAsOf.minus(ENGINE_LAG));
    int bookedMax = before(fills, booksAsOf.plus(BLUR));
    int heldMin = before(fills, heldAt.minus(BLUR));
    for (int held = fills.size(); held >= heldMin; held--) {
      for (int booked = bookedMax; booked >= bookedMin; booked--) {
        BigDecimal rest = difference.subtract(sums[held].subtract(sums[booked]));
        if (Reconciliation.agrees(rest, holding.tolerance())) {
          return Optional.of(fills.subList(Math.min(booked, held), Math.max(booked, held)));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * How many API orders have ended with a fill that the books lack.
   *
   * @param unbooked the fills that explain differences in holdings
   */
  long ordersFilled(List<Execution> unbooked, ImmutableList<WorkingOrder> open) {
    ImmutableSet<String> working =
        open.stream()
            .flatMap(order -> Stream.of(order.id(), order.reference()))
            .collect(toImmutableSet());
    Stream<Execution> later =
        byHolding.values().stream().filter(fill -> fill.time().isAfter(booksAsOf));
    return Stream.concat(unbooked.stream(), later)
        .filter(fill -> fill.origin() == Execution.Origin.API)
        .map(fill -> fill.orderId().isEmpty() ? fill.reference() : fill.orderId())
        .filter(order -> !order.isEmpty() && !working.contains(order))
        .distinct()
        .count();
  }

  /** Why they do not explain this difference, where there is more to say than that. */
  String obstacle(Discrepancy holding) {
    return in(holding).stream()
        .filter(fill -> !counts(fill))
        .findFirst()
        .map(fill ->
            (fill.origin() == Execution.Origin.OTHER
                    ? "no API order made this fill: "
                    : "IBKR does not say that an API order made this fill, since the order had no cOID: ")
                + Explanation.words(fill))
        .orElse(doubt);
  }

  /** Any program's fill may be in flight. Only one that is known as such may open a gate. */
  private boolean counts(Execution fill) {
    return fill.origin() == Execution.Origin.API
        || (fill.origin() == Execution.Origin.UNKNOWN && leniency == Leniency.IN_FLIGHT);
  }

  private ImmutableList<Execution> in(Discrepancy holding) {
    return byHolding.get(new Holding(holding.account(), holding.instrument()));
  }

  private static int before(ImmutableList<Execution> fills, Instant time) {
    return (int) fills.stream().filter(fill -> fill.time().isBefore(time)).count();
  }
}
