package io.understudy.node.config;

import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LoginSecrets;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The secret files of a gateway, by the rules that its configuration was checked with.
 *
 * @param totp tries the secret for one-time codes
 */
public record ConfiguredSecrets(GatewayConfig gateway, TotpCheck totp) implements LoginSecrets {
  @Override
  public void check() throws DriverException {
    try {
      check(GatewayKeys.USERNAME_FILE, SecretKind.USERNAME);
      check(GatewayKeys.PASSWORD_FILE, SecretKind.PASSWORD);
      if (gateway.driver() == Driver.WEB_API) {
        ConsumerKeyFiles.checked(gateway.path(GatewayKeys.WEB_KEYS));
      }
      check(GatewayKeys.TOTP_SECRET_FILE, SecretKind.TOTP);
    } catch (Format.Rejected e) {
      throw DriverException.permanentError(e.sentence());
    }
  }

  private void check(Key<String> key, SecretKind kind) throws Format.Rejected {
    Optional<Path> file = gateway.findPath(key);
    if (file.isPresent()) {
      var _ = SecretFile.checked(file.get(), text -> kind.remark(text, totp));
    }
  }
}
