package io.understudy.node.config;

import com.google.common.collect.ImmutableList;
import io.understudy.files.Pem;
import io.understudy.node.spi.DriverException;
import io.understudy.node.tls.Reloaded;
import io.understudy.node.tls.TlsMaterial;
import io.understudy.node.tls.Watched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * What the status page shows to browsers: {@code page.crt} and {@code page.key} beside the API's
 * certificate. While they are missing or have expired, it shows the API's, so that they never keep
 * the daemon from starting, or a script from halting.
 */
public final class PageCertificate implements Watched {
  private final TlsFiles api;
  private final TlsFiles own;
  private final Reloaded<TlsMaterial> shown;
  private volatile Optional<Instant> ownEnd = Optional.empty();
  private Instant checked = Instant.MIN;

  public PageCertificate(TlsFiles api, InstantSource clock) throws DriverException {
    this.api = api;
    this.own =
        new TlsFiles(
            api.certificate().resolveSibling("page.crt"),
            api.certificate().resolveSibling("page.key"),
            api.authority());
    this.shown =
        Reloaded.of(
            "page",
            ImmutableList.of(
                own.certificate(), own.key(), api.certificate(), api.key(), api.authority()),
            () -> read(clock));
  }

  public Reloaded<TlsMaterial> shown() {
    return shown;
  }

  /** The end of the page's own certificate, also when that has passed; else that of the API's. */
  public Instant ends() {
    return ownEnd.orElseGet(() -> shown.current().ends());
  }

  @Override
  public ImmutableList<Path> files() {
    return shown.files();
  }

  @Override
  public void check(Instant now) {
    Instant end = shown.current().ends();
    if (now.isAfter(end) && !checked.isAfter(end)) {
      shown.readAgain();
    }
    checked = now;
    shown.check(now);
  }

  private TlsMaterial read(InstantSource clock) throws DriverException {
    ownEnd = Optional.empty();
    try {
      ownEnd =
          Pem.certificates(Files.readAllBytes(own.certificate())).stream()
              .findFirst()
              .map(certificate -> certificate.getNotAfter().toInstant());
      return own.read(clock);
    } catch (IOException | DriverException _) {
      // The status reports an expiry, and the doctor any other fault of these files.
      return api.read(clock);
    }
  }
}
