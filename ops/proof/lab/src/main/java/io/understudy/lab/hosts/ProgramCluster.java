package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The cluster of the story program: two nodes, and a gateway for each of IBKR's programs. */
final class ProgramCluster {
  static final String INSTALLER = "ibgateway-stable-standalone-linux-x64.sh";
  static final String ZIP = "clientportal.gw.zip";
  static final int RELAY_PORT = 4001;
  static final ImmutableList<String> GATEWAYS = ImmutableList.of("live", "portal");

  private static final JsonMapper JSON = new JsonMapper();

  /** As users' logs have it. */
  private static final String SECTION =
      """

      gateways:
        live:
          driver: ib-gateway
          mode: live
          relay-port: %2$d
          program-port: 5000
          second-factor: totp
          ib-gateway: {clock: "%1$s"}
        portal:
          driver: client-portal
          mode: live
          relay-port: 4003
          program-port: 5001
          second-factor: totp
          client-portal: {upstream: "%1$s", browser: htmlunit, pre-submit-delay: 0s}

      operators:\
      """
          .formatted(HostsWorld.BROKER, RELAY_PORT);

  private ProgramCluster() {}

  static boolean isUp(HostsWorld world) {
    return Files.exists(programs(world).resolve(INSTALLER));
  }

  /** The day on which IBKR ends the first version. */
  static LocalDate deadline(HostsWorld world) {
    return LocalDate.parse(read(world.folder().resolve("deadline")));
  }

  static String bundles(HostsScene scene) {
    HostsWorld world = scene.world();
    HostsSetup.init(
        world,
        "--primary=alpha=198.51.100.1",
        "--standby=beta=198.51.100.2",
        "--witness=gamma=198.51.100.3");
    Path file = world.cluster().resolve("cluster.yaml");
    String text = read(file).replaceFirst("(?s)\ngateways:.*\noperators:", SECTION);
    var _ = PrivateFiles.write(file, text + HostsMonitoring.CHANNEL);
    HostsInstall.render(world);
    world.writeTable();
    HostsSecrets.draw(world);
    Path secrets = HostsSecrets.credentials(world);
    var _ = PrivateFiles.write(secrets.resolve("portal-username"), LabCluster.user(1));
    for (String name : ImmutableList.of("-password", "-totp")) {
      var _ =
          PrivateFiles.write(
              secrets.resolve("portal" + name), read(secrets.resolve("live" + name)));
    }
    LocalDate deadline = LocalDate.now(ZoneOffset.UTC).plusDays(5);
    var _ = PrivateFiles.write(world.folder().resolve("deadline"), deadline.toString());
    Path programs = PrivateFiles.directory(programs(world));
    Downloads.installer(
        world,
        programs.resolve(INSTALLER),
        "10.45",
        "set version-warning The version of the application you are running, 1045.1, needs to be upgraded, as it will be desupported on %s. The minimum supported version at that time will be 1050.1."
            .formatted(deadline.format(DateTimeFormatter.BASIC_ISO_DATE)));
    Downloads.portal(world, programs.resolve(ZIP), 2023);
    return world.hosts().size() + " bundles";
  }

  static String install(HostsScene scene) {
    HostsWorld world = scene.world();
    for (DebianHost node : world.nodes()) {
      HostsInstall.copyTree(HostsSecrets.credentials(world), node.disk(HostsInstall.SECRETS));
      EveryDriver.installJava(node);
    }
    world.hosts().parallelStream()
        .forEach(host -> {
          HostsInstall.offerPackages(world, host);
          HostsInstall.copyTree(programs(world), host.disk("/root/programs"));
          HostsInstall.carry(world, host);
          var _ =
              HostsInstall.script(
                  host,
                  "install.sh",
                  "--debs",
                  HostsInstall.PACKAGES,
                  "--secrets",
                  HostsInstall.SECRETS,
                  "--program",
                  "/root/programs/" + INSTALLER,
                  "--program",
                  "/root/programs/" + ZIP);
        });
    var _ = OperatorDesk.prepare(world);
    return "on %d hosts".formatted(world.hosts().size());
  }

  /** Ends with one node that leads both gateways. */
  static String login(HostsScene scene) {
    var _ =
        await(
            scene,
            "an election",
            status -> gateways(status).allMatch(each -> !leader(each).isEmpty()));
    GATEWAYS.forEach(gateway -> command(scene, gateway, "login"));
    JsonNode status = settled(scene);
    String leader = leader(gateway(status, "live"));
    if (!leader(gateway(status, "portal")).equals(leader)) {
      command(scene, "portal", "failover");
    }
    return leader + " serves";
  }

  /** The status, once each gateway has a node that serves and one that could take over. */
  static JsonNode settled(HostsScene scene) {
    return await(
        scene,
        "a leader that serves, and a standby that could take over",
        status -> gateways(status).allMatch(each -> some(each, "gateOpen") && some(each, "ready")));
  }

  static JsonNode await(HostsScene scene, String what, Predicate<JsonNode> wanted) {
    JsonNode[] last = {JSON.missingNode()};
    boolean reached =
        Waiting.until(
            HostsScene.SERVICE_LIMIT,
            Duration.ofSeconds(3),
            () -> {
              last[0] =
                  parse(
                      scene
                          .operator()
                          .typesAnyhow(HostsScene.SERVICE_LIMIT, "status", "-o", "json")
                          .output());
              return last[0].has("gateways") && wanted.test(last[0]);
            });
    if (!reached) {
      throw new LabException("Waited in vain for %s: %s".formatted(what, last[0]));
    }
    return last[0];
  }

  static JsonNode gateway(JsonNode status, String id) {
    return gateways(status)
        .filter(each -> each.path("id").asText().equals(id))
        .findFirst()
        .orElseThrow();
  }

  static String leader(JsonNode gateway) {
    return gateway.path("leader").asText();
  }

  /** A missing node for anything but JSON. */
  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException _) {
      return JSON.missingNode();
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  private static void command(HostsScene scene, String gateway, String verb) {
    var _ =
        scene
            .operator()
            .types(
                0,
                HostsScene.SERVICE_LIMIT,
                "--gateway",
                gateway,
                verb,
                "--reason",
                "lab",
                "--yes");
  }

  private static Stream<JsonNode> gateways(JsonNode status) {
    return status.path("gateways").valueStream();
  }

  private static boolean some(JsonNode gateway, String flag) {
    return gateway.path("cells").valueStream().anyMatch(cell -> cell.path(flag).asBoolean());
  }

  private static Path programs(HostsWorld world) {
    return world.cluster().resolve("programs");
  }
}
