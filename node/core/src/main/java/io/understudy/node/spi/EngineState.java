package io.understudy.node.spi;

import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The folders in which an engine keeps its state, and their copies. The core decides which state is
 * the newest: an implementation refuses nothing for its epoch, since epochs begin again when
 * coordination loses its data. Each change happens whole or not at all, and survives a loss of
 * power together with its stamp.
 *
 * <p>Threads: {@link #observe} is called by one thread at any moment, {@link #holdFor} by another,
 * and everything else by a third, one call at a time. Every method returns within its timeout.
 */
public interface EngineState extends OrderHold, AutoCloseable {
  /**
   * Gives the live folders a new stamp. From then on other nodes can follow them, also while this
   * node does not lead.
   *
   * @param last the engine has ended
   * @throws DriverException also if the folders are too large
   */
  StateStamp snapshot(Epoch epoch, boolean last) throws DriverException;

  /**
   * Follows that node until the connection ends, or a snapshot or switch. Returns when this node's
   * copy is whole.
   *
   * @param mayGoOn asked by the calling thread several times a second; ends the call with an error,
   *     because a takeover must not wait for a node that is dead
   */
  void pull(NodeId from, BooleanSupplier mayGoOn) throws DriverException;

  /** Like {@link #pull}, but takes that node's copy, once and with its stamp. */
  void fetch(NodeId from, BooleanSupplier mayGoOn) throws DriverException;

  /**
   * Sets the live folders aside, and puts the copy in their place, with its stamp. Called only
   * while the engine is stopped.
   *
   * @throws DriverException also if the copy is older than that one, or of another epoch
   */
  void putInPlace(StateStamp copy) throws DriverException;

  /** Folders that have lost their files are meant to be empty. */
  void acceptEmpty() throws DriverException;

  /**
   * From now on orders wait for these nodes; with none, those that wait pass. Never blocks.
   *
   * @param told gets nothing once they have the present state, and a sentence, once, when they are
   *     late with that or with an order. Nothing follows a sentence
   */
  void holdFor(ImmutableSet<NodeId> nodes, Consumer<Optional<String>> told);

  @Override
  void close();

  /**
   * Called about once a second, and at once after each other call; returns within a second, also
   * during another call. May answer from memory, but not with what was seen before the last other
   * call returned.
   */
  StateStatus observe() throws DriverException;
}
