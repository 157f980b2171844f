package io.understudy.node.spi;

import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.util.function.BooleanSupplier;

/**
 * The folders in which an engine keeps its state, and their copies. The core decides which state is
 * the newest: an implementation refuses nothing for its epoch, since epochs begin again when
 * coordination loses its data. Each change happens whole or not at all, and survives a loss of
 * power together with its stamp.
 *
 * <p>Threads: {@link #observe} is called by one thread at any moment, everything else by a second
 * one, one call at a time. Every method returns within its timeout.
 */
public interface EngineState {
  /**
   * Takes a snapshot of the live folders, which other nodes can then pull, also while this node
   * does not lead. Its stamp becomes that of the live folders.
   *
   * @param last the engine has ended
   * @throws DriverException also if the folders are too large
   */
  StateStamp snapshot(Epoch epoch, boolean last) throws DriverException;

  /**
   * Fetches the newest snapshot of that node. Once it is whole, it replaces this node's copy.
   *
   * @param mayGoOn asked by the calling thread several times a second; ends the call with an error,
   *     because a takeover must not wait for a node that is dead
   */
  void pull(NodeId from, BooleanSupplier mayGoOn) throws DriverException;

  /**
   * Sets the live folders aside, and puts the copy in their place, with its stamp. Called only
   * while the engine is stopped.
   *
   * @throws DriverException also if the copy is no longer that one
   */
  void putInPlace(StateStamp copy) throws DriverException;

  /**
   * Called about once a second, and at once after each other call; returns within a second, also
   * during another call. May answer from memory, but not with what was seen before the last other
   * call returned.
   */
  StateStatus observe() throws DriverException;
}
