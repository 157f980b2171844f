package io.understudy.node.supervisor.rules;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What the owner's Compose commands mean. A listing has all containers of the project. */
public final class OwnerRules {
  /** Only {@code down} is worth a long wait. */
  private static final Duration DOWN_MAX = Duration.ofMinutes(10);

  /** Neither {@code down && up} nor a tool that replaces a container is a decision to stop. */
  public static final Duration GONE_MIN = Duration.ofSeconds(3);

  /** A command may wait at a prompt, or stay attached. */
  private static final Duration COMMAND_MAX = Duration.ofMinutes(1);

  /** An older {@code up} ends no {@code down}. */
  private static final Duration UP_MAX = Duration.ofMinutes(5);

  private static final Duration BOOT_MAX = Duration.ofMinutes(10);

  private OwnerRules() {}

  /**
   * Whether a command is changing the project. {@code down} removes one container after the other,
   * and leaves a network to which one was restarted. {@code up} counts once its build is over.
   */
  public static boolean isBusy(List<OwnerCommand> commands, List<Container> listing, Instant now) {
    return commands.stream()
        .anyMatch(command ->
            switch (command.verb()) {
              case "down" -> command.age().compareTo(DOWN_MAX) < 0;
              case "stop", "rm", "restart", "start" -> command.age().compareTo(COMMAND_MAX) < 0;
              case "up" -> isBringingUp(command, listing, now);
              default -> false;
            });
  }

  /** An {@code up} that stays attached for days must not excuse what the node itself restarts. */
  private static boolean isBringingUp(OwnerCommand up, List<Container> listing, Instant now) {
    if (up.age().compareTo(COMMAND_MAX) < 0) {
      return hasChangedWithin(up.age(), listing, now);
    }
    return hasChangedWithin(
        COMMAND_MAX,
        listing.stream().filter(each -> up.detaches() || each.isMadeByHand()).toList(),
        now);
  }

  /** Whether a service's container was made or started so recently. */
  public static boolean hasChangedWithin(Duration time, List<Container> listing, Instant now) {
    return listing.stream()
        .anyMatch(each -> !each.oneOff() && each.times().madeOrStarted().isAfter(now.minus(time)));
  }

  /** Not those of former services or other profiles, which {@code down} leaves. */
  public static boolean hasContainers(List<Container> listing, Plan plan) {
    return listing.stream()
        .anyMatch(each -> !each.oneOff() && plan.services().contains(each.service()));
  }

  /** Whether the containers are as {@code down} leaves them. Only the networks can then tell. */
  public static boolean mayBeGone(List<Container> listing, Plan plan) {
    return !hasContainers(listing, plan) && !hasRunning(listing);
  }

  public static boolean hasRunning(List<Container> listing) {
    return listing.stream().anyMatch(each -> !each.oneOff() && each.isAlive());
  }

  /**
   * A unit of the owner's may run Compose at a shutdown or a boot, which is no decision.
   *
   * @param system what {@code systemctl is-system-running} prints
   */
  public static boolean isDeliberate(String system, Duration uptime) {
    return switch (system) {
      case "stopping" -> false;
      case "initializing", "starting" -> uptime.compareTo(BOOT_MAX) > 0;
      default -> true;
    };
  }

  public static boolean mayBeUp(List<Container> listing, Instant now) {
    return hasChangedWithin(UP_MAX, listing, now);
  }

  /**
   * When the owner began to bring the whole project up. {@code up SERVICE} and {@code run} make
   * only a part of it, and must not end a {@code down}.
   *
   * @param services all that {@code up} starts
   * @param controlled whether a service follows the leader; the others may have run all along
   */
  public static Optional<Instant> upAt(
      List<Container> listing, List<String> services, Predicate<String> controlled) {
    Map<String, Instant> times = new HashMap<>();
    for (Container each : listing) {
      if (!each.oneOff() && services.contains(each.service())) {
        times.merge(each.service(), each.times().madeOrStarted(), (a, b) -> a.isAfter(b) ? a : b);
      }
    }
    return times.entrySet().stream()
        .filter(each -> times.size() == services.size() && controlled.test(each.getKey()))
        .map(Map.Entry::getValue)
        .min(Comparator.naturalOrder());
  }
}
