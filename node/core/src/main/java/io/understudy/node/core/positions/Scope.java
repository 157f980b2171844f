package io.understudy.node.core.positions;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.holdings.Instrument;
import io.understudy.node.core.holdings.InstrumentClasses;
import io.understudy.node.core.holdings.InstrumentName;
import io.understudy.node.core.holdings.Position;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Which holdings are compared. An empty set allows all. What cannot be told is compared.
 *
 * @param instruments conids and symbols, as is {@code except}
 */
@Immutable
public record Scope(
    ImmutableSet<String> accounts,
    ImmutableSet<String> classes,
    ImmutableSet<String> instruments,
    ImmutableSet<String> except) {
  public static final Scope ALL =
      new Scope(ImmutableSet.of(), ImmutableSet.of(), ImmutableSet.of(), ImmutableSet.of());

  private static final String CURRENCY = "CASH";

  public Scope {
    accounts = spelled(accounts);
    instruments = spelled(instruments);
    except = spelled(except);
  }

  private static ImmutableSet<String> spelled(Collection<String> names) {
    return names.stream().map(Symbols::spelled).collect(toImmutableSet());
  }

  /** The rows of the books that are compared. */
  public ImmutableList<Position> ofBooks(
      ImmutableList<Position> rows, ImmutableList<Position> held) {
    if (equals(ALL)) {
      return rows;
    }
    Map<String, Position> byConid = new LinkedHashMap<>();
    held.forEach(holding -> byConid.put(holding.instrument(), holding));
    return rows.stream()
        .filter(row -> covers(row.account(), byConid.getOrDefault(row.instrument(), row)))
        .collect(toImmutableList());
  }

  /**
   * The holdings at IBKR that are compared. A currency conversion leaves a virtual position, which
   * is no balance, so those count only for an engine that trades currencies.
   */
  public ImmutableList<Position> ofBroker(
      ImmutableList<Position> held, ImmutableList<Position> rows) {
    ImmutableSet<String> pairs =
        held.stream().filter(Scope::isCurrency).map(Position::instrument).collect(toImmutableSet());
    boolean currencies =
        pairs.isEmpty()
            || classes.contains(CURRENCY)
            || rows.stream().anyMatch(row -> isCurrency(row) || pairs.contains(row.instrument()));
    return held.stream()
        .filter(one -> (currencies || !isCurrency(one)) && covers(one.account(), one))
        .collect(toImmutableList());
  }

  private static boolean isCurrency(Position position) {
    return InstrumentClasses.spelled(position.instrumentClass()).equals(CURRENCY);
  }

  private boolean covers(String account, Position contract) {
    if (equals(ALL)) {
      return true;
    }
    String kind = InstrumentClasses.spelled(contract.instrumentClass());
    Instrument described =
        InstrumentName.read(contract.instrument()).orElse(contract.description());
    String symbol =
        Symbols.spelled(
            isCurrency(contract) && !described.symbol().isEmpty()
                ? described.symbol() + "." + described.currency()
                : described.symbol());
    String conid = InstrumentName.isName(contract.instrument()) ? "" : contract.instrument();
    return (accounts.isEmpty() || accounts.contains(Symbols.spelled(account)))
        && (classes.isEmpty() || classes.contains(kind) || !InstrumentClasses.ALL.contains(kind))
        && (instruments.isEmpty() || mayBeListed(conid, symbol))
        && !except.contains(conid)
        && !except.contains(symbol);
  }

  private boolean mayBeListed(String conid, String symbol) {
    return instruments.contains(conid)
        || instruments.contains(symbol)
        || instruments.stream()
            .anyMatch(one -> (one.chars().allMatch(Character::isDigit) ? conid : symbol).isEmpty());
  }
}
