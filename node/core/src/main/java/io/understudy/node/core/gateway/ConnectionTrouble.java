package io.understudy.node.core.gateway;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;
import java.util.Optional;

/**
 * A gateway keeps its clients, and a new one cannot begin. The node's own connections confirm that.
 *
 * @param sentence what the last of those lacked
 * @param mayBeFull the gateway closed it at once, which may be its limit of clients
 * @param turnsAway trading programs have lately tried in vain
 * @param othersTrade one that is still connected has sent an order since the trouble began
 * @param lastAdmitted when a trading program last began; a younger one has no connection
 * @param turnsAwaySince the first of those tries
 */
@Immutable
public record ConnectionTrouble(
    String sentence,
    boolean mayBeFull,
    boolean turnsAway,
    boolean othersTrade,
    Optional<Instant> lastAdmitted,
    Optional<Instant> turnsAwaySince) {
  public ConnectionTrouble {
    sentence = Sentence.cut(sentence);
  }
}
