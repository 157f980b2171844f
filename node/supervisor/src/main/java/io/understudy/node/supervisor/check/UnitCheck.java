package io.understudy.node.supervisor.check;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Words;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The declared units, and what they pull in. */
final class UnitCheck {
  static final Path UNITS = Path.of("/etc/systemd/system");

  private static final List<String> RELATIONS =
      List.of("Requires", "Requisite", "BindsTo", "Wants", "Upholds");
  private static final Pattern SYSTEMS_OWN = Pattern.compile("(/usr)?/lib/.*");
  private static final Pattern CONTAINER_START =
      Pattern.compile("docker (container )?run .*|docker[ -]compose .*");

  private final Findings found;
  private final Declaration declared;
  private final Systemd systemd;
  private final List<String> jobs;

  /** For each declared unit, the others that were followed from it. */
  private final Map<String, Set<String>> followed = new HashMap<>();

  UnitCheck(Findings found, List<String> jobs) {
    this.found = found;
    this.declared = found.declared;
    this.systemd = new Systemd(found.runner, declared);
    this.jobs = jobs;
  }

  boolean isDeclared(String unit) {
    return declared.units().contains(unit) || jobs.contains(unit);
  }

  boolean isActive(String unit) {
    return systemd.property("ActiveState", unit).equals("active");
  }

  /** The text of all declared units and their jobs. */
  String text() {
    return declared.units().isEmpty() ? "" : systemd.run(systemd.unitsAnd(jobs), "cat").output();
  }

  void run() {
    for (String unit : new TreeSet<>(systemd.unitsAnd(jobs))) {
      if (!systemd.property("LoadState", unit).equals("loaded")) {
        found.missing(
            "systemd cannot load " + unit + ", so the engine cannot start here.",
            "install it as a system unit, then run systemctl daemon-reload");
        continue;
      }
      guard(unit);
      dependencies(unit, unit);
      if (unit.endsWith(".timer")) {
        timer(unit);
      } else {
        folders(unit);
        end(unit);
      }
    }
    if (!declared.units().isEmpty() && declared.compose().isEmpty()) {
      state();
    }
  }

  /** Whether the bundle's condition is there, and no later drop-in has emptied the conditions. */
  private boolean isGuarded(String unit) {
    String condition = "ConditionPathExists=" + new RunFolder(declared.run()).wanted();
    return systemd
            .run(List.of(unit), "cat")
            .output()
            .lines()
            .filter(line -> line.equals(condition) || line.matches("\\s*Condition\\w+\\s*=\\s*"))
            .reduce("", (_, last) -> last)
            .equals(condition)
        && systemd.property("NeedDaemonReload", unit).equals("no");
  }

  private void guard(String unit) {
    List<String> listed = declared.units();
    if (!listed.contains(unit) && !listed.contains(unit.replaceFirst("\\.service$", ".timer"))) {
      if (!isGuarded(unit)) {
        found.add(
            "EngineUnguarded",
            unit + " is the job of a timer, and could start on a standby.",
            "add it to engine.units, and run understudy cluster apply");
      }
    } else if (!found.preview && !isGuarded(unit)) {
      found.add(
          "EngineUnguarded",
          unit + " lacks the bundle's condition, so it could start on a standby.",
          "check systemctl cat "
              + unit
              + ", and remove what empties the conditions; then run install.sh and systemctl daemon-reload");
    }
  }

  /** Follows what starting a unit pulls in. The system's own units are not followed further. */
  private void dependencies(String root, String unit) {
    Set<String> seen = followed.computeIfAbsent(root, _ -> new HashSet<>());
    Outcome shown = systemd.run(List.of(unit), "show", "-p", String.join(",", RELATIONS), "--");
    for (String line : shown.output().lines().filter(each -> each.contains("=")).toList()) {
      String[] halves = line.split("=", 2);
      // systemctl quotes a name that has a backslash.
      for (String other : Words.of(halves[1].replace("\"", "").replace("\\\\", "\\"))) {
        boolean harmless =
            other.matches(".*\\.(slice|device)")
                || (halves[0].equals("Wants") && other.endsWith(".mount"));
        if (!harmless && seen.add(other)) {
          dependency(root, unit, halves[0], other);
        }
      }
    }
  }

