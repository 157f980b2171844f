package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Installs a cluster of one machine that has a gateway of each driver. */
final class EveryDriver {
  /**
   * One of them.
   *
   * @param user at the broker
   * @param api as {@code SingleOrders} names it
   */
  record Gateway(String name, String user, String api, int relayPort, int programPort) {}

  /** Its relay has IBKR's default port, on which the program listens at its first login. */
  static final Gateway IB_GATEWAY = new Gateway("live", LabCluster.user(1), "tws", 4001, 5000);

  /** It has no {@code on-halt}, as in an older file, so a halt shuts its relay. */
  static final Gateway PORTAL = new Gateway("portal", LabCluster.user(2), "web", 4003, 5001);

  static final Gateway WEB_API = new Gateway("web", LabCluster.user(3), "web", 4004, 5002);
  static final ImmutableList<Gateway> GATEWAYS = ImmutableList.of(IB_GATEWAY, PORTAL, WEB_API);

  private static final String SECTION =
      """

      gateways:
        %1$s
          driver: ib-gateway
          on-halt: refuse-orders
          second-factor: totp
          ib-gateway: {clock: "%4$s"}
        %2$s
          second-factor: totp
          client-portal: {upstream: "%4$s", browser: htmlunit, pre-submit-delay: 0s}
        %3$s
          driver: web-api
          on-halt: refuse-orders
          web-api: {upstream: "%4$s"}

      operators:\
      """
          .formatted(head(IB_GATEWAY), head(PORTAL), head(WEB_API), HostsWorld.BROKER);

  private EveryDriver() {}

  static void install(HostsWorld world, DebianHost host) {
    HostsSetup.init(world, "--single=" + host.id());
    try {
      Path file = world.cluster().resolve("cluster.yaml");
      var _ =
          Files.writeString(
              file, Files.readString(file).replaceFirst("(?s)\ngateways:.*\noperators:", SECTION));
      HostsInstall.render(world);
      installIbGateway(world, host, IB_GATEWAY.name());
      world.simulates(
          "InstallGateway", host.disk("/opt/clientportal.gw").toString(), "name=" + PORTAL.name());
      writeSecrets(world, PrivateFiles.directory(host.disk(HostsInstall.SECRETS)));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot prepare " + host.id(), e);
    }
    HostsInstall.offerPackages(world, host);
    HostsInstall.install(world, host);
    PrivateFiles.deleteTree(host.disk(HostsInstall.SECRETS));
  }

  private static String head(Gateway gateway) {
    return "%s:\n    mode: live\n    relay-port: %d\n    program-port: %d"
        .formatted(gateway.name(), gateway.relayPort(), gateway.programPort());
  }

  /** IB Gateway brings a Java that shows windows. Its stand-in has that of this machine. */
  static void installJava(DebianHost host) {
    Path java = Path.of(System.getProperty("java.home"));
    if (!Files.exists(java.resolve("lib/libawt_xawt.so"))) {
      throw new LabException(java + " shows no windows; install a JDK that is not headless");
    }
    var _ = host.says("mkdir", "-p", java.toString());
    Path copy = host.disk(java.toString());
    for (String part : ImmutableList.of("bin", "conf", "lib")) {
      HostsInstall.copyFollowingLinks(java.resolve(part), copy);
    }
  }

  static void installIbGateway(HostsWorld world, DebianHost host, String name) {
    installJava(host);
    world.simulates(
        "InstallIbGateway",
        host.disk("/opt/ibgateway").toString(),
        "broker=" + HostsWorld.BROKER,
        "name=" + name);
    host.shell("mv /opt/ibgateway/ibgateway /opt/ibgateway/ibgateway.disabled");
  }

  private static void writeSecrets(HostsWorld world, Path folder) throws IOException {
    for (Gateway gateway : GATEWAYS) {
      var _ = PrivateFiles.write(folder.resolve(gateway.name() + "-username"), gateway.user());
      for (String secret : ImmutableList.of("-password", "-totp")) {
        var _ =
            PrivateFiles.write(
                folder.resolve(gateway.name() + secret),
                Files.readString(HostsSecrets.credentials(world).resolve("live" + secret)));
      }
    }
    Path keys = world.cluster().resolve("keys");
    world.simulates(
        "InstallWebApiKeys", keys.toString(), WEB_API.name(), HostsWorld.BROKER.toString());
    var _ =
        world.administrates(
            "webapi",
            "pack",
            keys.resolve(WEB_API.user()).toString(),
            folder.resolve(WEB_API.name() + "-keys").toString());
  }
}
