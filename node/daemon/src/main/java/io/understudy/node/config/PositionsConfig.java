package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the trading engine expects to hold, and how exactly the broker must agree.
 *
 * @param timeout for asking the source
 */
@Immutable
public record PositionsConfig(Source source, Duration timeout, Tolerances tolerances, Scope scope) {
  static PositionsConfig of(GatewayConfig gateway) {
    Map<String, BigDecimal> byClass = new LinkedHashMap<>(gateway.get(GatewayKeys.TOLERANCE));
    BigDecimal otherwise = Objects.requireNonNull(byClass.remove(GatewayKeys.OTHER_CLASSES));
    return new PositionsConfig(
        source(gateway),
        gateway.get(GatewayKeys.POSITIONS_TIMEOUT),
        new Tolerances(ImmutableMap.copyOf(byClass), otherwise),
        new Scope(
            listed(gateway, GatewayKeys.SCOPE_ACCOUNTS),
            listed(gateway, GatewayKeys.SCOPE_CLASSES),
            listed(gateway, GatewayKeys.SCOPE_INSTRUMENTS),
            listed(gateway, GatewayKeys.SCOPE_EXCEPT)));
  }

  private static ImmutableSet<String> listed(
      GatewayConfig gateway, Key<ImmutableList<String>> key) {
    return ImmutableSet.copyOf(gateway.find(key).orElse(ImmutableList.of()));
  }

  private static Source source(GatewayConfig gateway) {
    return switch (gateway.get(GatewayKeys.POSITIONS_SOURCE)) {
      case NONE -> new Unchecked();
      case JSON_FILE -> new JsonFile(gateway.path(GatewayKeys.POSITIONS_PATH));
      case CSV_FILE -> new CsvFile(gateway.path(GatewayKeys.POSITIONS_PATH), Columns.of(gateway));
      case POSTGRESQL ->
          new Postgresql(
              gateway.get(GatewayKeys.POSITIONS_URL),
              gateway.path(GatewayKeys.POSITIONS_USER_FILE),
              gateway.path(GatewayKeys.POSITIONS_PASSWORD_FILE),
              gateway.get(GatewayKeys.POSITIONS_QUERY),
              Columns.of(gateway));
    };
  }

  /** Where the expectation comes from. */
  @Immutable
  public sealed interface Source {}

  /** Nothing is expected and nothing compared. */
  @Immutable
  public record Unchecked() implements Source {}

  /** A file that the engine writes. */
  @Immutable
  @SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
  public record JsonFile(Path path) implements Source {}

  /** A file with a header line. */
  @Immutable
  @SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
  public record CsvFile(Path path, Columns columns) implements Source {}

  /**
   * A query.
   *
   * @param url {@code jdbc:postgresql://host:port/database}, without credentials
   */
  @Immutable
  @SuppressWarnings("Immutable") // Path is immutable in the JDK's default file system.
  public record Postgresql(
      String url, Path userFile, Path passwordFile, String query, Columns columns)
      implements Source {}

  /**
   * Which column holds what.
   *
   * @param side empty unless the configuration names it
   */
  @Immutable
  public record Columns(
      String account,
      String instrument,
      String instrumentClass,
      String quantity,
      Optional<String> side,
      SymbolColumns symbols) {
    /**
     * A column of this name gives the sign where it says Long or Short, unless another is named.
     */
    public static final String USUAL_SIDE = "side";

    public static final Columns DEFAULT = of(Key::standard, Optional.empty(), SymbolColumns.USUAL);

    public Columns(String account, String instrument, String instrumentClass, String quantity) {
      this(account, instrument, instrumentClass, quantity, Optional.empty(), SymbolColumns.USUAL);
    }

    private static Columns of(GatewayConfig gateway) {
      return of(gateway::get, gateway.find(GatewayKeys.COLUMN_SIDE), SymbolColumns.of(gateway));
    }

    private static Columns of(
        Function<Key<String>, String> value, Optional<String> side, SymbolColumns symbols) {
      return new Columns(
          value.apply(GatewayKeys.COLUMN_ACCOUNT),
          value.apply(GatewayKeys.COLUMN_INSTRUMENT),
          value.apply(GatewayKeys.COLUMN_INSTRUMENT_CLASS),
          value.apply(GatewayKeys.COLUMN_QUANTITY),
          side,
          symbols);
    }

    /** The same columns, whatever gives the side. */
    public Columns withoutSide() {
      return new Columns(account, instrument, instrumentClass, quantity, Optional.empty(), symbols);
    }

    /** Whether the conids may be missing: they may not if the configuration names their column. */
    public boolean conidsOptional() {
      return instrument.equals(DEFAULT.instrument());
    }

    /** Whether the configuration says that the usual column of the conids holds symbols. */
    public boolean symbolsInInstrument() {
      return conidsOptional() && instrument.equalsIgnoreCase(symbols.symbol());
    }
  }

  /** The columns that name the instrument of a row without a conid. */
  @Immutable
  public record SymbolColumns(
      String symbol, String currency, String expiry, String strike, String right) {
    public static final SymbolColumns USUAL =
        new SymbolColumns("symbol", "currency", "expiry", "strike", "right");

    private static SymbolColumns of(GatewayConfig gateway) {
      return new SymbolColumns(
          gateway.find(GatewayKeys.COLUMN_SYMBOL).orElse(USUAL.symbol),
          gateway.find(GatewayKeys.COLUMN_CURRENCY).orElse(USUAL.currency),
          gateway.find(GatewayKeys.COLUMN_EXPIRY).orElse(USUAL.expiry),
          gateway.find(GatewayKeys.COLUMN_STRIKE).orElse(USUAL.strike),
          gateway.find(GatewayKeys.COLUMN_RIGHT).orElse(USUAL.right));
    }

    /** Those that the configuration names, which must exist. The usual ones may be missing. */
    public ImmutableList<String> named() {
      return all().stream()
          .filter(name -> !USUAL.all().contains(name))
          .collect(ImmutableList.toImmutableList());
    }

    private ImmutableList<String> all() {
      return ImmutableList.of(symbol, currency, expiry, strike, right);
    }
  }
}
