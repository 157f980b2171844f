package io.understudy.oauth;

import io.understudy.files.Pem;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Makes what an application needs before it can be registered at IBKR: two key pairs and the
 * parameters of the key exchange.
 */
public final class NewKeys {
  public static final String PUBLIC_SIGNATURE = "public_signature.pem";
  public static final String PUBLIC_ENCRYPTION = "public_encryption.pem";

  private static final int PRIME_BITS = 2048;
  private static final int KEY_BITS = 2048;

  /** Most candidates have a small divisor, which is found quickly. */
  private static final int DIVISORS_MAX = 1 << 16;

  private NewKeys() {}

  /**
   * The texts of the new files by their names: the private ones, and the public ones that IBKR
   * wants. This can take a few minutes.
   */
  public static Map<String, String> make(SecureRandom random) {
    KeyPair signature = pair();
    KeyPair encryption = pair();
    Map<String, String> files = new TreeMap<>();
    files.put(KeyFile.SIGNATURE_KEY.fileName(), Pem.keyText(signature.getPrivate()));
    files.put(PUBLIC_SIGNATURE, publicText(signature));
    files.put(KeyFile.ENCRYPTION_KEY.fileName(), Pem.keyText(encryption.getPrivate()));
    files.put(PUBLIC_ENCRYPTION, publicText(encryption));
    files.put(
        KeyFile.PARAMETERS.fileName(),
        OpensslKeys.parameters(
            safePrime(PRIME_BITS, random, () -> Thread.currentThread().isInterrupted())));
    return files;
  }

  static KeyPair pair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(KEY_BITS);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM has RSA", e);
    }
  }

  static String publicText(KeyPair pair) {
    return Pem.text("PUBLIC KEY", pair.getPublic().getEncoded());
  }

  /**
   * A prime p for which (p - 1) / 2 is prime, too: then no small group can be forced on either
   * side.
   *
   * @param isCut asked before each candidate
   */
  static BigInteger safePrime(int bits, SecureRandom random, BooleanSupplier isCut) {
    int[] divisors = smallPrimes();
    while (!isCut.getAsBoolean()) {
      BigInteger start = new BigInteger(bits - 1, random).setBit(bits - 2).setBit(0);
      int[] rests = new int[divisors.length];
      for (int i = 0; i < divisors.length; i++) {
        rests[i] = start.mod(BigInteger.valueOf(divisors[i])).intValue();
      }
      for (int step = 0; step < DIVISORS_MAX && !isCut.getAsBoolean(); step += 2) {
        if (hasSmallDivisor(divisors, rests, step)) {
          continue;
        }
        BigInteger half = start.add(BigInteger.valueOf(step));
        BigInteger prime = half.shiftLeft(1).setBit(0);
        // One round rules out nearly all, before the thorough test.
        if (prime.bitLength() == bits
            && half.isProbablePrime(1)
            && prime.isProbablePrime(1)
            && half.isProbablePrime(100)
            && prime.isProbablePrime(100)) {
          return prime;
        }
      }
    }
    throw new IllegalStateException("interrupted while searching for a prime");
  }

  private static boolean hasSmallDivisor(int[] divisors, int[] rests, int step) {
    for (int i = 0; i < divisors.length; i++) {
      int rest = (rests[i] + step) % divisors[i];
      if (rest == 0 || (2 * rest + 1) % divisors[i] == 0) {
        return true;
      }
    }
    return false;
  }

  private static int[] smallPrimes() {
    return IntStream.range(3, 8_000)
        .filter(number -> BigInteger.valueOf(number).isProbablePrime(20))
        .toArray();
  }
}
