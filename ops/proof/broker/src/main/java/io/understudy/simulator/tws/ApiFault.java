package io.understudy.simulator.tws;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How the API misbehaves on command. */
public enum ApiFault {
  NONE,
  /** It takes only 20 requests a second. */
  SLOW,
  /** It takes no request, and works off its sockets when the fault ends. */
  STALLED,
  /** Connections are accepted, and nothing is ever answered. */
  MUTE,
  /** The clients that are connected are served, and a new one gets no answer. */
  NO_NEW_CONNECTIONS,
  /** The hello is answered, and nothing after it. */
  HELLO_ONLY,
  /** Everything but the question for the time is answered. */
  NO_TIME,
  /** Positions get notice 2151 and nothing else; lists of orders and executions get no answer. */
  NO_LISTS,
  /** Every answer is noise. */
  GARBAGE,
  /** Connections are closed at once, as where too many clients are connected. */
  FULL,
  /** After one connection that does not begin as it must, no other one is ever answered. */
  WEDGED_BY_BAD_HELLO;

  /** Reads {@code hello-only} and the like. */
  public static Optional<ApiFault> parse(String label) {
    return Arrays.stream(values()).filter(fault -> fault.label().equals(label)).findFirst();
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
