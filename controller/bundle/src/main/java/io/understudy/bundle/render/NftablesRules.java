package io.understudy.bundle.render;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSortedSet;
import java.util.stream.Collectors;

/**
 * {@code firewall.nft}: the table {@code inet understudy}, replaced in one transaction, so the host
 * is never without rules. It leaves all other tables alone. A packet has to pass all tables, so a
 * port that another one allows must also be allowed here: by the files that the input chain
 * includes, and for the name servers of container networks, which listen on the host's bridges.
 *
 * <p>While the host has a firewall of its own, {@link OwnFirewall} puts its IP versions into the
 * set {@code own_firewall}, and this table then guards only the tunnel and the cluster's ports. The
 * set is empty when the rules are loaded.
 *
 * <p>A plain word may become a keyword, as "tunnel" did in nftables 1.1.6. So each name in our
 * rules has an underscore, except for this table's, which is the product's own. No table may be
 * renamed: the scripts of a released bundle replace and remove only the tables that they know, so a
 * rollback would leave the other one in force.
 */
final class NftablesRules {
  static final String TARGET = "/etc/understudy/firewall.nft";

  private NftablesRules() {}

  static RenderedFile of(Place place) {
    return RenderedFile.open(TARGET, text(place));
  }

  private static String text(Place place) {
    return "#!/usr/sbin/nft -f\n"
        + place.header()
        + """

        # Created first, so that deleting it also works the first time.
        table inet understudy
        delete table inet understudy

        table inet understudy {
          set own_firewall {
            type nf_proto
          }

          chain on_input {
            type filter hook input priority filter; policy drop;
            iif "lo" accept
            iifname != { %1$s } ip saddr %2$s drop comment "tunnel addresses from elsewhere"
        %7$s    iifname != { %1$s } ip daddr %2$s drop comment "tunnel addresses from elsewhere"
            ct state established,related accept
            ct state invalid drop
        %5$s    icmp type { echo-request, destination-unreachable, time-exceeded, parameter-problem } accept
            icmpv6 type { echo-request, destination-unreachable, packet-too-big, time-exceeded, parameter-problem } accept
            icmpv6 type { nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } ip6 hoplimit 255 accept
            ip6 saddr fe80::/10 icmpv6 type { mld-listener-query, mld-listener-report, mld-listener-done, mld2-listener-report } accept
            ip6 saddr fe80::/10 udp sport 547 udp dport 546 accept comment "DHCPv6"
        %3$s    tcp dport 22 accept comment "ssh"
            iifname "podman*" meta l4proto { tcp, udp } th dport 53 accept comment "names of containers"
            iifname "virbr*" meta l4proto { tcp, udp } th dport { 53, 67 } accept comment "names and addresses of virtual machines"
            include "/etc/understudy/firewall.d/*.nft"
            iifname { %1$s } jump from_peers
            iifname { %1$s } drop
        %6$s    meta nfproto @own_firewall accept comment "left to the firewall of the host"
            include "/etc/understudy/firewall-own-ports*.nft"
          }

          chain from_peers {
        %4$s  }

          chain on_forward {
            type filter hook forward priority filter; policy accept;
        %8$s    iifname { %1$s } drop comment "the tunnel leads to this host alone"
            oifname { %1$s } drop comment "the tunnel leads to this host alone"
            ip saddr %2$s drop comment "tunnel addresses from elsewhere"
            ct original ip daddr %2$s drop comment "tunnel addresses from elsewhere"
          }
        }
        """
            .formatted(
                Place.INTERFACES.stream()
                    .map(name -> '"' + name + '"')
                    .collect(Collectors.joining(", ")),
                place.cluster().tunnel().subnet(),
                tunnel(place),
                openPorts(place),
                closed("tcp dport", Firewall.programPorts(place), "gateway programs"),
                closed(
                    "meta l4proto { tcp, udp } th dport",
                    Firewall.clusterPorts(place),
                    "ports of the cluster"),
                ContainerAccess.input(place) + ContainerAccess.answersOfGateways(place),
                ContainerAccess.forward(place));
  }

  private static String closed(String match, ImmutableSortedSet<Integer> ports, String purpose) {
    return ports.isEmpty()
        ? ""
        : "    %s { %s } drop comment \"%s\"\n"
            .formatted(match, Joiner.on(", ").join(ports), purpose);
  }

  private static String tunnel(Place place) {
    return place.tunnelPorts().isEmpty()
        ? ""
        : "    udp dport { %s } accept comment \"WireGuard\"\n"
            .formatted(Joiner.on(", ").join(place.tunnelPorts()));
  }

  private static String openPorts(Place place) {
    StringBuilder text = new StringBuilder();
    for (Firewall.OpenPort opening : Firewall.openPorts(place)) {
      text.append(
          "    ip saddr { %s } %s dport %d accept comment \"%s\"\n"
              .formatted(
                  Joiner.on(", ").join(opening.from()),
                  opening.protocol(),
                  opening.port(),
                  opening.purpose()));
    }
    return text.toString();
  }
}
