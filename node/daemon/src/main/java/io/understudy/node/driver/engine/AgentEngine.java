package io.understudy.node.driver.engine;

import com.google.common.base.Ticker;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.EngineStatus.Activity;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.EngineDriver;
import io.understudy.node.spi.TradingRelay;
import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RunStatus;
import io.understudy.settings.gateway.GatewayKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Runs an engine through root's agent, a process of the supervisor. The agent stops the engine when
 * the connection that started it ends, which the kernel ensures when this process dies.
 *
 * <p>Connections stay open, because systemd accepts no new one while the host shuts down.
 */
public final class AgentEngine implements EngineDriver {
  /** The agent gives each program that it asks 4 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(2);

  /** Each probe starts programs, so an engine in the expected state is probed less often. */
  private static final Duration STEADY = Duration.ofMillis(2_500);

  private static final Duration IMAGES_EVERY = Duration.ofSeconds(15);

  /** So long after a deployment, it counts as starting until its health URL agrees. */
  private static final Duration WARM_UP = Duration.ofMinutes(1);

  private final Path socket;
  private final Duration stopTimeout;
  private final Optional<HealthUrl> health;
  private final Ticker ticker;
  private final RelayUse relay;
  private final AgentLine control;
  private final AgentLine watch;
  private final AgentLead lead;

  /** Grows when a start or stop returns. */
  private final AtomicLong changes = new AtomicLong();

  private Seen last = new Seen(EngineStatus.UNSEEN, 0, 0);

  private volatile boolean started;
  private String images = "";
  private String project = "";
  private long imagesNanos;
  private String undeclared = "";
  private boolean undeclaredIsNew;
  private boolean undeclaredIsDue = true;
  private Optional<Instant> jobsRanUntil = Optional.empty();
  private Optional<ComposeAct> byOwner = Optional.empty();
  private Optional<StoppedServices.Report> stopped = Optional.empty();
  private OptionalLong deployedNanos = OptionalLong.empty();

  private record Seen(EngineStatus status, long changes, long nanos) {}

  AgentEngine(
      Path socket,
      Duration stopTimeout,
      Optional<URI> health,
      Supplier<TradingRelay.Traffic> traffic,
      Ticker ticker) {
    this.socket = socket;
    this.stopTimeout = stopTimeout;
    this.health = health.map(url -> new HealthUrl(url, HEALTH_TIMEOUT));
    this.relay = new RelayUse(traffic, ticker);
    this.ticker = ticker;
    this.imagesNanos = ticker.read();
    this.control = new AgentLine(socket);
    this.watch = new AgentLine(socket);
    this.lead = new AgentLead(socket);
  }

  /** Empty if the gateway declares no engine. */
  public static Optional<EngineDriver> of(GatewayConfig gateway, TradingRelay relay) {
    return gateway
        .engine()
        .map(settings ->
            new AgentEngine(
                gateway.path(GatewayKeys.ENGINE_SOCKET),
                settings.stopTimeout(),
                gateway.find(GatewayKeys.ENGINE_HEALTH),
                relay::traffic,
                Ticker.systemTicker()));
  }

  @Override
  public void start(
      Epoch epoch, boolean clean, Optional<Instant> jobsRan, Optional<StoppedServices> without)
      throws DriverException {
    if (jobsRan.isPresent()) {
      try {
        var _ = control.ask(new Request.JobsRan(jobsRan.get()), TIMEOUT);
      } catch (IOException e) {
        throw DriverException.transientError(unanswered(e), e);
      }
    }
    Request start = new Request.Start(epoch.number(), clean);
    if (without.isPresent()) {
      leave(without.get());
      // A second try could reach a new agent, which would start everything.
      command(() -> control.askOnce(start, TIMEOUT));
    } else {
      command(() -> control.ask(start, TIMEOUT));
    }
    started = true;
  }

  private void leave(StoppedServices without) throws DriverException {
    Request request = new Request.Leave(without.at(), without.names());
    command(() -> control.ask(request, TIMEOUT));
  }

  @Override
  public void resume() throws DriverException {
    command(() -> control.ask(Request.Verb.RESUME, TIMEOUT));
  }

  @Override
  public void leads(boolean leads) {
    lead.set(leads);
  }

  @Override
  public void stop() throws DriverException {
    command(() -> control.ask(new Request.Stop(Optional.empty()), stopTimeout));
  }