  private void dependency(String root, String unit, String relation, String other) {
    String how = unit + " has " + relation + "=" + other;
    String drop = "remove it from " + relation + "= of " + unit;
    boolean systemsOwn = SYSTEMS_OWN.matcher(systemd.property("FragmentPath", other)).matches();
    if (!systemd.property("LoadState", other).equals("loaded")) {
      if (relation.equals("Wants")) {
        found.add(
            "EngineIncomplete", how + ", which is missing on this host.", "install it, or " + drop);
      } else {
        found.missing(
            how + ", which is missing on this host, so " + root + " cannot start here.",
            drop + " if it was the gateway; otherwise install it");
      }
    } else if (jobs.contains(other) && !systemd.startsAtOnce(other, jobs)) {
      if (!root.endsWith(".timer") && !jobs.contains(root)) {
        startsOthers(
            how + ", so each start of " + root + " runs that job, also when it is not due.", drop);
      }
    } else if (isDeclared(other)) {
      if (other.endsWith(".timer")) {
        dependencies(root, other);
      }
    } else if (declared.gatewayUnits().contains(other)) {
      startsOthers(how + ", the gateway, which only the node may start and stop.", drop);
    } else if (other.endsWith(".service")
        && Check.namesFormerGateway(declared, other + " " + systemd.property("ExecStart", other))) {
      startsOthers(
          how + ", a former gateway whose login would end the cluster's session.",
          drop + ", and remove " + other);
    } else if (!relation.equals("Requisite") && runsOnlyOnDemand(other, systemsOwn)) {
      startsOthers(
          how
              + ", which is not part of the engine, so it could start on a standby and would not stop with the engine.",
          (mayBeListed(other) ? "add it to engine.units; or " : "")
              + "run systemctl enable "
              + other
              + " if each node should run it; or "
              + drop);
    } else if (!systemsOwn) {
      dependencies(root, other);
    }
  }

  /** Whether the cluster file takes that kind of unit for this agent. */
  private boolean mayBeListed(String unit) {
    return unit.endsWith(".service") || (unit.endsWith(".timer") && !declared.isGateway());
  }

  private boolean runsOnlyOnDemand(String unit, boolean systemsOwn) {
    if (!unit.matches(".*\\.(service|timer|socket|path)")) {
      return false;
    }
    String state = systemd.property("UnitFileState", unit);
    return !state.matches("(enabled|generated).*")
        && (!systemsOwn || (unit.endsWith(".service") && !state.equals("static")));
  }

  private void startsOthers(String sentence, String remedy) {
    found.add("EngineStartsOthers", sentence, remedy);
  }

