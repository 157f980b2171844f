package io.understudy.node.loop;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LoginSecrets;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells the core which secrets a cell holds, and guards each login with them. Any lane. */
final class SecretCheck {
  /** Leaves room for the remedy, also within the sentence about a lock. */
  private static final int REFUSAL_MAX = 200;

  private final GatewayId gateway;
  private final LoginSecrets secrets;
  private final Mailbox mailbox;
  private HeldSecrets told = HeldSecrets.NONE;

  SecretCheck(GatewayId gateway, LoginSecrets secrets, Mailbox mailbox) {
    this.gateway = gateway;
    this.secrets = secrets;
    this.mailbox = mailbox;
  }

  @CanIgnoreReturnValue // Only a login needs them itself.
  synchronized HeldSecrets check() {
    HeldSecrets held = secrets.held();
    if (!held.equals(told)) {
      told = held;
      mailbox.post(new Observation.SecretsRead(gateway, held));
    }
    return held;
  }

  /** The secrets may have changed since the gateway was started, while the login had to wait. */
  LoginResult guarded(Supplier<LoginResult> login) {
    HeldSecrets held = check();
    if (held.all().stream().anyMatch(HeldSecret::superseded)) {
      return LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, "a secret has just been changed");
    }
    try {
      secrets.check();
    } catch (DriverException e) {
      return LoginResult.of(LoginResult.Kind.LOCAL_FAILURE, String.valueOf(e.getMessage()));
    }
    return withRemedy(login.get(), held);
  }

  /** A driver knows what IBKR refused, but not where an operator corrects it. */
  private static LoginResult withRemedy(LoginResult result, HeldSecrets held) {
    Optional<HeldSecret> refused =
        held.all().stream().filter(secret -> isAbout(result, secret.kind())).findFirst();
    return refused
        .map(secret ->
            result.withDetail(
                "%s; if the %s is wrong, %s"
                    .formatted(
                        Sentence.cut(result.detail(), REFUSAL_MAX),
                        secret.kind().words(),
                        secret.remedy())))
        .orElse(result);
  }

  private static boolean isAbout(LoginResult result, HeldSecret.Kind kind) {
    return result.kind()
        == switch (kind) {
          case USERNAME -> LoginResult.Kind.WRONG_MODE;
          case PASSWORD, KEYS -> LoginResult.Kind.CREDENTIALS_REFUSED;
          case TOTP -> LoginResult.Kind.CODE_REFUSED;
        };
  }
}
