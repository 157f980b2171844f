package io.understudy.node.sim;

/** As {@link Hunt}, with an engine for every gateway. */
public final class EngineHunt {
  private EngineHunt() {}

  public static String hunt(long likely, long seedsMax) {
    return Hunt.hunt(likely, seedsMax, Plan::withEngines);
  }
}
