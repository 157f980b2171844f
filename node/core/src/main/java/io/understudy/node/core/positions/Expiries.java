package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The last trading days of contracts that end soon or have ended. No fill closes such a contract,
 * so the engine and IBKR drop it at different times. A day ends at midnight UTC, after the last
 * close.
 */
public final class Expiries {
  private static final int DAY_LENGTH = "yyyyMMdd".length();
  private static final int MONTH_LENGTH = "yyyyMM".length();
  private static final int DAYS_AHEAD = 14;
  private static final int REMEMBERED_MAX = 1_000;

  private final Map<String, String> lastDays = new TreeMap<>();
  private final String today;
  private final String horizon;

  /**
   * What IBKR says counts before what the books say.
   *
   * @param remembered from earlier comparisons: IBKR does not describe what it has dropped
   * @param written the rows as the books have them
   * @param rows the same ones, by conid where that was found
   */
  public Expiries(
      ImmutableMap<String, String> remembered,
      ImmutableList<Position> written,
      ImmutableList<Position> rows,
      ImmutableList<Position> held,
      ImmutableList<Execution> fills,
      Instant now) {
    LocalDate day = LocalDate.ofInstant(now, ZoneOffset.UTC);
    today = day.format(DateTimeFormatter.BASIC_ISO_DATE);
    horizon = day.plusDays(DAYS_AHEAD).format(DateTimeFormatter.BASIC_ISO_DATE);
    for (Position row : rows) {
      note(row.instrument(), remembered.getOrDefault(row.instrument(), row.description().expiry()));
    }
    fills.forEach(fill -> note(fill.instrument(), fill.description().expiry()));
    held.forEach(holding -> note(holding.instrument(), holding.description().expiry()));
    // Once IBKR has dropped the contract, only the row's name is left to find its day by.
    for (int i = 0; i < rows.size(); i++) {
      String name = written.get(i).instrument();
      String last = lastDays.get(rows.get(i).instrument());
      if (last != null && namesMonth(name)) {
        lastDays.put(name, last);
      }
    }
  }

  private static boolean namesMonth(String name) {
    return InstrumentName.read(name)
        .filter(one -> one.expiry().length() == MONTH_LENGTH)
        .isPresent();
  }

  private void note(String instrument, String day) {
    if (day.length() == DAY_LENGTH) {
      lastDays.compute(instrument, (_, _) -> day.compareTo(horizon) <= 0 ? day : null);
    }
  }

  /** The earliest, by conid or by the name in the books. */
  public ImmutableMap<String, String> toRemember() {
    return lastDays.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .limit(REMEMBERED_MAX)
        .collect(toImmutableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Without the differences in contracts that have ended. */
  public Comparison leftOutOf(Comparison found) {
    return new Comparison(
        found.report(),
        found.discrepancies().stream()
            .filter(one -> ended(one).isEmpty())
            .collect(toImmutableList()),
        found.accepted());
  }

  /** The first of those differences in words, without their accounts. */
  public Stream<String> notes(Comparison found) {
    return found.discrepancies().stream()
        .flatMap(one -> ended(one).map(day -> words(one, day)).stream())
        .limit(ReconciliationReport.SHOWN_MAX);
  }

  private static String words(Discrepancy found, String day) {
    return "%s expired (%s), so it does not count that it is %s, expected %s"
        .formatted(
            found.instrument(),
            day,
            found.actual().toPlainString(),
            found.expected().toPlainString());
  }

  /** A name may have only the month, which must be over unless the day is known. */
  private Optional<String> ended(Discrepancy found) {
    return InstrumentName.read(found.instrument())
        .filter(name -> !name.instrumentClass().equals("STK"))
        .map(name -> lastDays.getOrDefault(found.instrument(), name.expiry()))
        .or(() -> Optional.ofNullable(lastDays.get(found.instrument())))
        .filter(day -> !day.isEmpty() && day.compareTo(today.substring(0, day.length())) < 0);
  }
}
