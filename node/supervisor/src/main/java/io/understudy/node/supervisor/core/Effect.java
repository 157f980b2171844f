package io.understudy.node.supervisor.core;

import io.understudy.node.supervisor.api.Answer;
import java.util.Optional;

/** What the decider asks for. The loop carries effects out in their order. */
public sealed interface Effect {
  /**
   * Comes first, so that nothing runs which a successor would not find.
   *
   * @param previous what the files have, if that is known
   */
  record Save(Optional<RunRecord> previous, RunRecord next) implements Effect {}

  /** Tasks are numbered in the order in which they begin. */
  record Begin(long number, Task task) implements Effect {}

  /** The task finishes once its programs have been killed. */
  record Cancel(long number) implements Effect {}

  record Reply(long connection, Answer answer) implements Effect {}

  record Close(long connection) implements Effect {}

  /** From now on, the override follows the owner's files. */
  record KeepOverride() implements Effect {}

  record Log(boolean isWarning, String line) implements Effect {}
}
