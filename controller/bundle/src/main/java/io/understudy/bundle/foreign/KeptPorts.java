package io.understudy.bundle.foreign;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.doctor.machine.ListeningSocket;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Mode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the ports of a kept gateway, and names each way to it that will not lead to the relay.
 */
final class KeptPorts {
  static final int NO_VNC = 6080;
  static final String USUAL_API_PORTS = "400[1-4]|749[6-9]";

  final int api;
  final int relay;
  final int program;

  /** The container's ports that stay published, besides its screens. */
  final Set<Integer> others;

  private final KeptProject kept;
  private final ComposeService gateway;
  private final Map<String, String> checks;
  private final Map<String, ComposeService> traders = new LinkedHashMap<>();

  /**
   * @param checks gets each way that ends, with its remedy
   */
  KeptPorts(KeptProject kept, PortChoice ports, Mode mode, Map<String, String> checks)
      throws ConfigException {
    this.kept = kept;
    this.checks = checks;
    gateway = kept.gatewayService();
    boolean byName = false;
    for (Map.Entry<String, ComposeService> other : kept.engine().entrySet()) {
      ports.avoid(published(other.getValue()).values());
      if (other.getValue().mayTrade()) {
        traders.put(other.getKey(), other.getValue());
        byName |= !Collections.disjoint(other.getValue().networks(), gateway.networks());
        // The remedy for a shared network is to connect by name, and must not move the port.
        byName |= other.getValue().last("network_mode").contains(":");
      }
    }
    int direct = mode.ibGatewayPort();
    Optional<Integer> offered = ports.offered(mode, gateway.image());
    Map<Integer, Integer> published = published(gateway);
    api =
        offered.orElse(
            Iterables.getFirst(
                Sets.intersection(published.keySet(), OwnGateway.API_PORTS),
                mentioned(direct + 2, direct)));
    if (offered.isEmpty() || gateway.change().isPresent()) {
      checks.put(
          "api-port",
          "is a guess for this image: if its container does not offer the API on %d, publish the right port, or correct external.api-port"
              .formatted(api));
    }

    others =
        new TreeSet<>(
            Sets.difference(
                published.keySet(), Sets.union(OwnGateway.API_PORTS, OwnGateway.SCREENS)));
    others.remove(api);
    others.stream()
        .filter(port -> port != NO_VNC)
        .forEach(port ->
            checks.put(
                "port " + port,
                "stays open, also during a halt: if orders can pass there, remove it from external.other-ports"));
    Collection<Integer> closed =
        gateway.ownNetwork()
            ? Maps.filterKeys(published, port -> port == api || OwnGateway.API_PORTS.contains(port))
                .values()
            : List.of(api, direct);
    ports.avoid(
        Stream.concat(
                published.values().stream(),
                HostUse.of(kept.tools).sockets().stream().map(ListeningSocket::port))
            .filter(port -> !closed.contains(port))
            .toList());
    relay =
        ports.relay(
            mode,
            !gateway.ownNetwork()
                ? mentioned(api == direct + 2 ? direct : api, api)
                : byName ? api : published.getOrDefault(api, published.getOrDefault(direct, api)),
            checks);
    ports.avoid(closed);
    program = ports.program();
    closed.stream()
        .filter(port -> port != relay)
        .forEach(port ->
            checks.putIfAbsent(
                "port " + port,
                "is no longer published: programs on this host connect to 127.0.0.1:%d instead"
                    .formatted(relay)));
    if (!closed.isEmpty()) {
      checks.put(
          "other machines",
          "no longer reach the API at this host's address: give them an ssh tunnel to 127.0.0.1:%d, or see docs/connect/trading.md"
              .formatted(relay));
    }
    checkGateway();
    for (Map.Entry<String, ComposeService> trader : traders.entrySet()) {
      String remedy = "connect to %s:%d".formatted(kept.gateway, relay);
      obstacle(trader.getValue(), closed)
          .ifPresent(why -> checks.put("service " + trader.getKey(), why + remedy));
      checkOtherCall(trader.getKey(), trader.getValue());
    }
  }

  private static Map<Integer, Integer> published(ComposeService service) throws ConfigException {
    Map<Integer, Integer> ports = new TreeMap<>();
    for (Map.Entry<Integer, Setting> port : service.ports().entrySet()) {
      ports.put(port.getKey(), PortChoice.number(port.getValue()));
    }
    return ports;
  }

