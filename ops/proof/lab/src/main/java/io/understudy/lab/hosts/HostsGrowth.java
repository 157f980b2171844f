package io.understudy.lab.hosts;

import io.understudy.lab.cluster.ClusterView;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The story of a cluster that begins on one machine. It needs hosts without any of our files. */
final class HostsGrowth {
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final String FIRST_DAY = "the first day of a single machine";

  private HostsGrowth() {}

  static String grow(HostsScene scene) {
    HostsWorld world = scene.world().forCluster("single");
    DebianHost alpha = world.host("primary");
    DebianHost beta = world.host("standby");
    DebianHost gamma = world.host("witness");
    if (alpha.succeeds("test", "-e", "/etc/understudy/host.json")) {
      return "left out: the hosts belong to a cluster; run it with the story uninstall";
    }
    List.of(alpha, beta, gamma).forEach(host -> HostsInstall.offerCaches(world, host));
    begin(world, alpha);
    Operator operator = scene.operatorOn(alpha);
    var _ =
        operator.waits(LIMIT, "The election of " + alpha.id(), view -> view.leader().isPresent());
    var _ = operator.types(0, LIMIT, "login", "--reason", FIRST_DAY, "--yes");
    long epoch =
        operator.waits(LIMIT, "Service by " + alpha.id(), view -> view.serves(alpha.id())).epoch();
    int logins = scene.logins();
    HostsTrading program = scene.tradingBeside(alpha);
    var _ = program.awaitFirst(alpha, System.nanoTime());

    var _ =
        world.administrates(
            "cluster",
            "grow",
            "--standby=%s=%s".formatted(beta.id(), beta.publicAddress()),
            "--witness=%s=%s".formatted(gamma.id(), gamma.publicAddress()));
    HostsInstall.render(world);
    install(world, beta);
    install(world, gamma);
    install(world, alpha);
    var _ = alpha.says("systemctl", "restart", "understudy-zookeeper");
    ClusterView view =
        operator.waits(
            LIMIT,
            "Service by %s with %s ready".formatted(alpha.id(), beta.id()),
            each -> each.serves(alpha.id()) && each.standsBy(beta.id()));
    String history = operator.types(0, LIMIT, "history").output();
    if (!history.contains(FIRST_DAY) || view.epoch() < epoch) {
      throw new LabException("The records of the single machine are lost: " + history);
    }
    int more = scene.logins() - logins;
    if (more > 0) {
      throw new LabException("The growth took " + more + " logins, expected none");
    }
    var _ = operator.types(0, LIMIT, "failover", "--to", beta.id(), "--reason", "growth", "--yes");
    var _ = alpha.says("systemctl", "restart", "understudyd");
    Duration outage = cutPower(world, operator, program);
    scene.judge();
    return "no login for the growth; a power cut of %s, orders passed after %s"
        .formatted(beta.id(), Narrator.seconds(outage));
  }

  /** The program of the first day trades through the new node, and goes on when that is lost. */
  private static Duration cutPower(HostsWorld world, Operator operator, HostsTrading program) {
    DebianHost alpha = world.host("primary");
    String beta = world.host("standby").id();
    var _ =
        operator.waits(
            LIMIT, "Service by " + beta, view -> view.serves(beta) && view.standsBy(alpha.id()));
    var _ = program.awaitFirst(alpha, System.nanoTime());
    long cut = System.nanoTime();
    var _ = world.plumbing("power_off", beta);
    var _ =
        operator.waits(
            LIMIT,
            "A takeover by " + alpha.id(),
            view -> view.leader().filter(alpha.id()::equals).isPresent());
    return Duration.ofNanos(program.awaitFirst(alpha, System.nanoTime()) - cut);
  }

  private static void begin(HostsWorld world, DebianHost alpha) {
    HostsSetup.init(world, "--single=" + alpha.id());
    Path file = world.cluster().resolve("cluster.yaml");
    try {
      var _ =
          Files.writeString(
              file,
              HostsSetup.inserted(
                  Files.readString(file),
                  "\n\noperators:",
                  """

                      client-portal: {upstream: "%s", browser: htmlunit, pre-submit-delay: 0s}\
                  """
                      .formatted(HostsWorld.BROKER)
                      .stripTrailing()));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot change " + file, e);
    }
    HostsInstall.render(world);
    install(world, alpha);
  }

  private static void install(HostsWorld world, DebianHost host) {
    Path secrets = host.disk(HostsInstall.SECRETS);
    if (host.node() && !Files.exists(secrets)) {
      HostsInstall.copyTree(HostsSecrets.credentials(world), secrets);
    }
    HostsInstall.install(world, host);
    if (Files.exists(secrets)) {
      PrivateFiles.deleteTree(secrets);
    }
  }
}
