package io.understudy.bundle.foreign;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.ConfigException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says how the other services of a project reach the relay, once the node logs in by itself. */
final class ReplacedGateway {
  private static final String DEFAULT = "default";

  private final ProjectServices services;
  private final Import taken;
  private final GatewayCalls calls;
  private final String gateway;

  ReplacedGateway(ProjectServices services, PortChoice ports, Import taken) throws ConfigException {
    this.services = services;
    this.taken = taken;
    calls =
        new GatewayCalls(services, ports, taken.gateways(), ClusterDraft.SUBNET_DEFAULT.address(1));
    gateway = String.join(" or ", services.gateways().keySet());
  }

  Import declared() throws ConfigException {
    List<String> edits = new ArrayList<>();
    Map<String, ComposeService> callers = new LinkedHashMap<>();
    Map<String, ComposeService> possible = new LinkedHashMap<>();
    for (Map.Entry<String, ComposeService> other : services.others().entrySet()) {
      String name = other.getKey();
      ComposeService service = other.getValue();
      List<String> found = calls.of(name, service);
      edits.addAll(found);
      if (!found.isEmpty()) {
        callers.put(name, service);
      } else if (service.mayTrade()) {
        edits.add("If %s calls it, give it the address %s.".formatted(name, calls.relays()));
        possible.put(name, service);
      }
      edits.addAll(ties(name, service));
    }
    callers.putAll(possible);
    List<String> bridge = bridge(callers);
    edits.addAll(bridge);
    return new Import(
        taken.program(),
        taken.files(),
        taken.gateways().stream()
            .map(draft -> bridge.isEmpty() ? draft : draft.withBridge())
            .collect(toImmutableList()),
        taken.secrets(),
        taken.missing(),
        taken.checks(),
        taken.remarks(),
        changes(edits, !callers.isEmpty()),
        taken.state());
  }

  /** Compose refuses a file in which these keys name a service that is gone. */
  private List<String> ties(String name, ComposeService service) throws ConfigException {
    List<String> edits = new ArrayList<>();
    for (String key : List.of("depends_on", "links", "volumes_from")) {
      for (String entry : service.names(key)) {
        if (services.gateways().containsKey(entry.replaceFirst(":.*", ""))) {
          edits.add("Remove %s from the %s of %s.".formatted(entry, key, name));
        }
      }
    }
    if (calls.sharesNetwork(service)) {
      edits.add(
          "Remove the network_mode of %s, or the whole service if it is only a proxy of %s."
              .formatted(name, gateway));
    } else if (service.last("network_mode").equals("bridge") && service.mayTrade()) {
      edits.add("Remove the network_mode of %s.".formatted(name));
    }
    return edits;
  }

  /** The firewall admits one bridge, and a container uses only that of its default route. */
  private List<String> bridge(Map<String, ComposeService> callers) throws ConfigException {
    Map<String, List<String>> ways = new LinkedHashMap<>();
    for (Map.Entry<String, ComposeService> caller : callers.entrySet()) {
      ComposeService service = caller.getValue();
      if (service.last("network_mode").equals("bridge") || calls.sharesNetwork(service)) {
        ways.put(caller.getKey(), List.of(DEFAULT));
      } else if (!service.networks().isEmpty()) {
        ways.put(caller.getKey(), without("internal", service.networks()));
      }
    }
    if (ways.isEmpty()) {
      return List.of();
    }
    List<String> own = without("external", ways.values().iterator().next());
    String network = own.isEmpty() ? DEFAULT : own.getFirst();
    List<String> edits = new ArrayList<>();
    ways.forEach((name, out) -> {
      if (!out.equals(List.of(network))) {
        edits.add(
            "To reach the relay, %s must be on the network %s, and its other networks must be internal."
                .formatted(name, network));
      }
    });
    edits.addAll(
        List.of(
            "Add these lines, or merge them with your networks. The firewall admits only this bridge:",
            "  networks:",
            "    %s:".formatted(network),
            "      driver_opts: {com.docker.network.bridge.name: %s}"
                .formatted(GatewayDraft.BRIDGE)));
    return List.copyOf(edits);
  }

  private List<String> without(String trait, List<String> networks) throws ConfigException {
    List<String> rest = new ArrayList<>();
    for (String key : networks) {
      if (!services.project().attribute("networks", key, trait).equals("true")) {
        rest.add(key);
      }
    }
    return rest;
  }

  private ImmutableList<String> changes(List<String> edits, boolean called) {
    ImmutableList.Builder<String> changes = ImmutableList.builder();
    changes.add(
        "The node logs in instead of the service %s. Before `understudy login`, run `docker compose down` in its folder%s"
            .formatted(
                gateway, services.others().isEmpty() ? "." : ", and then edit the project:"));
    if (!services.others().isEmpty()) {
      changes.add("  Remove the service %s.".formatted(gateway));
      edits.forEach(edit -> changes.add("  " + edit));
      changes.add(
          "After the login, run `docker compose up -d`."
              + (called
                  ? " Before you add a standby, declare the project as the engine: see docs/connect/engine.md."
                  : ""));
    }
    if (!taken.gateways().getFirst().driver().speaksTws()) {
      changes.add(
          "A program that verifies the relay's certificate must trust /etc/understudy/tls/authority.crt.");
    }
    return changes
        .add(
            "Containers of other projects lose the gateway: see docs/connect/trading.md#from-a-container.")
        .build();
  }
}
