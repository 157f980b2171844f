package io.understudy.node.core.account;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedMap;
import com.google.errorprone.annotations.Immutable;
import java.util.Map;
import java.util.TreeMap;

/**
 * An order id for every client id of the TWS API, in a bounded size. No operation lowers a mark:
 * when there are too many clients, the lowest marks become that of all other clients.
 *
 * @param clients marks above {@code others}, by client id
 * @param others the mark of every client that is not listed
 */
@Immutable
public record OrderIdMarks(ImmutableSortedMap<Integer, Integer> clients, int others) {
  public static final int CLIENTS_MAX = 256;
  public static final OrderIdMarks NONE = new OrderIdMarks(ImmutableSortedMap.of(), 0);

  public OrderIdMarks {
    checkArgument(others >= 0 && clients.size() <= CLIENTS_MAX);
    checkArgument(clients.values().stream().allMatch(mark -> mark > others));
  }

  /** Marks that are at least these, whatever their number. */
  public static OrderIdMarks atLeast(Map<Integer, Integer> clients, int others) {
    int dropped =
        clients.values().stream()
            .sorted((a, b) -> Integer.compare(b, a))
            .skip(CLIENTS_MAX)
            .findFirst()
            .orElse(0);
    int rest = Math.max(0, Math.max(others, dropped));
    Map<Integer, Integer> listed = new TreeMap<>(clients);
    listed.values().removeIf(mark -> mark <= rest);
    return new OrderIdMarks(ImmutableSortedMap.copyOf(listed), rest);
  }

  public int of(int client) {
    Integer mark = clients.get(client);
    return mark == null ? others : mark;
  }

  public OrderIdMarks raised(int client, int id) {
    return id <= of(client) ? this : merged(new OrderIdMarks(ImmutableSortedMap.of(client, id), 0));
  }

  /** The higher mark of each client. */
  public OrderIdMarks merged(OrderIdMarks more) {
    Map<Integer, Integer> both = new TreeMap<>(clients);
    more.clients.forEach((client, mark) -> both.merge(client, mark, Math::max));
    return atLeast(both, Math.max(others, more.others));
  }

  /** Whether no client has a higher mark there. */
  public boolean covers(OrderIdMarks lower) {
    return others >= lower.others
        && lower.clients.entrySet().stream().allMatch(mark -> of(mark.getKey()) >= mark.getValue());
  }
}
