package io.understudy.agent;

import java.io.Closeable;
import java.io.IOException;

/** Carries bytes to and from the daemon's socket. One thread may read while another one writes. */
interface Transport extends Closeable {
  /**
   * Waits for bytes.
   *
   * @return how many were read; negative when the connection has ended
   */
  int read(byte[] bytes) throws IOException;

  void write(byte[] bytes, int length) throws IOException;

  /** Ends the connection, and with it a read that waits. Any thread. */
  @Override
  void close() throws IOException;
}
