package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keys for IBKR's Web API in place of a program. Each node has an application of its own, by which
 * the broker tells the nodes apart although all of them call from one address.
 */
final class WebApiAccess implements GatewayProgram {
  @Override
  public String folder() {
    return "web-api-keys";
  }

  @Override
  public Optional<String> mainClass() {
    return Optional.empty();
  }

  @Override
  public ImmutableList<String> installer(Path directory, String name, SimulatedBroker broker) {
    return ImmutableList.of(
        "io.understudy.simulator.InstallWebApiKeys",
        directory.toString(),
        name,
        broker.uri().toString());
  }

  @Override
  public String brokerKey() {
    return "web-api.upstream";
  }

  @Override
  public void locate(YamlTree section, Path directory, LabNode.Endpoints endpoints, int gateway) {
    section.set("keys", directory.resolve(LabCluster.user(gateway)));
  }
}
