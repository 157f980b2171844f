package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The story first-day/external: a user trades with one compose file that holds a gateway and an
 * engine, and keeps both.
 */
record KeptGateway(FirstDay day) {
  private static final String HOME = "/opt/trading";
  private static final String GATEWAY = "algo-trader-ib-gateway-1";
  private static final String ENGINE = "algo-trader-engine-1";
  private static final String TOOL_RUNS = "pgrep -f 'desktop[.]LoginTool'";
  private static final String BYPASS = "bypass";
  private static final ImmutableList<String> REMEDIES =
      ImmutableList.of(
          "EXISTING_SESSION_DETECTED_ACTION=primaryoverride", "TWS_MASTER_CLIENT_ID=10007");
  private static final Duration CODE_STEP = Duration.ofSeconds(30);

  String byHand() {
    DebianHost first = day.first();
    prepare(first);
    var _ = first.shell("cd %s && docker compose up --detach".formatted(HOME));
    awaitOrders(first, Instant.now());
    return "played: the images, and a tool that needs 8 s for its login";
  }

  String serve() {
    DebianHost first = day.first();
    ImmutableList<String> lines = Readme.withOwnGateway(world().installation().root());
    var _ = day.types("cd ~/debs");
    String setup = lines.get(1).replace("compose.yaml", HOME + "/compose.yaml");
    String shown = day.terminal().typesAnyhow(FirstDay.LIMIT, setup).output();
    EngineSights.expect(shown, "What will change");
    EngineSights.expect(shown, "follow the doctor's remedies");
    REMEDIES.forEach(remedy -> EngineSights.expect(shown, "remedy: set " + remedy));
    if (shown.contains("at IBKR:") || first.succeeds("sh", "-c", TOOL_RUNS)) {
      throw new LabException("setup has asked for a secret, or has left the gateway running");
    }
    followRemedies(first);
    var _ = day.types(setup);
    lines.subList(2, lines.size()).forEach(day::types);
    awaitOrders(first, Instant.now());
    day.expectHealth(List.of(first));
    return "the unchanged engine trades through the relay; the doctor has named two settings";
  }

  String grow() {
    prepare(world().host("standby"));
    followRemedies(world().host("standby"));
    Readme.in(world().installation().root()).toThree().forEach(day::types);
    DebianHost leader = leader();
    awaitOrders(leader, Instant.now());
    day.expectHealth(world().hosts());
    return leader.id() + " serves";
  }

  /** The daemon's user shows that the attempt itself is sound. */
  String halt() {
    DebianHost leader = leader();
    var _ = day.operatorOn(leader).types(0, FirstDay.LIMIT, "halt", "--reason", "story", "--yes");
    Instant halted = Instant.now();
    String inside =
        leader
            .shell(
                "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "
                    + GATEWAY)
            .strip();
    String published = leader.tunnelAddress() + ":5000";
    String trader = "node %s/trader.cjs".formatted(HOME);
    List<String> attempts = new ArrayList<>();
    for (String target :
        List.of(
            published,
            inside + ":4003",
            "127.0.0.1:5000",
            "127.0.0.1:4001",
            "127.0.0.1:4003",
            "ib-gateway:4003")) {
      for (String caller :
          List.of(
              trader,
              "runuser -u nobody -- " + trader,
              "docker exec %s node /trader.cjs".formatted(ENGINE),
              "docker run --rm engine node /trader.cjs",
              "docker run --rm --network host engine node /trader.cjs")) {
        attempts.add("%s %s %s-%d".formatted(caller, target, BYPASS, attempts.size()));
      }
    }
    for (int from = 0; from < attempts.size(); from += 5) {
      var _ = leader.shell(String.join(" & ", attempts.subList(from, from + 5)) + "; wait");
    }
    var _ = world().other(leader).shell("%s %s %s-standby".formatted(trader, published, BYPASS));
    Optional<String> passed = orders("", halted).stream().findFirst();
    if (passed.isPresent()) {
      throw new LabException(
          "The order %s has passed during the halt; the attempts: %s"
              .formatted(passed.get(), attempts));
    }
    var _ = leader.shell("runuser -u understudy -- %s %s daemon".formatted(trader, published));
    EngineCluster.await(
        "the order of the daemon's user", () -> !orders("daemon", halted).isEmpty());
    var _ = day.operatorOn(leader).types(0, FirstDay.LIMIT, "unhalt", "--reason", "story");
    awaitOrders(leader, Instant.now());
    return "%d attempts of users and containers placed no order".formatted(attempts.size() + 1);
  }

  String restarts() {
    DebianHost leader = leader();
    String started = startOf(leader, GATEWAY);
    String engineStarted = startOf(leader, ENGINE);
    var _ = leader.shell("docker kill " + ENGINE);
    EngineCluster.await(
        "the engine's restart", () -> !startOf(leader, ENGINE).equals(engineStarted));
    awaitOrders(leader, Instant.now());
    int submissions = world().broker().report().path("submissions").asInt();
    world().broker().tellGateway(leader.id(), "restart");
    awaitOrders(leader, Instant.now().plusSeconds(3));
    if (!startOf(leader, GATEWAY).equals(started)
        || world().broker().report().path("submissions").asInt() != submissions) {
      throw new LabException(
          "The gateway's container was started again, or has submitted a password");
    }
    return "the same container serves after a crash of the engine, and after its daily restart";
  }

