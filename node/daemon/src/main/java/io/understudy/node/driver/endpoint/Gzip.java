package io.understudy.node.driver.endpoint;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Unpacks bodies. */
final class Gzip {
  static final String NAME = "gzip";

  private Gzip() {}

  /** Empty if the bytes are not gzip, or unpack to more than the maximum. */
  static Optional<byte[]> unpacked(byte[] packed, int bytesMax) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      byte[] plain = in.readNBytes(bytesMax);
      return in.read() < 0 ? Optional.of(plain) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
