package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;

/** What units, firewall and doctor know about the copies of the engines' state. */
public final class StateCopies {
  /**
   * Where a node offers them. Below 1024, so that no other user can take the port and offer state
   * of their own, and not 873, which the host's own rsync may use.
   */
  public static final int PORT = 874;

  public static final String COPIER = "/opt/understudy/node/bin/understudy-copier";

  private static final String BEFORE = "/etc/understudy/state-";
  private static final String AFTER = ".conf";

  private StateCopies() {}

  /** Those that have state. */
  public static ImmutableList<TradingEngine> engines(ClusterFile cluster) {
    return cluster.engines().stream()
        .filter(engine -> !engine.state().isEmpty())
        .collect(ImmutableList.toImmutableList());
  }

  /** Whether there is state, and another node to copy it. */
  public static boolean offered(ClusterFile cluster) {
    return cluster.nodes().size() > 1 && !engines(cluster).isEmpty();
  }

  /** The file that tells the copier the folders of a gateway's engine. */
  public static String settings(String gateway) {
    return BEFORE + gateway + AFTER;
  }

  public static boolean isSettings(String path) {
    return path.startsWith(BEFORE) && path.endsWith(AFTER);
  }
}
