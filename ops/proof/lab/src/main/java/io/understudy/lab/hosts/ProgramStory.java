package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** IBKR retires a version of its program. The story has a cluster of its own. */
final class ProgramStory {
  private static final String NAME = "program";
  private static final String OLD = "10.45.1g";
  private static final String NEW = "10.50.1g";

  static final ImmutableList<HostStory> STEPS =
      ImmutableList.of(
          step("warning", "the alert names IBKR's date, and orders pass", ProgramStory::warning),
          step(
              "cannot-log-in",
              "apply fails, trading goes on, and the former download is the way back",
              ProgramStory::cannotLogIn),
          step(
              "upgrade",
              "one command replaces both programs on both nodes",
              ProgramStory::upgrade));

  private static final ImmutableList<HostStory> BUILDING =
      ImmutableList.of(
          HostStory.vital("bundles", "a gateway for each program", ProgramCluster::bundles),
          HostStory.vital("boot", "a Debian with systemd for each host", HostsSetup::boot),
          HostStory.vital("install", "install.sh, with IBKR's downloads", ProgramCluster::install),
          HostStory.vital("login", "one node serves both", ProgramCluster::login));

  private ProgramStory() {}

  static boolean isMeant(String name) {
    return STEPS.stream().anyMatch(step -> step.belongsTo(name));
  }

  static ImmutableList<HostStory> chosen(HostsWorld world, List<String> names) {
    if (!names.stream().allMatch(ProgramStory::isMeant)
        || (world.built() && !ProgramCluster.isUp(world))) {
      throw new LabException(
          NAME + " needs a cluster of its own, so run it alone, after ops/lab down");
    }
    return Stream.concat(
            world.built() ? Stream.of() : BUILDING.stream(),
            STEPS.stream().filter(step -> names.stream().anyMatch(step::belongsTo)))
        .collect(ImmutableList.toImmutableList());
  }

  /** A program trades before, during and after each step. */
  private static HostStory step(
      String name, String purpose, BiFunction<HostsScene, ProgramTrader, String> telling) {
    return HostStory.vital(
        NAME + "/" + name,
        purpose,
        scene -> {
          var _ = ProgramCluster.settled(scene);
          try (ProgramTrader trader = new ProgramTrader(scene.world())) {
            trader.awaitOrder();
            String note = telling.apply(scene, trader);
            trader.awaitOrder();
            scene.judge();
            return "%s; at most %d s without an order"
                .formatted(note, trader.longestPauseSeconds());
          }
        });
  }

  private static String warning(HostsScene scene, ProgramTrader trader) {
    DebianHost leader = leader(scene);
    String date = ProgramCluster.deadline(scene.world()).toString();
    String query =
        "amtool --alertmanager.url=http://%s:7493 -o extended alert query alertname=IbkrDeadline severity=critical"
            .formatted(leader.tunnelAddress());
    if (!Waiting.until(
        HostsScene.SERVICE_LIMIT,
        Duration.ofSeconds(5),
        () -> leader.shell(query).contains(date))) {
      throw new LabException("No critical alert names " + date + ": " + leader.shell(query));
    }
    trader.awaitOrder();
    String status = scene.operator().status(0).output();
    expect(status, "on " + date + ": download the current installer");
    expect(status, OLD + " on alpha, " + OLD + " on beta");
    return "critical, with " + date;
  }

  private static String cannotLogIn(HostsScene scene, ProgramTrader trader) {
    DebianHost leader = leader(scene);
    String standby = scene.world().other(leader).id();
    String daemon = leader.property("understudyd.service", "MainPID");
    Downloads.installer(scene.world(), onDesk(scene, "broken.sh"), "10.49", "at login exit 1");

    String said = apply(scene, false, "--program", "/root/broken.sh");

    expect(
        said,
        standby + " did not serve live with IBKR's new program",
        "IB Gateway ended during the login");
    expect(said, leader.id() + " keeps the former program, and orders pass again");
    trader.awaitOrder();
    if (!leader(scene).equals(leader)
        || !daemon.equals(leader.property("understudyd.service", "MainPID"))) {
      throw new LabException(leader.id() + " was restarted, or does not lead");
    }
    awaitVersions(scene, "live", OLD, "10.49.1g");
    var _ = apply(scene, true, "--program", "programs/" + ProgramCluster.INSTALLER);
    awaitVersions(scene, "live", OLD, OLD);
    return leader.id() + " was never restarted";
  }

  private static String upgrade(HostsScene scene, ProgramTrader trader) {
    DebianHost former = leader(scene);
    DebianHost first = scene.world().other(former);
    Downloads.installer(scene.world(), onDesk(scene, "new.sh"), "10.50", "");
    Downloads.portal(scene.world(), onDesk(scene, "new.zip"), 2026);
    String[] options = {"--program", "/root/new.sh", "--program", "/root/new.zip"};

    expect(
        apply(scene, true, options),
        first.id() + ": replace IBKR's program",
        first.id() + ": restarting the daemon",
        former.id() + ": switching live over to " + first.id(),
        former.id() + ": installing",
        former.id() + ": restarting the daemon");

    trader.awaitOrder();
    awaitVersions(scene, "live", NEW, NEW);
    awaitVersions(scene, "portal", "20262026 of 1 Jan 2026", "20262026 of 1 Jan 2026");
    if (ProgramCluster.settled(scene).toString().contains("IbkrDeadline")) {
      throw new LabException("The warning has outlasted the upgrade");
    }
    var _ =
        scene
            .world()
            .host("operator")
            .shell(
                "cd %s/programs && cmp %s /root/new.sh && cmp previous/%2$s /root/programs/%2$s"
                    .formatted(OperatorDesk.FOLDER, ProgramCluster.INSTALLER));
    expect(apply(scene, true, options), "Nothing to do");
    return "both nodes have " + NEW;
  }

  private static String apply(HostsScene scene, boolean succeeds, String... options) {
    Finished applied = new OperatorDesk(scene.world().host("operator")).apply(options);
    var _ = PrivateFiles.write(scene.world().folder().resolve("apply.log"), applied.output());
    scene.narrator().say(applied.output());
    if ((applied.exitCode() == 0) != succeeds) {
      throw new LabException(
          "cluster apply ended with status %d: %s".formatted(applied.exitCode(), applied.output()));
    }
    return applied.output();
  }

  private static void awaitVersions(HostsScene scene, String id, String leaders, String standbys) {
    var _ =
        ProgramCluster.await(
            scene,
            "%s on the leader and %s on the standby".formatted(leaders, standbys),
            status -> {
              List<JsonNode> cells =
                  ProgramCluster.gateway(status, id).path("cells").valueStream().toList();
              return cells.size() == 2
                  && cells.stream()
                      .allMatch(cell ->
                          cell.path("programVersion")
                              .asText()
                              .equals(cell.path("leader").asBoolean() ? leaders : standbys));
            });
  }

  private static DebianHost leader(HostsScene scene) {
    JsonNode status = ProgramCluster.await(scene, "a status", _ -> true);
    return scene.world().byId(ProgramCluster.leader(ProgramCluster.gateway(status, "live")));
  }

  private static Path onDesk(HostsScene scene, String name) {
    return scene.world().host("operator").disk("/root/" + name);
  }

  /** The text has these parts in this order, wherever its lines are wrapped. */
  private static void expect(String text, String... parts) {
    String rest = text.replaceAll("\\s+", " ");
    for (String part : parts) {
      int at = rest.indexOf(part);
      if (at < 0) {
        throw new LabException("Expected \"%s\" in: %s".formatted(part, text));
      }
      rest = rest.substring(at);
    }
  }
}
