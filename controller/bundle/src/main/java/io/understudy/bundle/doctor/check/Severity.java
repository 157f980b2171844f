package io.understudy.bundle.doctor.check;

/** How much a finding matters, the least first. */
public enum Severity {
  /** Healthy. */
  OK,
  /** Information that needs no action. */
  INFO,
  /** The host is healthy, but an operator should know this. */
  NOTICE,
  /** The cluster serves, but may stop later, or after the next fault. */
  WARNING,
  /** The host cannot do its part, or a secret or a port is exposed. */
  ERROR
}
