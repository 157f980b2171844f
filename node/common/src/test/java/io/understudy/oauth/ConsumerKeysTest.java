package io.understudy.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.understudy.files.Pem;
import java.math.BigInteger;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import javax.crypto.Cipher;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConsumerKeysTest {
  private final Map<KeyFile, String> texts = new EnumMap<>(KeyFile.class);

  /** A small group keeps the search short; the files get one that IBKR would accept. */
  @BeforeAll
  void makeFiles() throws Exception {
    KeyPair signature = NewKeys.pair();
    KeyPair encryption = NewKeys.pair();
    texts.put(KeyFile.CONSUMER_KEY, "TESTCONSK\r\n");
    texts.put(KeyFile.ACCESS_TOKEN, " 0A1b2c3d4e5f60718293\n");
    texts.put(KeyFile.ACCESS_TOKEN_SECRET, encrypted(NewKeys.publicText(encryption)) + "\n");
    texts.put(KeyFile.SIGNATURE_KEY, Pem.keyText(signature.getPrivate()));
    texts.put(KeyFile.ENCRYPTION_KEY, Pem.keyText(encryption.getPrivate()));
    texts.put(KeyFile.PARAMETERS, OpensslKeys.parameters(HandshakeTest.GROUP_14));
  }

  private static String encrypted(String publicKey) throws Exception {
    byte[] encoded = Base64.getMimeDecoder().decode(publicKey.replaceAll("-----[A-Z ]+-----", ""));
    Cipher cipher = Cipher.getInstance("RSA/ECB/PKCS1Padding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(encoded)));
    return Base64.getEncoder().encodeToString(cipher.doFinal(new byte[] {1, 2, 3}));
  }

  @Test
  void filesAsPeopleSaveThemAreRead() throws Exception {
    ConsumerKeys keys = ConsumerKeys.of(texts);

    assertThat(keys.consumerKey()).isEqualTo("TESTCONSK");
    assertThat(keys.accessToken()).isEqualTo("0a1b2c3d4e5f60718293");
    assertThat(keys.secret()).containsExactly(1, 2, 3);
    assertThat(keys.prime()).isEqualTo(HandshakeTest.GROUP_14);
    assertThat(keys).hasToString("keys of TESTCONSK");
  }

  @Test
  void aConsumerKeyMayHaveDigits() throws Exception {
    Map<KeyFile, String> withDigits = new EnumMap<>(texts);
    withDigits.put(KeyFile.CONSUMER_KEY, "trade2026");

    assertThat(ConsumerKeys.of(withDigits).consumerKey()).isEqualTo("TRADE2026");
  }

  @Test
  void packedKeysAreTheSame() throws Exception {
    String packed = PackedKeys.of(texts);

    assertThat(packed.lines()).hasSize(KeyFile.OF_CONSUMER.size());
    ConsumerKeys keys = ConsumerKeys.of(PackedKeys.unpack(packed.replace("\n", "\r\n")));
    assertThat(keys.consumerKey()).isEqualTo("TESTCONSK");
    assertThat(keys.secret()).containsExactly(1, 2, 3);
    assertThat(keys.signatureKey()).isEqualTo(ConsumerKeys.of(texts).signatureKey());
    assertThat(PackedKeys.unpack("no keys\n")).isEmpty();
  }

  @Test
  void theOlderFormOfAKeyIsRead() throws Exception {
    String pkcs8 = texts.getOrDefault(KeyFile.SIGNATURE_KEY, "");
    byte[] encoded = Base64.getMimeDecoder().decode(pkcs8.replaceAll("-----[A-Z ]+-----", ""));
    // The older form is the content of the newer one, behind 26 octets for a key of this size.
    byte[] pkcs1 = Arrays.copyOfRange(encoded, 26, encoded.length);

    assertThat(OpensslKeys.key(KeyFile.SIGNATURE_KEY, Pem.text("RSA PRIVATE KEY", pkcs1)))
        .isEqualTo(OpensslKeys.key(KeyFile.SIGNATURE_KEY, pkcs8));
  }

  @Test
  void eachMistakeIsNamed() {
    refused(KeyFile.CONSUMER_KEY, "my key", "nine letters");
    refused(KeyFile.ACCESS_TOKEN, "token", "hexadecimal digits");
    refused(KeyFile.ACCESS_TOKEN, " \n", "empty");
    refused(KeyFile.ACCESS_TOKEN_SECRET, "???", "Base64");
    refused(
        KeyFile.SIGNATURE_KEY,
        "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----",
        "RSA key");
    refused(KeyFile.SIGNATURE_KEY, "-----BEGIN ENCRYPTED PRIVATE KEY-----", "pass phrase");
    refused(KeyFile.PARAMETERS, "nothing", "DH PARAMETERS");
    refused(
        KeyFile.PARAMETERS,
        OpensslKeys.parameters(HandshakeTest.GROUP_14.add(BigInteger.TWO)),
        "prime");
    refused(
        KeyFile.ACCESS_TOKEN_SECRET,
        "A".repeat(342) + "==",
        "was not encrypted for private_encryption.pem");
  }

  @Test
  void aPrimeThatPassedVouchesForNoOtherNumberAndARefusalIsRepeated() throws Exception {
    String composite = OpensslKeys.parameters(HandshakeTest.GROUP_14.add(BigInteger.TWO));
    for (int time = 0; time < 2; time++) {
      assertThat(ConsumerKeys.of(texts).prime()).isEqualTo(HandshakeTest.GROUP_14);
      refused(KeyFile.PARAMETERS, composite, "prime");
    }
  }

  private void refused(KeyFile file, String text, String reason) {
    Map<KeyFile, String> changed = new EnumMap<>(texts);
    changed.put(file, text);

    assertThatExceptionOfType(KeysException.class)
        .isThrownBy(() -> {
          var _ = ConsumerKeys.of(changed);
        })
        .satisfies(problem -> assertThat(problem.file()).isEqualTo(file))
        .withMessageContaining(reason);
  }

  @Test
  void aSafePrimeIsFound() {
    BigInteger prime = NewKeys.safePrime(128, new SecureRandom(), () -> false);

    assertThat(prime.bitLength()).isEqualTo(128);
    assertThat(prime.isProbablePrime(50)).isTrue();
    assertThat(prime.shiftRight(1).isProbablePrime(50)).isTrue();
  }
}
