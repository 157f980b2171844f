package io.understudy.simulator.broker;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The faults in force. Guarded by the broker's lock. */
final class Faults {
  private static final int FAULTS_MAX = 100;

  private final Clock clock;
  private final List<Fault> faults = new ArrayList<>();

  Faults(Clock clock) {
    this.clock = clock;
  }

  void add(Fault fault) {
    dropSpent();
    if (faults.size() >= FAULTS_MAX) {
      throw new BadInputException("more than " + FAULTS_MAX + " faults; remove some first");
    }
    faults.add(fault);
  }

  void clear() {
    faults.clear();
  }

  void remove(Fault.Kind kind) {
    faults.removeIf(fault -> fault.kind() == kind);
  }

  boolean active(Fault.Kind kind) {
    return find(fault -> fault.kind() == kind).isPresent();
  }

  /** Whether IBKR takes no logins, because of a reset or an outage. */
  boolean away() {
    return active(Fault.Kind.MAINTENANCE) || active(Fault.Kind.OUTAGE);
  }

  /** Whether a probe without credentials finds IBKR away. */
  boolean seenAway() {
    return active(Fault.Kind.MAINTENANCE)
        || find(fault -> fault.kind() == Fault.Kind.OUTAGE && !fault.unseen()).isPresent();
  }

  /** Whether the user's session stays with the gateway that has it, alive or not. */
  boolean keepsHolder(User user) {
    return activeFor(Fault.Kind.UNYIELDING_SESSION, user.name())
        && user.holder().filter(Holder.Gateway.class::isInstance).isPresent();
  }

  /** The kinds in force, for a stand-in that plays a part of them. */
  List<String> labels() {
    dropSpent();
    return faults.stream().map(fault -> fault.kind().label()).toList();
  }

  /** How old a list may be. */
  Duration lag() {
    return find(Fault.Kind.LAGGING_LISTS).map(Fault::delay).orElse(Duration.ZERO);
  }

  boolean activeFor(Fault.Kind kind, String user) {
    return find(fault -> fault.kind() == kind && fault.concernsUser(user)).isPresent();
  }

  boolean activeForAccount(Fault.Kind kind, String account) {
    return find(fault -> fault.kind() == kind && fault.concernsAccount(account)).isPresent();
  }

  Optional<Fault> find(Fault.Kind kind) {
    return find(fault -> fault.kind() == kind);
  }

  /** The variants of the login page in force behind a gateway. */
  List<PageVariant> pageVariants(String source) {
    dropSpent();
    return faults.stream()
        .filter(fault -> fault.kind() == Fault.Kind.PAGE && fault.concerns(source))
        .map(fault -> PageVariant.parse(fault.variant()))
        .toList();
  }

  /** The fault that plays a variant of the login page behind a gateway; used once by this. */
  Optional<Fault> takeVariant(PageVariant variant, String source) {
    Optional<Fault> found =
        find(fault ->
            fault.kind() == Fault.Kind.PAGE
                && fault.variant().equals(variant.label())
                && fault.concerns(source));
    found.ifPresent(Fault::use);
    return found;
  }

  /**
   * The first fault of the connection, of the edge or of the status that concerns a call; used once
   * by this.
   */
  Optional<Fault> takeFor(String fullPath, String relativePath, String source) {
    Optional<Fault> found =
        find(fault ->
            isTransport(fault.kind())
                && fault.concerns(source)
                && fault.concernsPath(fullPath, relativePath));
    found.ifPresent(Fault::use);
    return found;
  }

  ArrayNode toJson() {
    dropSpent();
    ArrayNode list = Json.array();
    faults.forEach(fault -> list.add(fault.toJson()));
    return list;
  }

  private static boolean isTransport(Fault.Kind kind) {
    return switch (kind) {
      case HANG, STATUS, DROP, ANSWER_WITHHELD, ANSWER_DROPPED, ANSWER_DELAYED, ACCESS_DENIED ->
          true;
      default -> false;
    };
  }

  private Optional<Fault> find(Predicate<Fault> wanted) {
    dropSpent();
    return faults.stream().filter(wanted).findFirst();
  }

  private void dropSpent() {
    Instant now = clock.instant();
    faults.removeIf(fault -> fault.spent(now));
  }
}
