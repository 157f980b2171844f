package io.understudy.node.supervisor.model;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What it takes to end a container without Docker.
 *
 * @param pid of its first process; 0 if that is not known
 * @param runtime with the container's PID mode, if it has one
 */
public record ContainerProcess(long pid, String id, String stopSignal, String runtime) {
  private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,9}) (\\S+) (\\S+) ?(.*)$");

  public static ContainerProcess ofId(String id) {
    return new ContainerProcess(0, id, "TERM", "");
  }

  /** A supervisor of another version may read these lines. */
  public static List<ContainerProcess> parse(String lines) {
    return LINE.matcher(lines)
        .results()
        .map(line ->
            new ContainerProcess(
                Long.parseLong(line.group(1)), line.group(2), line.group(3), line.group(4)))
        .toList();
  }

  public static String print(Collection<ContainerProcess> all) {
    return all.stream()
        .map(each -> each.pid + " " + each.id + " " + each.stopSignal + " " + each.runtime + "\n")
        .collect(joining());
  }

  public ContainerProcess withPid(long found) {
    return new ContainerProcess(found, id, stopSignal, runtime);
  }

  /** Only a plain runc or crun has all its processes below the first one. */
  public boolean showsItsProcesses() {
    return runtime.equals("runc") || runtime.equals("crun");
  }
}
