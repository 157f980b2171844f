package io.understudy.node.supervisor.host;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Told;
import io.understudy.node.supervisor.model.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The files of one agent that a reboot removes. They outlive this program, so that another one can
 * end what it has started. That one may be of another version, so the names must stay.
 */
public record RunFolder(Path folder) {
  /** The last line of {@link #started}. Version 0.4.0 ends no leftover run that lacks it. */
  public static final String BY_SERVICE = "# Started by the supervisor's service.\n";

  /** The units' condition. It exists while the engine may run. */
  public Path wanted() {
    return folder.resolve("wanted");
  }

  /**
   * The declaration of the last start, until its end was seen: a new bundle must not orphan what
   * runs. The copier and the undertaker wait for its removal.
   */
  public Path started() {
    return folder.resolve("started.conf");
  }

  /**
   * Each unit of a gateway puts its name into this folder when it starts, and does not start while
   * the name is there. The folder lasts for one run.
   */
  public Path spent() {
    return folder.resolve("spent");
  }

  public void removeSpent() {
    HostFiles.list(spent()).forEach(HostFiles::delete);
    HostFiles.delete(spent());
  }

  public Path starting() {
    return folder.resolve("starting");
  }

  /** What the engine is told. */
  public Path environment() {
    return folder.resolve("environment");
  }

  /** The services that are told that their handover was unclean. */
  public Path crashed() {
    return folder.resolve("crashed");
  }

  /** The gateway's container that the node has started. */
  public Path process() {
    return folder.resolve("process");
  }

  /** All containers of this agent that Docker has ever named, and has not removed. */
  public Path containers() {
    return folder.resolve("containers");
  }

  /** Its time is when a start was cancelled, which Docker may still complete. */
  public Path unsure() {
    return folder.resolve("unsure");
  }

  /** It exists once the gateway has been stopped here, and names the last container that ended. */
  public Path known() {
    return folder.resolve("known");
  }

  /** Whether a service has started the run, of which only one process exists at a time. */
  public boolean wasStartedByService() {
    return HostFiles.read(started()).orElse("").endsWith(BY_SERVICE);
  }

  /** The gateway's container or unit that its owner has stopped, and when. */
  public Path stopped() {
    return folder.resolve("stopped");
  }

  public Told told() {
    return HostFiles.read(environment()).map(Told::parse).orElse(Told.NOTHING);
  }

  public List<String> crashedServices() {
    return HostFiles.read(crashed()).map(Words::of).orElse(List.of());
  }

  public List<ContainerProcess> processesIn(Path file) {
    return ContainerProcess.parse(HostFiles.read(file).orElse(""));
  }

  /** Whether that run of a unit has started the engine. */
  public boolean isOf(String invocation) {
    return HostFiles.read(started()).orElse("").lines().anyMatch(("# " + invocation)::equals);
  }

  public static String linesOf(Map<String, String> variables) {
    return variables.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue() + "\n")
        .collect(joining());
  }
}
