package io.understudy.node.driver.undertaker;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.TlsFiles;
import io.understudy.node.core.model.SessionId;
import io.understudy.node.spi.GatewayTraces;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SessionRecord;
import io.understudy.node.undertaker.DaemonRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record of this run in the state directory. Each new session replaces it, and a clean close
 * removes it. It says how to recognise the gateways' processes instead of which ones run, so that a
 * crash right after the start of a program hides nothing.
 */
public final class DaemonRecordFile implements SessionRecord {
  private static final Logger LOG = LoggerFactory.getLogger(DaemonRecordFile.class);

  private final Path stateDirectory;
  private final String connect;
  private final Duration sessionTimeout;
  private final Optional<DaemonRecord.Tls> tls;
  private final ImmutableList<GatewayTraces> gateways;

  /** Does not write before the first session. */
  public DaemonRecordFile(
      Path stateDirectory,
      String connect,
      Duration sessionTimeout,
      Optional<TlsFiles> tls,
      ImmutableList<GatewayTraces> gateways) {
    this.stateDirectory = stateDirectory;
    this.connect = connect;
    this.sessionTimeout = sessionTimeout;
    this.tls =
        tls.map(files ->
            new DaemonRecord.Tls(
                files.certificate().toAbsolutePath(),
                files.key().toAbsolutePath(),
                files.authority().toAbsolutePath()));
    this.gateways = gateways;
  }

  @Override
  public void opened(SessionId session, Secret password) {
    List<DaemonRecord.Gateway> recorded =
        gateways.stream()
            .map(traces ->
                new DaemonRecord.Gateway(
                    traces.gateway().value(),
                    traces.markers(),
                    traces.pidFile(),
                    traces.port(),
                    traces.closing(),
                    traces.runsWhile()))
            .toList();
    try {
      new DaemonRecord(
              DaemonRecord.Life.current(),
              recorded,
              new DaemonRecord.Session(
                  connect, session.value(), password.reveal(), sessionTimeout, tls))
          .write(stateDirectory);
    } catch (IOException e) {
      LOG.warn(
          "Could not record the session for the undertaker, so a crash would cost the session timeout"
              + " directory={} reason=\"{}\"",
          stateDirectory,
          e.getMessage());
    }
  }

  @Override
  public void closed() {
    try {
      DaemonRecord.remove(stateDirectory);
    } catch (IOException e) {
      LOG.warn("Could not remove the record for the undertaker reason=\"{}\"", e.getMessage());
    }
  }
}
