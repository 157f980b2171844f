package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.stream.Stream;

/** The hardening that all units share, and where units lie. */
final class UnitFile {
  private static final String FOLDER = "/etc/systemd/system/";

  /**
   * Restrictions that suit all programs. Each unit adds its own for the network, system calls,
   * namespaces, capabilities and other processes.
   */
  private static final ImmutableList<String> COMMON =
      ImmutableList.of(
          "NoNewPrivileges=yes",
          "UMask=0077",
          "LimitCORE=0",
          "KeyringMode=private",
          "ProtectSystem=strict",
          "ProtectHome=yes",
          "PrivateTmp=yes",
          "PrivateDevices=yes",
          "PrivateMounts=yes",
          "ProtectClock=yes",
          "ProtectHostname=yes",
          "ProtectControlGroups=yes",
          "ProtectKernelLogs=yes",
          "ProtectKernelModules=yes",
          "ProtectKernelTunables=yes",
          "RemoveIPC=yes",
          "LockPersonality=yes",
          "RestrictRealtime=yes",
          "RestrictSUIDSGID=yes",
          "SystemCallArchitectures=native",
          "SystemCallErrorNumber=EPERM");

  /** The last section of a service that starts at boot. */
  static final String INSTALL = "\n[Install]\nWantedBy=multi-user.target\n";

  private UnitFile() {}

  static RenderedFile of(String name, String text) {
    return RenderedFile.open(FOLDER + name, text);
  }

  static String hardening(String... more) {
    return "\n# Hardening; docs/reference/bundles.md explains what is left out, and why.\n"
        + String.join("\n", COMMON)
        + "\n"
        + String.join("\n", more)
        + "\n";
  }

  static String hardening(List<String> shared, String... more) {
    return hardening(Stream.concat(shared.stream(), Stream.of(more)).toArray(String[]::new));
  }

  /** For a script that changes the firewall or the tunnels, and needs no other right of root. */
  static String networkAdminHardening(String addressFamilies, String... more) {
    return hardening(
        List.of(
            "CapabilityBoundingSet=CAP_NET_ADMIN",
            "DevicePolicy=closed",
            "RestrictAddressFamilies=" + addressFamilies,
            "RestrictNamespaces=yes",
            "MemoryDenyWriteExecute=yes",
            "ProtectProc=invisible",
            "ProcSubset=pid",
            "SystemCallFilter=@system-service",
            "SystemCallFilter=~@privileged @resources @keyring"),
        more);
  }
}
