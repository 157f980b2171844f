package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Ints;
import io.understudy.bundle.cluster.Ports;
import io.understudy.bundle.cluster.Tunnel;
import io.understudy.settings.ConfigException;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives the relay the port that trading programs know, and the gateway program another one. */
final class PortChoice {
  /** IBeam's health server. */
  static final int IBEAM_HEALTH = 5001;

  private static final int UNPRIVILEGED = 1024;
  private static final int PORT_MAX = 65_535;

  /**
   * Inside a container: the forwarded ports of ib-gateway-docker for IB Gateway and for TWS, and
   * the own ports of those two. The port for paper is the next one.
   */
  private static final int FORWARDED_GATEWAY = 4003;

  private static final int FORWARDED_TWS = 7498;
  private static final ImmutableList<Integer> LIVE_PORTS =
      ImmutableList.of(FORWARDED_GATEWAY, FORWARDED_TWS, Mode.LIVE.ibGatewayPort(), 7496);

  private static final ImmutableSet<Integer> OF_THE_NODE =
      ImmutableSet.of(
          Ports.DEFAULT.api(),
          Ports.DEFAULT.http(),
          Ports.DEFAULT.page(),
          Ports.DEFAULT.coordination(),
          Ports.DEFAULT.quorum(),
          Ports.DEFAULT.election(),
          Tunnel.PORT_DEFAULT,
          Tunnel.PORT_DEFAULT + 1);

  private final Setup setup;
  private final ForeignProgram program;
  private final Set<Integer> taken = new HashSet<>(OF_THE_NODE);

  /** The replaced gateway has these. Only the relay may take one, if it was that of the API. */
  private final Set<Integer> former = new HashSet<>();

  PortChoice(Setup setup, ForeignProgram program) throws ConfigException {
    this.setup = setup;
    this.program = program;
    if (program.name().equals(ForeignProgram.IBEAM)) {
      former.add(IBEAM_HEALTH);
    }
    if (setup.services().isPresent()) {
      former.addAll(published(setup.services().get().gateways().values()));
      Set<Integer> others = published(setup.services().get().others().values());
      // A service of another profile may share a port with the gateway.
      others.removeAll(published(setup.services().get().gateways().values()));
      taken.addAll(others);
    }
  }

  private static Set<Integer> published(Collection<ComposeService> services)
      throws ConfigException {
    Set<Integer> ports = new HashSet<>();
    for (ComposeService service : services) {
      ports.addAll(service.hostPortNumbers());
    }
    return ports;
  }

  /**
   * Chooses a relay's port.
   *
   * @param checks gets a note if trading programs must change theirs
   */
  int relay(Mode mode, Map<String, String> checks) throws ConfigException {
    return relay(mode, known(mode), checks);
  }

  int relay(Mode mode, int known, Map<String, String> checks) {
    if (known >= UNPRIVILEGED && known <= PORT_MAX && taken.add(known)) {
      return known;
    }
    int port = free(mode.ibGatewayPort());
    checks.put(
        "port " + known,
        "a node cannot use it for the relay: programs connect to %d instead".formatted(port));
    return port;
  }

  /** Call it after all relays have their ports. */
  int program() {
    return free(GatewayKeys.PROGRAM_PORT.standard());
  }

  private int free(int from) {
    int port = from;
    while (former.contains(port) || !taken.add(port)) {
      port++;
    }
    return port;
  }

  private int known(Mode mode) throws ConfigException {
    int inside = inside(mode, usual());
    Optional<Setting> published = setup.container().map(each -> each.ports().get(inside));
    return published.isPresent() ? number(published.get()) : inside;
  }

  /** On which that login has offered the API, in its container or on the host. */
  Set<Integer> called(Mode mode) throws ConfigException {
    Set<Integer> ports = new HashSet<>(List.of(known(mode), inside(mode, usual())));
    if (program.driver() == Driver.IB_GATEWAY) {
      LIVE_PORTS.forEach(port -> ports.add(port + (mode == Mode.LIVE ? 0 : 1)));
    }
    return ports;
  }

  /** Ports that other programs have. */
  void avoid(Collection<Integer> ports) {
    taken.addAll(ports);
  }

  /**
   * The port on which the container offers the API to others; empty if only a guess is possible.
   */
  Optional<Integer> offered(Mode mode, String image) throws ConfigException {
    Optional<Setting> changed = setup.settings().first(program.port());
    if (image.matches(".*(gnzsnz/|ibg-controller|ibctl).*")) {
      return Optional.of(
          (image.contains("/tws") ? FORWARDED_TWS : FORWARDED_GATEWAY)
              + (mode == Mode.LIVE ? 0 : 1));
    }
    if (changed.isPresent() || program.ownPort().isPresent()) {
      return Optional.of(
          changed.isPresent() ? number(changed.get()) : program.ownPort().getAsInt());
    }
    return Optional.of(inside(mode, usual()))
        .filter(setup.container().orElseThrow().ports()::containsKey);
  }

  /** The first port of the API that is published, or else the one that the program has. */
  private int inside(Mode mode, int usual) throws ConfigException {
    Optional<Setting> changed = setup.settings().first(program.port());
    int offset = mode == Mode.LIVE ? 0 : 1;
    List<Integer> inside = new ArrayList<>();
    if (changed.isPresent()) {
      inside.add(number(changed.get()));
    }
    program.ownPort().ifPresent(inside::add);
    int unpublished = inside.isEmpty() ? usual + offset : inside.getFirst();
    if (program.driver() == Driver.IB_GATEWAY) {
      LIVE_PORTS.forEach(port -> inside.add(port + offset));
    }
    return inside.stream()
        .filter(
            port -> setup.container().filter(each -> each.ports().containsKey(port)).isPresent())
        .findFirst()
        .orElse(unpublished);
  }

  /** Other containers reach ib-gateway-docker only at its forwarded ports. */
  private int usual() {
    String images =
        setup
            .container()
            .filter(Container::ownNetwork)
            .map(container -> String.join(" ", container.images()))
            .orElse("");
    if (images.contains("gnzsnz/tws")) {
      return FORWARDED_TWS;
    }
    return images.contains("gnzsnz/ib-gateway") ? FORWARDED_GATEWAY : Mode.LIVE.ibGatewayPort();
  }

  static int number(Setting setting) throws ConfigException {
    Integer port = Ints.tryParse(setting.withoutShell().word());
    if (port == null) {
      throw setting.refused("is not a port (expected: a number like 4001)");
    }
    return port;
  }
}
