package io.understudy.node.supervisor.host;

import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

  /** See {@link Declaration#startPermit}. */
  public Path startPermit() {
    return folder.resolve(Declaration.START_PERMIT);
  }

  public Path starting() {
    return folder.resolve("starting");
  }

  /** The variables of the engine's units. */
  public Path variables() {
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

  /** It exists while Docker may complete a start that nobody waits for. */
  public Path unsure() {
    return folder.resolve("unsure");
  }

  /** It exists until Docker has confirmed that it will not restart what has ended. */
  public Path unconfirmed() {
    return folder.resolve("unconfirmed");
  }

  /** When the run must have been killed, by the monotonic clock. */
  public Path deadline() {
    return folder.resolve("deadline");
  }

  /** It exists once the gateway has been stopped here, and says when its container last ended. */
  public Path known() {
    return folder.resolve("known");
  }

  /** The gateway's container or unit that its owner has stopped, and when. */
  public Path stopped() {
    return folder.resolve("stopped");
  }

  public Map<String, String> readVariables() {
    return Declaration.assignments(HostFiles.read(variables()).orElse("").lines().toList());
  }

  public EngineEnvironment environment() {
    return EngineEnvironment.of(readVariables());
  }

  /** The declaration of the run whose end has not been seen. */
  public Optional<Declaration> startedAs(String agent) {
    return HostFiles.read(started())
        .map(text -> Declaration.parse(agent, text))
        .filter(Declaration::isUsable);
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
