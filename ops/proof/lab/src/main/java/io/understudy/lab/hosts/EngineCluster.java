package io.understudy.lab.hosts;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The cluster of the story engine-follows: as {@code init} writes it. */
final class EngineCluster {
  private static final String FIRST_FILE = "without-engine.yaml";

  private static final String IB_GATEWAY = "ib-gateway";

  private EngineCluster() {}

  static String bundles(HostsScene scene, String driver) {
    HostsWorld world = scene.world();
    HostsSetup.init(
        world,
        "--driver=" + driver,
        "--primary=alpha=198.51.100.1",
        "--standby=beta=198.51.100.2",
        "--witness=gamma=198.51.100.3");
    // The hour at which a story runs must not change its result.
    String text = read(world, "cluster.yaml").replaceAll(" *maintenance-region:.*\n", "");
    text =
        HostsSetup.inserted(
            text,
            "\n    positions:",
            "\n    %s: {%s: \"%s\"}"
                .formatted(
                    driver, driver.equals(IB_GATEWAY) ? "clock" : "upstream", HostsWorld.BROKER));
    var _ = PrivateFiles.write(world.cluster().resolve(FIRST_FILE), text + HostsMonitoring.CHANNEL);
    render(world, "");
    world.writeTable();
    HostsSecrets.draw(world);
    return "%d bundles, with a session timeout of %d s"
        .formatted(world.hosts().size(), world.sessionTimeout().toSeconds());
  }

  static String install(HostsScene scene) {
    HostsWorld world = scene.world();
    boolean windows = isUp(world, IB_GATEWAY);
    Path secrets = windows ? HostsSecrets.credentials(world) : webApiKeys(world);
    for (DebianHost node : world.nodes()) {
      HostsInstall.copyTree(secrets, node.disk(HostsInstall.SECRETS));
      if (windows) {
        EveryDriver.installIbGateway(world, node, node.id());
      }
    }
    world.hosts().parallelStream()
        .forEach(host -> {
          HostsInstall.offerPackages(world, host);
          var _ = HostsInstall.install(world, host);
          host.shell("rm -rf " + HostsInstall.SECRETS);
        });
    return "on %d hosts".formatted(world.hosts().size());
  }

  static String login(HostsScene scene) {
    var _ =
        scene
            .operator()
            .waits(HostsScene.SERVICE_LIMIT, "An election", view -> view.leader().isPresent());
    var _ =
        scene.operator().types(0, HostsScene.SERVICE_LIMIT, "login", "--reason", "lab", "--yes");
    return scene.settled().leader().orElseThrow() + " serves";
  }

  static boolean isUp(HostsWorld world, String driver) {
    return Files.exists(world.cluster().resolve(FIRST_FILE))
        && read(world, FIRST_FILE).contains("driver: " + driver);
  }

  static boolean declares(HostsWorld world, String lines) {
    return read(world, "cluster.yaml").contains(lines);
  }

  /** As docs/connect/engine.md has it: an edit, and one command on the operator's host. */
  static String declare(HostsScene scene, String lines, String... options) {
    HostsWorld world = scene.world();
    render(world, lines);
    Finished applied = OperatorDesk.prepare(world).apply(options);
    var _ = PrivateFiles.write(world.folder().resolve("apply.log"), applied.output());
    if (applied.exitCode() != 0 || applied.output().contains("understudy engine start")) {
      throw new LabException(
          "cluster apply ended with status %d, or advised engine start: %s"
              .formatted(applied.exitCode(), applied.output()));
    }
    return applied.output();
  }

  /** The nodes share their keys. These get no name, so the broker goes by the nodes' addresses. */
  private static Path webApiKeys(HostsWorld world) {
    Path keys = world.cluster().resolve("keys");
    Path secrets = PrivateFiles.directory(world.cluster().resolve("secrets"));
    world.simulates("InstallWebApiKeys", keys.toString(), "", HostsWorld.BROKER.toString());
    var _ =
        world.administrates(
            "webapi",
            "pack",
            keys.resolve(LabCluster.USER).toString(),
            secrets.resolve("live-keys").toString());
    var _ = PrivateFiles.write(secrets.resolve("live-username"), LabCluster.USER);
    return secrets;
  }

  /** The node that serves. This costs less than the command line. */
  static DebianHost leader(HostsWorld world) {
    await("a leader that serves", () -> serving(world).isPresent());
    return serving(world).orElseThrow(() -> new LabException("The leader has stopped serving"));
  }

  /** Whether a node serves, the other one could take over, and all servers vote. */
  static boolean isWhole(HostsWorld world) {
    return world.nodes().stream().allMatch(node -> answers(node, "/readyz"))
        && serving(world).isPresent()
        && world
            .host("witness")
            .shell("ss -Htn state established '( sport = :2888 or dport = :2888 )'")
            .contains(":");
  }

  static void awaitWhole(HostsWorld world) {
    await("a leader that serves, and a standby that could take over", () -> isWhole(world));
  }

  static void powerOn(HostsWorld world, DebianHost host) {
    var _ = world.plumbing("power_on", host.id());
    awaitWhole(world);
  }

  static String page(DebianHost node, String path) {
    return "http://%s:%d%s".formatted(node.tunnelAddress(), HostsScene.HTTP_PORT, path);
  }

  private static Optional<DebianHost> serving(HostsWorld world) {
    return world.nodes().stream().filter(node -> answers(node, "/leader")).findFirst();
  }

  private static boolean answers(DebianHost node, String path) {
    return node.succeeds("curl", "--silent", "--fail", "--max-time", "5", page(node, path));
  }

  static void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(HostsScene.SERVICE_LIMIT, Duration.ofSeconds(1), condition)) {
      throw new LabException("Waited in vain for " + what);
    }
  }

  /** Renders the first cluster file, with these lines at the end of its gateway. */
  private static void render(HostsWorld world, String lines) {
    var _ =
        PrivateFiles.write(
            world.cluster().resolve("cluster.yaml"),
            HostsSetup.inserted(read(world, FIRST_FILE), "\noperators:", lines));
    HostsInstall.render(world);
  }

  private static String read(HostsWorld world, String name) {
    try {
      return Files.readString(world.cluster().resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + name, e);
    }
  }
}
