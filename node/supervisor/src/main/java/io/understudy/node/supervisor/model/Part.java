package io.understudy.node.supervisor.model;

import java.util.List;

/**
 * How one unit or container is doing.
 *
 * @param name for {@code DOWN}, that by which it is restarted
 * @param detail continues a sentence that begins with the name; empty if all is well
 */
public record Part(State state, String name, String detail) {
  public static final Part WELL = new Part(State.UP, "", "");
  public static final Part FINISHED = new Part(State.DONE, "", "");

  public static final String NOT_STARTED = "has not started";
  public static final String BY_HAND = "was made by hand";

  /** The detail of a service that the node has started before. */
  public static final String CUT_OFF = BY_HAND + ", so the node replaces it";

  public enum State {
    UP,
    RISING,
    FALLING,
    /** It has ended as it should. */
    DONE,
    /** It should run, and the node restarts it. */
    DOWN,
    /** It has failed, and the node restarts nothing. */
    SHAKY,
    /** systemd has just restarted it. */
    AGAIN
  }

  public static boolean anyAlive(List<Part> parts) {
    return parts.stream().anyMatch(Part::alive);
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

  public boolean alive() {
    return state == State.UP || state == State.RISING || state == State.FALLING;
  }

  public boolean byHand() {
    return detail.startsWith(BY_HAND);
  }

  public String sentence() {
    return name + " " + detail;
  }
}
