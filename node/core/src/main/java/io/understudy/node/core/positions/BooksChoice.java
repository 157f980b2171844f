package io.understudy.node.core.positions;

import java.util.Optional;

/** Which of the books that a node knows count. */
public enum BooksChoice {
  OWN,
  COPY,
  NONE;

  /**
   * The newer ones.
   *
   * @param own the last answer of the node's source, even if it has failed since
   * @param copy what the cluster carries
   * @param replaced whether the own source has changed, or was carried, while this node leads. It
   *     then counts, whatever time it has
   */
  public static BooksChoice of(
      Optional<BooksVersion> own, Optional<BooksVersion> copy, boolean replaced) {
    if (copy.isPresent() && !replaced && own.map(copy.get()::supersedes).orElse(true)) {
      return COPY;
    }
    return own.isPresent() ? OWN : NONE;
  }
}
