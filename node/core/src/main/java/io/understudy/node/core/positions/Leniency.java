package io.understudy.node.core.positions;

/** Which differences a comparison lets pass, besides those that an operator has accepted. */
public enum Leniency {
  /** None. The report still says which ones fills explain. */
  NONE,
  /** Those that fills of API orders since the books were written explain. */
  EXPLAINED,
  /**
   * Those that fills of the last minutes explain, also of unknown origin: the engine should have
   * booked older ones.
   */
  IN_FLIGHT
}
