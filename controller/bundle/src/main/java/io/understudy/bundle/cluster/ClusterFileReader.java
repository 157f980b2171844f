package io.understudy.bundle.cluster;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.settings.ConfigException;
import io.understudy.settings.ConfigException.Problem;
import io.understudy.settings.Document;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import io.understudy.settings.SettingsFile;
import io.understudy.settings.gateway.GatewayKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Binds {@code cluster.yaml} to {@link ClusterFile}. Hosts, gateways and alerts have readers of
 * their own; what concerns several of them is checked here and in {@link PortPlan}.
 */
final class ClusterFileReader {
  private static final Format<Duration> KEEPALIVE =
      Format.DURATION.within(
          "whole seconds from 10s to 2m: with low equal values both ends can keep starting"
              + " handshakes at the same moment, so that none completes",
          value ->
              value.compareTo(Tunnel.KEEPALIVE_MIN) >= 0
                  && value.compareTo(Tunnel.KEEPALIVE_MAX) <= 0
                  && value.toMillis() % 1000 == 0);
  private static final Format<Duration> TICK =
      Format.DURATION.within(
          "a duration from 100ms to 500ms: the lease relies on a ping between the servers every"
              + " half tick",
          value ->
              value.compareTo(Timings.TICK_MIN) >= 0 && value.compareTo(Timings.TICK_MAX) <= 0);
  static final Format<Subnet> SUBNET =
      new Format<>(
          "an IPv4 network with a prefix of 8 to 30 bits and no host part, like 10.77.0.0/24",
          Subnet.parse("10.77.0.0/24"),
          Subnet::parse,
          Subnet::toString);

  /** A port for one of our programs, which run without root privileges. */
  static final Format<Integer> PORT = GatewayKeys.UNPRIVILEGED_PORT;

  private static final String AUTHORITY = "authority";

  private final PortPlan ports = new PortPlan();

  private ClusterFileReader() {}

  static ClusterFile load(Path file) throws ConfigException {
    Path absolute = file.toAbsolutePath().normalize();
    String text =
        SettingsFile.text(
            absolute,
            "on a node of a cluster, `understudy cluster recover` rebuilds its folder; for a new"
                + " cluster, make one with `understudy cluster init`; or name another");
    return read(absolute.toString(), new Document(text));
  }

  /**
   * @param file how the file is named in the message
   */
  static ClusterFile read(String file, Document document) throws ConfigException {
    if (!document.readable()) {
      throw new ConfigException(file, document.problems());
    }
    ClusterFile cluster = new ClusterFileReader().bind(document.root());
    ImmutableList<Problem> problems = document.problems();
    if (!problems.isEmpty()) {
      throw new ConfigException(file, problems);
    }
    return cluster;
  }

  private ClusterFile bind(Section root) {
    String name = root.required("cluster", Format.NAME);
    Section tunnelSection = root.section("tunnel");
    Tunnel tunnel = tunnel(tunnelSection);
    HostsReader hosts = new HostsReader(root, tunnelSection, tunnel.subnet(), ports);
    ImmutableMap<String, Host> installed = hosts.read();
    Ports listening = ports(root.section("ports"));
    Timings timings = timings(root.section("timings"));
    ImmutableMap<String, Gateway> gateways = gateways(root, installed, timings);
    ImmutableMap<String, Operator> operators = operators(root, installed, hosts);
    return new ClusterFile(
        name,
        tunnel,
        hosts.withDevices(),
        listening,
        timings,
        gateways,
        operators,
        AlertsReader.read(root.section("alerts"), ports),
        log(root.section("log")),
        drills(root.section("drills"), operators));
  }

  private static Tunnel tunnel(Section section) {
    return new Tunnel(
        section.required("subnet", SUBNET),
        section.optional("keepalive", KEEPALIVE, Tunnel.KEEPALIVE_DEFAULT),
        section.optional(
            "mtu", Format.integer(Tunnel.MTU_MIN, Tunnel.MTU_MAX), Tunnel.MTU_DEFAULT));
  }

  private Ports ports(Section section) {
    return new Ports(
        port(section, "api", Ports.DEFAULT.api()),
        port(section, "http", Ports.DEFAULT.http()),
        port(section, "page", Ports.DEFAULT.page()),
        port(section, "coordination", Ports.DEFAULT.coordination()),
        port(section, "quorum", Ports.DEFAULT.quorum()),
        port(section, "election", Ports.DEFAULT.election()));
  }

  private int port(Section section, String key, int standard) {
    int port = section.optional(key, PORT, standard);
    ports.claim(section, key, port);
    return port;
  }

  private static Timings timings(Section section) {
    Duration tick = section.optional("tick", TICK, Timings.DEFAULT.tick());
    Duration usual = timeout(section, "session-timeout", Timings.DEFAULT.sessionTimeout(), tick);
    Duration alone = timeout(section, "session-timeout-alone", usual, tick);
    return new Timings(usual, tick, Comparators.max(usual, alone));
  }

