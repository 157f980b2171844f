package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.util.Optional;
import java.util.TreeMap;

/** Declares the other program's container for the driver external. No secret is taken. */
final class KeptGateway {
  private static final String INSTEAD = ", or let the node log in with --driver ib-gateway";

  /** The settings that matter to the node even if the tool logs in. */
  private static final String STILL_CHECKED = "(?i).*(READ.?ONLY|MODE|REGION|TWS_SERVER).*";

  private KeptGateway() {}

  /**
   * @param taken what the node's own login would get from the same files
   */
  static Import of(Setup setup, ForeignProgram program, Import taken, Import.Choices choices)
      throws ConfigException {
    Container.Place place = place(setup, program, taken);
    GatewayDraft own = taken.gateways().getFirst();
    TreeMap<String, String> checks = new TreeMap<>();
    checks.putAll(Maps.filterKeys(taken.checks(), name -> name.matches(STILL_CHECKED)));
    PortChoice ports = new PortChoice(setup, program);
    int offered = ports.offered(own.mode());
    int relay = ports.relay(own.mode(), place.bridged() ? offered : own.relayPort(), checks);
    if (relay != own.relayPort()) {
      checks.put(
          "port " + own.relayPort(),
          "is no longer published: programs on this host connect to %d instead".formatted(relay));
    }
    if (own.readOnly()) {
      checks.put("read-only", "the gateway refuses orders, so external.read-only is set too");
    }
    GatewayDraft kept =
        new GatewayDraft(
            own.name(),
            Driver.EXTERNAL,
            own.mode(),
            relay,
            ports.program(),
            // A paper user name was reported to need none.
            choices
                .secondFactor()
                .orElse(own.mode() == Mode.PAPER ? SecondFactor.NONE : own.secondFactor()),
            Optional.empty(),
            Optional.empty(),
            own.readOnly(),
            Optional.empty(),
            ImmutableMap.of(
                "compose", place.file().toString(),
                "service", '"' + place.service() + '"',
                "api-port", Integer.toString(offered)),
            own.region(),
            Optional.of(place.file().toString()).filter(_ -> !place.others().isEmpty()));
    return new Import(
        taken.program(),
        taken.files(),
        ImmutableList.of(kept),
        ImmutableMap.of(),
        ImmutableList.of(),
        ImmutableSortedMap.copyOf(checks),
        ImmutableSortedMap.of(),
        changes(place, relay));
  }

  private static Container.Place place(Setup setup, ForeignProgram program, Import taken)
      throws ConfigException {
    if (program.driver() != Driver.IB_GATEWAY) {
      throw Refusal.of(setup.files(), "", "the driver external runs only IB Gateway: leave it out");
    }
    if (taken.gateways().size() > 1) {
      throw Refusal.of(
          setup.files(), "", "one container runs two logins: give each a compose file" + INSTEAD);
    }
    Container.Place place =
        setup
            .container()
            .flatMap(Container::place)
            .orElseThrow(() ->
                Refusal.of(
                    setup.files(),
                    "",
                    "no single service is the gateway: name a compose file that has one"
                        + INSTEAD));
    if (!place.file().toString().matches("[\\w./+-]+") || !place.service().matches("[\\w.-]+")) {
      throw Refusal.of(
          setup.files(),
          "",
          "its path or its service has other characters than letters, digits and . _ + -: move it"
              + INSTEAD);
    }
    return place;
  }

  private static ImmutableList<String> changes(Container.Place place, int relay) {
    ImmutableList.Builder<String> changes = ImmutableList.builder();
    changes.add(
        "The installation stops %s. It then runs only on the leader, from `understudy login` on. Do not start it by hand."
            .formatted(place.service()),
        "It gets a network of its own, and only the daemon reaches its API. Programs on this host connect to the relay at 127.0.0.1:%d."
            .formatted(relay));
    if (!place.others().isEmpty()) {
      changes.add(
          "The other services (%s) stop too, and follow the leader as its engine. For them, the name %s leads to the relay. Add their folders and volumes to engine.state."
              .formatted(String.join(", ", place.others()), place.service()));
    }
    return changes.add("Your files and secrets stay as they are.").build();
  }
}
