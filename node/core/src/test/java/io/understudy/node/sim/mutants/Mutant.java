package io.understudy.node.sim.mutants;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;

/**
 * One way of being wrong.
 *
 * @param name what is wrong, as a sentence
 * @param promise the one that a judge must see broken
 * @param seed in which it does; tried first
 * @param edits all of which are made; more than one where two guards cover the same promise
 */
record Mutant(String name, Promise promise, long seed, ImmutableList<Edit> edits) {
  Mutant(String name, Promise promise, long seed, String file, String from, String to) {
    this(name, promise, seed, ImmutableList.of(new Edit(file, from, to)));
  }

  /**
   * A replacement of text.
   *
   * @param file under {@code src/main/java/io/understudy/node} or, for what the model plays, {@code
   *     src/test/java/io/understudy/node}
   * @param from must occur in the file exactly once
   */
  record Edit(String file, String from, String to) {}

  @Override
  public String toString() {
    return name;
  }
}
