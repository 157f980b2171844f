package io.understudy.node.config;

import io.understudy.node.spi.DriverException;
import io.understudy.settings.Format;

/** Reads files that the configuration names, and rejects those that cannot be used. */
interface FileReading<T> {
  T read() throws Format.Rejected;

  /** For a running node, where a rejected file is a permanent error with the same sentence. */
  static <T> T orFail(FileReading<T> reading) throws DriverException {
    try {
      return reading.read();
    } catch (Format.Rejected e) {
      throw DriverException.permanentError(e.sentence());
    }
  }
}
