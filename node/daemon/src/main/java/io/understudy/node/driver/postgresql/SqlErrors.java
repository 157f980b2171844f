package io.understudy.node.driver.postgresql;

import io.understudy.node.spi.DriverException;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * Turns errors of the database and its driver into one sentence that names host and database, and
 * never a user or a password. For the same reason the exceptions have no cause.
 */
record SqlErrors(String url, Duration timeout) {
  private static final String PREFIX = "jdbc:postgresql://";
  private static final String QUERY_CANCELED = "57014";
  private static final String READ_ONLY = "25006";

  /** A wrong password is 28P01. */
  private static final String NOT_ADMITTED = "28000";

  /** Host, port and database. */
  String database() {
    String rest = url.startsWith(PREFIX) ? url.substring(PREFIX.length()) : url;
    int options = rest.indexOf('?');
    return options < 0 ? rest : rest.substring(0, options);
  }

  DriverException permanent(String sentence) {
    return DriverException.permanentError(subject() + ": " + sentence);
  }

  DriverException tooSlow() {
    return transientError(
        "the query took longer than " + timeout.toMillis() + " ms (see positions.timeout)");
  }

  /** The beginning of a message about a row. */
  String at(int row) {
    return subject() + ", row " + row;
  }

  private String subject() {
    return "Positions database " + database();
  }

  DriverException translate(SQLException thrown) {
    for (@Nullable Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof FileCredentials.UnusableException unusable) {
        return unusable.reason();
      }
    }
    SQLException root = innermost(thrown);
    String state = root.getSQLState() == null ? "" : root.getSQLState();
    if (state.equals(QUERY_CANCELED)) {
      return tooSlow();
    }
    if (state.equals(NOT_ADMITTED)) {
      return permanent(
          "the server does not let this node in (check that pg_hba.conf has a line for its address, the user and the database, and that the user may log in)");
    }
    if (state.equals(READ_ONLY)) {
      return permanent("the query tries to write (expected: a read-only query)");
    }
    return switch (state.length() < 2 ? "" : state.substring(0, 2)) {
      case "28" ->
          permanent(
              "user or password refused (check the secret files with the database user and its password)");
      case "3D" -> permanent("no such database (check positions.url)");
      case "42" -> permanent("the query was refused: " + said(root));
      case "", "08", "53", "57" ->
          transientError("not reachable (check that it runs and that this node may connect)");
      default ->
          transientError(
              "the query failed with SQL state " + state + " (run it with psql, which says why)");
    };
  }

  private DriverException transientError(String sentence) {
    return DriverException.transientError(subject() + ": " + sentence);
  }

  /**
   * The server's message about a query that it did not run, which repeats only parts of the query.
   * The message about a query that it ran may repeat data, and is not used.
   */
  private static String said(SQLException error) {
    if (error instanceof PSQLException refused) {
      ServerErrorMessage message = refused.getServerErrorMessage();
      if (message != null && message.getMessage() != null) {
        return message.getMessage();
      }
    }
    return "SQL state " + error.getSQLState();
  }

  /** The pool wraps the driver's exception. */
  private static SQLException innermost(SQLException thrown) {
    SQLException found = thrown;
    for (@Nullable Throwable cause = thrown.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof PSQLException refused) {
        found = refused;
      }
    }
    return found;
  }
}
