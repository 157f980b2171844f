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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

  /** The agent's detail while a service is away, and for a minute after its restart. */
  private static final Pattern FAILING = Pattern.compile("(failing|recovering): (.*)");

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
        var _ = control.ask("jobs_ran " + jobsRan.get().getEpochSecond(), TIMEOUT);
      } catch (IOException e) {
        throw DriverException.transientError(unanswered(e), e);
      }
    }
    String start = "start " + epoch.number() + (clean ? " clean" : " unclean");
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
    String request =
        "leave " + without.at().getEpochSecond() + " " + String.join(",", without.names());
    command(() -> control.ask(request, TIMEOUT));
  }

  @Override
  public void resume() throws DriverException {
    command(() -> control.ask("resume", TIMEOUT));
  }

  @Override
  public void leads(boolean leads) {
    lead.set(leads);
  }

  @Override
  public void stop() throws DriverException {
    command(() -> control.ask("stop", stopTimeout));
  }

  @Override
  public boolean finishJobs() {
    try {
      return control.ask("finish", TIMEOUT).startsWith("busy");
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
      String answer = watch.ask("skipped", TIMEOUT);
      started = false;
      return Optional.of(answer).filter(_ -> answer.startsWith("ok ")).map(ok -> ok.substring(3));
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

  private interface Request {
    String answer() throws IOException;
  }

  private void command(Request request) throws DriverException {
    try {
      String answer = request.answer();
      if (!answer.equals("ok")) {
        throw DriverException.transientError(answer.replaceFirst("^" + AgentConnection.ERROR, ""));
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
    String answer;
    byOwner = Optional.empty();
    stopped = Optional.empty();
    try {
      askAboutProject();
      answer = watch.ask("look", TIMEOUT);
      askForJobs();
    } catch (IOException e) {
      return unknown(unanswered(e));
    }
    AgentLook look = AgentLook.of(answer);
    byOwner = look.byOwner();
    stopped = look.stopped();
    if (look.word().equals("starting")
        && byOwner.filter(act -> act.kind() == ComposeAct.Kind.BUSY).isPresent()) {
      deployedNanos = OptionalLong.of(ticker.read());
    }
    String detail = look.detail();
    Matcher failure = FAILING.matcher(detail);
    Optional<String> failing = failure.matches() ? Optional.of(failure.group(2)) : Optional.empty();
    boolean used = relay.used(failing.isPresent() && failure.group(1).equals("recovering"));
    boolean crashing = failing.isPresent() && health.isEmpty() && !used;
    EngineStatus status =
        status(crashing ? "starting" : look.word(), failing.orElse(detail), answer);
    return new EngineStatus(
        status.activity(),
        status.health(),
        status.detail(),
        failing,
        Optional.of(images),
        Optional.of(undeclared),
        Optional.of(project));
  }

  private void askAboutProject() throws IOException {
    if (ticker.read() - imagesNanos >= IMAGES_EVERY.toNanos()) {
      imagesNanos = ticker.read();
      images = askForText("images");
      project = askForText("project");
      undeclaredIsDue = true;
    }
    if (undeclaredIsDue) {
      String answer = watch.ask("undeclared", TIMEOUT);
      undeclaredIsDue = answer.equals("unknown");
      undeclared = answer.startsWith("ok") ? answer.substring("ok".length()).strip() : undeclared;
    }
  }

  private String askForText(String request) throws IOException {
    String answer = watch.ask(request, TIMEOUT);
    return answer.startsWith("ok ") ? answer.substring("ok ".length()) : "";
  }

  /** After a start, it asks again only if the engine has timers and no state. */
  private void askForJobs() throws IOException {
    if (started || jobsRanUntil.isPresent()) {
      String answer = watch.ask("jobs_ran 0", TIMEOUT);
      jobsRanUntil =
          Optional.of(answer)
              .filter(ok -> ok.matches("ok [1-9][0-9]{0,10}"))
              .map(ok -> Instant.ofEpochSecond(Long.parseLong(ok.substring("ok ".length()))));
    }
  }

  private EngineStatus status(String word, String detail, String answer) {
    return switch (word) {
      case "running" -> running(detail);
      case "stopped" -> without(Activity.STOPPED, detail);
      case "starting" -> without(Activity.STARTING, detail);
      case "stopping" -> without(Activity.STOPPING, detail);
      case "failed" -> without(Activity.FAILED, detail);
      case "unknown" -> unknown(detail);
      default -> unknown("its agent said: " + answer);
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
