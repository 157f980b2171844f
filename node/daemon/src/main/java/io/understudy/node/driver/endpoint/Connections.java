package io.understudy.node.driver.endpoint;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The open connections of an endpoint. An idle one may stay for as long as there is room. When the
 * relay is nearly full, the longest idle ones are closed, and some busy ones end with their answer.
 * So a further program finds a place, also at a standby's relay. Event loop only.
 */
final class Connections {
  static final Duration SWEEP_EVERY = Duration.ofSeconds(1);

  /** A connection that was used so recently is probably about to be used again. */
  private static final Duration IDLE_MIN = Duration.ofSeconds(1);

  /** One in so many places is kept free. */
  private static final int FREE_SHARE = 8;

  /**
   * One in so many answers ends its connection while room is needed. If all did, each request of a
   * flood would cost a handshake, and a slow machine would never catch up.
   */
  private static final int CLOSING_SHARE = 4;

  private final int places;
  private final Set<ConnectionHandler> open = new LinkedHashSet<>();
  private long crowdedAnswers;

  Connections(int places) {
    this.places = places;
  }

  /** Whether there are more than the relay can have sent. */
  boolean isOverrun() {
    return open.size() >= 2 * places;
  }

  /** Whether a connection should end with its answer. Ask once for each answer. */
  boolean wantsRoom() {
    crowdedAnswers = surplus() > 0 ? crowdedAnswers + 1 : 0;
    return crowdedAnswers % CLOSING_SHARE == 1;
  }

  void add(ConnectionHandler connection) {
    open.add(connection);
    makeRoom();
  }

  void remove(ConnectionHandler connection) {
    open.remove(connection);
  }

  /** Closes what has stalled, and makes room. */
  void sweep() {
    List.copyOf(open).stream()
        .filter(ConnectionHandler::hasStalled)
        .forEach(ConnectionHandler::reset);
    makeRoom();
  }

  private int surplus() {
    return open.size() - Math.max(1, places - Math.ceilDiv(places, FREE_SHARE));
  }

  private void makeRoom() {
    int surplus = surplus();
    if (surplus > 0) {
      open.stream()
          .filter(connection -> connection.isIdleFor(IDLE_MIN))
          .sorted(Comparator.comparingLong(ConnectionHandler::lastActive))
          .limit(surplus)
          .toList()
          .forEach(ConnectionHandler::reset);
    }
  }
}
