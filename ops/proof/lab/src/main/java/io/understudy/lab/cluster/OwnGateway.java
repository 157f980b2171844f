package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.util.Optional;

/** The stand-in of a gateway with a login tool of its own. {@link GatewayAgent} runs it. */
final class OwnGateway implements GatewayProgram {
  static final String MAIN = "io.understudy.simulator.desktop.LoginTool";

  @Override
  public String folder() {
    return "tool";
  }

  @Override
  public Optional<String> mainClass() {
    return Optional.of(MAIN);
  }

  @Override
  public ImmutableList<String> installer(Path directory, String name, SimulatedBroker broker) {
    return ImmutableList.of("io.understudy.simulator.InstallIbGateway", directory.toString());
  }

  @Override
  public String brokerKey() {
    return "external.upstream";
  }

  @Override
  public void locate(YamlTree section, Path directory, LabNode.Endpoints endpoints, int gateway) {
    section.set("socket", directory.resolve("socket"));
    section.set("marker", directory.resolve("run/started.conf"));
  }
}
