package io.understudy.controller.client;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;

/**
 * Java's tables for the curve P-256, on which all keys of a cluster are. Java computes them at the
 * first use of the curve, which takes about as long as the rest of a connection.
 */
public final class CurveTables {
  private CurveTables() {}

  /** Lets Java compute them now, beside the work of the caller. The handshake waits for the end. */
  public static void prepare() {
    Thread.ofPlatform().daemon().name("curve-tables").start(CurveTables::use);
  }

  private static void use() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      var _ = generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      // The handshake fails for the same reason, and reports it.
    }
  }
}
