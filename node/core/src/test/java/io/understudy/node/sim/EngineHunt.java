package io.understudy.node.sim;

/** As {@link Hunt}, in the seeds to which {@code ops/simulate} gives engines. */
public final class EngineHunt {
  private EngineHunt() {}

  public static String hunt(long likely, long seedsMax) {
    return Hunt.hunt(
        likely / Plan.ENGINES_EVERY,
        seedsMax,
        plan -> Plan.of(plan.seed() * Plan.ENGINES_EVERY).withEngines());
  }
}
