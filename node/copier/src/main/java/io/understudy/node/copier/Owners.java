package io.understudy.node.copier;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;

/**
 * How users and groups are known on the other node. A lookup is the C function's name without
 * "get". The structures of users and groups have their name and id at the same places.
 */
enum Owners {
  /** The ids of containers mean the same on each host, whatever their names there. */
  IDS,
  NAMES;

  /** Empty if the id counts. */
  synchronized String name(String lookup, int id) {
    MemorySegment found = this == IDS ? MemorySegment.NULL : Linux.pointer("get" + lookup, id);
    return found.address() == 0 ? "" : Linux.text(Linux.at(found.get(JAVA_LONG, 0)));
  }

  synchronized int id(String lookup, String name, int otherwise) {
    MemorySegment found =
        this == IDS || name.isEmpty() ? MemorySegment.NULL : Linux.pointer("get" + lookup, name);
    return found.address() == 0 ? otherwise : found.get(JAVA_INT, 16);
  }
}
