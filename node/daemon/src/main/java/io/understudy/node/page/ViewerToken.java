package io.understudy.node.page;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.understudy.node.spi.Secret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The token of viewers, and the passes that it is exchanged for. A pass is its expiry time and a
 * random value, with a code that only the holder of the token can compute. So it ends when the
 * token is replaced or removed. All comparisons take the same time whatever is wrong. Any thread.
 */
final class ViewerToken {
  static final Duration PASS_LASTS = Duration.ofHours(12);
  private static final String PURPOSE = "understudy status page, pass until ";
  private static final Pattern PASS =
      Pattern.compile("(?<body>(?<end>[0-9]{1,12})\\.[\\w-]+)\\.(?<code>[\\w-]+)");

  private final Supplier<Optional<Secret>> token;

  ViewerToken(Supplier<Optional<Secret>> token) {
    this.token = token;
  }

  /** Whether a token is configured. */
  boolean present() {
    return token.get().isPresent();
  }

  boolean matches(String offered) {
    return token
        .get()
        .filter(secret -> MessageDigest.isEqual(digest(secret.reveal()), digest(offered)))
        .isPresent();
  }

  /** A new pass; empty when there is no token. */
  Optional<String> pass(Instant now) {
    String body = now.plus(PASS_LASTS).getEpochSecond() + "." + SignInCookie.random();
    return token.get().map(secret -> body + "." + code(secret, body));
  }

  /** Whether the pass was made with the token in effect and has not ended. */
  boolean admits(String pass, Instant now) {
    Matcher parts = PASS.matcher(pass);
    Optional<Secret> secret = token.get();
    if (secret.isEmpty() || !parts.matches()) {
      return false;
    }
    long end = Long.parseLong(parts.group("end"));
    boolean genuine =
        MessageDigest.isEqual(
            code(secret.get(), parts.group("body")).getBytes(StandardCharsets.UTF_8),
            parts.group("code").getBytes(StandardCharsets.UTF_8));
    boolean lasts = end > now.getEpochSecond();
    return genuine && lasts && end <= now.plus(PASS_LASTS).getEpochSecond();
  }

  private static String code(Secret secret, String body) {
    HashFunction mac = Hashing.hmacSha256(digest(secret.reveal()));
    byte[] code = mac.hashString(PURPOSE + body, StandardCharsets.UTF_8).asBytes();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(code);
  }

  /**
   * The digest has a fixed length, so that a comparison does not reveal the length of the token.
   */
  private static byte[] digest(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asBytes();
  }
}
