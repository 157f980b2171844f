package io.understudy.node.driver.postgresql;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.understudy.node.config.PositionsConfig.Postgresql;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRows;
import io.understudy.node.spi.PositionsReading;
import io.understudy.node.spi.WatchedSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads expected positions by one query. Connects on first use, keeps at most two connections for a
 * while, and opens only read-only transactions. The timeout covers the whole answer, including the
 * connection. User and password are read for each connection.
 *
 * <p>For one thread at a time. Does not return open orders.
 */
public final class PostgresqlPositionSource implements WatchedSource {
  private static final int CONNECTIONS_MAX = 2;
  private static final Duration STATEMENT_MIN = Duration.ofMillis(50);
  private static final Duration IDLE_MAX = Duration.ofMinutes(1);

  /** The pool refuses a shorter one. */
  private static final Duration POOL_TIMEOUT_MIN = Duration.ofMillis(250);

  private final Postgresql config;
  private final Duration timeout;
  private final SqlErrors errors;
  private @Nullable HikariDataSource pool;

  /**
   * Does not connect yet.
   *
   * @param timeout for one answer
   */
  public PostgresqlPositionSource(Postgresql config, Duration timeout) {
    this.config = config;
    this.timeout = timeout;
    this.errors = new SqlErrors(config.url(), timeout);
  }

  @Override
  public PositionsReading read(ExpectedRows rows) throws DriverException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try (Connection connection = pool().getConnection()) {
      try {
        return read(connection, deadline, rows);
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
  public Optional<String> stamp() {
    return Optional.empty();
  }

  @Override
  public void close() {
    if (pool != null) {
      pool.close();
      pool = null;
    }
  }

  private HikariDataSource pool() throws DriverException {
    if (pool == null) {
      try {
        var _ = DriverManager.getDriver(config.url());
      } catch (SQLException _) {
        throw errors.permanent(
            "not a valid address (expected in positions.url: HOST:PORT/DATABASE)");
      }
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
    long millis = Math.max(timeout.toMillis(), POOL_TIMEOUT_MIN.toMillis());
    settings.setConnectionTimeout(millis);
    settings.setValidationTimeout(Math.min(millis, 1_000));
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

  private PositionsReading read(Connection connection, long deadline, ExpectedRows rows)
      throws SQLException, DriverException {
    limitStatements(connection, Duration.ofNanos(deadline - System.nanoTime()));
    // Not a prepared one: its "?" is a parameter, and PostgreSQL has operators with that character.
    try (Statement statement = connection.createStatement()) {
      statement.setMaxRows(QueryAnswer.ROWS_MAX + 1);
      statement.setFetchSize(QueryAnswer.ROWS_AT_ONCE);
      try (ResultSet answer = statement.executeQuery(config.query())) {
        return new QueryAnswer(answer, config.columns(), errors).read(rows, deadline);
      }
    }
  }

  private static void limitStatements(Connection connection, Duration left) throws SQLException {
    long millis = Math.max(left.toMillis(), STATEMENT_MIN.toMillis());
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET LOCAL statement_timeout = " + millis);
    }
  }
}
