package io.understudy.node.supervisor.host;

import static java.util.function.Predicate.not;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The host's processes, as the kernel shows them. This is the fence that needs no Docker. */
public final class Processes {
  private static final Path PROC = Path.of("/proc");
  private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern CATCHES_TERM = Pattern.compile("(?m)^SigCgt:.*[4-7c-f]...$");
  private static final int PARENT = 1;
  private static final int START_TIME = 19;
  private static final int TICK_MILLIS = 10;

  private Processes() {}

  public static List<Long> all() {
    return allIn(PROC);
  }

  private static List<Long> allIn(Path proc) {
    String[] names = proc.toFile().list();
    return Stream.of(names == null ? new String[0] : names)
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(Long::valueOf)
        .toList();
  }

  public static Path folder(long pid) {
    return PROC.resolve(Long.toString(pid));
  }

  public static String read(long pid, String file) {
    return HostFiles.read(folder(pid).resolve(file)).orElse("");
  }

  private static List<String> texts(long pid, String file) {
    return List.of(read(pid, file).split("\0", -1));
  }

  /**
   * Two fields of {@code stat}.
   *
   * @param startTicks since the boot
   */
  private record Stat(long pid, long parent, long startTicks) {
    /** Empty for a process that has ended. */
    static Optional<Stat> of(Path proc, long pid) {
      String line = HostFiles.read(proc.resolve(pid + "/stat")).orElse("");
      List<String> fields = Words.of(line.substring(line.lastIndexOf(')') + 1));
      return fields.size() > START_TIME
          ? Optional.of(
              new Stat(
                  pid, Long.parseLong(fields.get(PARENT)), Long.parseLong(fields.get(START_TIME))))
          : Optional.empty();
    }
  }

  /** A zombie has ended. */
  public static boolean runs(long pid) {
    return Files.exists(folder(pid).resolve("exe"));
  }

  /** Whether the container's first process is still the one that was recorded. */
  public static boolean isAlive(ContainerProcess container) {
    return container.pid() > 1 && read(container.pid(), "cgroup").contains(container.id());
  }

  /** All processes of these containers, found by the ids in the names of their control groups. */
  private static Map<Long, ContainerProcess> inside(Collection<ContainerProcess> containers) {
    Map<Long, ContainerProcess> found = searchControlGroups(PROC, containers);
    containers.stream().filter(Processes::isAlive).forEach(each -> found.put(each.pid(), each));
    return found;
  }

  static Map<Long, ContainerProcess> searchControlGroups(
      Path proc, Collection<ContainerProcess> containers) {
    Map<Long, ContainerProcess> found = new HashMap<>();
    List<ContainerProcess> named =
        containers.stream().filter(each -> CONTAINER_ID.matcher(each.id()).matches()).toList();
    for (long pid : named.isEmpty() ? List.<Long>of() : allIn(proc)) {
      Path folder = proc.resolve(Long.toString(pid));
      String groups = HostFiles.read(folder.resolve("cgroup")).orElse("");
      for (ContainerProcess each : named) {
        if (groups.contains(each.id()) && Files.exists(folder.resolve("exe"))) {
          found.putIfAbsent(pid, each);
        }
      }
    }
    return found;
  }

  /** Each of these containers that runs, with the process that was started first in it. */
  public static List<ContainerProcess> firstOf(Collection<ContainerProcess> containers) {
    return firstAmong(PROC, inside(containers));
  }

  static List<ContainerProcess> firstAmong(Path proc, Map<Long, ContainerProcess> inside) {
    Map<String, ContainerProcess> first = new LinkedHashMap<>();
    inside.keySet().stream()
        .flatMap(pid -> Stat.of(proc, pid).stream())
        .filter(each -> !inside.containsKey(each.parent))
        .sorted(Comparator.comparingLong(Stat::startTicks))
        .map(each -> Objects.requireNonNull(inside.get(each.pid)).withPid(each.pid))
        .forEach(each -> first.putIfAbsent(each.id(), each));
    return List.copyOf(first.values());
  }

