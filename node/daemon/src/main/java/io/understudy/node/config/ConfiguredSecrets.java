package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.login.HeldSecret.Kind;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.spi.CodeSource;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LoginSecrets;
import io.understudy.node.spi.Secret;
import io.understudy.oauth.PackedKeys;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Key;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;

/** The secret files of a gateway, by the rules that its configuration was checked with. */
public final class ConfiguredSecrets implements LoginSecrets {
  private static final int CODES_COMPARED = 4;

  private final GatewayConfig gateway;
  private final TotpCheck totp;
  private final Path fingerprintKey;
  private final ImmutableList<WatchedSecret> watched;
  private volatile Optional<FingerprintKey> key = Optional.empty();

  /**
   * @param totp tries the secret for one-time codes
   * @param codes makes them from that secret
   * @param api the node's own files, beside which the key for fingerprints lies
   */
  public ConfiguredSecrets(
      GatewayConfig gateway, TotpCheck totp, Optional<CodeSource> codes, TlsFiles api) {
    this.gateway = gateway;
    this.totp = totp;
    fingerprintKey = api.key().resolveSibling(FingerprintKey.FILE);
    watched = watch(gateway, codes, System.getenv());
  }

  private static ImmutableList<WatchedSecret> watch(
      GatewayConfig gateway, Optional<CodeSource> codes, Map<String, String> environment) {
    ImmutableList.Builder<WatchedSecret> all = ImmutableList.builder();
    gateway
        .findPath(GatewayKeys.USERNAME_FILE)
        .map(
            f -> new WatchedSecret(Kind.USERNAME, f, () -> SecretFile.readUsername(f), environment))
        .ifPresent(all::add);
    if (gateway.driver() == Driver.WEB_API) {
      Path keys = gateway.path(GatewayKeys.WEB_KEYS);
      all.add(new WatchedSecret(Kind.KEYS, keys, () -> repacked(keys), environment));
    } else if (gateway.driver() != Driver.EXTERNAL) {
      Path file = gateway.path(GatewayKeys.PASSWORD_FILE);
      all.add(new WatchedSecret(Kind.PASSWORD, file, () -> SecretFile.read(file), environment));
    }
    codes.ifPresent(source ->
        all.add(
            new WatchedSecret(
                Kind.TOTP,
                gateway.path(GatewayKeys.TOTP_SECRET_FILE),
                () -> firstCodes(source),
                environment)));
    return all.build();
  }

  /** A file of keys may reach one node with other line ends, or with a comment. */
  static Secret repacked(Path keys) throws DriverException {
    try (Secret text = SecretFile.readText(keys)) {
      return Secret.of(PackedKeys.of(PackedKeys.unpack(text.reveal())));
    }
  }

  /** A secret for one-time codes has several formats, which all make the same codes. */
  private static Secret firstCodes(CodeSource source) throws DriverException {
    StringBuilder codes = new StringBuilder();
    for (int step = 0; step < CODES_COMPARED; step++) {
      try (Secret code = source.codeAt(new TotpStep(step))) {
        codes.append(code.reveal());
      }
    }
    return Secret.of(codes.toString());
  }

  @Override
  public void check() throws DriverException {

    check(GatewayKeys.USERNAME_FILE, SecretKind.USERNAME);
    check(GatewayKeys.PASSWORD_FILE, SecretKind.PASSWORD);
    if (gateway.driver() == Driver.WEB_API) {
      var _ = ConsumerKeyFiles.read(gateway.path(GatewayKeys.WEB_KEYS));
    }
    check(GatewayKeys.TOTP_SECRET_FILE, SecretKind.TOTP);
  }

  private void check(Key<String> key, SecretKind kind) throws DriverException {
    Optional<Path> file = gateway.findPath(key);
    if (file.isPresent()) {
      var _ =
          FileReading.orFail(() -> SecretFile.checked(file.get(), text -> kind.remark(text, totp)));
    }
  }

  @Override
  public HeldSecrets held() {
    key = FingerprintKey.read(fingerprintKey, gateway.id());
    return new HeldSecrets(
        watched.stream().map(secret -> secret.check(key)).collect(ImmutableList.toImmutableList()));
  }

  /**
   * A number for that text that only nodes can make, with the key that {@link #held} has read last;
   * without one, a number that no other node believes.
   */
  public long seal(String text) {
    return key.map(shared -> shared.seal(text)).orElseGet(() -> new SecureRandom().nextLong());
  }
}
