package io.understudy.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.math.BigInteger;
import java.net.URI;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The vectors were computed with the programs ibind and ibkr-conduit, which log in at IBKR. The
 * prime is group 14 of RFC 3526.
 */
final class HandshakeTest {
  static final BigInteger GROUP_14 =
      new BigInteger(
          """
          FFFFFFFFFFFFFFFFC90FDAA22168C234C4C6628B80DC1CD129024E088A67CC74
          020BBEA63B139B22514A08798E3404DDEF9519B3CD3A431B302B0A6DF25F1437
          4FE1356D6D51C245E485B576625E7EC6F44C42E9A637ED6B0BFF5CB6F406B7ED
          EE386BFB5A899FA5AE9F24117C4B1FE649286651ECE45B3DC2007CB8A163BF05
          98DA48361C55D39A69163FA8FD24CF5F83655D23DCA3AD961C62F356208552BB
          9ED529077096966D670C354E4ABC9804F1746C08CA18217C32905E462E36CE3B
          E39E772C180E86039B2783A2EC07A28FB5C55DF06F4C52C9DE2BCBF695581718
          3995497CEA956AE515D2261898FA051015728E5A8AACAA68FFFFFFFFFFFFFFFF
          """
              .replaceAll("\\s", ""),
          16);
  private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
  private static final BigInteger EXPONENT = new BigInteger("1f".repeat(32), 16);
  private static final KeyPair PAIR = pair();

  private final ConsumerKeys keys =
      new ConsumerKeys("TESTCONSK", "0a1b2c3d4e5f60718293", upTo26(), PAIR.getPrivate(), GROUP_14);
  private final Handshake handshake = new Handshake(keys, EXPONENT);

  private static KeyPair pair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static byte[] upTo26() {
    byte[] secret = new byte[26];
    for (int i = 0; i < secret.length; i++) {
      secret[i] = (byte) (i + 1);
    }
    return secret;
  }

  @Test
  void theChallengeIsThatOfTheVectors() throws Exception {
    String challenge = handshake.challenge();

    assertThat(challenge).startsWith("9231e5d41786c177").hasSize(512);
    assertThat(
            HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-1").digest(challenge.getBytes(UTF_8))))
        .isEqualTo("4e4a328aefc4b280d6a2a1774fcd687b7c413c61");
  }

  @ParameterizedTest
  @CsvSource({
    "02, ddab1861823b4170, pvHbkY1g+uEjET7opAPnXQN0E5M=, 4c0c5ffbca5554a4734d65234f1514aef79d5d9d",
    "08, 6ac618608ed05c15, 4/RuxUnMh5ePGRmlbjtmaBKP3WM=, d06588bd4347ea7470b099ed1d6cad33d83930d8",
  })
  void bothSidesGetTheTokenOfTheVectors(
      String lastOctet, String begins, String token, String signature) {
    String response =
        BigInteger.TWO
            .modPow(new BigInteger("2e".repeat(31) + lastOctet, 16), GROUP_14)
            .toString(16);
    assertThat(response).startsWith(begins);

    Optional<LiveToken> agreed = handshake.accept(response, signature, 0, NOW);

    assertThat(agreed.map(live -> Base64.getEncoder().encodeToString(live.bytes())))
        .contains(token);
    assertThat(agreed.orElseThrow().toString()).doesNotContain(token);
    assertThat(handshake.accept(response, signature.replace('d', 'e'), 0, NOW)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, -1, -5})
  void aResponseOutsideTheGroupIsRefusedAlthoughItsSignatureFits(int number) {
    BigInteger response =
        number == -1 ? GROUP_14.subtract(BigInteger.ONE) : BigInteger.valueOf(number);
    byte[] token =
        Hashing.hmacSha1(response.modPow(EXPONENT, GROUP_14).toByteArray())
            .hashBytes(upTo26())
            .asBytes();
    String fits = Hashing.hmacSha1(token).hashString("TESTCONSK", UTF_8).toString();

    assertThat(handshake.accept(response.toString(16), fits, 0, NOW)).isEmpty();
    assertThat(handshake.accept("xyz", fits, 0, NOW)).isEmpty();
    assertThat(handshake.accept("", fits, 0, NOW)).isEmpty();
  }

  @Test
  void theRequestIsSignedWithTheSecretInFront() throws Exception {
    URI address = URI.create("https://api.ibkr.com" + Handshake.PATH);

    String header = handshake.authorization(address, new RequestStamp("abcdefGHIJKL0123", NOW));

    assertThat(header)
        .startsWith("OAuth realm=\"limited_poa\", diffie_hellman_challenge=\"9231e5d4")
        .contains("oauth_signature_method=\"RSA-SHA256\"");
    String given = header.replaceFirst(".*oauth_signature=\"([^\"]*)\".*", "$1");
    Signature verifier = Signature.getInstance("SHA256withRSA");
    verifier.initVerify(PAIR.getPublic());
    String parameters =
        "diffie_hellman_challenge%3D"
            + handshake.challenge()
            + "%26oauth_consumer_key%3DTESTCONSK%26oauth_nonce%3DabcdefGHIJKL0123"
            + "%26oauth_signature_method%3DRSA-SHA256%26oauth_timestamp%3D1700000000"
            + "%26oauth_token%3D0a1b2c3d4e5f60718293";
    verifier.update(
        ("0102030405060708090a0b0c0d0e0f101112131415161718191a"
                + "POST&https%3A%2F%2Fapi.ibkr.com%2Fv1%2Fapi%2Foauth%2Flive_session_token&"
                + parameters)
            .getBytes(UTF_8));
    assertThat(verifier.verify(Base64.getDecoder().decode(URLDecoder.decode(given, UTF_8))))
        .isTrue();
  }

  @Test
  void aRequestIsSignedAsInTheVectors() {
    LiveToken live =
        new LiveToken(keys, Base64.getDecoder().decode("AAECAwQFBgcICQoLDA0ODxAREhM="), NOW);

    String header =
        live.authorization(
            "POST",
            URI.create("https://api.ibkr.com/v1/api/tickle"),
            new RequestStamp("abcdefGHIJKL0123", NOW));

    assertThat(header)
        .contains("oauth_signature=\"JrgcLusUrSk7tDpY%2FZaUn28Xbfh9poj2RW5ROzJsckU%3D\"");
  }

  @Test
  void theQueryIsAmongTheSignedParameters() {
    SignatureBase signed =
        new SignatureBase(
            "GET",
            URI.create("https://api.ibkr.com/a?z=1&b=x%2Cy&b=a+c"),
            Map.of("oauth_token", "t"));

    assertThat(signed.baseText())
        .isEqualTo(
            "GET&https%3A%2F%2Fapi.ibkr.com%2Fa&b%3Da%2520c%26b%3Dx%252Cy%26oauth_token%3Dt%26z%3D1");
  }

  @ParameterizedTest
  @CsvSource({"0, 23", "24, 23", "12, 11", "-1, 23", "1, 23"})
  void aTokenIsRenewedInTime(int namedHours, int renewedHours) {
    long named = NOW.plus(Duration.ofHours(namedHours)).toEpochMilli();

    LiveToken live = LiveToken.of(keys, new byte[20], named, NOW);

    assertThat(live.renewal()).isEqualTo(NOW.plus(Duration.ofHours(renewedHours)));
  }
}
