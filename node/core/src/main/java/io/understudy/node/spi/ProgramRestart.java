package io.understudy.node.spi;

import io.understudy.node.core.model.Epoch;
import java.util.function.BooleanSupplier;

/**
 * Makes a program restart itself, as it does each day. The core then sees it stopped, and the login
 * that it permits continues the session. Any thread.
 */
public interface ProgramRestart {
  /** Whether a restart that is asked for now should need neither password nor second factor. */
  boolean keepsSession();

  /**
   * Returns when the program has ended for its restart, within three minutes.
   *
   * @param mayGoOn asked by the calling thread; calls the restart off
   * @throws DriverException if the program did not restart
   */
  void run(Epoch epoch, BooleanSupplier mayGoOn) throws DriverException;
}
