package io.understudy.node.command;

/** The exit statuses of {@code understudyd} when no node has run. */
public final class ExitStatus {
  /** The command line or a file is wrong. */
  public static final int USAGE = 1;

  /** The node could not start. */
  public static final int NO_START = 2;

  private ExitStatus() {}
}
