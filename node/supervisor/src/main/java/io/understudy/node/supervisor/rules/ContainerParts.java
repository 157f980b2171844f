package io.understudy.node.supervisor.rules;

import static java.util.stream.Collectors.toSet;

import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Part;
import io.understudy.node.supervisor.model.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** How the containers of a project are doing, compared with what the node has started. */
public final class ContainerParts {
  private ContainerParts() {}

  /** For a project that is not meant to run, or whose plan is not known. */
  public static List<Part> living(List<Container> containers) {
    return containers.stream().filter(Container::lives).map(ContainerParts::ofLiving).toList();
  }

  /**
   * Names each service that must be restarted or replaced.
   *
   * @param earlier {@link Container#start} of each container, before the node's start
   */
  public static List<Part> of(List<Container> containers, Plan plan, Set<String> earlier) {
    List<Part> parts = new ArrayList<>();
    for (Container container : containers) {
      String service = container.service();
      boolean planned = plan.services().contains(service);
      if (container.byHand() && (planned || container.status().equals("running"))) {
        parts.add(new Part(Part.State.DOWN, service, planned ? Part.CUT_OFF : Part.BY_HAND));
      }
      if (container.lives()) {
        parts.add(ofLiving(container));
      } else if (planned && container.hasOverride() && !container.oneOff()) {
        parts.add(ofEnded(container, plan, earlier));
      }
    }
    for (String service : plan.services()) {
      if (containers.stream().noneMatch(each -> !each.oneOff() && each.service().equals(service))) {
        parts.add(new Part(Part.State.DOWN, service, Part.NOT_STARTED));
      }
    }
    return parts;
  }

  private static Part ofLiving(Container container) {
    return switch (container.status()) {
      case "running" -> Part.WELL;
      case "paused" -> new Part(Part.State.UP, container.name(), "is paused");
      default -> new Part(Part.State.RISING, container.name(), "is " + container.status());
    };
  }

  private static Part ofEnded(Container container, Plan plan, Set<String> earlier) {
    String service = container.service();
    if (container.isNew() || earlier.contains(container.start())) {
      return new Part(Part.State.DOWN, service, Part.NOT_STARTED);
    }
    boolean failed = container.exitCode() != 0;
    String detail = "has ended with status " + container.exitCode();
    if (failed && plan.once().contains(service)) {
      return new Part(Part.State.SHAKY, service, detail);
    }
    return failed || plan.lasting().contains(service)
        ? new Part(Part.State.DOWN, service, detail)
        : Part.FINISHED;
  }

  /** An interrupted start leaves replacements, whose names would make the next one fail. */
  public static List<Container> leftovers(List<Container> containers) {
    Set<String> names = containers.stream().map(Container::name).collect(toSet());
    return containers.stream()
        .filter(each -> each.status().equals("created") && each.name().matches("[0-9a-f]{12}_.*"))
        .filter(each -> names.contains(each.name().replaceFirst("[0-9a-f]{12}_", "")))
        .toList();
  }

  /** Whether a replacement would end a job or an {@code exec} of the owner's, or its database. */
  public static boolean servesOwnersJob(List<Container> containers) {
    return containers.stream()
        .filter(each -> each.lives() && !each.hasOverride())
        .anyMatch(each -> each.oneOff() || each.runsCommand());
  }
}
