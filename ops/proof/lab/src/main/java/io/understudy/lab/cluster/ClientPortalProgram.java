package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.util.Optional;

/** The stand-in of the Client Portal Gateway. */
final class ClientPortalProgram implements GatewayProgram {
  @Override
  public String folder() {
    return "clientportal.gw";
  }

  @Override
  public Optional<String> mainClass() {
    return Optional.of("GatewayStart");
  }

  @Override
  public ImmutableList<String> installer(Path directory, String name, SimulatedBroker broker) {
    return ImmutableList.of(
        "io.understudy.simulator.InstallGateway", directory.toString(), "name=" + name);
  }

  @Override
  public String brokerKey() {
    return "client-portal.upstream";
  }

  @Override
  public void locate(YamlTree section, Path directory, LabNode.Endpoints endpoints, int gateway) {
    section.set("program", directory);
  }
}
