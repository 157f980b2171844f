package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.lab.cluster.Driver;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.cluster.LabSettings;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LoopbackRun;
import io.understudy.lab.trading.RestingOrder;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The demo's cluster with one daemon, on an emulated arm64: a login with web-api, and an order.
 * ZooKeeper, the broker and the command line run on this machine's own Java.
 */
public final class Arm64 {
  private static final String EMULATOR = "qemu-aarch64";
  private static final int SHARES = 10;

  /** The emulator translates all of Java first, and has no start-up cache. */
  private static final Duration START_LIMIT = Duration.ofMinutes(10);

  private Arm64() {}

  /** The one argument is the folder of the installation for arm64. */
  public static void main(String[] arguments) {
    Installation emulated = new Installation(Path.of(arguments[0]));
    LabSettings settings = LabSettings.asInstalled(Driver.WEB_API);
    System.exit(
        LoopbackRun.of(
            System.out,
            (processes, directory) -> {
              try (LabCluster cluster =
                  LabCluster.start(processes, Installation.find(), directory.path(), settings)) {
                trade(cluster, startAlone(cluster, emulated));
              }
            }));
  }

  /** The other daemon stays stopped, so that it cannot do the work. */
  private static LabNode startAlone(LabCluster cluster, Installation emulated) {
    for (LabNode node : cluster.nodes()) {
      var _ = node.stop();
    }
    LabNode node = cluster.nodes().getFirst();
    node.install(emulated);
    node.restart();
    node.daemon().awaitReady(START_LIMIT, () -> node.answers("/livez"));
    String program =
        ProcessHandle.of(node.daemon().pid())
            .flatMap(process -> process.info().command())
            .orElse("nothing");
    if (!program.endsWith("/" + EMULATOR)) {
      throw new LabException("Node %s runs %s, not %s".formatted(node.id(), program, EMULATOR));
    }
    return node;
  }

  private static void trade(LabCluster cluster, LabNode node) {
    cluster.logIn();
    node.awaitServing();
    var _ = RestingOrder.place(cluster, node, SHARES);
    JsonNode report = cluster.broker().report();
    if (report.path("violations").asInt(-1) != 0) {
      throw new LabException("The broker counted violations: " + report.path("violationList"));
    }
    System.out.printf(
        "Node %s has logged in under %s, and the broker has its order.%n", node.id(), EMULATOR);
  }
}
