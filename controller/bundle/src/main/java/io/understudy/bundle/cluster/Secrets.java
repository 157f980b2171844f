package io.understudy.bundle.cluster;

import io.understudy.settings.Section;
import io.understudy.settings.gateway.GatewayKeys;

/** Keys that would put a secret into a file that is shared and archived. */
final class Secrets {
  private Secrets() {}

  /** Reports each of these keys that is present, without its value. */
  static void refuse(Section section, String... keys) {
    for (String key : keys) {
      if (section.has(key)) {
        section.tolerate(key);
        section.reject(key, GatewayKeys.NO_SECRETS);
      }
    }
  }
}
