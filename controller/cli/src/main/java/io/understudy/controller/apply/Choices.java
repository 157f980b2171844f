package io.understudy.controller.apply;

import java.util.List;
import java.util.stream.Stream;

/**
 * The owner's answers about files and images that another node has changed.
 *
 * @param taken that node gets the source's
 * @param kept it keeps its own
 */
public record Choices(List<String> taken, List<String> kept) {
  static final Choices NONE = new Choices(List.of(), List.of());

  /** A node keeps whatever both sides have changed. */
  Choices keepingConflicts() {
    return with("*", false);
  }

  Choices with(String name, boolean takes) {
    List<String> more = Stream.concat((takes ? taken : kept).stream(), Stream.of(name)).toList();
    return takes ? new Choices(more, kept) : new Choices(taken, more);
  }

  List<String> lines() {
    return Stream.concat(taken.stream().map("take\t"::concat), kept.stream().map("keep\t"::concat))
        .toList();
  }
}
