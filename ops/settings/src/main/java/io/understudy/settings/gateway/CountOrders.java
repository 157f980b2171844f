package io.understudy.settings.gateway;

/** When orders are read for metrics. IBKR allows that once in 5 s to all programs together. */
public enum CountOrders {
  /** As long as no trading program is connected. */
  AUTO,
  TRUE,
  FALSE
}
