package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import io.understudy.settings.Format;
import io.understudy.settings.Section;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Binds the section on hosts, and checks what must hold between them. */
final class HostsReader {
  /** A host's id is a DNS label, because certificates contain it. */
  static final Format<String> ID =
      Format.text(
          "1 to 32 of a-z 0-9 -, beginning with a letter and not ending with -",
          "[a-z]([a-z0-9-]{0,30}[a-z0-9])?");

  private static final String REACHED = "HOST:PORT, where the other hosts reach its tunnel";

  static final int VOTERS_MIN = 3;
  static final int VOTERS_MAX = 9;
  private static final int PORT_MAX = 65534;
  private static final Format<String> ADDRESS =
      Format.text("an IPv4 address", HostsReader::isInet4);
  static final Format<HostAndPort> ENDPOINT =
      Format.ADDRESS.within(
          "HOST:PORT as the other hosts reach it, the port at most 65534 because key rotation also"
              + " uses the next one",
          HostsReader::isEndpoint);

  private final Section root;
  private final Section section;
  private final Section tunnel;
  private final Subnet subnet;
  private final PortPlan ports;
  private final Map<String, Section> sections = new LinkedHashMap<>();
  private final Map<String, Host> hosts = new LinkedHashMap<>();

  /** Where each tunnel address stands in the file. */
  private final Map<String, String> addresses = new HashMap<>();

  HostsReader(Section root, Section tunnel, Subnet subnet, PortPlan ports) {
    this.root = root;
    this.section = root.section("hosts");
    this.tunnel = tunnel;
    this.subnet = subnet;
    this.ports = ports;
  }

  ImmutableMap<String, Host> read() {
    section
        .named()
        .forEach((id, host) -> {
          ClusterFileReader.checkName(section, id, ID);
          Host read = host(id, host);
          checkAddress(host, "address", read.address());
          read.endpoint().ifPresent(endpoint -> checkEndpoint(host, endpoint));
          sections.put(id, host);
          hosts.put(id, read);
        });
    if (hosts.isEmpty()) {
      if (root.sound("hosts")) {
        root.missing("hosts", "a primary, a standby, a witness and an operator host");
      }
    } else {
      checkRoles();
    }
    return ImmutableMap.copyOf(hosts);
  }

  /**
   * Adds the devices of an operator, which need a tunnel address like every host.
   *
   * @param devices addresses by name
   * @return their ids
   */
  ImmutableList<String> addDevices(String operator, Section devices) {
    ImmutableList.Builder<String> ids = ImmutableList.builder();
    devices
        .namedValues(ADDRESS)
        .forEach((name, address) -> {
          ClusterFileReader.checkName(devices, name, Format.NAME);
          checkAddress(devices, name, address);
          Host device = Host.device(operator, name, address);
          hosts.put(device.id(), device);
          ids.add(device.id());
        });
    return ids.build();
  }

  /** All hosts with the devices, after what concerns them together was checked. */
  ImmutableMap<String, Host> withDevices() {
    withRole(HostRole.PRIMARY).forEach(this::checkReach);
    return ImmutableMap.copyOf(hosts);
  }

  /**
   * A primary that others cannot reach, such as one at home, can keep its tunnels up by itself, if
   * it reaches all the others.
   */
  private void checkReach(Host primary) {
    boolean othersReached =
        hosts.values().stream()
            .filter(other -> !other.id().equals(primary.id()))
            .allMatch(other -> other.endpoint().isPresent());
    if (primary.endpoint().isEmpty()
        && !othersReached
        && section(primary).sound("role", "endpoint")) {
      section(primary).missing("endpoint", REACHED);
    }
  }

  private Host host(String id, Section host) {
    HostRole role = host.required("role", Format.oneOf(HostRole.class));
    Optional<HostAndPort> endpoint = host.optional("endpoint", ENDPOINT);
    if (endpoint.isEmpty()
        && host.sound("role", "endpoint")
        && role.votes()
        && role != HostRole.PRIMARY) {
      host.missing("endpoint", REACHED);
    }
    return new Host(
        id,
        role,
        endpoint,
        host.required("address", ADDRESS),
        host.optional("firewall", Format.oneOf(FirewallMode.class)));
  }

