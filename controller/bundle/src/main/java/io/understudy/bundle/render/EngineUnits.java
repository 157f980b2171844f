package io.understudy.bundle.render;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What runs trading engines and users' own gateways for the daemon: for each a socket, root's agent
 * behind it, what that agent may start, and the drop-ins that keep anything else from starting it.
 */
final class EngineUnits {
  private static final String FOLDER = "/etc/understudy/";

  private EngineUnits() {}

  static ImmutableList<RenderedFile> of(Place place) {
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    if (!place.cluster().engines().isEmpty() || !place.cluster().ownGateways().isEmpty()) {
      files.add(RenderedFile.script(HostManifest.ENGINE_AGENT));
    }
    for (Gateway gateway : place.cluster().gateways().values()) {
      gateway.engine().ifPresent(engine -> files.addAll(of(place, gateway, engine)));
      gateway.own().ifPresent(own -> files.addAll(of(place, gateway, own)));
    }
    return files.build();
  }

  private static List<RenderedFile> of(Place place, Gateway gateway, TradingEngine engine) {
    String name = engine.gateway();
    List<RenderedFile> files =
        agent(
            place,
            name,
            "the engine of gateway " + name,
            declared(place, gateway, engine)
                + besideGateway(place, gateway, engine)
                + common(place, gateway, engine.compose().map(_ -> name)),
            engine.stopTimeout(),
            order(engine.compose()) + remembered(engine.units()));
    engine.compose().ifPresent(_ -> files.add(OverrideUnit.of(place, name)));
    for (String unit : engine.guardedUnits()) {
      String lines = unit.endsWith(".timer") ? timerLines(place, engine) : serviceLines(engine);
      files.add(guard(place, name, unit, lines));
    }
    return files;
  }

  private static List<RenderedFile> of(Place place, Gateway gateway, OwnGateway own) {
    Duration stop = gateway.values().get(GatewayKeys.LOGOUT_TIMEOUT);
    boolean shares = gateway.engine().flatMap(TradingEngine::compose).equals(own.compose());
    Optional<String> keeper = own.compose().map(_ -> shares ? gateway.name() : own.agent());
    List<RenderedFile> files =
        agent(
            place,
            own.agent(),
            "the program of gateway " + gateway.name(),
            declared(place, gateway, own) + kept(gateway, own) + common(place, gateway, keeper),
            stop,
            order(own.compose()) + remembered(own.units()));
    keeper.filter(_ -> !shares).ifPresent(name -> files.add(OverrideUnit.of(place, name)));
    for (String unit : own.units()) {
      files.add(guard(place, own.agent(), unit, gatewayLines(own)));
    }
    return files;
  }

  private static List<RenderedFile> agent(
      Place place, String name, String subject, String declared, Duration stop, String relations) {
    String unit = "understudy-engine-" + name;
    return Lists.newArrayList(
        RenderedFile.open(FOLDER + "engine-" + name + ".conf", declared),
        UnitFile.of(unit + ".socket", socket(place, name, subject)),
        UnitFile.of(unit + ".service", service(place, name, subject, stop, relations)));
  }

  private static String order(Optional<String> compose) {
    return compose.isPresent() ? "After=docker.service\n" : "";
  }

  /** A timer is left out, because systemd must forget when that was last active. */
  private static String remembered(List<String> units) {
    List<String> services = units.stream().filter(unit -> !unit.endsWith(".timer")).toList();
    return services.isEmpty()
        ? ""
        : """
        # This keeps them loaded, so that systemd still knows how they have ended. Nothing is reloaded.
        PropagatesReloadTo=%s
        """
            .formatted(String.join(" ", services));
  }

  /**
   * What both kinds of agent are told. Only an agent of 0.4.0 reads {@code keeps_stopped}, during
   * an upgrade or a rollback. Without it, that agent restarts what its owner has stopped.
   *
   * @param keeper the agent that names the shared override, if there is a compose project
   */
  private static String common(Place place, Gateway gateway, Optional<String> keeper) {
    return """
    hang_millis=%d
    keeps_stopped=true
    syncing=/var/lib/understudy-sync/%s/placing
    """
            .formatted(place.cluster().sessionTimeout().toMillis(), gateway.name())
        + keeper.map(OverrideUnit::declared).orElse("");
  }

  /** Where the daemon asks that agent. */
  static String socket(String agent) {
    return "/run/understudy-engine-" + agent + ".socket";
  }

  static String run(String agent) {
    return "/run/understudy-engine/" + agent;
  }

  private static String declared(Place place, Gateway gateway, OwnGateway own) {
    GatewayValues values = gateway.values();
    return place.header()
        + """
        units=(%s)
        compose=%s
        own_service=%s
        bridge=%s
        published=%s:%d
        api_port=%d
        peers=(%s)
        stop_seconds=%d
        fence_millis=%d
        run=%s
        """
            .formatted(
                String.join(" ", own.units()),
                own.compose().orElse(""),
                own.service(),
                own.bridge().orElse(""),
                own.address(place.host()),
                own.port(),
                values.get(GatewayKeys.EXTERNAL_API_PORT),
                peers(place),
                values.get(GatewayKeys.LOGOUT_TIMEOUT).toSeconds(),
                values
                    .get(GatewayKeys.FENCE_TIMEOUT)
                    .minus(values.get(GatewayKeys.KILL_GRACE).dividedBy(2))
                    .toMillis(),
                run(own.agent()));
  }

