package io.understudy.bundle.render;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.DriverNeeds;
import io.understudy.bundle.cluster.Gateway;
import io.understudy.bundle.cluster.GatewayCredential;
import io.understudy.bundle.cluster.Timings;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.SecondFactor;
import java.time.Duration;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * {@code understudyd.service}. What it says of the watchdog, the control group and the undertaker
 * is a precondition of the promises; docs/development/undertaker.md has the reasons.
 *
 * <p>A rotation of keys or certificates changes nothing in it, and therefore never requires a
 * restart.
 */
final class NodeUnit {
  static final String NAME = "understudyd.service";

  /** MiB of memory, and threads with processes, of the daemon without its gateways. */
  private static final int DAEMON_MEMORY = 384;

  private static final int DAEMON_TASKS = 256;

  private static final String KILLING_ALL =
      """
      # Once the daemon has ended, kill the rest at once: what ignores SIGTERM would stay
      # logged in until TimeoutStopSec, longer than the lease.
      KillMode=control-group
      # Cleans up after a crash, so that the standby need not wait for the session to expire.
      ExecStopPost=/opt/understudy/node/bin/undertaker --state %s
      """;

  private static final String LETTING_CLOSE =
      """
      # IB Gateway must close by itself to end its session at IBKR. So the undertaker kills the rest:
      # everything else at once, IB Gateway when it has closed or the lease ends.
      KillMode=process
      # Other gateways are killed first, without the time that Java needs to start.
      ExecStopPost=-/bin/sh -c 'for pid in $$(cat "/sys/fs/cgroup$$(sed -n s/^0:://p /proc/self/cgroup)/cgroup.procs"); do [ "$$pid" = "$$$$" ] || ! grep -qsF %1$s/client-portal/ "/proc/$$pid/cmdline" || kill -KILL "$$pid"; done 2>/dev/null'
      # Cleans up after a crash, so that the standby need not wait for the session to expire.
      ExecStopPost=-/opt/understudy/node/bin/undertaker --state %1$s
      # Whatever the undertaker has left, also if it could not run.
      ExecStopPost=-/bin/sh -c 'for pid in $$(cat "/sys/fs/cgroup$$(sed -n s/^0:://p /proc/self/cgroup)/cgroup.procs"); do [ "$$pid" = "$$$$" ] || kill -KILL "$$pid"; done 2>/dev/null'
      """;

  private static final String CREDENTIALS =
      """

      # If secrets are sealed, install.sh replaces these in understudyd.service.d/credentials.conf.
      """;

  /**
   * The browser's sandbox creates its own namespaces and changes its root there, so namespaces and
   * chroot are allowed, but no capability of the host. Xvfb calls setuid, for its own user, before
   * it compiles its keymap, and ends if that is refused.
   *
   * <p>The undertaker and a starting daemon search {@code /proc} for processes of a previous run.
   * Each start of the unit has its own user namespace, and with {@code ProtectProc=invisible} the
   * kernel would hide those of earlier ones, which would then seem to be gone.
   */
  private static final String HARDENING =
      UnitFile.hardening(
          "CapabilityBoundingSet=",
          "DevicePolicy=closed",
          "PrivateUsers=yes",
          "ProtectProc=default",
          "ProcSubset=all",
          "RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK",
          "RestrictNamespaces=user pid net",
          "SystemCallFilter=@system-service",
          "SystemCallFilter=~@privileged @resources @keyring",
          "SystemCallFilter=chroot capset seccomp setuid");

  private static final String SECURITY_KEYS =
      """
      # For second-factor: passkey.
      DeviceAllow=char-hidraw rw

      [Unit]
      # systemd can allow only a kind of device that the kernel knows when the unit starts.
      Wants=modprobe@hid.service
      After=modprobe@hid.service
      """;

  private NodeUnit() {}

  static RenderedFile of(Place place) {
    return UnitFile.of(
        NAME,
        place.header()
            + """
            [Unit]
            Description=Understudy node %s of cluster %s
            Wants=network-online.target
            After=network-online.target time-sync.target
            # It listens only on its tunnel address.
            After=wg-quick@wg0.service wg-quick@wg1.service
            After=understudy-zookeeper.service
            # It does not start without the firewall's rules.
            Requires=understudy-firewall.service
            After=understudy-firewall.service
            # Restart without limit: the coordination servers may be unreachable for long.
            StartLimitIntervalSec=0
            """
                .formatted(place.host().id(), place.cluster().name())
            + service(place)
            + limits(place)
            + credentials(place)
            + hardening(place.cluster())
            + UnitFile.INSTALL);
  }

  /** Only a passkey opens devices to the unit. Their permissions still decide which ones. */
  private static String hardening(ClusterFile cluster) {
    boolean passkey =
        cluster.gateways().values().stream()
            .anyMatch(gateway -> gateway.secondFactor() == SecondFactor.PASSKEY);
    return passkey ? HARDENING.replace("PrivateDevices=yes\n", "") + SECURITY_KEYS : HARDENING;
  }

