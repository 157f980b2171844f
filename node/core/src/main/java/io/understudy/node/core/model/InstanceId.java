package io.understudy.node.core.model;

import com.google.errorprone.annotations.Immutable;

/** Identifies one run of a daemon, from start to exit. */
@Immutable
public record InstanceId(String value) {
  @Override
  public String toString() {
    return value;
  }
}
