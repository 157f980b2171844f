package io.understudy.node.spi;

import io.understudy.node.core.login.HeldSecrets;

/**
 * What a login types: user name, password, and the secret of its codes. They are checked whenever a
 * login may follow, so that a problem is reported before a permit is requested. Any thread.
 */
@FunctionalInterface
public interface LoginSecrets {
  /**
   * Reads all of them.
   *
   * @throws DriverException permanent, with one sentence that names file and remedy, never the
   *     contents
   */
  void check() throws DriverException;

  /** What is known of them now, without their values. */
  default HeldSecrets held() {
    return HeldSecrets.NONE;
  }
}
