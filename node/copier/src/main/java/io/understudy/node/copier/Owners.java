package io.understudy.node.copier;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * How users and groups are known on the other node. A lookup is the C function's name without
 * "get". The structures of users and groups have their name and id at the same places.
 */
enum Owners {
  /** The ids of containers mean the same on each host, whatever their names there. */
  IDS,
  NAMES;

  /** With DynamicUser=, a user exists only while its unit runs, and systemd corrects the owners. */
  private static final int DYNAMIC_MIN = 61_184;

  private static final int DYNAMIC_MAX = 65_519;

  /** Empty if the id counts. */
  synchronized String name(String lookup, int id) {
    MemorySegment found = this == IDS ? MemorySegment.NULL : Linux.pointer("get" + lookup, id);
    return found.address() == 0 ? "" : Linux.text(Linux.at(found.get(JAVA_LONG, 0)));
  }

  /** The id on this node. Without a name, the other node's id counts. */
  synchronized int id(String lookup, String name, int there) throws IOException {
    if (this == IDS || name.isEmpty() || (there >= DYNAMIC_MIN && there <= DYNAMIC_MAX)) {
      return there;
    }
    MemorySegment found = Linux.pointer("get" + lookup, name);
    if (found.address() == 0) {
      throw new IOException(
          "this node lacks the %s %s, which owns files of the state; create it here"
              .formatted(lookup.equals("pwnam") ? "user" : "group", name));
    }
    return found.get(JAVA_INT, 16);
  }
}
