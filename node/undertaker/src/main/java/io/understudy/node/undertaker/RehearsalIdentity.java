package io.understudy.node.undertaker;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;

/** The certificate that a start script makes for one rehearsal. */
public final class RehearsalIdentity {
  private static final String NAME = "rehearsal";
  private static final String AUTHORITY = "authority";

  private RehearsalIdentity() {}

  /** Writes the PEM files, from the key store {@code rehearsal.p12} in the same folder. */
  public static DaemonRecord.Tls in(Path folder) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream file = Files.newInputStream(folder.resolve(NAME + ".p12"))) {
      store.load(file, NAME.toCharArray());
    }
    return new DaemonRecord.Tls(
        write(
            folder.resolve("certificate.pem"),
            "CERTIFICATE",
            store.getCertificate(NAME).getEncoded()),
        write(
            folder.resolve("key.pem"),
            "PRIVATE KEY",
            store.getKey(NAME, NAME.toCharArray()).getEncoded()),
        write(
            folder.resolve("authority.pem"),
            "CERTIFICATE",
            store.getCertificate(AUTHORITY).getEncoded()));
  }

  private static Path write(Path file, String what, byte[] encoded) throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded);
    return Files.writeString(
        file, "-----BEGIN " + what + "-----\n" + text + "\n-----END " + what + "-----\n");
  }
}
