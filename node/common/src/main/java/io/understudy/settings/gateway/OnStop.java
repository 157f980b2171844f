package io.understudy.settings.gateway;

/** What a node does with a service or unit that its owner has stopped. */
public enum OnStop {
  RESTART,
  STAY_STOPPED
}
