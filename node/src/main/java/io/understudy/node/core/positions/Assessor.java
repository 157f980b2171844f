package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which differences of a comparison may pass; mutable inside, pure outside. */
public final class Assessor {
  /** They are part of the node's state. One that does not fit is assessed again each time. */
  private static final int ALLOWANCES_MAX = 1_000;

  private final ImmutableListMultimap<String, Allowance> earlier;
  private final Leniency leniency;
  private final Fills fills;
  private final ImmutableList<WorkingOrder> open;
  private final ImmutableList.Builder<Discrepancy> remaining = ImmutableList.builder();
  private final List<Allowance> allowances = new ArrayList<>();
  private final List<Execution> unbooked = new ArrayList<>();
  private int passed;
  private int held;
  private String obstacle = "";

  private Assessor(
      ImmutableList<Allowance> earlier,
      Leniency leniency,
      Fills fills,
      ImmutableList<WorkingOrder> open) {
    this.earlier = Multimaps.index(earlier, Allowance::instrument);
    this.leniency = leniency;
    this.fills = fills;
    this.open = open;
  }

  /**
   * Assesses each difference.
   *
   * @param earlier the allowances of the last assessment in this epoch
   * @param open the orders at the broker, if the comparison has counted them
   */
  public static Assessment assess(
      Comparison found,
      ImmutableList<Allowance> earlier,
      Leniency leniency,
      Fills fills,
      ImmutableList<WorkingOrder> open) {
    return new Assessor(earlier, leniency, fills, open).assess(found);
  }

  private Assessment assess(Comparison found) {
    if (found.report().expectedOpenOrders() < 0) {
      allowances.addAll(earlier.get(Reconciliation.OPEN_ORDERS));
    }
    found.accepted().forEach(accepted -> allowances.add(Allowance.of(accepted, true)));
    // The number of open orders comes last, after the fills that it depends on.
    found.discrepancies().forEach(this::assess);
    ImmutableList<Discrepancy> all = remaining.build();
    ImmutableList<String> first =
        unbooked.stream()
            .limit(ReconciliationReport.SHOWN_MAX)
            .map(Explanation::words)
            .collect(toImmutableList());
    return new Assessment(
        found
            .report()
            .assessed(all, new Explanation(passed, held, unbooked.size(), first, obstacle)),
        all,
        allowances.stream().limit(ALLOWANCES_MAX).collect(toImmutableList()));
  }

  private void assess(Discrepancy found) {
    ImmutableList<Allowance> own =
        earlier.get(found.instrument()).stream()
            .filter(allowance -> allowance.holdsFor(found))
            .collect(toImmutableList());
    own.stream().filter(Allowance::accepted).forEach(allowances::add);
    if (own.stream().anyMatch(allowance -> allowance.accepted() && covers(allowance, found))) {
      return;
    }
    Optional<ImmutableList<Execution>> explaining = explaining(found, own);
    if (explaining.isPresent() && leniency == Leniency.EXPLAINED) {
      allowances.add(Allowance.of(found, false));
    } else {
      own.stream().filter(allowance -> !allowance.accepted()).forEach(allowances::add);
    }
    explaining.ifPresent(unbooked::addAll);
    if (explaining.isEmpty()) {
      remaining.add(found);
      obstacle = obstacle.isEmpty() ? fills.obstacle(found) : obstacle;
    } else if (leniency == Leniency.NONE) {
      remaining.add(found);
      held++;
    } else {
      passed++;
    }
  }

  /** The fills that explain all of the difference, or what an allowance leaves of it. */
  private Optional<ImmutableList<Execution>> explaining(
      Discrepancy found, ImmutableList<Allowance> own) {
    ImmutableList<Allowance> usable =
        own.stream()
            .filter(allowance -> allowance.accepted() || leniency != Leniency.IN_FLIGHT)
            .collect(toImmutableList());
    if (usable.stream().anyMatch(allowance -> covers(allowance, found))) {
      return Optional.of(ImmutableList.of());
    }
    return Stream.concat(usable.stream().map(Allowance::difference), Stream.of(BigDecimal.ZERO))
        .flatMap(allowed -> explaining(found, found.difference().subtract(allowed)).stream())
        .findFirst();
  }

  private Optional<ImmutableList<Execution>> explaining(Discrepancy found, BigDecimal difference) {
    if (!found.account().isEmpty()) {
      return fills.explaining(found, difference);
    }
    BigDecimal filled = BigDecimal.valueOf(fills.ordersFilled(unbooked, open));
    return difference.add(filled).signum() == 0
        ? Optional.of(ImmutableList.of())
        : Optional.empty();
  }

  private static boolean covers(Allowance allowance, Discrepancy found) {
    return Reconciliation.agrees(
        found.difference().subtract(allowance.difference()), found.tolerance());
  }
}
