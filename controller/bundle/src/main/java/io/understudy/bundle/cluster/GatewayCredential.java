package io.understudy.bundle.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import io.understudy.settings.gateway.PositionsSource;
import io.understudy.settings.gateway.SecondFactor;
import java.util.Locale;

/**
 * A secret of a gateway. It is in no bundle: {@code install.sh} asks for it and keeps it in a file
 * that only root can read, and systemd passes it to the daemon at its start.
 */
public enum GatewayCredential {
  USERNAME(GatewayKeys.USERNAME_FILE),
  PASSWORD(GatewayKeys.PASSWORD_FILE),
  TOTP(GatewayKeys.TOTP_SECRET_FILE),
  /** Keys of IBKR's Web API, all in one file. */
  KEYS(GatewayKeys.WEB_KEYS),
  /** What trading programs show to the relay. */
  CLIENT_TOKEN(GatewayKeys.WEB_CLIENT_TOKEN_FILE),
  POSITIONS_USER(GatewayKeys.POSITIONS_USER_FILE),
  POSITIONS_PASSWORD(GatewayKeys.POSITIONS_PASSWORD_FILE);

  private static final String STORED = "/etc/understudy/credentials/";
  private static final String HANDED_OVER = "/run/credentials/understudyd.service/";

  private final Key<String> key;

  GatewayCredential(Key<String> key) {
    this.key = key;
  }

  /** The daemon's key that names its file. */
  public Key<String> keyFor(Gateway gateway) {
    return this == CLIENT_TOKEN && gateway.driver() == Driver.CLIENT_PORTAL
        ? GatewayKeys.PORTAL_CLIENT_TOKEN_FILE
        : key;
  }

  /** Those that the gateway needs. */
  public static ImmutableList<GatewayCredential> of(Gateway gateway) {
    ImmutableList.Builder<GatewayCredential> needed = ImmutableList.builder();
    if (gateway.driver() != Driver.EXTERNAL) {
      needed.add(USERNAME, gateway.driver() == Driver.WEB_API ? KEYS : PASSWORD);
    }
    if (gateway.values().find(GatewayKeys.PORTAL_CLIENT_TOKEN).orElse(false)
        || gateway.values().find(GatewayKeys.WEB_CLIENT_TOKEN).orElse(false)) {
      needed.add(CLIENT_TOKEN);
    }
    if (gateway.secondFactor() == SecondFactor.TOTP) {
      needed.add(TOTP);
    }
    if (gateway.positionsSource() == PositionsSource.POSTGRESQL) {
      needed.add(POSITIONS_USER, POSITIONS_PASSWORD);
    }
    return needed.build();
  }

  /** Its name towards systemd, and that of its file: {@code live-totp}. */
  public String nameFor(Gateway gateway) {
    return gateway.name() + "-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Where {@code install.sh} puts it. */
  public String storedAt(Gateway gateway) {
    return STORED + nameFor(gateway);
  }

  /** Where the daemon reads it. */
  public String readAt(Gateway gateway) {
    return HANDED_OVER + nameFor(gateway);
  }
}