  private static Duration timeout(Section section, String key, Duration standard, Duration tick) {
    Duration timeout =
        section.optional(
            key,
            Format.durationWithin(Timings.SESSION_TIMEOUT_MIN, Timings.SESSION_TIMEOUT_MAX),
            standard);
    if (section.sound("tick", "session-timeout", key)
        && timeout.toMillis() % tick.toMillis() != 0) {
      long ticks = timeout.toMillis() / tick.toMillis() + 1;
      section.reject(
          key,
          Format.printDuration(timeout)
              + " (expected: a whole number of ticks of "
              + Format.printDuration(tick)
              + ", such as "
              + Format.printDuration(tick.multipliedBy(ticks))
              + ")");
    }
    return timeout;
  }

  private static Log log(Section section) {
    return new Log(
        section.optional("format", Format.oneOf(Log.Format.class), Log.DEFAULT.format()),
        section.optional("level", Format.oneOf(Log.Level.class), Log.DEFAULT.level()));
  }

  private static Drills drills(Section section, ImmutableMap<String, Operator> operators) {
    Drills.Unattended unattended =
        section.optional(
            "unattended", Format.oneOf(Drills.Unattended.class), Drills.DEFAULT.unattended());
    Optional<String> operator = section.optional("operator", Format.NAME);
    if (operator.isPresent() && !operators.isEmpty()) {
      Operator named = operators.get(operator.get());
      if (named == null || named.role() != Operator.Role.OPERATOR) {
        section.reject(
            "operator",
            operator.get() + " (expected: an operator in this file with role operator)");
      }
    }
    if (unattended != Drills.Unattended.NONE && section.sound("operator") && operator.isEmpty()) {
      section.missing("operator", "whose certificate unattended drills use");
    }
    if (unattended != Drills.Unattended.NONE
        && section.sound("operator")
        && operator.map(operators::get).filter(each -> !each.hasHost()).isPresent()) {
      section.reject(
          "operator",
          operator.get()
              + " has only devices (expected: an operator with a host, which runs them)");
    }
    return new Drills(
        unattended, operator, section.optional("probes", Format.TRUTH, Drills.DEFAULT.probes()));
  }

  private ImmutableMap<String, Gateway> gateways(
      Section root, ImmutableMap<String, Host> hosts, Timings timings) {
    Section section = root.section("gateways");
    GatewayReader reader =
        new GatewayReader(
            ports,
            new EngineClaims(),
            hosts.values().stream()
                .filter(host -> host.role().node())
                .map(Host::id)
                .collect(ImmutableList.toImmutableList()),
            timings.sessionTimeout(
                hosts.values().stream().filter(host -> host.role().votes()).count()));
    Map<String, Gateway> gateways = new LinkedHashMap<>();
    section
        .named()
        .forEach((name, gateway) -> {
          checkName(section, name, GatewayReader.NAME);
          gateways.put(name, reader.read(name, gateway));
        });
    if (gateways.isEmpty() && root.sound("gateways")) {
      root.missing("gateways", "at least one gateway, an IBKR username");
    }
    return ImmutableMap.copyOf(gateways);
  }

  private static ImmutableMap<String, Operator> operators(
      Section root, ImmutableMap<String, Host> installed, HostsReader hosts) {
    Section section = root.section("operators");
    Map<String, Operator> operators = new LinkedHashMap<>();
    section
        .named()
        .forEach((name, operator) -> {
          checkName(section, name, Format.NAME);
          if (name.equals(AUTHORITY)) {
            section.reject(
                name,
                "belongs to the authority, whose certificate has this name in an operator's folder"
                    + " (choose another name)");
          }
          operators.put(name, operator(name, operator, installed, hosts));
        });
    if (operators.isEmpty() && root.sound("operators")) {
      root.missing("operators", "at least one operator with a host, who can command the nodes");
    }
    return ImmutableMap.copyOf(operators);
  }

  private static Operator operator(
      String name, Section section, ImmutableMap<String, Host> installed, HostsReader hosts) {
    Operator.Role role = section.required("role", Format.oneOf(Operator.Role.class));
    ImmutableList<String> devices = hosts.addDevices(name, section.section("devices"));
    String host =
        devices.isEmpty()
            ? section.required("host", HostsReader.ID)
            : section.optional("host", HostsReader.ID).orElse(devices.getFirst());
    if (section.has("host") && section.sound("host") && !installed.isEmpty()) {
      checkOperatorHost(section, host, installed);
    }
    return new Operator(name, role, host);
  }

  private static void checkOperatorHost(
      Section section, String host, ImmutableMap<String, Host> hosts) {
    Host named = hosts.get(host);
    if (named != null && (named.role() == HostRole.OPERATOR || named.role().node())) {
      return;
    }
    ImmutableList<String> fit =
        hosts.values().stream()
            .filter(candidate -> candidate.role() == HostRole.OPERATOR)
            .map(Host::id)
            .collect(ImmutableList.toImmutableList());
    String found =
        named == null
            ? host + " is not a host in this file"
            : host + " has the role " + Format.printConstant(named.role());
    String remedy =
        fit.isEmpty()
            ? "a node, or a host with role operator; there is none, add one to hosts"
            : "a host with role operator: " + String.join(", ", fit);
    section.reject("host", found + " (expected: " + remedy + ")");
  }

  /** Checks a key that the author of the file chose. */
  static void checkName(Section section, String name, Format<String> format) {
    try {
      var _ = format.parse(name);
    } catch (Format.Rejected e) {
      section.reject(name, e.sentence());
    }
  }
}
