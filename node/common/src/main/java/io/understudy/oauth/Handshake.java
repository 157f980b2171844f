package io.understudy.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.math.BigInteger;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Signature;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A Diffie-Hellman exchange with IBKR, which gives both sides the same live session token. The
 * request is a POST without a body.
 */
public final class Handshake {
  /** Below the address of the Web API. */
  public static final String PATH = "/v1/api/oauth/live_session_token";

  private static final int EXPONENT_BITS = 256;

  private final ConsumerKeys keys;
  private final BigInteger exponent;

  Handshake(ConsumerKeys keys, BigInteger exponent) {
    this.keys = keys;
    this.exponent = exponent;
  }

  public static Handshake begin(ConsumerKeys keys, RandomGenerator random) {
    byte[] drawn = new byte[EXPONENT_BITS / Byte.SIZE];
    random.nextBytes(drawn);
    return new Handshake(keys, new BigInteger(1, drawn));
  }

  /**
   * The header Authorization of the request.
   *
   * @param address of the request, which ends with {@link #PATH}
   */
  public String authorization(URI address, RequestStamp moment) {
    Map<String, String> parameters = moment.parameters(keys, "RSA-SHA256");
    parameters.put("diffie_hellman_challenge", challenge());
    SignatureBase signed = new SignatureBase("POST", address, parameters);
    try {
      Signature signer = Signature.getInstance("SHA256withRSA");
      signer.initSign(keys.signatureKey());
      signer.update((HexFormat.of().formatHex(keys.secret()) + signed.baseText()).getBytes(UTF_8));
      return signed.header(signer.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM signs with RSA", e);
    }
  }

  /** Our public half, in hexadecimal digits without leading zeros. */
  String challenge() {
    return BigInteger.TWO.modPow(exponent, keys.prime()).toString(16);
  }

  /**
   * Reads IBKR's answer.
   *
   * @param response the field {@code diffie_hellman_response}
   * @param signature the field {@code live_session_token_signature}, which proves that IBKR has the
   *     same token
   * @param expiration the field {@code live_session_token_expiration}, in milliseconds since 1970
   * @param now when the answer came
   * @return empty when the answer does not fit our keys
   */
  public Optional<LiveToken> accept(
      String response, String signature, long expiration, Instant now) {
    BigInteger theirs;
    try {
      theirs = new BigInteger(response, 16);
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
    BigInteger last = keys.prime().subtract(BigInteger.ONE);
    if (theirs.compareTo(BigInteger.ONE) <= 0 || theirs.compareTo(last) >= 0) {
      return Optional.empty();
    }
    // With the sign byte, which IBKR includes.
    byte[] shared = theirs.modPow(exponent, keys.prime()).toByteArray();
    byte[] token = Hashing.hmacSha1(shared).hashBytes(keys.secret()).asBytes();
    String proof = Hashing.hmacSha1(token).hashString(keys.consumerKey(), UTF_8).toString();
    return MessageDigest.isEqual(proof.getBytes(UTF_8), signature.getBytes(UTF_8))
        ? Optional.of(LiveToken.of(keys, token, expiration, now))
        : Optional.empty();
  }
}
