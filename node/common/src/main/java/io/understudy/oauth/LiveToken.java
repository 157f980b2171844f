package io.understudy.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;

/** A live session token: it signs the requests of a day. */
public final class LiveToken implements SessionToken {
  private static final Duration LIFETIME = Duration.ofHours(24);
  private static final Duration EARLY = Duration.ofHours(1);

  private final ConsumerKeys keys;
  private final byte[] token;
  private final Instant renewal;

  LiveToken(ConsumerKeys keys, byte[] token, Instant renewal) {
    this.keys = keys;
    this.token = token.clone();
    this.renewal = renewal;
  }

  /**
   * IBKR's description says that the time in its answer is when the token was made, and its clients
   * read it as the token's end. It counts where it can only be the end.
   */
  static LiveToken of(ConsumerKeys keys, byte[] token, long expiration, Instant now) {
    Instant latest = now.plus(LIFETIME).minus(EARLY);
    Instant named = Instant.ofEpochMilli(expiration).minus(EARLY);
    boolean isEnd = named.isAfter(now.plus(EARLY)) && named.isBefore(latest);
    return new LiveToken(keys, token, isEnd ? named : latest);
  }

  /** The access token, which is no secret by itself. */
  @Override
  public String streamQuery() {
    return "oauth_token=" + keys.accessToken();
  }

  @Override
  public Instant renewal() {
    return renewal;
  }

  @Override
  public String authorization(String method, URI address, RequestStamp moment) {
    SignatureBase signed =
        new SignatureBase(method, address, moment.parameters(keys, "HMAC-SHA256"));
    return signed.header(Hashing.hmacSha256(token).hashString(signed.baseText(), UTF_8).asBytes());
  }

  byte[] bytes() {
    return token.clone();
  }

  /** Without the token. */
  @Override
  public String toString() {
    return "live session token of " + keys.consumerKey();
  }
}