  String stray() {
    DebianHost standby = world().other(leader());
    int logins = day.scene().logins();
    var _ = standby.shell("cd %s && docker compose up --detach ib-gateway".formatted(HOME));
    EngineCluster.await(
        "the end of the standby's gateway", () -> !standby.succeeds("sh", "-c", TOOL_RUNS));
    EngineSights.expect(
        day.operatorOn(standby).types(0, FirstDay.LIMIT, "history").output(), "StraySession");
    return "it was stopped after %d logins".formatted(day.scene().logins() - logins);
  }

  String powerCut() {
    DebianHost from = leader();
    awaitNextCode();
    int logins = day.scene().logins();
    Instant cut = Instant.now();
    var _ = world().plumbing("power_off", from.id());
    awaitOrders(world().other(from), cut);
    Duration gap = Duration.between(cut, Instant.now());
    var _ = world().plumbing("power_on", from.id());
    var _ = leader();
    if (from.succeeds("sh", "-c", TOOL_RUNS) || day.scene().logins() != logins + 1) {
      throw new LabException("The former leader has started its gateway at boot");
    }
    return "orders pass again after " + Narrator.seconds(gap);
  }

  String hungDocker() {
    DebianHost from = leader();
    awaitNextCode();
    String dockerd = "$(systemctl show -P MainPID docker)";
    var _ = from.shell("kill -STOP " + dockerd);
    var _ = world().plumbing("cut_off", from.id(), "tunnel");
    // By then its lease has ended.
    Instant fenced = Instant.now().plusSeconds(12);
    awaitOrders(world().other(from), fenced);
    awaitOrders(world().other(from), Instant.now().plusSeconds(5));
    boolean engineRuns = from.succeeds("pgrep", "-f", "trader.cjs");
    if (!orders("engine-" + from.id(), fenced).isEmpty() || from.succeeds("sh", "-c", TOOL_RUNS)) {
      throw new LabException(
          "An order of %s has passed, or its gateway still runs".formatted(from.id()));
    }
    var _ = from.shell("kill -CONT " + dockerd);
    var _ = world().plumbing("heal", from.id());
    var _ = leader();
    return "its gateway was stopped without Docker; its engine "
        + (engineRuns ? "ran on, and placed nothing" : "too");
  }

  /** What the user has on each node. */
  private void prepare(DebianHost node) {
    Path home = node.disk(HOME);
    Path secrets = HostsSecrets.credentials(world());
    try {
      Files.createDirectories(home);
      for (String name : List.of("compose.yaml", "set-up.sh", "trader.cjs")) {
        Files.write(
            home.resolve(name),
            Resources.toByteArray(Resources.getResource(KeptGateway.class, "trading/" + name)));
      }
      Files.writeString(
          home.resolve(".env"),
          "NODE=%s\nTRADING_MODE=live\nTWS_USERID=%s\nTWS_PASSWORD=%sTWOFACTOR_CODE=%s"
              .formatted(
                  node.id(),
                  LabCluster.USER,
                  Files.readString(secrets.resolve("live-password")),
                  Files.readString(secrets.resolve("live-totp"))));
      try (var packages =
          Files.newDirectoryStream(world().packages(), "understudy-runtime_*.deb")) {
        Files.copy(packages.iterator().next(), home.resolve("runtime.deb"));
      }
    } catch (IOException e) {
      throw new LabException("Cannot write " + home, e);
    }
    world().simulates("InstallIbGateway", home.resolve("tool").toString());
    var _ = node.shell("cd %s && chmod -R a+rX . && sh set-up.sh runtime.deb".formatted(HOME));
  }

  /** The tool does not know which one-time code was used last. */
  private static void awaitNextCode() {
    Waiting.pause(CODE_STEP.minusSeconds(Instant.now().getEpochSecond() % CODE_STEP.toSeconds()));
  }

  private DebianHost leader() {
    EngineCluster.awaitWhole(world());
    return EngineCluster.leader(world());
  }

  private static void followRemedies(DebianHost node) {
    REMEDIES.forEach(line -> {
      var _ = node.shell("echo %s >>%s/.env".formatted(line, HOME));
    });
  }

  private static String startOf(DebianHost node, String container) {
    return node.shell("docker inspect -f '{{.State.StartedAt}}' %s || true".formatted(container));
  }

  private void awaitOrders(DebianHost node, Instant since) {
    EngineCluster.await(
        "orders from " + node.id(), () -> !orders("engine-" + node.id(), since).isEmpty());
  }

  /** The references that begin so, of the orders that were sent since then and reached IBKR. */
  private List<String> orders(String name, Instant since) {
    return world().broker().orders(LabCluster.USER).keySet().stream()
        .filter(reference -> reference.matches(name + ".*-[0-9]{13}"))
        .filter(reference ->
            Long.parseLong(reference.substring(reference.length() - 13)) > since.toEpochMilli())
        .toList();
  }

  private HostsWorld world() {
    return day.scene().world();
  }
}
