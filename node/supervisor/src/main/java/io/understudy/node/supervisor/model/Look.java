package io.understudy.node.supervisor.model;

import java.util.Locale;

/** The answer to "look", without the codes about the owner. */
public record Look(Activity activity, String detail) {
  public static final Look STARTING = new Look(Activity.STARTING, "");
  public static final Look STOPPING = new Look(Activity.STOPPING, "");
  public static final Look STOPPED = new Look(Activity.STOPPED, "");
  public static final Look STRAY = running("it was not started by Understudy");

  public enum Activity {
    STOPPED,
    STARTING,
    RUNNING,
    STOPPING,
    FAILED,
    UNKNOWN
  }

  public static Look starting(String detail) {
    return new Look(Activity.STARTING, detail);
  }

  public static Look running(String detail) {
    return new Look(Activity.RUNNING, detail);
  }

  public static Look failed(String detail) {
    return new Look(Activity.FAILED, detail);
  }

  public static Look unknown(String detail) {
    return new Look(Activity.UNKNOWN, detail);
  }

  public String line() {
    return Words.printable(activity.name().toLowerCase(Locale.ROOT) + " " + detail);
  }
}
