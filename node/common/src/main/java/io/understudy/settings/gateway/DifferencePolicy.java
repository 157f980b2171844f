package io.understudy.settings.gateway;

/** What to do about a difference in positions that may not pass. */
public enum DifferencePolicy {
  SHUT,
  REFUSE_ORDERS,
  ALERT
}
