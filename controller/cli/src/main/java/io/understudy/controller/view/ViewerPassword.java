package io.understudy.controller.view;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * A password for one view, and the handshake of RFB 3.3, 3.7 and 3.8 that asks a viewer for it.
 * Loopback is open to all users of a machine.
 */
final class ViewerPassword {
  /** Viewers send no more. */
  private static final int LENGTH = 8;

  private static final String LETTERS = "abcdefghijkmnpqrstuvwxyz23456789";
  private static final int VNC_AUTHENTICATION = 2;
  private static final int CHALLENGE_BYTES = 16;
  private static final String WRONG = "Wrong password";

  private final SecureRandom random = new SecureRandom();
  private final String text;

  ViewerPassword() {
    StringBuilder letters = new StringBuilder();
    random.ints(LENGTH, 0, LETTERS.length()).forEach(i -> letters.append(LETTERS.charAt(i)));
    text = letters.toString();
  }

  String text() {
    return text;
  }

  /**
   * Returns whether the viewer knows the password; its next message is ClientInit then.
   *
   * @throws IOException if it is no viewer, or has left
   */
  boolean admits(InputStream from, OutputStream to) throws IOException {
    DataInputStream input = new DataInputStream(from);
    DataOutputStream output = new DataOutputStream(to);
    output.write("RFB 003.008\n".getBytes(StandardCharsets.US_ASCII));
    String version = new String(input.readNBytes(12), StandardCharsets.US_ASCII);
    if (!version.matches("RFB 003\\.\\d{3}\n")) {
      throw new IOException("not a VNC viewer");
    }
    boolean newest = version.endsWith("008\n");
    if (newest || version.endsWith("007\n")) {
      output.write(new byte[] {1, VNC_AUTHENTICATION});
      if (input.read() != VNC_AUTHENTICATION) {
        throw new IOException("the viewer sends no password");
      }
    } else {
      output.writeInt(VNC_AUTHENTICATION);
    }
    byte[] challenge = new byte[CHALLENGE_BYTES];
    random.nextBytes(challenge);
    output.write(challenge);
    byte[] response = new byte[CHALLENGE_BYTES];
    input.readFully(response);
    boolean knows = MessageDigest.isEqual(response, response(text, challenge));
    try {
      output.writeInt(knows ? 0 : 1);
      if (!knows && newest) {
        output.writeInt(WRONG.length());
        output.writeBytes(WRONG);
      }
    } catch (IOException _) {
      // A guess counts even if its sender has not waited for the result.
    }
    return knows;
  }

  /** DES, with the bits of each byte of the key in reverse order. */
  @SuppressWarnings("InsecureCryptoUsage") // The protocol prescribes it.
  static byte[] response(String password, byte[] challenge) {
    byte[] key = password.getBytes(StandardCharsets.US_ASCII);
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (Integer.reverse(key[i]) >>> 24);
    }
    try {
      Cipher des = Cipher.getInstance("DES/ECB/NoPadding");
      des.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "DES"));
      return des.doFinal(challenge);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no DES", e);
    }
  }
}