  private static String service(Place place) {
    return """

    [Service]
    Type=notify
    User=understudy
    Group=understudy
    StateDirectory=understudy
    StateDirectoryMode=0700
    ExecStart=/opt/understudy/node/bin/understudyd --config %s
    # Stop only the daemon and wait for it: it still needs the gateway, to log out.
    ExecStop=/bin/sh -c 'kill -TERM "$$MAINPID"; while kill -0 "$$MAINPID"; do sleep 0.05; done 2>/dev/null'
    Restart=always
    RestartSec=1s
    KillSignal=SIGKILL
    TimeoutStartSec=60s
    TimeoutStopSec=%s
    SuccessExitStatus=143
    # Half the session timeout: a healthy lease always has more left. SIGKILL, because systemd
    # follows SIGABRT with SIGCONT, which would wake a stopped process.
    WatchdogSec=%s
    WatchdogSignal=SIGKILL
    TimeoutAbortSec=1s
    """
            .formatted(
                NodeYaml.CONFIG,
                Place.printed(stop(place.cluster())),
                Place.printed(watchdog(place.cluster().sessionTimeout())))
        + afterwards(place);
  }

  /**
   * What happens to the daemon's children when it has ended.
   *
   * <p>By default, systemd kills all of them before it runs the undertaker: nothing can prevent
   * that, and nothing is quicker. IB Gateway is the exception. Killed, it leaves its session at
   * IBKR, where it may block the next login for hours; and systemd can spare no single process of a
   * unit. So with that driver systemd kills the daemon alone. A first command kills the gateways of
   * the other driver. The undertaker kills what else there is, and gives IB Gateway the time that
   * the lease leaves. A last command kills whatever there still is, also where the undertaker could
   * not run.
   */
  private static String afterwards(Place place) {
    boolean closes =
        place.cluster().gateways().values().stream()
            .anyMatch(gateway -> gateway.driver() == Driver.IB_GATEWAY);
    return (closes ? LETTING_CLOSE : KILLING_ALL).formatted(NodeYaml.STATE);
  }

  /**
   * Slightly more than the daemon's own limit: the longest handover of an engine, the longest
   * logout, the lead of self-fencing, and 3 s. The watchdog does not run during a stop, so this
   * ends a daemon that freezes while it stops.
   */
  static Duration stop(ClusterFile cluster) {
    return cluster.gateways().values().stream()
        .map(gateway -> gateway.values().get(GatewayKeys.LOGOUT_TIMEOUT))
        .reduce(Duration.ofSeconds(10), Comparators::max)
        .plusSeconds(5)
        .plus(
            cluster.engines().stream()
                .map(TradingEngine::handoverMax)
                .reduce(Duration.ZERO, Comparators::max))
        .plus(Timings.selfFenceLead(cluster.sessionTimeout()));
  }

  /**
   * Half of T: a healthy lease always has more than that left (T, less the margin of T/10, less two
   * renewals of at most T/6), so a healthy leader that freezes is killed before its lease ends.
   */
  private static Duration watchdog(Duration sessionTimeout) {
    return sessionTimeout.dividedBy(2);
  }

  private static String limits(Place place) {
    return """

    # What outgrows this is a browser or a gateway: killing it costs a login, killing the daemon a takeover.
    MemoryMax=%dM
    # The daemon's own share of it, from which its heap is derived.
    Environment=UNDERSTUDY_MEMORY_MIB=%d
    OOMPolicy=continue
    OOMScoreAdjust=-500
    TasksMax=%d
    # On a busy host, the lease, the orders and a login go before other services and containers.
    CPUWeight=1000
    """
        .formatted(memory(place.cluster()), DAEMON_MEMORY, tasks(place.cluster()));
  }

  /** MiB that a node may use, with its gateways. */
  static int memory(ClusterFile cluster) {
    return DAEMON_MEMORY + sum(cluster, DriverNeeds::memoryMax);
  }

  /** Threads and processes that a node may have, with its gateways. */
  static int tasks(ClusterFile cluster) {
    return DAEMON_TASKS + sum(cluster, DriverNeeds::tasksMax);
  }

  private static int sum(ClusterFile cluster, ToIntFunction<DriverNeeds> need) {
    return cluster.gateways().values().stream().map(DriverNeeds::of).mapToInt(need).sum();
  }

  private static String credentials(Place place) {
    return CREDENTIALS
        + place.cluster().gateways().values().stream()
            .flatMap(gateway -> credentials(gateway).stream())
            .collect(Collectors.joining());
  }

  private static ImmutableList<String> credentials(Gateway gateway) {
    return GatewayCredential.of(gateway).stream()
        .map(each ->
            "LoadCredential=%s:%s\n".formatted(each.nameFor(gateway), each.storedAt(gateway)))
        .collect(ImmutableList.toImmutableList());
  }
}