  @Override
  public boolean finishJobs() {
    try {
      return control.ask(Request.Verb.FINISH_JOBS, TIMEOUT) == Answer.Code.BUSY;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public Optional<String> skippedJobs() {
    if (!started || last.status().activity() != Activity.RUNNING) {
      return Optional.empty();
    }
    try {
      String skipped = askForText(Request.Verb.SKIPPED_JOBS);
      started = false;
      return Optional.of(skipped).filter(text -> !text.isEmpty());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<Instant> jobsRanUntil() {
    return jobsRanUntil;
  }

  @Override
  public Optional<ComposeAct> byOwner() {
    return byOwner;
  }

  @Override
  public Optional<StoppedServices.Report> stopped() {
    return stopped;
  }

  private interface Exchange {
    Answer answer() throws IOException;
  }

  private void command(Exchange exchange) throws DriverException {
    try {
      if (exchange.answer() instanceof Answer.Refusal refusal) {
        throw DriverException.transientError(refusal.sentence());
      }
    } catch (IOException e) {
      throw DriverException.transientError(unanswered(e), e);
    } finally {
      changes.incrementAndGet();
    }
  }

  @Override
  public EngineStatus observe() {
    // One more probe is enough, unless the engine is started or stopped again during it.
    for (int probes = 0; probes < 3; probes++) {
      long before = changes.get();
      if (last.changes() != before || !steady(last)) {
        last = new Seen(probe(), before, ticker.read());
      }
      if (changes.get() == before) {
        return last.status();
      }
    }
    return unknown("it is being started and stopped");
  }

  private boolean steady(Seen seen) {
    EngineStatus status = seen.status();
    return ticker.read() - seen.nanos() < STEADY.toNanos()
        && (status.activity() == Activity.STOPPED || status.activity() == Activity.RUNNING)
        && status.health() != Health.UNHEALTHY
        && byOwner.filter(act -> act.kind() == ComposeAct.Kind.BUSY).isEmpty();
  }

  private EngineStatus probe() {
    Answer answer;
    byOwner = Optional.empty();
    stopped = Optional.empty();
    try {
      askAboutProject();
      answer = watch.ask(Request.Verb.STATUS, TIMEOUT);
      askForJobs();
    } catch (IOException e) {
      return unknown(unanswered(e));
    }
    RunStatus run = RunStatus.from(answer);
    byOwner = OwnerActions.byOwner(run);
    stopped = OwnerActions.stopped(run);
    if (run.activity() == RunStatus.Activity.STARTING
        && byOwner.filter(act -> act.kind() == ComposeAct.Kind.BUSY).isPresent()) {
      deployedNanos = OptionalLong.of(ticker.read());
    }
    boolean recovers = run.condition() == RunStatus.Condition.RECOVERING;
    Optional<String> failing =
        Optional.of(run.detail())
            .filter(_ -> recovers || run.condition() == RunStatus.Condition.FAILING);
    boolean used = relay.used(recovers);
    boolean crashing = failing.isPresent() && health.isEmpty() && !used;
    EngineStatus status =
        status(crashing ? RunStatus.Activity.STARTING : run.activity(), run.detail());
    return new EngineStatus(
        status.activity(),
        status.health(),
        status.detail(),
        failing,
        Optional.of(images),
        Optional.of(undeclared),
        undeclaredIsNew,
        Optional.of(project),
        EngineStatus.Checks.of(
            run.checks().healthy(), run.checks().starting(), run.checks().unhealthy()));
  }

  private void askAboutProject() throws IOException {
    if (ticker.read() - imagesNanos >= IMAGES_EVERY.toNanos()) {
      imagesNanos = ticker.read();
      images = askForText(Request.Verb.IMAGES);
      project = askForText(Request.Verb.PROJECT);
      undeclaredIsDue = true;
    }
    if (undeclaredIsDue) {
      Answer answer = watch.ask(Request.Verb.UNDECLARED, TIMEOUT);
      undeclaredIsDue = answer == Answer.Code.NOT_KNOWN_YET;
      if (answer instanceof Answer.Ok(String places)) {
        undeclared = places;
        undeclaredIsNew = true;
      } else if (answer instanceof Answer.Warning(String places)) {
        undeclared = places;
        undeclaredIsNew = false;
      }
    }
  }

  private String askForText(Request request) throws IOException {
    return watch.ask(request, TIMEOUT) instanceof Answer.Ok ok ? ok.text() : "";
  }

  /** After a start, it asks again only if the engine has timers and no state. */
  private void askForJobs() throws IOException {
    if (started || jobsRanUntil.isPresent()) {
      jobsRanUntil =
          Optional.of(askForText(new Request.JobsRan(Instant.EPOCH)))
              .filter(seconds -> seconds.matches("[1-9][0-9]{0,10}"))
              .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)));
    }
  }

  private EngineStatus status(RunStatus.Activity activity, String detail) {
    return switch (activity) {
      case RUNNING -> running(detail);
      case STOPPED -> without(Activity.STOPPED, detail);
      case STARTING -> without(Activity.STARTING, detail);
      case STOPPING -> without(Activity.STOPPING, detail);
      case FAILED -> without(Activity.FAILED, detail);
      case UNKNOWN -> unknown(detail);
    };
  }

  private EngineStatus running(String detail) {
    if (health.isEmpty()) {
      return without(Activity.RUNNING, detail);
    }
    Optional<String> complaint = health.get().complaint();
    if (complaint.isEmpty()) {
      deployedNanos = OptionalLong.empty();
      return new EngineStatus(Activity.RUNNING, Health.HEALTHY, detail);
    }
    boolean warmsUp =
        deployedNanos.isPresent()
            && ticker.read() - deployedNanos.getAsLong() < WARM_UP.toNanos()
            && stopped.flatMap(report -> report.stopped().ifAny()).isEmpty();
    return warmsUp
        ? without(Activity.STARTING, complaint.get())
        : new EngineStatus(Activity.RUNNING, Health.UNHEALTHY, complaint.get());
  }

  /** A status for which the health URL was not asked. */
  private EngineStatus without(Activity activity, String detail) {
    return new EngineStatus(activity, health.isEmpty() ? Health.UNCHECKED : Health.UNKNOWN, detail);
  }

  private EngineStatus unknown(String detail) {
    return without(Activity.UNKNOWN, detail);
  }

  private String unanswered(IOException e) {
    return "the engine's agent at %s does not answer: %s (run understudy cluster doctor on this node)"
        .formatted(socket, Objects.requireNonNullElse(e.getMessage(), "the connection is closed"));
  }

  @Override
  public void close() {
    control.close();
    watch.close();
    lead.close();
    health.ifPresent(HealthUrl::close);
  }
}
