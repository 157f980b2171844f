package io.understudy.settings.gateway;

/** What trading programs can do during a halt. */
public enum HaltPolicy {
  SHUT,
  REFUSE_ORDERS
}