  private static String kept(Gateway gateway, OwnGateway own) {
    return recorded(own)
        + "unadopted=%s\nsupplied='%s'\nother_ports=%s\n"
            .formatted(
                GatewayKeys.UNADOPTED + gateway.name(),
                String.join(",", gateway.values().get(GatewayKeys.EXTERNAL_ENVIRONMENT)),
                Joiner.on(',').join(own.otherPorts()));
  }

  private static String recorded(OwnGateway own) {
    return "recorded=(%s)\n".formatted(String.join(" ", own.composeVariables()));
  }

  /** What an engine's agent must leave alone. */
  private static String besideGateway(Place place, Gateway gateway, TradingEngine engine) {
    String units =
        place.cluster().ownGateways().stream()
            .flatMap(own -> own.units().stream())
            .collect(Collectors.joining(" "));
    return (units.isEmpty() ? "" : "gateway_units=(%s)\n".formatted(units))
        + gateway
            .own()
            .filter(own -> own.compose().isPresent() && own.compose().equals(engine.compose()))
            .map(own -> "gateway_service=%s\n".formatted(own.service()) + recorded(own))
            .orElse("")
        + "unadopted=%s\nlacks_state=%s\n"
            .formatted(
                gateway.own().isEmpty() ? "" : GatewayKeys.UNADOPTED + gateway.name(),
                gateway.lacksState());
  }

  private static String peers(Place place) {
    return place.otherNodes().stream()
        .map(node -> node.id() + "=" + node.address() + ":" + place.cluster().ports().http())
        .collect(Collectors.joining(" "));
  }

  /** The cluster file allows no character in these values that would end or need quotes. */
  private static String declared(Place place, Gateway gateway, TradingEngine engine) {
    return place.header()
        + """
        units=(%s)
        compose=%s
        state=(%s)
        stays='%s'
        code='%s'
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
                String.join(" ", engine.units()),
                engine.compose().orElse(""),
                String.join(" ", engine.state()),
                String.join(" ", engine.local()),
                String.join(" ", engine.code()),
                peers(place),
                gateway.values().find(GatewayKeys.CONTAINER_NETWORK).orElse(""),
                place.host().address(),
                gateway.relayPort(),
                engine.stopTimeout().plusMillis(999).toSeconds(),
                run(engine.gateway()),
                engine.gateway(),
                engine.state().isEmpty() ? "" : engine.slice());
  }

  private static String socket(Place place, String agent, String subject) {
    return place.header()
        + """
        [Unit]
        Description=Requests of the node about %s
        Before=%4$s

        [Socket]
        ListenStream=%s
        SocketUser=%3$s
        SocketGroup=%3$s
        SocketMode=0600
        # A socket that exceeds this limit stays closed.
        TriggerLimitIntervalSec=0

        [Install]
        WantedBy=sockets.target
        """
            .formatted(subject, socket(agent), NodeYaml.USER, NodeUnit.NAME);
  }

  /** It is not confined: whoever may start units or containers is root anyway. */
  private static String service(
      Place place, String agent, String subject, Duration stop, String relations) {
    return place.header()
        + """
        [Unit]
        Description=Agent for %s
        StartLimitIntervalSec=0
        # At a shutdown, the daemon still needs this agent.
        Before=%s
        %s
        [Service]
        Type=exec
        # Not as the standard input: the release would then need the socket too, which may be closed.
        ExecStart=%s %s listen
        StandardOutput=journal
        # It ends by itself after the daemon. After a failure, it finishes a stop that has given up.
        Restart=on-failure
        RestartSec=500ms
        SuccessExitStatus=143
        # What it has started runs no longer than it does.
        ExecStopPost=%4$s %5$s release
        StandardError=journal
        SyslogIdentifier=understudy-engine
        Environment=HOME=/root
        # It may have to wait for another stop first.
        TimeoutStopSec=%6$ds
        OOMPolicy=continue
        LimitCORE=0
        """
            .formatted(
                subject,
                NodeUnit.NAME,
                relations,
                HostManifest.ENGINE_AGENT,
                agent,
                stop.plusSeconds(15).multipliedBy(2).toSeconds());
  }

  private static RenderedFile guard(Place place, String agent, String unit, String lines) {
    return UnitFile.of(
        unit + ".d/understudy.conf",
        place.header()
            + """
            [Unit]
            # It starts only while this node's daemon wants it to, even if it is enabled.
            ConditionPathExists=%s/wanted

            """
                .formatted(run(agent))
            + lines);
  }

  private static String gatewayLines(OwnGateway own) {
    return """
    # Each start is a login, which only the node may begin. So it starts once for each start of the node's.
    ConditionPathExists=!%1$s/spent/%%n

    [Service]
    ExecCondition=+/bin/sh -c ': >%1$s/spent/%%n'
    Restart=no
    """
        .formatted(run(own.agent()));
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
    return "[Service]\nEnvironmentFile=-%s/environment\n".formatted(run(engine.gateway()))
        + (engine.state().isEmpty()
            ? ""
            : "# The copier pauses this slice.\nSlice=%s\n".formatted(engine.slice()));
  }
}
