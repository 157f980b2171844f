package io.understudy.node.supervisor.check;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks of one agent, in their order. */
public final class Check {
  /** How units, programs and images of IBKR's gateways and their login tools are called. */
  private static final Pattern GATEWAY_NAMES =
      Pattern.compile(
          "(?i)(^|[^a-z0-9])(ibc|ibcstart|ibcalpha|ibcontroller|ib[-_]?gateway"
              + "|ibkr[-_](gateway|docker)|gatewaystart|twsstart|clientportal|ibeam|ibga"
              + "|ibg-controller|ibctl|extrange/ibkr)(-docker)?([^a-z0-9_-]|$)");

  private Check() {}

  /** Whether the text names a gateway that is not the declared one. */
  static boolean namesFormerGateway(Declaration declared, String text) {
    return !declared.isGateway() && GATEWAY_NAMES.matcher(text).find();
  }

  private static boolean isUnadopted(Declaration declared) {
    return declared.unadopted().filter(Files::exists).isPresent();
  }

  public static List<String> installed(Bundle bundle, Declaration declared) {
    return run(bundle, new Findings(declared, isUnadopted(declared), false)).lines();
  }

  public static List<String> preview(Bundle bundle, Declaration declared) {
    Findings found = run(bundle, new Findings(declared, true, true));
    if (hasUncopiedState(declared)) {
      found.add("State", "-", "-");
    }
    return found.lines();
  }

  /** Why it could not start on this node, each with its remedy. */
  public static List<String> obstacles(Bundle bundle, Declaration declared) {
    return run(bundle, new Findings(declared, true, false)).lines().stream()
        .map(line -> line.split("\t", -1))
        .filter(fields -> fields[0].equals("EngineMissing"))
        .map(fields -> fields[1] + " Remedy: " + fields[2])
        .toList();
  }

  /** Only the lines of the preview that name a place. */
  public static List<String> places(Declaration declared) throws HostException {
    Findings found = new Findings(declared, true, true);
    found.places(Place.ofUnits(found.runner, declared));
    if (declared.compose().isPresent()) {
      Compose compose =
          Compose.find(found.runner, declared, EngineEnvironment.NONE.variables(declared));
      new ProjectCheck(found, compose, compose.resolve()).places();
    }
    return found.lines().stream().filter(line -> line.startsWith("Place\t")).toList();
  }

  private static Findings run(Bundle bundle, Findings found) {
    Declaration declared = found.declared;
    List<String> jobs;
    try {
      jobs = new Systemd(found.runner, declared).jobs();
    } catch (HostException _) {
      found.add("ToolFailed", "systemd does not answer.", "systemctl status");
      return found;
    }
    UnitCheck units = new UnitCheck(found, jobs);
    units.run();
    if (declared.compose().isPresent()) {
      ProjectCheck.run(found, bundle, units);
    }
    if (declared.isGateway()) {
      GatewayCheck.adoption(found, isUnadopted(declared));
    } else {
      units.formerGateways();
    }
    if (!found.preview) {
      writers(found);
    }
    return found;
  }

  static void unpaused(Findings found, String who, String remedy) {
    found.add(
        "EngineUnpaused",
        who + " is not paused for a copy, so a standby may lack what it writes to the state.",
        remedy);
  }

  private static void writers(Findings found) {
    Declaration declared = found.declared;
    for (long pid : declared.state().isEmpty() ? List.<Long>of() : Processes.all()) {
      String groups = Processes.read(pid, "cgroup");
      if (!groups.isEmpty()
          && !groups.contains("/" + declared.slice())
          && !groups.contains("/understudy-copier")
          && Stream.of("fd", "map_files")
              .flatMap(links -> HostFiles.list(Processes.folder(pid).resolve(links)).stream())
              .anyMatch(link -> writesState(declared, link))) {
        unpaused(
            found,
            "Process " + pid + " (" + Processes.read(pid, "comm").strip() + ")",
            "make it a part of the engine, or let it write elsewhere");
      }
    }
  }

  /** The mode of such a link says whether its file is open for writing. */
  private static boolean writesState(Declaration declared, Path link) {
    try {
      return HostFiles.linkTarget(link).filter(declared::moves).isPresent()
          && PosixFilePermissions.toString(
                      Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS))
                  .charAt(1)
              == 'w';
    } catch (IOException _) {
      return false;
    }
  }

  /** Whether the state has files that the cluster has never copied. */
  private static boolean hasUncopiedState(Declaration declared) {
    boolean copied =
        declared.placing().stream()
            .flatMap(placing -> Stream.of("live", "copies/newest").map(placing::resolveSibling))
            .anyMatch(Files::exists);
    return !copied && declared.state().stream().anyMatch(Check::hasFiles);
  }

  private static boolean hasFiles(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
        ? !path.endsWith("lost+found") && HostFiles.list(path).stream().anyMatch(Check::hasFiles)
        : Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }
}