  /** The usual port, unless a trader names only the other. */
  private int mentioned(int usual, int other) throws ConfigException {
    for (ComposeService trader : traders.values()) {
      if (trader.mentions("" + other) && !trader.mentions("" + usual)) {
        return other;
      }
    }
    return usual;
  }

  private void checkGateway() throws ConfigException {
    if (!gateway.ownNetwork()) {
      checks.put(
          "network_mode",
          "the gateway leaves the host's network: to reach its screen, list that under ports");
    }
    if (gateway.names("cap_add").contains("NET_ADMIN")) {
      checks.put(
          "cap_add",
          "IMPORTANT: no halt holds for a VPN inside the gateway's container: turn it off, and connect to the relay");
    }
    if (!gateway.names("depends_on").isEmpty()) {
      checks.put(
          "depends_on",
          "the gateway starts before %s, and cannot reach them: run what it needs outside this project"
              .formatted(gateway.names("depends_on")));
    }
    for (String key : gateway.networks()) {
      String name = kept.dockerName("networks", key);
      List<String> guests =
          kept.containers.orElse(List.of()).stream()
              .filter(each -> each.runs() && each.isOn(name) && !kept.own.contains(each))
              .map(DockerContainer::name)
              .toList();
      boolean external = kept.project.attribute("networks", key, "external").equals("true");
      if (!guests.isEmpty() && !external && !traders.isEmpty()) {
        throw Refusal.of(
            kept.files,
            "network " + name,
            "must be made again for the engine to reach the relay, which %s prevent: run `docker network disconnect %s` for each, and connect them again after the login. They then find the relay at 10.77.0.1:%d"
                .formatted(guests, name, relay));
      }
      if (!guests.isEmpty() || external || name.equals(key)) {
        checks.put(
            "network " + name,
            "containers of other projects%s lose the gateway: before the login, move them into this project, or to the host's network and 127.0.0.1:%d"
                .formatted(guests.isEmpty() ? "" : " " + guests, relay));
      }
      if (!kept.project
          .attribute("services", kept.gateway, "networks", key, "ipv4_address")
          .isEmpty()) {
        checks.put(
            "ipv4_address",
            "the gateway loses its fixed address: connect to %s:%d".formatted(kept.gateway, relay));
      }
    }
  }

  private String apiPorts() {
    return USUAL_API_PORTS + "|" + api;
  }

  /** A call of a screen or a web server in the gateway's container must not go to the relay. */
  private void checkOtherCall(String name, ComposeService caller) throws ConfigException {
    caller
        .mention(
            "%s:(?!(%s|%d)\\b)[0-9]+".formatted(Pattern.quote(kept.gateway), apiPorts(), relay))
        .ifPresent(address ->
            checks.put(
                address,
                "will no longer answer %s, because that name leads only to the relay: if a server listens there, run it as a service of its own"
                    .formatted(name)));
  }

  /** The beginning of a sentence, if that service may not find the relay where its gateway was. */
  private Optional<String> obstacle(ComposeService trader, Collection<Integer> closed)
      throws ConfigException {
    if (trader.last("network_mode").contains(":")) {
      return Optional.of(
          "shares another container's network: if it trades, remove its network_mode, and ");
    }
    if (!trader.networks().isEmpty()
        && !closed.isEmpty()
        && trader.mentions("host.docker.internal|172[.][0-9]+[.]0[.]1")
        && trader.mentions(Joiner.on('|').join(closed))) {
      return Optional.of(
          "may call the gateway at the host's address, where the relay does not listen: ");
    }

    Set<String> all = new HashSet<>();
    for (ComposeService service : kept.engine().values()) {
      for (String key : service.networks()) {
        if (!kept.project.attribute("networks", key, "internal").equals("true")) {
          all.add(key);
        }
      }
    }
    List<String> ways = trader.networks().stream().filter(all::contains).toList();
    if (!Collections.disjoint(trader.networks(), gateway.networks())
        && (ways.size() != 1 || (all.size() > 1 && !ways.contains("default")))) {
      return Optional.of(
          "reaches the relay only if its one way out is the network default: if it trades, put it there, make its other networks internal, and ");
    }
    boolean otherPort =
        trader.mentions(Pattern.quote(kept.gateway) + ":(?!" + relay + ")(" + apiPorts() + ")")
            || (trader.mentions(apiPorts()) && !trader.mentions("" + relay));
    return Optional.of(
            "names another port of the gateway, and only that of the relay will answer: ")
        .filter(_ -> otherPort);
  }
}
