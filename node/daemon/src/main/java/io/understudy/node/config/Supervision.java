package io.understudy.node.config;

/** What starts the daemon again after it was killed; a drill that kills it relies on that. */
public enum Supervision {
  /** Systemd, where it has started this process. */
  SYSTEMD,
  /** Another supervisor, which the daemon cannot detect. */
  OTHER
}
