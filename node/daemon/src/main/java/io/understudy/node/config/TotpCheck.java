package io.understudy.node.config;

import io.understudy.node.spi.DriverException;
import java.util.Optional;

/** Checks whether one-time codes can be made from a secret. Any thread. */
@FunctionalInterface
public interface TotpCheck {
  /**
   * Checks the text of a secret file.
   *
   * @return a possible mistake in a usable secret; one sentence
   * @throws DriverException with what is wrong; it never repeats a part of the text
   */
  Optional<String> remark(String text) throws DriverException;
}
