package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import java.math.BigDecimal;
import java.net.URI;
import java.util.Optional;

/**
 * Where alerts go. With any channel the nodes run Prometheus and Alertmanager. Tokens and passwords
 * are entered on the hosts and never appear here.
 *
 * @param webhook receives every alert except the dead-man's switch
 * @param receiver whether the nodes have an Alertmanager receiver of the user's own as a secret; it
 *     gets the same alerts as the webhook
 * @param heartbeat receives only the dead-man's switch: a service that warns an operator when it
 *     receives nothing
 */
@Immutable
@SuppressWarnings("Immutable") // URI is immutable.
public record Alerts(
    Optional<Telegram> telegram,
    Optional<Email> email,
    Optional<URI> webhook,
    boolean receiver,
    Optional<URI> heartbeat,
    MonitoringPorts ports,
    Limits limits) {
  public static final Alerts NONE =
      new Alerts(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          MonitoringPorts.DEFAULT,
          Limits.DEFAULT);

  /** Whether there is any channel. */
  public boolean wanted() {
    return telegram.isPresent()
        || email.isPresent()
        || webhook.isPresent()
        || receiver
        || heartbeat.isPresent();
  }

  /**
   * A Telegram chat; the bot's token is a secret of the nodes.
   *
   * @param chatId negative for a group
   */
  @Immutable
  public record Telegram(long chatId) {}

  /**
   * Mail through a smart host; its password is a secret of the nodes.
   *
   * @param smartHost {@code host:port}
   */
  @Immutable
  public record Email(String to, String from, String smartHost, Optional<String> username) {}

  /**
   * When the alerts on the owner's trading fire.
   *
   * @param drawdownPercent ascending; empty turns that alert off
   * @param noOrdersDays 0 turns that alert off
   */
  @Immutable
  public record Limits(ImmutableList<BigDecimal> drawdownPercent, int noOrdersDays) {
    public static final Limits DEFAULT =
        new Limits(ImmutableList.of(BigDecimal.valueOf(5), BigDecimal.TEN), 1);
  }

  /**
   * Where the nodes' monitoring listens, on their tunnel addresses. Not the programs' default
   * ports, so that other instances may run beside them.
   *
   * @param gossip of the Alertmanagers among each other, TCP and UDP
   */
  @Immutable
  public record MonitoringPorts(int prometheus, int alertmanager, int gossip) {
    public static final MonitoringPorts DEFAULT = new MonitoringPorts(7490, 7493, 7494);
  }
}
