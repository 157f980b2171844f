package io.understudy.node.core.positions;

import com.google.common.collect.Comparators;
import com.google.errorprone.annotations.Immutable;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One content of the engine's books, with its times.
 *
 * @param writtenAt when the engine last wrote it, which decides between two versions
 * @param asOf when it first wrote it, or when it last agreed with IBKR. Later fills are not in it,
 *     however often an engine that is cut off writes it again
 */
@Immutable
public record BooksVersion(long digest, Instant writtenAt, Instant asOf) {
  /** A copy takes up to this long to arrive, so a smaller gap says nothing about the clocks. */
  private static final Duration TRAVEL_MAX = Duration.ofSeconds(5);

  /**
   * What a source has just answered. One that does not know its time, like a query, is current.
   *
   * @param before its previous answer
   */
  public static BooksVersion read(
      long digest, Optional<Instant> writtenAt, Optional<BooksVersion> before, Instant now) {
    Instant written = Comparators.min(writtenAt.orElse(now), now);
    Instant first =
        before.filter(last -> last.digest == digest).map(BooksVersion::asOf).orElse(written);
    return new BooksVersion(digest, written, first);
  }

  /**
   * Another node's version, by this node's clock.
   *
   * @param sentAt by the other clock
   * @param witnessed whether this node saw it arrive just now, which shows how the clocks differ.
   *     Otherwise it can only tell that the other clock is ahead
   */
  public BooksVersion received(Instant sentAt, boolean witnessed, Instant now) {
    Duration gap = Duration.between(sentAt, now);
    return gap.isNegative() || (witnessed && gap.compareTo(TRAVEL_MAX) > 0)
        ? new BooksVersion(digest, writtenAt.plus(gap), asOf.plus(gap))
        : this;
  }

  /** The same content is not newer. */
  public boolean supersedes(BooksVersion other) {
    return digest != other.digest && writtenAt.isAfter(other.writtenAt);
  }

  public BooksVersion asOf(Instant time) {
    return new BooksVersion(digest, writtenAt, time);
  }
}
