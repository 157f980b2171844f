package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.model.Copies;
import java.util.List;
import java.util.Map;

/**
 * The tasks in flight, by number.
 *
 * @param next the number of the next one
 * @param cancelled those whose results no longer count
 */
record Tasks(long next, Map<Long, Task> running, List<Long> cancelled) {
  static final Tasks NONE = new Tasks(1, Map.of(), List.of());

  /** Also one that is being cancelled. */
  boolean has(Class<? extends Task> kind) {
    return running.values().stream().anyMatch(kind::isInstance);
  }

  /** Without those that are being cancelled. */
  <T extends Task> List<T> active(Class<T> kind) {
    return running.entrySet().stream()
        .filter(each -> kind.isInstance(each.getValue()) && !cancelled.contains(each.getKey()))
        .map(each -> kind.cast(each.getValue()))
        .toList();
  }

  Tasks with(Task task) {
    return new Tasks(next + 1, Copies.with(running, next, task), cancelled);
  }

  Tasks without(Long number) {
    return new Tasks(
        next, Copies.without(running, number::equals), Copies.without(cancelled, number::equals));
  }

  Tasks cancelling(long number) {
    return new Tasks(next, running, Copies.with(cancelled, List.of(number)));
  }
}