  private void checkAddress(Section section, String key, String address) {
    if (!section.sound(key)) {
      return;
    }
    if (tunnel.sound("subnet") && !subnet.hasHost(address)) {
      section.reject(
          key, address + " (expected: an address of a host in tunnel.subnet " + subnet + ")");
    }
    String other = addresses.putIfAbsent(address, section.path(key));
    if (other != null) {
      section.reject(
          key, address + " is already used by " + other + " (expected: a unique address)");
    }
  }

  private void checkEndpoint(Section host, HostAndPort endpoint) {
    if (tunnel.sound("subnet")
        && isInet4(endpoint.getHost())
        && subnet.hasHost(endpoint.getHost())) {
      host.reject(
          "endpoint",
          endpoint + " is inside the tunnel (expected: an address outside of " + subnet + ")");
    }
    for (Host other : hosts.values()) {
      Optional<HostAndPort> taken = other.endpoint();
      if (taken.isEmpty() || !taken.get().getHost().equals(endpoint.getHost())) {
        continue;
      }
      int apart = Math.abs(taken.get().getPort() - endpoint.getPort());
      if (apart == 0) {
        host.reject(
            "endpoint",
            endpoint
                + " is already used by "
                + path(other, "endpoint")
                + " (expected: a unique endpoint)");
      } else if (apart == 1) {
        host.reject(
            "endpoint",
            endpoint
                + " is next to "
                + path(other, "endpoint")
                + ", and key rotation also uses the port after each (expected: ports at least 2"
                + " apart)");
      }
    }
    ports.tunnel(host, "endpoint", endpoint.getPort());
  }

  /** Checks the roles, and that a majority remains when one voter is lost. */
  private void checkRoles() {
    if (!section.sound(hosts.keySet().toArray(String[]::new))
        || !sections.values().stream().allMatch(host -> host.sound("role"))) {
      return;
    }
    ImmutableList<Host> primaries = withRole(HostRole.PRIMARY);
    long voters = hosts.values().stream().filter(host -> host.role().votes()).count();
    if (voters == 1 && !primaries.isEmpty()) {
      return;
    }
    if (primaries.isEmpty()) {
      root.reject("hosts", "no primary (expected: exactly one host with role primary)");
    }
    primaries.stream()
        .skip(1)
        .forEach(later ->
            section(later)
                .reject(
                    "role",
                    "a second primary, beside "
                        + primaries.getFirst().id()
                        + " (expected: exactly one; make this one a standby)"));
    if (withRole(HostRole.STANDBY).isEmpty() && primaries.size() < 2) {
      root.reject("hosts", "no standby (expected: at least one host with role standby)");
    }
    if (voters < VOTERS_MIN || voters > VOTERS_MAX || voters % 2 == 0) {
      root.reject(
          "hosts",
          voters
              + (voters == 1 ? " voter" : " voters")
              + " (expected: an odd number of primary, standby and witness hosts, 3 to 9, so that a"
              + " majority remains when one is lost; "
              + (voters > VOTERS_MAX ? "remove some" : "add a witness")
              + ")");
    }
  }

  private ImmutableList<Host> withRole(HostRole role) {
    return hosts.values().stream()
        .filter(host -> host.role() == role)
        .collect(ImmutableList.toImmutableList());
  }

  private Section section(Host host) {
    Section found = sections.get(host.id());
    if (found == null) {
      throw new IllegalStateException(host.id() + " was read from no section");
    }
    return found;
  }

  private String path(Host host, String key) {
    return section(host).path(key);
  }

  private static boolean isInet4(String text) {
    return InetAddresses.isInetAddress(text)
        && InetAddresses.forString(text) instanceof Inet4Address;
  }

  /** Whether that can be a host at all: an address or a name. */
  static boolean isHost(String host) {
    return InetAddresses.isInetAddress(host) || InternetDomainName.isValid(host);
  }

  private static boolean isEndpoint(HostAndPort endpoint) {
    String host = endpoint.getHost();
    if (endpoint.getPort() > PORT_MAX || host.equals("localhost")) {
      return false;
    }
    if (!isHost(host)) {
      return false;
    }
    if (!InetAddresses.isInetAddress(host)) {
      return true;
    }
    InetAddress address = InetAddresses.forString(host);
    return !address.isAnyLocalAddress()
        && !address.isLoopbackAddress()
        && !address.isMulticastAddress();
  }
}
