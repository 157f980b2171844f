package io.understudy.node.rehearsal;

import io.understudy.node.config.TlsFiles;
import io.understudy.node.driver.zookeeper.RehearsalServers;
import io.understudy.node.undertaker.DaemonRecord;
import io.understudy.node.undertaker.RehearsalIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;

/**
 * Runs coordination servers once, so that the JVM can store their classes in a start-up cache:
 * {@code understudy-zookeeper --make-cache}.
 */
final class ServersRehearsal {
  private static final Duration RUN_MAX = Duration.ofMinutes(2);

  private ServersRehearsal() {}

  /** Expects a private folder with the key store {@code rehearsal.p12}, and writes files there. */
  public static void main(String[] arguments) throws Exception {
    int status = 1;
    try {
      Path folder = Path.of(arguments[0]);
      TlsFiles tls = identity(folder);
      if (RehearsalServers.visit(RehearsalServers.start(folder, tls), tls, RUN_MAX)) {
        status = 0;
      }
    } finally {
      // The servers' threads would keep the JVM alive.
      System.exit(status);
    }
  }

  /** The certificate of a rehearsal, from the key store in its folder. */
  static TlsFiles identity(Path folder) throws IOException, GeneralSecurityException {
    DaemonRecord.Tls tls = RehearsalIdentity.in(folder);
    return new TlsFiles(tls.certificate(), tls.key(), tls.authority());
  }
}