  private static boolean has(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).find();
  }

  private void timer(String timer) {
    String job = systemd.property("Unit", timer);
    String command = systemd.property("ExecStart", job);
    if (has(command, "systemctl (-[^ ]+ )*(start|stop) ")) {
      startsOthers(
          job
              + " starts or stops another unit. A takeover does not repeat that, and the node would take it for the unit's end.",
          "declare that unit instead of " + timer + ", and let its program keep the trading hours");
    } else if (systemd.startsAtOnce(job, jobs)) {
      return;
    } else {
      afterTakeover(timer, job);
    }
    if (declared.compose().isPresent() && !command.contains("compose ")) {
      found.add(
          "EngineTimer",
          job
              + " does not call Compose itself, so a container that it runs also runs at each start of the engine.",
          "give such a container a profile");
    } else if (declared.compose().isPresent()
        && has(command, "compose ([^;]* )?(-f|--file)[ =][^;]* (run|up) ")) {
      found.add(
          "EngineCutOff",
          job + " names a compose file, so its containers lack the relay's address and network.",
          "remove -f, and set WorkingDirectory=" + declared.folder());
    }
  }

  private void afterTakeover(String timer, String job) {
    if (has(systemd.property("TimersMonotonic", timer), "On(Active|Boot|Startup)USec")) {
      found.add(
          "EngineTimer",
          timer
              + " counts from its start, so "
              + job
              + " runs after each takeover as it does after a reboot.",
          "use OnCalendar= if it must not");
    } else if (!systemd.property("Type", job).equals("oneshot")) {
      found.add(
          "EngineIncomplete",
          "After a takeover, " + job + " does not run again until " + timer + " is next due.",
          "if it never ends, give it Restart=always and add it to engine.units; if it keeps its hours,"
              + " add OnActiveSec=0 to the timer; if it is a short job, give it Type=oneshot");
    } else {
      found.add(
          "EngineTimer",
          "If a takeover interrupts "
              + job
              + ", it does not run again until "
              + timer
              + " is next due.",
          "let the timer fire several times, and record in the state that the job is done");
    }
  }

  private void folders(String service) {
    found.places(Place.ofUnit(systemd, declared, service));
    String slice = declared.slice();
    if (slice.isEmpty()) {
      return;
    }
    // Docker's daemon starts a container, so it lies outside the unit's slice.
    Matcher start = CONTAINER_START.matcher(systemd.property("ExecStart", service));
    if (start.find()
        && !has(start.group(), "--cgroup-parent." + Pattern.quote(slice))
        && !(has(start.group(), "^docker.compose") && declared.compose().isPresent())) {
      Check.unpaused(
          found,
          "The container of " + service,
          "add --cgroup-parent="
              + slice
              + " to docker run, or declare its project as engine.compose");
    }
  }

  private void end(String service) {
    if (declared.isGateway()) {
      GatewayCheck.unit(found, systemd, service);
    } else if (!jobs.contains(service)
        && systemd.property("Restart", service).equals("no")
        && !systemd.property("Type", service).equals("oneshot")) {
      found.add(
          "EngineTimer",
          service + " is restarted whenever it ends, although it has no Restart=.",
          "give it Type=oneshot if it should run only once");
    }
  }

  /** Where a program writes is not known. A unit can only name the folder, or one above it. */
  private void state() {
    String text =
        declared.state().isEmpty()
            ? ""
            : text().replaceAll("(?m)^#.*", "").replaceAll("(?m)^StateDirectory=", "/var/lib/");
    for (Path folder : declared.state()) {
      String path = Mount.volumeAt(folder).map(volume -> volume + ":").orElse(folder.toString());
      while (!text.contains(path) && path.matches("/.*/.*/.*") && !path.matches("/var/lib/[^/]*")) {
        path = path.substring(0, path.lastIndexOf('/'));
      }
      if (!text.contains(path)) {
        found.add(
            "EngineIncomplete",
            "No unit names " + folder + ", so what moves may not be the engine's state.",
            "correct engine.state, or name that folder in ReadWritePaths= of the unit that uses it");
      }
    }
  }

  void formerGateways() {
    for (Path file : HostFiles.list(UNITS)) {
      String unit = String.valueOf(file.getFileName());
      if (!unit.endsWith(".service")
          || !Files.isRegularFile(file)
          || unit.startsWith("understudy")
          || declared.gatewayUnits().contains(unit)
          || followed.values().stream().anyMatch(others -> others.contains(unit))) {
        continue;
      }
      String commands =
          HostFiles.read(file)
              .orElse("")
              .lines()
              .filter(line -> line.startsWith("ExecStart="))
              .collect(joining(" "));
      // An engine's own command may well mention its gateway.
      if (isDeclared(unit) && Check.namesFormerGateway(declared, unit)) {
        startsOthers(
            unit + " is a former gateway, whose login would end the cluster's session.",
            "remove it from engine.units");
      } else if (!isDeclared(unit) && Check.namesFormerGateway(declared, unit + " " + commands)) {
        found.add(
            "EngineFormerGateway",
            unit
                + " looks like a former gateway. Its login would end the cluster's session if it has the same username.",
            "systemctl disable --now " + unit + ", then remove " + file);
      }
    }
  }
}
