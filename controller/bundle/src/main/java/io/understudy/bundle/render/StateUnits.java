package io.understudy.bundle.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import io.understudy.bundle.authority.TunnelKeys;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.StateCopies;
import io.understudy.bundle.cluster.TradingEngine;

/** The copier of the engines' state: its unit, its file for each engine, and its passwords. */
final class StateUnits {
  private static final String PASSWORDS = "/etc/understudy/copies.passwords";

  private StateUnits() {}

  static ImmutableList<RenderedFile> of(Place place) {
    ImmutableList<TradingEngine> engines = StateCopies.engines(place.cluster());
    if (engines.isEmpty()) {
      return ImmutableList.of();
    }
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    files.add(UnitFile.of("understudy-copier.service", service(place, engines)));
    for (TradingEngine engine : engines) {
      files.add(RenderedFile.open(StateCopies.settings(engine.gateway()), settings(place, engine)));
    }
    if (StateCopies.offered(place.cluster())) {
      files.add(RenderedFile.secret(PASSWORDS, passwords(place), "root"));
      for (Host peer : place.otherNodes()) {
        String password = password(preferred(place), place.host(), peer);
        files.add(RenderedFile.secret(passwordFile(peer), password + "\n", "root"));
      }
    }
    return files.build();
  }

  private static String group(TradingEngine engine) {
    return "/sys/fs/cgroup/" + engine.slice();
  }

  private static String settings(Place place, TradingEngine engine) {
    StringBuilder text = new StringBuilder(place.header());
    text.append(
        """
        gateway %1$s
        socket %2$s
        socket-owner %3$s
        store /var/lib/understudy-state/%1$s
        engine /run/understudy-engine/%1$s
        group %4$s
        mib-max %5$d
        owners %6$s
        address %7$s
        port %8$d
        passwords %9$s
        """
            .formatted(
                engine.gateway(),
                engine.stateSocket(),
                NodeYaml.USER,
                group(engine),
                engine.stateMibMax(),
                engine.compose().isPresent() ? "ids" : "names",
                place.host().address(),
                StateCopies.PORT,
                PASSWORDS));
    engine.state().forEach(folder -> text.append("folder %s\n".formatted(folder)));
    engine.exclusions().forEach(pattern -> text.append("except %s\n".formatted(pattern)));
    engine.units().stream()
        .filter(unit -> unit.endsWith(".timer"))
        .forEach(timer -> text.append("stamp /var/lib/systemd/timers/stamp-%s\n".formatted(timer)));
    for (Host peer : place.otherNodes()) {
      text.append(
          "node %s %s %s %s\n"
              .formatted(
                  peer.id(),
                  peer.address(),
                  user(preferred(place), place.host()),
                  passwordFile(peer)));
    }
    return text.toString();
  }

  private static TunnelKeys preferred(Place place) {
    return place.tunnels().stream().filter(TunnelKeys::preferred).findFirst().orElseThrow();
  }

  private static String user(TunnelKeys tunnel, Host caller) {
    return caller.id() + "." + tunnel.interfaceName();
  }

  private static String passwordFile(Host peer) {
    return "/etc/understudy/copies-" + peer.id() + ".password";
  }

  /**
   * The tunnel admits every user of a node, so the copier asks for a password. It follows from a
   * key that only root of these two hosts has, and changes when the tunnel's keys are rotated.
   */
  private static String password(TunnelKeys tunnel, Host caller, Host called) {
    return Hashing.hmacSha256(tunnel.preSharedKey(caller.id(), called.id()).getBytes(UTF_8))
        .hashString("copies of engine state for " + caller.id(), UTF_8)
        .toString();
  }

  /** For each tunnel, since two nodes may prefer different ones during a rotation. */
  private static String passwords(Place place) {
    return place.tunnels().stream()
        .flatMap(tunnel ->
            place.otherNodes().stream()
                .map(peer -> user(tunnel, peer) + ":" + password(tunnel, peer, place.host())))
        .collect(joining("\n", place.header(), "\n"));
  }

  private static String service(Place place, ImmutableList<TradingEngine> engines) {
    return place.header()
        + """
        [Unit]
        Description=Copies of the engines' state
        # A leader that shuts down still hands its last state over.
        Before=%s
        StartLimitIntervalSec=0

        [Service]
        Type=exec
        ExecStart=%s %s
        # No engine stays paused, however the copier has ended.
        ExecStopPost=-/bin/sh -c 'for file; do [ ! -e "$$file" ] || echo 0 >"$$file"; done' thaw %s
        # The engine stands still while it works.
        CPUWeight=1000
        Restart=always
        RestartSec=100ms
        SuccessExitStatus=143
        TimeoutStopSec=5s
        SyslogIdentifier=understudy-copier

        # Hardening; docs/reference/bundles.md explains what is left out, and why.
        CapabilityBoundingSet=CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_FSETID CAP_NET_BIND_SERVICE CAP_SYS_PTRACE
        NoNewPrivileges=yes
        LimitCORE=0
        ProtectSystem=full
        ReadWritePaths=-/usr/local
        LockPersonality=yes
        RestrictRealtime=yes
        RestrictNamespaces=yes
        RestrictAddressFamilies=AF_UNIX AF_INET
        IPAddressDeny=any
        IPAddressAllow=%s
        SystemCallArchitectures=native
        SystemCallErrorNumber=EPERM
        SystemCallFilter=@system-service

        [Install]
        WantedBy=multi-user.target
        """
            .formatted(
                NodeUnit.NAME,
                StateCopies.COPIER,
                engines.stream()
                    .map(engine -> StateCopies.settings(engine.gateway()))
                    .collect(joining(" ")),
                engines.stream()
                    .map(engine -> group(engine) + "/cgroup.freeze")
                    .collect(joining(" ")),
                place.otherNodes().stream().map(Host::address).collect(joining(" ")));
  }
}
