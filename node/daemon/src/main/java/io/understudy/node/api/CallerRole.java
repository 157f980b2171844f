package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rights of a client certificate; its organisational unit (OU) names the role. */
public enum CallerRole {
  /** May use everything in the command line. */
  OPERATOR,
  /** May only read. */
  VIEWER,
  /** Another node: may use the Peer service, and read. */
  NODE;

  /** The spelling in a certificate. */
  String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Optional<CallerRole> named(String organisationalUnit) {
    return Arrays.stream(values())
        .filter(role -> role.wireName().equals(organisationalUnit))
        .findFirst();
  }

  /** For sentences: {@code operator or viewer}. */
  static String anyOf(Iterable<CallerRole> roles) {
    return ImmutableList.copyOf(roles).stream()
        .map(CallerRole::wireName)
        .collect(Collectors.joining(" or "));
  }
}
