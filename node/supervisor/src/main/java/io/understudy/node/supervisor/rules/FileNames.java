package io.understudy.node.supervisor.rules;

import java.util.regex.Pattern;

/**
 * The few names that never belong to a version. A name has one character for each byte, and a plain
 * dot of a pattern would take one of those for the end of a line.
 */
public final class FileNames {
  /** The file autorestart is the token of one node's session. */
  private static final Pattern NEVER =
      Pattern.compile(
          "/(\\.git|__pycache__|autorestart)(/|\\z)"
              + "|(\\.(pyc|ibgzenc|log|log\\.gz)|\\.log[.-]\\d[^/]*|/nohup\\.out)\\z");

  private static final Pattern IN_LOGS =
      Pattern.compile(
          "(?is)/logs?/(.*/)?(?!CMake|Makefile)([^./]*|[^/]*\\.(txt|out|err|gz|jsonl|csv|\\d+))\\z");

  private static final Pattern UNLISTABLE = Pattern.compile("[\\p{Cntrl}\\\\]");

  private FileNames() {}

  /**
   * No node ever gets it from another one.
   *
   * @param named it is a folder, or Compose or git names it, so the folders above it say nothing
   */
  public static boolean staysOnItsNode(String path, boolean named) {
    return NEVER.matcher(path).find() || (!named && IN_LOGS.matcher(path).find());
  }

  /** The lists that the steps, tar and rsync read cannot hold such a name. */
  public static boolean isUnlistable(String path) {
    return UNLISTABLE.matcher(path).find();
  }

  /** Whether IB Gateway rewrites that file of its settings. */
  public static boolean isGatewaySetting(String path) {
    return path.endsWith("/jts.ini") || path.endsWith(".xml");
  }
}
