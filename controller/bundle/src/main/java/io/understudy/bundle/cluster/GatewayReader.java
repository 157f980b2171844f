package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.GatewayFile;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewaySection;
import io.understudy.settings.gateway.Key;
import java.time.Duration;

/**
 * Reads the section of one gateway, and checks it against the rest of the cluster.
 *
 * @param nodes their names; empty if the hosts have problems
 * @param sessionTimeout of the nodes
 */
record GatewayReader(
    PortPlan ports, EngineClaims engines, ImmutableList<String> nodes, Duration sessionTimeout) {
  /** Files with a gateway's secrets are named after it. */
  static final Format<String> NAME =
      Format.NAME.within(
          Format.NAME.expected()
              + " and not ending with -positions, because the files with its secrets would be"
              + " named like another gateway's",
          name -> !name.endsWith("-positions"));

  private static final Format<String> ABSOLUTE_PATH =
      Format.text(
          "an absolute path on the nodes, without spaces or quotes", "/[^\\s\\p{Cntrl}\"'\\\\]+");

  Gateway read(String name, Section section) {
    GatewaySection gateway =
        GatewaySection.read(
            section,
            new GatewayFile(
                Dialect.CLUSTER, _ -> ABSOLUTE_PATH, Timings.selfFenceLead(sessionTimeout)));
    Secrets.refuse(section, "username", "password", "totp", "secret", "account");
    gateway.section("positions").ifPresent(below -> Secrets.refuse(below, "user", "password"));
    gateway.section("web-api").ifPresent(below -> Secrets.refuse(below, "token"));
    for (Key<Integer> key : ImmutableList.of(GatewayKeys.RELAY_PORT, GatewayKeys.PROGRAM_PORT)) {
      ports.claim(section, key.name(), gateway.values().get(key));
    }
    gateway
        .values()
        .byNode()
        .forEach((key, each) -> each.keySet().forEach(node -> checkNode(gateway, key, node)));
    TradingEngine.of(name, gateway.values()).ifPresent(engine -> engines.check(engine, gateway));
    OwnGateway.of(name, gateway.values()).ifPresent(own -> engines.check(own, gateway));
    return new Gateway(name, gateway.values());
  }

  private void checkNode(GatewaySection gateway, Key<?> key, String node) {
    if (!nodes.isEmpty() && !nodes.contains(node)) {
      gateway.reject(
          key, node + " is not a node in this file (expected: " + String.join(", ", nodes) + ")");
    }
  }
}
