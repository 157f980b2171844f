package io.understudy.node.core.engine;

import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.NodeId;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node has of the engine's state.
 *
 * @param live the stamp of the engine's own folders: the last snapshot taken of them, or the copy
 *     put in their place, whichever happened later; empty if neither ever did, and while a switch
 *     is half done
 * @param liveEmpty none of these folders holds a file
 * @param copy the last whole copy from another node, while it can be put in place
 */
@Immutable
public record StateStatus(
    Optional<StateStamp> live, boolean liveEmpty, Optional<StateStamp> copy, Copier copier) {
  public static final StateStatus NOTHING =
      new StateStatus(Optional.empty(), true, Optional.empty());

  public StateStatus(Optional<StateStamp> live, boolean liveEmpty, Optional<StateStamp> copy) {
    this(live, liveEmpty, copy, Copier.IDLE);
  }

  /**
   * What the copier does, and has noticed.
   *
   * @param offers other nodes can follow the live folders
   * @param linked the nodes that do so, or the one that this node follows
   * @param emptied a live folder that had files, and has none
   * @param rebooted the host went down under the engine, so writes may be missing
   * @param slowFile names a file that makes orders wait, and how to exclude it
   * @param suspended the last pull has failed only because the holder's engine runs
   * @param longestPauseMillis like the next, for the last one to two minutes
   */
  @Immutable
  public record Copier(
      boolean offers,
      ImmutableSet<NodeId> linked,
      Optional<String> emptied,
      boolean rebooted,
      int longestPauseMillis,
      int pausedPerMille,
      Optional<String> slowFile,
      boolean suspended) {
    public static final Copier IDLE = new Copier(false, ImmutableSet.of(), Optional.empty(), false);

    /** One that has had no trouble, and has made no pause. */
    public Copier(
        boolean offers, ImmutableSet<NodeId> linked, Optional<String> emptied, boolean rebooted) {
      this(offers, linked, emptied, rebooted, 0, 0, Optional.empty(), false);
    }
  }

  /** The stamp of the live folders, unless they have lost what it stands for. */
  public Optional<StateStamp> intact() {
    return live.filter(_ -> copier.emptied().isEmpty());
  }

  public boolean has(StateStamp stamp) {
    return stamps().anyMatch(stamp::equals);
  }

  public Stream<StateStamp> stamps() {
    return Stream.concat(intact().stream(), copy.stream());
  }
}
