package io.understudy.settings.gateway;

/** When an engine starts by itself after its node or its daemon was lost. */
public enum CrashPolicy {
  /** Only if its state has every order that has passed. */
  IF_CURRENT,
  ALWAYS,
  NEVER
}
