package io.understudy.settings.gateway;

import java.time.Duration;

/**
 * What logs the user's own IB Gateway in. The node cannot see its logins, so each tool gets a time,
 * and a start without a session counts as all that the tool can submit in that time. {@code
 * docs/reference/ibkr.md} has the sources.
 */
public enum Tool {
  /**
   * Leaves the window about a wrong password open. A second notification may follow after 180 s.
   */
  IBC(1, 2),
  /**
   * Starts IB Gateway again as often as {@code IBC_RESTART_CAP} says, which the import sets to 2.
   */
  IBCONTROLLER(3, 3),
  /** Before its version 0.14, it may try again after pauses of 60 s, 120 s and 240 s. */
  IBG_CONTROLLER(2, 3),
  /** The window about a wrong password blocks its clicks. No real log confirms that. */
  IBGA(3, 3),
  /** Assumed to need over 10 s for each try. */
  OTHER(3, 3);

  private final int submissions;
  private final int submissionsWithTap;

  Tool(int submissions, int submissionsWithTap) {
    this.submissions = submissions;
    this.submissionsWithTap = submissionsWithTap;
  }

  /** How many failed logins IBKR may count in {@link #login} or {@link #restart}. */
  public int submissions(boolean unattended) {
    return unattended ? submissions : submissionsWithTap;
  }

  /** From the start of IB Gateway until its API answers. */
  public Duration login(boolean unattended) {
    return this == OTHER ? Duration.ofSeconds(unattended ? 40 : 60) : restart(unattended);
  }

  /** How long the API may be silent while the tool restarts IB Gateway. */
  public Duration restart(boolean unattended) {
    return Duration.ofSeconds(this == OTHER ? 90 : unattended ? 120 : 300);
  }
}
