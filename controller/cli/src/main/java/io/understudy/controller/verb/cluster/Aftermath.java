package io.understudy.controller.verb.cluster;

import java.util.List;

/** What is left for the owner after a host was replaced. */
final class Aftermath {
  private static final String NODE =
      """
        - Give NAME what your engine and your own gateway need: users, programs, units and Docker. `understudy cluster sync` copies a compose project that it still lacks. Then run `understudy cluster apply`, which checks them.
        - IBKR has seen no login from this machine. Log in at its website from that address, then try `understudy failover --to NAME`.
        - Give NAME ssh access to the other hosts, so that it can repair them, and remove the old machine's key there.
        - Whoever has the old disk has IBKR's secrets, and may have all keys. Unless it is destroyed, change the password and the second factor at IBKR, and store each with `sudo understudy secret set`; for your own gateway, see docs/install/own-gateway.md#change-the-password.
        - For the same reason, change the tunnel's keys with `understudy cluster rotate wireguard`.
      """;

  private static final String ANY =
      """
        - ZooKeeper still trusts the old certificates: end them with `understudy cluster rotate certificates --authorities`. A rotation has three stages, with `understudy cluster apply` after each.
      """;

  private static final String SKIPPED =
      """
        - Do not let the old machine boot while a skipped host has its former keys: the two could form a majority, and log in.
      """;

  private static final String UNREACHED =
      """
        - Give these hosts their new bundles from the folder `bundles`, or they cannot reach NAME: HOSTS.
      """;

  private Aftermath() {}

  static String of(String name, boolean node, boolean voterSkipped, List<String> unreached) {
    String steps =
        (voterSkipped ? SKIPPED : "")
            + (unreached.isEmpty() ? "" : UNREACHED.replace("HOSTS", String.join(", ", unreached)))
            + (node ? NODE : "")
            + ANY;
    return ("NAME is replaced. Left to do (runbooks/procedures/lost-host.md):\n" + steps)
        .replace("NAME", name)
        .stripTrailing();
  }
}
