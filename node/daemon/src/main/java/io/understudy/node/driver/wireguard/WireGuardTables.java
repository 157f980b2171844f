package io.understudy.node.driver.wireguard;

import java.io.IOException;

/** Reads one of WireGuard's tables for all tunnels. */
@FunctionalInterface
interface WireGuardTables {
  /**
   * Returns the output of {@code wg show all TABLE}. Blocks for some seconds at most.
   *
   * @param table {@code allowed-ips} or {@code latest-handshakes}
   * @throws IOException if the table cannot be read
   */
  String shown(String table) throws IOException, InterruptedException;
}
