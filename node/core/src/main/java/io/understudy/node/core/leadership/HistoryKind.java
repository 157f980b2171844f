package io.understudy.node.core.leadership;

/**
 * The kinds of history lines that other parts look for. All other kinds are only shown, and a line
 * of another version may have any.
 */
public enum HistoryKind {
  CLAIMED("Claimed"),
  LOGIN("Login"),
  SERVING("Serving"),
  CEDED("Ceded"),
  COMMAND("Command"),
  DEPLOYMENT("Deployment"),
  DRILL("Drill");

  private final String text;

  HistoryKind(String text) {
    this.text = text;
  }

  /** As it is stored and shown; it never changes. */
  public String text() {
    return text;
  }
}
