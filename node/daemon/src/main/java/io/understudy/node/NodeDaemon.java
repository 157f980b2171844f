package io.understudy.node;

import com.google.common.collect.ImmutableList;
import io.understudy.node.api.ApiServer;
import io.understudy.node.config.GatewayConfig;
import io.understudy.node.config.NodeConfig;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.http.HttpEndpoints;
import io.understudy.node.input.BooksWatch;
import io.understudy.node.input.GrowthWatch;
import io.understudy.node.input.InputCheck;
import io.understudy.node.input.InputWatch;
import io.understudy.node.input.PositionSources;
import io.understudy.node.input.RelayPorts;
import io.understudy.node.loop.ControlLoop;
import io.understudy.node.page.PageServer;
import io.understudy.node.spi.CoordinationDriver;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Supervisor;
import io.understudy.node.tls.FileWatch;
import io.understudy.node.tls.Watched;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of the daemon. The loop starts first, and first fences any gateway left by a previous
 * run; only then does anything connect. SIGTERM asks the loop to stop cleanly, and everything is
 * closed after that.
 */
final class NodeDaemon {
  private static final Logger log = LoggerFactory.getLogger(NodeDaemon.class);
  private static final Duration END_MAX = Duration.ofSeconds(5);

  private final Wiring wiring;
  private final ControlLoop loop;
  private final Supervisor supervisor;
  private final CountDownLatch ended = new CountDownLatch(1);
  private boolean closed;
  private Optional<ApiServer> api = Optional.empty();
  private Optional<HttpEndpoints> http = Optional.empty();
  private Optional<PageServer> page = Optional.empty();
  private Optional<InputWatch> inputs = Optional.empty();
  private Optional<FileWatch> configuration = Optional.empty();
  private final List<BooksWatch> books = new CopyOnWriteArrayList<>();
  private final AtomicReference<ControlLoop.End> end = new AtomicReference<>(ControlLoop.End.BUG);

  private NodeDaemon(Wiring wiring) {
    this.wiring = wiring;
    this.loop = wiring.loop();
    this.supervisor = wiring.supervisor();
    loop.reportTo(supervisor);
  }

  /** Starts everything, or stops it again and throws an exception with one clear sentence. */
  static NodeDaemon start(Path file, NodeConfig config) throws DriverException {
    config.describe().forEach(line -> log.info("Configured {}", line));
    config.remarks().forEach(remark -> log.warn("Found a possible mistake file=\"{}\"", remark));
    NodeDaemon daemon = new NodeDaemon(Wiring.of(config));
    Thread.ofPlatform().name("control-loop").start(daemon::runLoop);
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("stop").unstarted(daemon::stopAndHalt));
    boolean connected = false;
    try {
      daemon.connect(file, config);
      connected = true;
    } finally {
      if (!connected) {
        daemon.stop();
      }
    }
    log.info("Started node={} api={}", config.node(), config.api().advertise());
    return daemon;
  }

  private void connect(Path file, NodeConfig config) throws DriverException {
    inputs =
        Optional.of(
            InputWatch.start(() -> unusable(config), loop::inputsChecked, InputWatch.PAUSE));
    watchConfiguration(file, config);
    config.gateways().values().forEach(this::watchBooks);
    CoordinationDriver coordination = wiring.coordination();
    api = Optional.of(wiring.startApi());
    http = Optional.of(wiring.startHttp(api.orElseThrow()));
    page = wiring.startPage(api.orElseThrow());
    coordination.start(loop.self(), loop.listener(), config.coordination().startTimeout());
  }

  /** For the two changes of the file that count before a restart. */
  private void watchConfiguration(Path file, NodeConfig config) throws DriverException {
    ImmutableList.Builder<Watched> watches = ImmutableList.builder();
    if (config.coordination().alone()) {
      GrowthWatch growth = new GrowthWatch(file, loop::growthConfigured);
      watches.add(_ -> growth.check());
    }
    wiring.firstStateWatch(file).ifPresent(watches::add);
    configuration =
        Optional.of(watches.build()).filter(all -> !all.isEmpty()).map(FileWatch::start);
  }

  private void watchBooks(GatewayConfig gateway) {
    GatewayId id = gateway.id();
    PositionSources.of(gateway.positions())
        .ifPresent(source -> {
          BooksWatch watch =
              new BooksWatch(
                  id,
                  source,
                  wiring.books(id),
                  found -> loop.booksRead(id, found),
                  System::nanoTime);
          books.add(watch);
          watch.start();
        });
  }

  private ImmutableList<UnusableInput> unusable(NodeConfig config) {
    return ImmutableList.<UnusableInput>builder()
        .addAll(RelayPorts.taken(config, wiring::relayListens))
        .addAll(InputCheck.programs(config))
        .build();
  }

  private void runLoop() {
    try {
      end.set(loop.run());
    } finally {
      ended.countDown();
    }
  }

  /** Waits until the loop has ended, closes everything, and returns the exit status. */
  int awaitEnd() {
    try {
      ended.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    close();
    return status();
  }

  private int status() {
    return switch (end.get()) {
      case STOPPED -> 0;
      case STOPPED_BY_FORCE -> 3;
      case BUG -> 70;
    };
  }

  private void stopAndHalt() {
    stop();
    Runtime.getRuntime().halt(status());
  }

  private void stop() {
    supervisor.stopping();
    loop.stop();
    try {
      if (!ended.await(wiring.stopTimeout().plus(END_MAX).toMillis(), TimeUnit.MILLISECONDS)) {
        log.error("The control loop did not stop in time, the process exits anyway");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    close();
  }

  private synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    inputs.ifPresent(InputWatch::close);
    configuration.ifPresent(FileWatch::close);
    books.forEach(BooksWatch::close);
    api.ifPresent(ApiServer::close);
    http.ifPresent(HttpEndpoints::close);
    page.ifPresent(PageServer::close);
    loop.close();
    if (!loop.fenced()) {
      log.error("Left the coordination session open, because a gateway may still run");
    }
    wiring.close(loop.fenced());
    log.info("Stopped end={}", end.get());
  }
}
