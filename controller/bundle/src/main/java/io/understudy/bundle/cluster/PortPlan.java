package io.understudy.bundle.cluster;

import io.understudy.settings.Section;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Every port that hosts listen on: each is used once. UDP and TCP would not clash, but separate
 * numbers keep firewall rules readable.
 */
final class PortPlan {
  private final Map<Integer, String> owners = new LinkedHashMap<>();

  /** The tunnel's port at a host, and the one after it, which key rotation uses. */
  void tunnel(Section section, String key, int port) {
    String owner = section.path(key);
    owners.putIfAbsent(port, "already used by " + owner);
    owners.putIfAbsent(port + 1, "next to " + owner + ", which key rotation uses");
  }

  /** Reports a port that is already in use. */
  void claim(Section section, String key, int port) {
    if (!section.sound(key)) {
      return;
    }
    String owner = owners.putIfAbsent(port, "already used by " + section.path(key));
    if (owner != null) {
      section.reject(key, "port " + port + " is " + owner + " (expected: a unique port)");
    }
  }
}
