package io.understudy.node.command;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMultiset.toImmutableMultiset;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import io.understudy.node.spi.PositionsReading;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;

/** Summarises for a user what was read from a source, in a limited number of lines. */
final class PositionsSummary {
  private static final int SHOWN_MAX = 10;
  private static final int CONID_WIDTH = 12;
  private static final int NAME_WIDTH = 34;
  private static final String ACCOUNT = "  %-16s %s";
  private static final String ROW = "  %-16s %s %-8s %s";

  private PositionsSummary() {}

  /** The lines to print. */
  static ImmutableList<String> of(PositionsReading reading) {
    ImmutableList<Position> positions = reading.positions();
    ImmutableMultiset<String> accounts =
        positions.stream().map(Position::account).collect(toImmutableMultiset());
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    lines.add(
        "Usable: %s; positions: %d, accounts: %d, open orders: %s"
            .formatted(
                reading.format(),
                positions.size(),
                accounts.elementSet().size(),
                reading.openOrders().isEmpty() ? "not said" : reading.openOrders().getAsInt()));
    lines.add(
        "Written: "
            + reading
                .writtenAt()
                .map(at -> at.truncatedTo(ChronoUnit.SECONDS).toString())
                .orElse("not known"));
    reading.lastExecution().ifPresent(id -> lines.add("Last execution: " + id));
    lines.addAll(
        table(
            ACCOUNT.formatted("ACCOUNT", "POSITIONS"),
            accounts.entrySet().stream()
                .map(account -> ACCOUNT.formatted(account.getElement(), account.getCount())),
            accounts.elementSet().size()));
    boolean symbols = positions.stream().map(Position::instrument).anyMatch(InstrumentName::isName);
    int width = symbols ? NAME_WIDTH : CONID_WIDTH;
    lines.addAll(
        table(
            ROW.formatted(
                "ACCOUNT",
                Strings.padEnd(symbols ? "INSTRUMENT" : "CONID", width, ' '),
                "CLASS",
                "QUANTITY"),
            positions.stream().map(position -> row(position, width)),
            positions.size()));
    if (positions.isEmpty()) {
      lines.add("Note: every position that IBKR holds will differ");
    }
    reading.remarks().forEach(remark -> lines.add("Note: " + remark));
    return lines.build();
  }

  private static ImmutableList<String> table(String head, Stream<String> rows, int count) {
    if (count == 0) {
      return ImmutableList.of();
    }
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    lines.add(head).addAll(rows.limit(SHOWN_MAX).collect(toImmutableList()));
    if (count > SHOWN_MAX) {
      lines.add("  and " + (count - SHOWN_MAX) + " more");
    }
    return lines.build();
  }

  private static String row(Position position, int width) {
    return ROW.formatted(
        position.account(),
        Strings.padEnd(position.instrument(), width, ' '),
        position.instrumentClass(),
        position.quantity().toPlainString());
  }
}