  /** Sends each container its signal to stop, as Docker would. */
  public static void askToStop(Collection<ContainerProcess> containers) {
    firstOf(containers).forEach(each -> send(each.stopSignal(), List.of(each.pid())));
  }

  /** Whether it is still the runtime, which sets a container up and then becomes its program. */
  public static boolean isRuntime(long pid) {
    return read(pid, "comm").matches("(?s)(runc|crun)\\b.*");
  }

  /** Zero for a process that has ended. */
  public static Duration age(long pid) {
    return Stat.of(PROC, pid)
        .map(stat -> Clocks.uptime().minusMillis(stat.startTicks * TICK_MILLIS))
        .orElse(Duration.ZERO);
  }

  /** Returns whether any of these containers had a process. */
  @CanIgnoreReturnValue
  public static boolean kill(Collection<ContainerProcess> containers) {
    Set<Long> pids = inside(containers).keySet();
    send("KILL", pids);
    return !pids.isEmpty();
  }

  /** A negative number names a process group. */
  public static void send(String signal, Collection<Long> pids) {
    String name = signal.replaceFirst("^SIG", "");
    for (long pid : pids) {
      if (pid > 1 && name.equals("KILL")) {
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
      } else if (pid > 1 && name.equals("TERM")) {
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
      } else if (Math.abs(pid) > 1) {
        new ProgramRunner()
            .run(Command.of("bash", "-c", "kill -s \"$0\" -- \"$1\"", name, "" + pid));
      }
    }
  }

  /** Whether the kernel lists the children of a process. */
  public static boolean showsChildren(long pid) {
    return Files.exists(folder(pid).resolve("task/" + pid + "/children"));
  }

  /**
   * Those of this process and its descendants that may be IB Gateway: each JVM, except IBGA's
   * installer, which has an empty {@code DISPLAY}.
   */
  public static List<Long> gatewaysBelow(long pid) {
    List<Long> found = new ArrayList<>();
    for (Path task : HostFiles.list(folder(pid).resolve("task"))) {
      String name = HostFiles.read(task.resolve("comm")).orElse("").strip();
      boolean java = name.equals("VM Thread") || (name.equals("java") && task.endsWith("" + pid));
      if (java && !texts(pid, "environ").contains("DISPLAY=")) {
        found.add(pid);
        return found;
      }
      for (String child : Words.of(HostFiles.read(task.resolve("children")).orElse(""))) {
        found.addAll(gatewaysBelow(Long.parseLong(child)));
      }
    }
    return found;
  }

  /** ibg-controller catches the signal only after its login, and then logs IB Gateway out. */
  public static boolean logsOutAtSignal(long pid) {
    return texts(pid, "environ").stream()
            .anyMatch(each ->
                each.startsWith("USE_IBG_CONTROLLER=yes")
                    || each.startsWith("CONTROLLER_HEALTH_SERVER_PORT="))
        && CATCHES_TERM.matcher(read(pid, "status")).find();
  }

  /** The Compose commands among these processes that can see that file. */
  public static List<OwnerCommand> ownerCommands(Collection<Long> pids, Path compose) {
    List<OwnerCommand> commands = new ArrayList<>();
    for (long pid : pids) {
      if (read(pid, "comm").strip().equals("docker-compose")
          && isSame(Path.of(folder(pid) + "/root" + compose), compose)
          && !texts(pid, "environ").contains(ProgramRunner.MARK + "=yes")) {
        List<String> line = texts(pid, "cmdline").stream().filter(not(String::isEmpty)).toList();
        Path project = Objects.requireNonNull(compose.getParent());
        OwnerCommand.parse(
                line,
                age(pid),
                line.contains(compose.toString())
                    || (isSame(folder(pid).resolve("cwd"), project)
                        && !OwnerCommand.namesOtherFile(line, compose)))
            .ifPresent(commands::add);
      }
    }
    return commands;
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException _) {
      return false;
    }
  }
}
