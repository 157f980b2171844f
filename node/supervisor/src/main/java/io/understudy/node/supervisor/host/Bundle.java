package io.understudy.node.supervisor.host;

import io.understudy.node.supervisor.model.Declaration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The folder of the agents' files: /etc/understudy, or that of a bundle that is not installed yet.
 *
 * @param name of the agent
 */
public record Bundle(Path folder, String name) {
  public Path file(String agent) {
    return folder.resolve("engine-" + agent + ".conf");
  }

  public Optional<Declaration> find(String agent) {
    return HostFiles.read(file(agent))
        .map(text -> Declaration.parse(agent, text))
        .filter(Declaration::isUsable);
  }

  /** The agents of all gateways. */
  public List<Declaration> all() {
    return HostFiles.list(folder).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .filter(file -> file.matches("engine-.+\\.conf"))
        .flatMap(file -> find(file.replaceAll("^engine-|\\.conf$", "")).stream())
        .toList();
  }

  /** The other agent of the gateway, if it has the same compose project. */
  public Optional<Declaration> sharing(Declaration declared) {
    return find(declared.sibling())
        .filter(other -> other.compose().isPresent() && other.compose().equals(declared.compose()));
  }

  /** Runs this agent's launcher again, at a low priority. */
  public Command launch(String... arguments) {
    return Command.of("nice", "bash", folder.resolve("engine-agent.sh").toString(), name)
        .with(arguments)
        .setting(
            Map.of(
                "UNDERSTUDY_HOME", variable("UNDERSTUDY_HOME"), "JAVA_HOME", variable("JAVA_HOME")))
        .within(Duration.ofMinutes(10));
  }

  private static String variable(String name) {
    return System.getenv().getOrDefault(name, "");
  }
}
