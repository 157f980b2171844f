package io.understudy.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.CommandLine;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.Waiting;
import io.understudy.lab.trading.DrillOutage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Drills of every kind, as an operator runs them from the operator host. */
final class HostsDrills {
  /** Each with the most logins that it may cost. */
  private static final ImmutableMap<String, Integer> KINDS =
      ImmutableMap.of(
          "login-only", 1, "switchover", 2, "gateway-crash", 3, "crash", 2, "partition", 2);

  private static final Duration LIMIT = Duration.ofMinutes(15);
  private static final Duration FREE_LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private HostsDrills() {}

  /**
   * Each passes, measures the outage that the lab's clients see, comes back, and leaves nothing
   * cut.
   */
  static String everyKind(HostsScene scene) {
    List<String> took = new ArrayList<>();
    KINDS.forEach((kind, loginsMax) -> {
      DebianHost origin = scene.world().byId(scene.settled().leader().orElseThrow());
      long begun = scene.trading().awaitFirst(origin, System.nanoTime());
      int before = scene.logins();
      Duration wall = run(scene, kind).wall();
      scene.judge();
      if (!scene.settled().serves(origin.id())) {
        throw new LabException(
            "%s does not serve again after the drill %s".formatted(origin.id(), kind));
      }
      if (scene.logins() - before > loginsMax) {
        throw new LabException(
            "The drill %s cost %d logins".formatted(kind, scene.logins() - before));
      }
      var _ = scene.trading().awaitFirst(origin, System.nanoTime());
      var _ = DrillOutage.confirmed(report(scene, kind), scene.trading().longestPause(begun));
      scene.world().nodes().forEach(HostsDrills::expectNothingCut);
      took.add(kind + " " + Narrator.seconds(wall));
    });
    return Joiner.on(", ").join(took);
  }

  private static JsonNode report(HostsScene scene, String kind) {
    String text =
        scene
            .world()
            .host("operator")
            .shell("cat $(ls -t /root/drills/*%s.json | head -n 1)".formatted(kind));
    try {
      return new JsonMapper().readTree(text);
    } catch (IOException e) {
      throw new LabException("The report of the drill " + kind + " is not JSON", e);
    }
  }

  /** It has to pass. */
  static CommandLine.Ran run(HostsScene scene, String kind) {
    var _ = scene.settled();
    awaitNothingAgainst(scene, kind);
    return scene
        .operator()
        .types(
            0,
            LIMIT,
            "drill",
            "run",
            "--kind=" + kind,
            "--reason=practice",
            "--yes",
            "--overrule=RECENT_TAKEOVER",
            "--report=/root/drills");
  }

  /** What an earlier fault has left behind in the nodes' sight passes: a server that was away. */
  private static void awaitNothingAgainst(HostsScene scene, String kind) {
    String[] said = {""};
    boolean free =
        Waiting.until(
            FREE_LIMIT,
            PAUSE,
            () -> {
              CommandLine.Ran plan =
                  scene
                      .operator()
                      .typesAnyhow(
                          FREE_LIMIT,
                          "drill",
                          "plan",
                          "--kind=" + kind,
                          "--overrule=RECENT_TAKEOVER");
              said[0] = plan.output();
              return plan.exitCode() == 0;
            });
    if (!free) {
      throw new LabException("A drill may not begin: " + said[0]);
    }
  }

  private static void expectNothingCut(DebianHost node) {
    String cuts =
        node.shell(
            "nft list set inet understudy_drill cut_tunnels 2>/dev/null | grep expires || true");
    if (!cuts.isEmpty()) {
      throw new LabException("The tunnels of %s are still cut: %s".formatted(node.id(), cuts));
    }
  }
}
