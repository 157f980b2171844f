package io.understudy.bundle.cluster;

import io.understudy.settings.Format;

/** How a host is guarded. The rules of the gate hold in each mode. */
public enum FirewallMode {
  /** All incoming ports are closed, except those of ssh and WireGuard. */
  NFTABLES,
  /** Only the tunnel and the cluster's own ports are guarded. */
  OWN_PORTS,
  /** The cluster's rules are added to ufw. */
  UFW,
  NONE;

  /** Holds the mode on a host for which the cluster file names one. */
  public static final String FILE = "/etc/understudy/firewall-mode";

  public String word() {
    return Format.printConstant(this);
  }
}
