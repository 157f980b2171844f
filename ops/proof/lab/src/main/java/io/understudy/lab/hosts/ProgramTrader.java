package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabPositions;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** The week's engine, which trades through the relays of IB Gateway until it is closed. */
final class ProgramTrader implements AutoCloseable {
  private static final String SCRIPT =
      "ops/proof/lab/src/main/resources/io/understudy/lab/week/engine.cjs";

  private final LabProcesses processes = new LabProcesses();
  private final LabProcess engine;

  /** Each one has references and a client id of its own. */
  ProgramTrader(HostsWorld world) {
    int number = 1 + world.broker().orders(LabCluster.USER).size();
    ObjectNode settings = new JsonMapper().createObjectNode();
    settings.put("api", "tws").put("account", LabCluster.ACCOUNT);
    settings.put("seed", number).put("program", number);
    settings.set("books", ProgramCluster.parse(LabPositions.expected()));
    for (DebianHost node : world.nodes()) {
      ObjectNode relay = settings.withArrayProperty("nodes").addObject().put("name", node.id());
      relay.put("host", node.tunnelAddress()).put("port", ProgramCluster.RELAY_PORT);
    }
    Path file = PrivateFiles.write(world.folder().resolve("trader.json"), settings.toString());
    Path root = world.installation().root();
    String modules = "NODE_PATH=" + root.resolve("target/clients/node_modules");
    engine =
        processes.start(
            "the trading program",
            world.host("primary").network(),
            ImmutableList.of("env", modules, "node", "" + root.resolve(SCRIPT), "" + file),
            world.folder().resolve("trader-" + number + ".log"));
  }

  /** Returns when IBKR has confirmed an order, a change or a cancellation from now on. */
  void awaitOrder() {
    long now = Instant.now().toEpochMilli();
    if (!Waiting.until(
        HostsScene.SERVICE_LIMIT, () -> confirmations().stream().anyMatch(at -> at > now))) {
      throw new LabException("No order has passed" + engine.last());
    }
  }

  /** The longest time between two confirmations. */
  long longestPauseSeconds() {
    List<Long> times = confirmations();
    return IntStream.range(1, times.size())
            .mapToLong(i -> times.get(i) - times.get(i - 1))
            .max()
            .orElse(0)
        / 1000;
  }

  private List<Long> confirmations() {
    return ProgramCluster.read(engine.log())
        .lines()
        .map(ProgramCluster::parse)
        .filter(line -> line.path("event").asText().matches("placed|changed|cancelled"))
        .map(line -> line.path("at"))
        .map(JsonNode::asLong)
        .toList();
  }

  @Override
  public void close() {
    processes.close();
  }
}
