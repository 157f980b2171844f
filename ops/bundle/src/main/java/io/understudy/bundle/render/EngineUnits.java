package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.settings.gateway.GatewayKeys;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What runs trading engines for the daemon: for each a socket, root's agent behind it, what that
 * agent may start, and the drop-ins that keep anything else from starting it.
 */
final class EngineUnits {
  private static final String FOLDER = "/etc/understudy/";

  private EngineUnits() {}

  static ImmutableList<RenderedFile> of(Place place) {
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    if (!place.cluster().engines().isEmpty()) {
      files.add(
          new RenderedFile(
              HostManifest.ENGINE_AGENT, Resource.text("engine-agent.sh"), "0755", "root:root"));
      Stream.of("engine-units.sh", "engine-compose.sh", "engine-check.sh")
          .forEach(part -> files.add(RenderedFile.open(FOLDER + part, Resource.text(part))));
    }
    for (Gateway gateway : place.cluster().gateways().values()) {
      gateway
          .engine()
          .ifPresent(engine -> {
            String name = "understudy-engine-" + engine.gateway();
            files.add(
                RenderedFile.open(
                    FOLDER + "engine-" + engine.gateway() + ".conf",
                    declared(place, gateway, engine)),
                UnitFile.of(name + ".socket", socket(place, engine)),
                UnitFile.of(name + "@.service", service(place, engine)));
            engine
                .guardedUnits()
                .forEach(unit ->
                    files.add(
                        UnitFile.of(unit + ".d/understudy.conf", guard(place, engine, unit))));
          });
    }
    return files.build();
  }

  private static String run(TradingEngine engine) {
    return "/run/understudy-engine/" + engine.gateway();
  }

  /**
   * The cluster file allows no character in these values that a shell would interpret. Only an
   * older agent reads the kind, until its daemon is restarted.
   */
  private static String declared(Place place, Gateway gateway, TradingEngine engine) {
    return place.header()
        + """
        kind=%s
        units=(%s)
        compose=%s
        state=(%s)
        peers=(%s)
        bridge=%s
        relay_host=%s
        relay_port=%d
        stop_seconds=%d
        run=%s
        placing=/var/lib/understudy-state/%s/placing
        slice=%s
        """
            .formatted(
                engine.compose().isPresent() ? "compose" : "units",
                String.join(" ", engine.units()),
                engine.compose().orElse(""),
                String.join(" ", engine.state()),
                place.cluster().nodes().stream()
                    .filter(node -> !node.id().equals(place.host().id()))
                    .map(node ->
                        node.id() + "=" + node.address() + ":" + place.cluster().ports().http())
                    .collect(Collectors.joining(" ")),
                gateway.values().find(GatewayKeys.CONTAINER_NETWORK).orElse(""),
                place.host().address(),
                gateway.relayPort(),
                engine.stopTimeout().plusMillis(999).toSeconds(),
                run(engine),
                engine.gateway(),
                engine.state().isEmpty() ? "" : engine.slice());
  }

  private static String socket(Place place, TradingEngine engine) {
    return place.header()
        + """
        [Unit]
        Description=Requests of the node about the engine of gateway %s
        Before=%4$s

        [Socket]
        ListenStream=%s
        SocketUser=%3$s
        SocketGroup=%3$s
        SocketMode=0600
        Accept=yes
        # A daemon keeps two open, and those of its previous run may still be stopping the engine.
        MaxConnections=16
        # A socket that exceeds this limit stays closed.
        TriggerLimitIntervalSec=0

        [Install]
        WantedBy=sockets.target
        """
            .formatted(engine.gateway(), engine.socket(), NodeYaml.USER, NodeUnit.NAME);
  }

  /** It is not confined: whoever may start units or containers is root anyway. */
  private static String service(Place place, TradingEngine engine) {
    return place.header()
        + """
        [Unit]
        Description=Agent for the engine of gateway %1$s
        CollectMode=inactive-or-failed
        # At a shutdown, the daemon still needs this agent.
        Before=%4$s
        %5$s
        [Service]
        Type=exec
        ExecStart=%2$s %1$s serve
        # The engine runs no longer than the connection that started it.
        ExecStopPost=%2$s %1$s release
        StandardInput=socket
        StandardOutput=socket
        StandardError=journal
        SyslogIdentifier=understudy-engine
        Environment=HOME=/root
        # It may have to wait for another stop first.
        TimeoutStopSec=%3$ds
        OOMPolicy=continue
        LimitCORE=0
        """
            .formatted(
                engine.gateway(),
                HostManifest.ENGINE_AGENT,
                engine.stopTimeout().plusSeconds(15).multipliedBy(2).toSeconds(),
                NodeUnit.NAME,
                engine.compose().isPresent() ? "After=docker.service\n" : "");
  }

  private static String guard(Place place, TradingEngine engine, String unit) {
    return place.header()
        + """
        [Unit]
        # It starts only while this node's daemon wants it to, even if it is enabled.
        ConditionPathExists=%s/wanted

        """
            .formatted(run(engine))
        + (unit.endsWith(".timer") ? timerLines(place, engine) : serviceLines(engine));
  }

  private static String timerLines(Place place, TradingEngine engine) {
    return !engine.state().isEmpty() || place.cluster().nodes().size() == 1
        ? ""
        : """
        [Timer]
        # Without engine.state, this node does not know what another one has run.
        Persistent=false
        """;
  }

  private static String serviceLines(TradingEngine engine) {
    return "[Service]\nEnvironmentFile=-%s/environment\n".formatted(run(engine))
        + (engine.state().isEmpty()
            ? ""
            : "# The copier pauses this slice.\nSlice=%s\n".formatted(engine.slice()));
  }
}
