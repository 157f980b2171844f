package io.understudy.bundle.authority;

/**
 * Whether the cluster file may name other voters than those that were rendered last. Voters may
 * always be added to a single one.
 */
public enum VoterChange {
  REFUSED,
  ALLOWED
}
