package io.understudy.node.supervisor.rules;

import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Copies;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Part.Remedy;
import io.understudy.node.supervisor.model.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** How the containers of a project are doing, compared with what the node has started. */
public final class ContainerParts {
  private static final String BY_HAND = "was made by hand";

  private ContainerParts() {}

  /** For a project that is not meant to run. */
  public static List<Part> living(List<Container> containers) {
    return containers.stream().filter(Container::isAlive).map(ContainerParts::ofLiving).toList();
  }

  /**
   * Names each service that must be restarted or replaced.
   *
   * @param earlier {@link Container#start} of each container, before the node's start
   */
  public static List<Part> of(List<Container> containers, Plan plan, List<String> earlier) {
    List<Container> ended =
        containers.stream()
            .filter(each -> !each.isAlive() && !each.oneOff() && hasStarted(each, earlier))
            .toList();
    List<Part> parts = new ArrayList<>();
    for (Container container : withoutWaitingReplacements(containers)) {
      String service = container.service();
      boolean planned = plan.services().contains(service);
      if (container.isMadeByHand() && planned) {
        parts.add(
            Part.down(Remedy.REPLACE_CONTAINER, service, BY_HAND + ", so the node replaces it"));
      } else if (container.isMadeByHand() && container.status().equals("running")) {
        parts.add(Part.down(Remedy.ADOPT_CONTAINER, service, BY_HAND));
      }
      if (container.isAlive()) {
        parts.add(ofLiving(container));
      } else if (planned && container.hasOverride() && !container.oneOff()) {
        boolean isReplaced =
            containers.stream().anyMatch(each -> each.isOf(service) && each.isNew());
        parts.add(
            ended.contains(container) && !isReplaced
                ? ofEnded(container, plan)
                : unstarted(service, plan, ended));
      }
    }
    for (String service : plan.services()) {
      if (containers.stream().noneMatch(each -> each.isOf(service))) {
        parts.add(unstarted(service, plan, ended));
      }
    }
    return parts;
  }

  /**
   * While the former container runs, nothing is missing. Docker may still be stopping that one, and
   * only its replacement then shows that the owner has not.
   */
  private static List<Container> withoutWaitingReplacements(List<Container> containers) {
    List<String> leftovers = leftovers(containers);
    return Copies.without(
        containers,
        each ->
            leftovers.contains(each.name())
                && containers.stream()
                    .anyMatch(other -> other.isOf(each.service()) && other.isAlive()));
  }

  /** Whether it has started in this run. */
  public static boolean hasStarted(Container container, List<String> earlier) {
    return !container.isNew() && !earlier.contains(container.start());
  }

  private static Part ofLiving(Container container) {
    return switch (container.status()) {
      case "running" -> Part.HEALTHY;
      case "paused" -> new Part(Part.State.UP, container.name(), "is paused");
      default -> new Part(Part.State.STARTING, container.name(), "is " + container.status());
    };
  }

  private static Part unstarted(String service, Plan plan, List<Container> ended) {
    List<String> awaited = plan.withDependencies(service, _ -> false);
    String cause =
        ended.stream()
            .filter(each -> each.exitCode() != 0 && awaited.contains(each.service()))
            .filter(each -> !each.isOf(service))
            .map(each -> ", because " + each.service() + " " + endOf(each))
            .findFirst()
            .orElse("");
    return Part.down(Remedy.START_CONTAINER, service, "has not started" + cause);
  }

  private static String endOf(Container container) {
    return "has ended with status " + container.exitCode();
  }

  private static Part ofEnded(Container container, Plan plan) {
    String service = container.service();
    boolean failed = container.exitCode() != 0;
    if (failed && plan.once().contains(service)) {
      return new Part(Part.State.FAILED, service, endOf(container));
    }
    return failed || plan.lasting().contains(service)
        ? Part.down(Remedy.RESTART_CONTAINER, service, endOf(container))
        : Part.FINISHED;
  }

  /** Whether that service is a job that has done its work in this run. */
  public static boolean isDone(
      String service, List<Container> containers, Plan plan, List<String> earlier) {
    return !plan.lasting().contains(service)
        && containers.stream()
            .filter(each -> each.isOf(service) && hasStarted(each, earlier))
            .anyMatch(each -> !each.isAlive() && each.exitCode() == 0);
  }

  /** An interrupted start leaves replacements, whose names would make the next one fail. */
  public static List<String> leftovers(List<Container> containers) {
    Set<String> names = containers.stream().map(Container::name).collect(toSet());
    return containers.stream()
        .filter(Container::isNew)
        .map(Container::name)
        .filter(name -> name.matches("[0-9a-f]{12}_.*"))
        .filter(name -> names.contains(name.replaceFirst("[0-9a-f]{12}_", "")))
        .toList();
  }

  /** Whether a replacement would end a job or an {@code exec} of the owner's, or its database. */
  public static boolean servesOwnersJob(List<Container> containers) {
    return containers.stream()
        .filter(each -> each.isAlive() && !each.hasOverride())
        .anyMatch(each -> each.oneOff() || each.runsCommand());
  }
}
