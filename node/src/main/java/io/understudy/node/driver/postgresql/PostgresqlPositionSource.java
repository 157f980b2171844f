package io.understudy.node.driver.postgresql;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.understudy.node.config.PositionsConfig.Columns;
import io.understudy.node.config.PositionsConfig.Postgresql;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.positions.Position;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import io.understudy.node.spi.PositionSource;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Reads expected positions by one query. Connects on first use, keeps at most two connections for a
 * while, and opens only read-only transactions. The timeout covers the whole answer, including the
 * connection. User and password are read for each connection.
 *
 * <p>For one thread at a time. Does not return open orders.
 */
public final class PostgresqlPositionSource implements PositionSource {
  private static final int CONNECTIONS_MAX = 2;
  private static final int ROWS_MAX = 100_000;
  private static final int NAMES_SHOWN_MAX = 100;
  private static final Duration STATEMENT_MIN = Duration.ofMillis(50);
  private static final Duration IDLE_MAX = Duration.ofMinutes(1);

  private final Postgresql config;
  private final Duration timeout;
  private final SqlErrors errors;
  private @Nullable HikariDataSource pool;

  /**
   * Does not connect yet.
   *
   * @param timeout for one answer, at least 250 ms
   */
  public PostgresqlPositionSource(Postgresql config, Duration timeout) {
    this.config = config;
    this.timeout = timeout;
    this.errors = new SqlErrors(config.url(), timeout);
  }

  @Override
  public Expected expected() throws DriverException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try (Connection connection = pool().getConnection()) {
      try {
        return new Expected(read(connection, deadline), OptionalInt.empty());
      } finally {
        connection.rollback();
      }
    } catch (SQLException e) {
      throw errors.translate(e);
    } catch (FileCredentials.UnusableException e) {
      throw e.reason();
    }
  }

  @Override
  public void close() {
    if (pool != null) {
      pool.close();
      pool = null;
    }
  }

  private HikariDataSource pool() {
    if (pool == null) {
      pool = new HikariDataSource(poolConfig());
    }
    return pool;
  }

  private HikariConfig poolConfig() {
    HikariConfig settings = new HikariConfig();
    settings.setPoolName("positions");
    settings.setJdbcUrl(config.url());
    settings.setCredentialsProvider(new FileCredentials(config.userFile(), config.passwordFile()));
    settings.setMaximumPoolSize(CONNECTIONS_MAX);
    settings.setMinimumIdle(0);
    settings.setIdleTimeout(IDLE_MAX.toMillis());
    settings.setInitializationFailTimeout(-1);
    settings.setConnectionTimeout(timeout.toMillis());
    settings.setValidationTimeout(Math.min(timeout.toMillis(), 1_000));
    settings.setAutoCommit(false);
    settings.setReadOnly(true);
    // The driver's own limits have whole seconds, and only back up those of the server.
    String seconds = Long.toString(timeout.toSeconds() + 1);
    settings.addDataSourceProperty("connectTimeout", seconds);
    settings.addDataSourceProperty("socketTimeout", seconds);
    settings.addDataSourceProperty("readOnlyMode", "always");
    settings.addDataSourceProperty("ApplicationName", "understudyd");
    return settings;
  }

  private ImmutableList<Position> read(Connection connection, long deadline)
      throws SQLException, DriverException {
    limitStatements(connection, Duration.ofNanos(deadline - System.nanoTime()));
    // Not a prepared one: its "?" is a parameter, and PostgreSQL has operators with that character.
    try (Statement statement = connection.createStatement()) {
      statement.setMaxRows(ROWS_MAX + 1);
      try (ResultSet rows = statement.executeQuery(config.query())) {
        return positions(rows);
      }
    }
  }

  private static void limitStatements(Connection connection, Duration left) throws SQLException {
    long millis = Math.max(left.toMillis(), STATEMENT_MIN.toMillis());
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET LOCAL statement_timeout = " + millis);
    }
  }

  private ImmutableList<Position> positions(ResultSet rows) throws SQLException, DriverException {
    Columns columns = config.columns();
    int account = column(rows, columns.account());
    int instrument = column(rows, columns.instrument());
    int instrumentClass = column(rows, columns.instrumentClass());
    int quantity = column(rows, columns.quantity());
    int side =
        columns.side().isPresent()
            ? column(rows, columns.side().get())
            : find(rows.getMetaData(), Columns.USUAL_SIDE);
    ImmutableList.Builder<Position> positions = ImmutableList.builder();
    int number = 0;
    while (rows.next()) {
      number++;
      if (number > ROWS_MAX) {
        throw errors.permanent("the query returns more than " + ROWS_MAX + " rows (narrow it)");
      }
      String word = side == 0 ? "" : text(rows, side);
      ExpectedRow row =
          new ExpectedRow(
              text(rows, account),
              text(rows, instrument),
              text(rows, instrumentClass),
              text(rows, quantity),
              columns.side().isPresent() || ExpectedRow.isLongOrShort(word) ? word : "");
      positions.add(row.position(errors.at(number), ExpectedRow.Values.HIDDEN));
    }
    return positions.build();
  }

  private int column(ResultSet rows, String name) throws SQLException, DriverException {
    ResultSetMetaData found = rows.getMetaData();
    int column = find(found, name);
    if (column > 0) {
      return column;
    }
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= found.getColumnCount(); i++) {
      names.add(found.getColumnLabel(i));
    }
    throw errors.permanent(
        "the query returns no column '"
            + name
            + "' (found: "
            + Sentence.cut(String.join(", ", names), NAMES_SHOWN_MAX)
            + "; positions.columns says which one to use)");
  }

  /** Counted from 1; 0 if there is none. PostgreSQL lowers the names that are not quoted. */
  private static int find(ResultSetMetaData found, String name) throws SQLException {
    int alike = 0;
    for (int i = 1; i <= found.getColumnCount(); i++) {
      String label = found.getColumnLabel(i);
      if (label.equals(name)) {
        return i;
      }
      if (alike == 0 && label.equalsIgnoreCase(name)) {
        alike = i;
      }
    }
    return alike;
  }

  private static String text(ResultSet rows, int column) throws SQLException {
    return Strings.nullToEmpty(rows.getString(column));
  }
}
