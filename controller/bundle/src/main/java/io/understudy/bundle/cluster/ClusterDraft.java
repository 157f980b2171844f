package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.Immutable;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Document;
import io.understudy.settings.Format;
import java.util.Optional;

/**
 * The few values from which a first cluster file is written. Everything else has a default or is
 * derived: tunnel addresses count from the subnet's first one.
 *
 * @param operatorHost the host that all operators work on, which may be the primary
 * @param operators names
 * @param tradingHosts hosts of programs that trade through the gateways
 */
@Immutable
public record ClusterDraft(
    String name,
    Subnet subnet,
    PublicHost primary,
    ImmutableList<PublicHost> standbys,
    ImmutableList<PublicHost> witnesses,
    String operatorHost,
    ImmutableList<String> operators,
    ImmutableList<String> tradingHosts,
    ImmutableList<GatewayDraft> gateways) {
  public static final Subnet SUBNET_DEFAULT = Subnet.parse("10.77.0.0/24");
  public static final Format<Subnet> SUBNET =
      ClusterFileReader.SUBNET.within(
          "an IPv4 network with a prefix of 8 to 27 bits and no host part, like 10.77.0.0/24",
          subnet -> subnet.prefixLength() <= 27);

  public static final Format<String> HOST_NAME = HostsReader.ID;
  public static final Format<String> GATEWAY_NAME = GatewayReader.NAME;

  /** A host that the others reach, as in {@code alpha=198.51.100.1}. */
  public static final Format<PublicHost> PUBLIC_HOST =
      new Format<>(
          "NAME=ADDRESS or NAME=ADDRESS:PORT, like alpha=198.51.100.1",
          new PublicHost("placeholder", Optional.empty()),
          PublicHost::parse,
          PublicHost::toString);

  /** The only host of a cluster, which need not be reached from elsewhere. */
  public static final Format<PublicHost> SINGLE_HOST =
      new Format<>(
          "NAME or NAME=ADDRESS, like alpha or alpha=198.51.100.1",
          new PublicHost("placeholder", Optional.empty()),
          text ->
              text.indexOf('=') < 0
                  ? new PublicHost(HostsReader.ID.parse(text), Optional.empty())
                  : PublicHost.parse(text),
          PublicHost::toString);

  /** Operators' hosts count from here, so that there is room for further voters before them. */
  private static final int OPERATORS_FROM = 10;

  private static final int TRADING_FROM = 20;

  /** More make an ensemble slower, not safer. */
  public static final int VOTERS_MAX = HostsReader.VOTERS_MAX;

  /** A host with the address that its WireGuard has on the public network, if it has one. */
  @Immutable
  public record PublicHost(String id, Optional<HostAndPort> endpoint) {
    private static PublicHost parse(String text) throws Format.Rejected {
      int equals = text.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException(text);
      }
      HostAndPort endpoint =
          HostAndPort.fromString(text.substring(equals + 1)).withDefaultPort(Tunnel.PORT_DEFAULT);
      return new PublicHost(
          HostsReader.ID.parse(text.substring(0, equals)),
          Optional.of(HostsReader.ENDPOINT.parse(endpoint.toString())));
    }

    @Override
    public String toString() {
      return endpoint.map(at -> id + "=" + at).orElse(id);
    }

    /** Its line in the file. */
    String line(HostRole role, String address) {
      return "%s: {role: %s, %saddress: %s}"
          .formatted(
              id,
              Format.printConstant(role),
              endpoint.map("endpoint: \"%s\", "::formatted).orElse(""),
              address);
    }
  }

  /** The draft as a file; {@link #check} reports whether it is valid. */
  public String text() {
    StringBuilder text =
        new StringBuilder(
            """
            # An Understudy cluster. `understudy cluster check` reports mistakes in this file,
            # `understudy cluster apply` brings all hosts to this state. It contains no secrets.

            cluster: %s

            tunnel:
              subnet: %s

            """
                .formatted(name, subnet));
    if (gateways.stream().anyMatch(GatewayDraft::attended)) {
      text.append(
          """
          timings:
            session-timeout: %ds  # each login needs a person, so the leader outlasts a longer silence

          """
              .formatted(Timings.SESSION_TIMEOUT_ATTENDED.toSeconds()));
    }
    text.append("hosts:\n");
    int next = 1;
    text.append(line(primary, HostRole.PRIMARY, next++));
    for (PublicHost standby : standbys) {
      text.append(line(standby, HostRole.STANDBY, next++));
    }
    for (PublicHost witness : witnesses) {
      text.append(line(witness, HostRole.WITNESS, next++));
    }
    if (!operatorHost.equals(primary.id())) {
      text.append(
          "  %s: {role: operator, address: %s}\n"
              .formatted(operatorHost, subnet.address(Math.max(next, OPERATORS_FROM))));
    }
    next = TRADING_FROM;
    for (String host : tradingHosts) {
      text.append("  %s: {role: trading, address: %s}\n".formatted(host, subnet.address(next++)));
    }
    text.append("\ngateways:\n");
    gateways.forEach(gateway -> text.append(gateway.text()));
    text.append("\noperators:\n");
    operators.forEach(operator ->
        text.append("  %s: {role: operator, host: %s}\n".formatted(operator, operatorHost)));
    return text.toString();
  }

  private String line(PublicHost host, HostRole role, int number) {
    return "  " + host.line(role, subnet.address(number)) + "\n";
  }

  /**
   * Reads the text as the file will be read.
   *
   * @param file how the file is named in the message
   * @throws ConfigException with every problem at once
   */
  public ClusterFile check(String file) throws ConfigException {
    return ClusterFileReader.read(file, new Document(text()));
  }

  /** Whether a user's name is also valid for an operator. */
  public static boolean mayBeOperator(String user) {
    try {
      return user.equals(Format.NAME.parse(user));
    } catch (Format.Rejected e) {
      return false;
    }
  }
}
