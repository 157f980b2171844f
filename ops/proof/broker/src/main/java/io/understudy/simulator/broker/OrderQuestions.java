package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The order questions of one brokerage session: the open one, those that became void, and the kinds
 * that are suppressed. Guarded by the broker's lock.
 */
final class OrderQuestions {
  private static final int VOIDED_MAX = 100;

  /** Orders that wait for an answer. */
  record Question(String id, String account, JsonNode orders) {}

  private final Set<String> suppressed = new HashSet<>();
  private final Deque<String> voided = new ArrayDeque<>();
  private final Deque<Question> unplaced = new ArrayDeque<>();
  private Optional<Question> open = Optional.empty();

  /** Opens a question and returns its id. */
  String ask(String account, JsonNode orders) {
    String id = Challenge.randomHex(16);
    open = Optional.of(new Question(id, account, orders));
    return id;
  }

  /** Any call but its reply voids the open question; returns whether this one did. */
  boolean interruptedBy(Call call) {
    if (open.isEmpty() || call.path().equals("/iserver/reply/" + open.get().id())) {
      return false;
    }
    if (voided.size() >= VOIDED_MAX) {
      voided.removeFirst();
    }
    if (unplaced.size() >= VOIDED_MAX) {
      unplaced.removeFirst();
    }
    voided.addLast(open.get().id());
    unplaced.addLast(open.get());
    open = Optional.empty();
    return true;
  }

  /** Closes the open question, if it has this id. */
  Optional<Question> take(String id) {
    Optional<Question> taken = open.filter(question -> question.id().equals(id));
    if (taken.isPresent()) {
      open = Optional.empty();
    }
    return taken;
  }

  /** The questions that have become void since this was last asked. */
  List<Question> takeVoid() {
    List<Question> taken = List.copyOf(unplaced);
    unplaced.clear();
    return taken;
  }

  /** Whether a void question was about an order with that {@code cOID}. */
  boolean wasAbout(String ownId) {
    return unplaced.stream()
        .anyMatch(each -> each.orders().findValuesAsText("cOID").contains(ownId));
  }

  boolean isVoid(String id) {
    return voided.contains(id);
  }

  boolean isSuppressed(String messageId) {
    return suppressed.contains(messageId);
  }

  void suppress(Collection<String> messageIds) {
    suppressed.addAll(messageIds);
  }

  void resetSuppressed() {
    suppressed.clear();
  }
}
