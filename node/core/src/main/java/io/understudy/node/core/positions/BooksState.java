package io.understudy.node.core.positions;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;
import java.time.Instant;
import java.util.Optional;

/** What a node found when it last tried its source of expected positions. */
@Immutable
public sealed interface BooksState {
  /** The source has not answered yet, or there is none. */
  @Immutable
  record Unread() implements BooksState {}

  /**
   * The source failed.
   *
   * @param sentence with the cause and the remedy
   * @param missing its file does not exist
   */
  @Immutable
  record Unusable(String sentence, boolean missing) implements BooksState {
    public Unusable {
      sentence = Sentence.cut(sentence);
    }
  }

  /**
   * The source answered.
   *
   * @param digest changes with the rows and the number of open orders, but not with the order of
   *     the rows
   * @param writtenAt empty if the source cannot know
   */
  @Immutable
  record Read(long digest, Optional<Instant> writtenAt) implements BooksState {}
}
