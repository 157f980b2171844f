package io.understudy.bundle.authority;

import com.google.errorprone.annotations.Immutable;

/**
 * One step of a rotation, described for the operator.
 *
 * @param before what must already be true of the hosts; may be empty
 * @param will what the command changes
 * @param next what to do afterwards
 */
@Immutable
public record Step(String before, String will, String next) {
  static final String EVERYWHERE = "Run `understudy cluster apply`, which must reach every host";

  static Step of(String will, String next) {
    return new Step("", will, next);
  }
}
