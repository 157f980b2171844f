package io.understudy.node.supervisor.model;

import java.util.List;

/**
 * How one unit or container is doing.
 *
 * @param name for {@code DOWN}, that by which it is restarted
 * @param detail continues a sentence that begins with the name; empty if all is well
 */
public record Part(State state, Remedy remedy, String name, String detail) {
  public static final Part HEALTHY = new Part(State.UP, "", "");
  public static final Part FINISHED = new Part(State.DONE, "", "");

  public enum State {
    UP,
    STARTING,
    STOPPING,
    /** It has ended as it should. */
    DONE,
    /** It should run, and the node restarts it. */
    DOWN,
    /** It has failed, and the node restarts nothing. */
    FAILED,
    /** systemd has just restarted it. */
    RESTARTED
  }

  /** What the node does about a part that is {@code DOWN}. */
  public enum Remedy {
    NONE,
    RESTART_UNIT,
    /** Its container has ended in this run. */
    RESTART_CONTAINER,
    /** It has no container that has started in this run. */
    START_CONTAINER,
    /** Its container was made by hand, and cannot reach the relay. */
    REPLACE_CONTAINER,
    /** The same for a service that the node has not started, so that trading goes on meanwhile. */
    ADOPT_CONTAINER
  }

  public Part(State state, String name, String detail) {
    this(state, Remedy.NONE, name, detail);
  }

  public static Part down(Remedy remedy, String name, String detail) {
    return new Part(State.DOWN, remedy, name, detail);
  }

  public static boolean anyAlive(List<Part> parts) {
    return parts.stream().anyMatch(Part::isAlive);
  }

  public static boolean any(List<Part> parts, State state) {
    return parts.stream().anyMatch(part -> part.state == state);
  }

  /** The first sentence about a part in one of these states; empty if there is none. */
  public static String first(List<Part> parts, State... states) {
    return parts.stream()
        .filter(part -> List.of(states).contains(part.state) && !part.detail.isEmpty())
        .map(Part::sentence)
        .findFirst()
        .orElse("");
  }

  public boolean isAlive() {
    return state == State.UP || state == State.STARTING || state == State.STOPPING;
  }

  public boolean isDown() {
    return state == State.DOWN;
  }

  public boolean isMadeByHand() {
    return remedy == Remedy.REPLACE_CONTAINER || remedy == Remedy.ADOPT_CONTAINER;
  }

  public String sentence() {
    return name + " " + detail;
  }
}
