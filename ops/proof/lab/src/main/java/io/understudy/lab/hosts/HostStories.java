package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;

/** The stories of the Debian hosts, in the order in which they run. */
public final class HostStories {
  /** What makes a cluster out of nothing. */
  static final ImmutableList<HostStory> BUILDING =
      ImmutableList.of(
          HostStory.vital(
              "empty-folder-to-bundles",
              "init, check and render make bundles; rendering again changes no byte",
              HostsSetup::bundles),
          HostStory.vital(
              "boot", "a Debian with systemd for each host, and the internet", HostsSetup::boot),
          HostStory.vital(
              "install",
              "each bundle's install.sh without IPv6 and with dpkg busy, twice; what does not fit is refused",
              HostsSetup::install),
          HostStory.vital(
              "units-active",
              "every unit of every host runs, all tunnels carry",
              HostsSetup::units));

  /** What happens to a cluster that runs. */
  static final ImmutableList<HostStory> TELLING =
      ImmutableList.of(
          HostStory.vital(
              "login-from-the-operator-host",
              "login over the tunnel; one node serves, the other stands by",
              HostsSetup::login),
          HostStory.of(
              "doctor-healthy", "cluster doctor finds nothing on any host", HostsDoctor::healthy),
          HostStory.of(
              "monitoring",
              "Prometheus watches all nodes on each, the Alertmanagers know each other",
              HostsMonitoring::watch),
          HostStory.of(
              "secrets-where-they-belong",
              "no gateway secret but on nodes, and there for root alone",
              HostsSecrets::segmented),
          HostStory.of(
              "secret-corrected",
              "secret set on one node after the other: no restart, and no login with the old one",
              HostsSecrets::corrected),
          HostStory.of(
              "tunnel-only",
              "the API answers through the tunnel and nowhere else",
              HostsAccess::tunnelOnly),
          HostStory.of(
              "stranger-with-a-wrong-key",
              "a copy of a host's tunnel with another key gets no handshake",
              HostsAccess::wrongKey),
          HostStory.of(
              "ports-from-outside",
              "a stranger is answered by ssh alone, also where a program listens by mistake",
              HostsAccess::ports),
          HostStory.of(
              "certificates-decide",
              "no certificate, an expired and a foreign one, a viewer's",
              HostsCertificates::decide),
          HostStory.of(
              "revoked-certificate",
              "a revoked operator is refused, and no daemon is restarted for it",
              HostsCertificates::revoked),
          HostStory.of(
              "rotate-wireguard",
              "new tunnel keys host by host, while a trading client trades on",
              HostsRotation::wireGuard),
          HostStory.of(
              "rotate-certificates",
              "new certificates host by host, while a trading client trades on",
              HostsRotation::certificates),
          HostStory.of(
              "rotate-authorities",
              "new authorities and certificates in three stages, host by host, likewise",
              HostsRotation::authorities),
          HostStory.of(
              "service-stopped",
              "systemctl stop on the leader: the broker sees a logout, then the standby leads",
              HostsFaults::serviceStopped),
          HostStory.of(
              "host-rebooted",
              "systemctl reboot on the leader's host: a logout likewise, then it comes back",
              HostsFaults::hostRebooted),
          HostStory.of(
              "library-updated",
              "needrestart acts on all three voters at once, and that costs no login",
              HostsUpdates::libraryUpdated),
          HostStory.of(
              "hosts-updated",
              "the runbook updates and reboots them, for one switchover",
              HostsUpdates::hostsUpdated),
          HostStory.of(
              "package-removed",
              "dpkg --remove understudy-node on the leader: likewise, and install.sh installs it"
                  + " again",
              HostsFaults::packageRemoved),
          HostStory.of(
              "stubborn-gateway",
              "SIGKILL to the leader's daemon, whose gateway ignores SIGTERM: no wait for T",
              HostsFaults::stubbornGateway),
          HostStory.of(
              "stubborn-process",
              "the same, while another process of the daemon, such as a browser, ignores SIGTERM",
              HostsFaults::stubbornProcess),
          HostStory.of(
              "standby-without-its-program",
              "IBKR's program is missing on the standby: status, log and exit status say so",
              HostsFaults::standbyWithoutItsProgram),
          HostStory.of(
              "daemon-frozen",
              "SIGSTOP to the leader's daemon: systemd's watchdog kills it",
              HostsFaults::daemonFrozen),
          HostStory.of(
              "tunnel-cut",
              "the leader's tunnel is cut, its way to IBKR is not",
              HostsFaults::tunnelCut),
          HostStory.of(
              "drills",
              "drills of all five kinds from the operator's host, each passes",
              HostsDrills::everyKind),
          HostStory.of(
              "doctor-finds", "what is broken on purpose is found and named", HostsDoctor::finds),
          HostStory.of("uninstall", "uninstall.sh leaves a clean host", HostsSetup::uninstall),
          HostStory.of(
              "halt-holds",
              "one machine with each driver: during a halt no user's order arrives, at any port",
              HostsHalt::holds),
          HostStory.of(
              "one-to-three",
              "a cluster of one machine grows to three hosts, then survives a power cut",
              HostsGrowth::grow));

  /** These need Docker on the hosts, so they run only if they are named. */
  static final ImmutableList<HostStory> WITH_DOCKER =
      ImmutableList.of(
          HostStory.of(
              "agent-with-docker",
              "an engine's agent tells its owner's stop from a crash, and ends it without Docker",
              AgentWithDocker::tell));

  private HostStories() {}

  public static ImmutableList<HostStory> all() {
    return ImmutableList.<HostStory>builder().addAll(BUILDING).addAll(TELLING).build();
  }
}
