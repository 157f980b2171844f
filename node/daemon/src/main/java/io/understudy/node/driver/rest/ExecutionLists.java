package io.understudy.node.driver.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Stopwatch;
import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.understudy.node.core.holdings.Execution;
import io.understudy.node.core.holdings.Executions;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads the executions, account by account. For one thread.
 *
 * <p>IBKR documents the list for the selected account, which trading programs rely on and the
 * daemon never changes. Common clients name another one in the query. Whether IBKR follows that was
 * not verified, so an answer about other accounts proves nothing for the one that was named.
 */
final class ExecutionLists {
  private final Sessions sessions;

  /** The session in which the list was last asked for. */
  private long askedIn = -1;

  ExecutionLists(Sessions sessions) {
    this.sessions = sessions;
  }

  Executions read(Pages pages, ImmutableSet<String> accounts, Instant since, Instant now)
      throws DriverException {
    // IBKR does not say when its day begins: only the days before today are certainly whole.
    int days =
        Math.clamp(
            Duration.between(since, now).toDays() + 2,
            ExecutionList.DAYS_MIN,
            ExecutionList.DAYS_MAX);
    Instant completeSince = now.minus(Duration.ofDays(days - 1L));

    boolean complete = true;
    Stopwatch begun = Stopwatch.createStarted();
    List<Duration> delays = new ArrayList<>();
    List<Execution> all = new ArrayList<>();
    Set<String> answered = new HashSet<>();
    Set<String> unlisted = new HashSet<>();
    for (String account : accounts) {
      if (answered.contains(account)) {
        continue;
      }
      ExecutionList list;
      Duration before;
      boolean first;
      // The first answer of a session may be empty in error.
      do {
        long session = sessions.number();
        first = askedIn != session;
        before = begun.elapsed();
        list = ask(pages, account, days, accounts.size() == 1);
        askedIn = session;
      } while (first && list.rows().isEmpty());
      delays.add(before.plus(pages.lastWait()));
      JsonNode rows = list.rows();
      Supplier<ImmutableSet<Long>> relayed = Suppliers.memoize(() -> sessions.relayed().read(rows));
      for (JsonNode row : rows) {
        answered.add(list.accountOf(row));
        if (ExecutionList.isCombination(row)) {
          continue;
        }
        Optional<Execution> execution = list.execution(row, order -> relayed.get().contains(order));
        execution.ifPresent(all::add);
        if (execution.isEmpty()) {
          Optional<Instant> time = ExecutionList.time(row);
          complete &= time.isPresent();
          completeSince = Comparators.max(completeSince, time.orElse(now).plusSeconds(1));
        }
      }
      if (!list.rows().isEmpty()) {
        unlisted.add(account);
      }
    }
    return Executions.of(all, complete ? Optional.of(completeSince) : Optional.empty())
        .without(Sets.difference(unlisted, answered))
        .requestedAfter(Iterables.getFirst(delays, Duration.ZERO));
  }

  /**
   * @param only whether the login has no other account
   */
  private ExecutionList ask(Pages pages, String account, int days, boolean only)
      throws DriverException {
    String target = ExecutionList.target(days) + (only ? "" : "&accountId=" + account);
    ExecutionList list =
        new ExecutionList(account, pages.list(target, "the executions of " + account));
    if (only) {
      // The endpoint would take the list of one account among several for that of all.
      sessions.listed(list);
    }
    return list;
  }
}
