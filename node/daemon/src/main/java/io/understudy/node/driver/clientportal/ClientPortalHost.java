package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.node.driver.rest.Reply;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.ChildProgram;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.ProgramHost;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.GatewayKeys;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Launches and stops the Client Portal Gateway, and provides its certificate. */
final class ClientPortalHost extends ProgramHost<ClientPortalHost.Running> {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPortalHost.class);
  private static final Duration RENEWED_BEFORE = Duration.ofDays(30);

  /** The program prints a commit and the time of its build: "version: a27e… Mon, 24 Apr 2023 …". */
  private static final Pattern VERSION =
      Pattern.compile("^version: (\\w{1,8})\\w* \\w+,( \\d\\d? \\w{3} \\d{4})");

  record Running(ChildProgram process, GatewayCertificate certificate, GatewayCalls calls)
      implements Program {}

  private final ClientPortalSettings settings;
  private final RunDirectory directory;
  private final IbkrLimits limits;

  /** The certificate of the last start, or the one that a start would use. */
  private volatile Optional<ProgramCertificate.Pair> shown = Optional.empty();

  private volatile String version = "";

  ClientPortalHost(ClientPortalSettings settings, RunDirectory directory, IbkrLimits limits) {
    super(
        new Settings(
            "The gateway program",
            ClientPortalDriver.traces(settings),
            settings.dialect().name(GatewayKeys.PORTAL_PORT),
            settings.timings().start(),
            settings.timings().terminateGrace()));
    this.settings = settings;
    this.directory = directory;
    this.limits = limits;
  }

  /**
   * Returns the certificate that is configured, else the one that is kept, or makes one, which may
   * take long on a busy machine. A caller that shares a turn with other gateways does so before it.
   */
  GatewayCertificate certificate(AbortSignal.Work work) throws DriverException {
    GatewayCertificate certificate = givenOrOwn(work);
    shown = Optional.of(certificate.pair());
    return certificate;
  }

  /**
   * What trading programs are shown, also before the first start. Empty until a start has made a
   * certificate, where none is configured or kept.
   */
  Optional<ProgramCertificate.Pair> shownCertificate() {
    // The program keeps its certificate for as long as it runs, which may be beyond a renewal.
    Instant soon = InstantSource.system().instant().plus(RENEWED_BEFORE);
    return shown
        .filter(pair -> pair.chain().getFirst().getNotAfter().toInstant().isAfter(soon))
        .or(this::existingCertificate)
        .or(() -> shown);
  }

  private Optional<ProgramCertificate.Pair> existingCertificate() {
    Instant now = InstantSource.system().instant();
    if (settings.certificate().isPresent()) {
      try {
        return Optional.of(settings.certificate().get().read(now));
      } catch (DriverException _) {
        // A start says what is wrong with it.
      }
    }
    return GatewayCertificate.kept(directory.certificate(), now).map(GatewayCertificate::pair);
  }

  private GatewayCertificate givenOrOwn(AbortSignal.Work work) throws DriverException {
    Instant now = InstantSource.system().instant();
    if (settings.certificate().isPresent()) {
      try {
        return GatewayCertificate.given(
            directory.certificate().resolve("given"), settings.certificate().get().read(now));
      } catch (DriverException e) {
        // Trading programs that verify the gateway stay away then, but it can log in and serve.
        LOG.warn(
            "Made a certificate for the gateway program, because the configured one is unusable"
                + " gateway={} reason=\"{}\"",
            settings.gateway(),
            e.getMessage());
      }
    }
    return GatewayCertificate.in(directory.certificate(), now, work::isAborted);
  }

  /** Of the last program that was started. */
  ProgramReport report() {
    return new ProgramReport(version, ImmutableList.of());
  }

  private void noteVersion(String line) {
    Matcher found = VERSION.matcher(line);
    if (found.find()) {
      version = found.group(1) + " of" + found.group(2);
    }
  }

  /** Starts the program and returns when it answers with our certificate. */
  Running start(AbortSignal.Work work) throws DriverException {
    return start(work, settings.upstream().authDelay());
  }

  /** The same, with that time between a login and the program's own request for the session. */
  Running start(AbortSignal.Work work, Duration authDelay) throws DriverException {
    prepareStart();
    directory.prepare();
    GatewayCertificate certificate = certificate(work);
    directory.writeConfiguration(certificate, authDelay);
    requireNoFence(work);
    Running started =
        new Running(
            GatewayProcess.start(settings, directory, this::noteVersion),
            certificate,
            new GatewayCalls(settings, certificate, limits));
    adopt(
        started,
        () ->
            awaitReady(
                started,
                work,
                deadline -> answers(started, deadline),
                "answer on port " + settings.port(),
                started.process()::lastWords));
    LOG.info(
        "Started gateway program gateway={} pid={} port={}",
        settings.gateway(),
        started.process().pid(),
        settings.port());
    return started;
  }

  /**
   * Ends the program, also that of a previous run, and verifies it. Idempotent.
   *
   * @throws DriverException if a process or our listener is still there at the deadline
   */
  void end(Countdown deadline) throws DriverException {
    endOrphans(deadline);
    Running ending = running().orElse(null);
    if (ending == null) {
      return;
    }
    if (!ending.process().end(settings.timings().terminateGrace(), deadline)) {
      throw survivedKill(ending);
    }
    if (!awaitClosedPort(deadline)) {
      requireForeignListener(ending);
    }
    ending.calls().close();
    if (release(ending)) {
      LOG.info(
          "Ended gateway program gateway={} pid={}", settings.gateway(), ending.process().pid());
    }
  }

  @Override
  protected boolean discard(Running failed, Countdown deadline) {
    boolean gone = failed.process().end(settings.timings().terminateGrace(), deadline);
    failed.calls().close();
    return gone;
  }

  private boolean answers(Running started, Countdown deadline) throws DriverException {
    return switch (started.calls().get("/", deadline.left(settings.timings().localCall()))) {
      case Reply.Answered _ -> true;
      case Reply.Failed failed when failed.kind() == Reply.Failure.NOT_OURS -> throw portInUse();
      case Reply.Failed _ -> false;
    };
  }

  /** An open port is harmless only if its listener does not have our certificate. */
  private void requireForeignListener(Running ended) throws DriverException {
    if (ended.calls().get("/", settings.timings().localCall()) instanceof Reply.Answered) {
      throw DriverException.transientError(
          "Port " + settings.port() + " still answers although the gateway process is gone");
    }
    LOG.warn(
        "Found another program on the gateway's port gateway={} port={}",
        settings.gateway(),
        settings.port());
  }
}
