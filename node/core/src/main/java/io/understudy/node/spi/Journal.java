package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.NodeSettings;
import io.understudy.node.core.ports.Observation;

/**
 * Every observation and decision, a line each pass, so that what happened can be replayed through
 * the core. Called by the loop's thread; must not block for long and never throws: a journal that
 * cannot be written is reported once, and the node goes on without it.
 */
public interface Journal extends AutoCloseable {
  /** The first line of a run: the initial state. */
  void begin(NodeSettings settings, Now now);

  /**
   * One pass: what was folded since the last one, in order, each with the time of its fold, and
   * what was decided.
   */
  void pass(Now now, ImmutableList<Observation> observations, Decision decision);

  /** The last pass of a run that a bug ended: what was folded; nothing was decided. */
  void failed(Now now, ImmutableList<Observation> observations, RuntimeException bug);

  @Override
  void close();
}
