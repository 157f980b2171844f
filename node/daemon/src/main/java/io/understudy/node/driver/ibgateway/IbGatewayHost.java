package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.ChildProgram;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.OwnProcesses;
import io.understudy.node.program.ProgramHost;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.GatewayKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Launches and stops IB Gateway, together with its display and the link to its agent. */
final class IbGatewayHost extends ProgramHost<IbGatewayHost.Running> {
  private static final Logger LOG = LoggerFactory.getLogger(IbGatewayHost.class);

  /** The display holds nothing, and is ended last. */
  private static final Duration DISPLAY_GRACE = Duration.ofMillis(200);

  private static final String MAIN_CLASS = "ibgateway.GWClient";

  record Running(ChildProgram process, Display display, AgentLink agent) implements Program {}

  private final IbGatewaySettings settings;
  private final GatewayFolder folder;
  private final Supplier<AgentLink.Right> right;
  private final Announcements announcements;

  IbGatewayHost(
      IbGatewaySettings settings,
      GatewayFolder folder,
      Supplier<AgentLink.Right> right,
      Announcements announcements) {
    super(
        new Settings(
            "IB Gateway",
            IbGatewayDriver.traces(settings),
            settings.dialect().name(GatewayKeys.IB_PORT),
            settings.timings().start(),
            settings.timings().terminateGrace()));
    this.settings = settings;
    this.folder = folder;
    this.right = right;
    this.announcements = announcements;
  }

  /** Starts display and program, and returns when the login form is there. */
  Running start(AbortSignal.Work work) throws DriverException {
    folder.forgetRestart();
    return start(work, ImmutableList.of(), this::awaitForm);
  }

  /**
   * The same for a program that logs in by itself, which the caller has to await.
   *
   * @param restart where the program has left what it needs for that
   */
  Running restart(AbortSignal.Work work, String restart) throws DriverException {
    return start(work, ImmutableList.of("-Drestart=" + restart), (_, _) -> requireNoFence(work));
  }

  /** Waits until a program counts as started. */
  private interface Condition {
    void await(Running started, AbortSignal.Work work) throws DriverException;
  }

  private Running start(AbortSignal.Work work, ImmutableList<String> options, Condition condition)
      throws DriverException {
    prepareStart();
    InstalledGateway installed =
        InstalledGateway.find(settings.program().directory(), settings.program().java());
    announcements.starting(installed);
    Path jar =
        settings.program().agent().isPresent()
            ? settings.program().agent().get()
            : AgentJar.installed();
    folder.prepare(settings.program().zone());
    GatewayJava java = GatewayJava.ask(installed.java(), folder.settings(), work::isAborted);
    requireNoFence(work);
    AgentLink agent =
        AgentLink.listen(settings.gateway(), folder.socket(), right, announcements::see);
    Running started;
    try {
      started = launch(command(installed, java, jar, options), agent);
    } catch (DriverException e) {
      agent.close();
      throw e;
    }
    adopt(started, () -> condition.await(started, work));
    LOG.info(
        "Started IB Gateway gateway={} pid={} version={} java={}",
        settings.gateway(),
        started.process().pid(),
        installed.version(),
        java.version());
    return started;
  }

  private Running launch(ImmutableList<String> command, AgentLink agent) throws DriverException {
    Display display =
        Display.start(settings.program().display(), folder, settings.gateway().value());
    ChildProgram process;
    try {
      process =
          ChildProgram.start(
              "gateway-output-" + settings.gateway(),
              command,
              display.environment(folder),
              folder.settings(),
              _ -> {});
    } catch (IOException e) {
      var _ = display.end(DISPLAY_GRACE, Countdown.of(CLEANUP_TIME_MAX));
      throw DriverException.permanentError(
          "IB Gateway could not be started with "
              + command.getFirst()
              + ": correct ib-gateway.java",
          e);
    }
    Running started = new Running(process, display, agent);
    try {
      process.record(folder.pidFile());
    } catch (IOException e) {
      var _ = stop(started, Duration.ZERO, Countdown.of(CLEANUP_TIME_MAX));
      throw DriverException.transientError(
          "The gateway's pid file " + folder.pidFile() + " cannot be written", e);
    }
    return started;
  }

  private ImmutableList<String> command(
      InstalledGateway installed, GatewayJava java, Path agent, ImmutableList<String> options) {
    return ImmutableList.<String>builder()
        .add(java.program().toString())
        .addAll(java.options())
        // If two options have the same name, Java takes the later one.
        .addAll(installed.options().stream().filter(java::takes).toList())
        .addAll(settings.program().javaOptions())
        .addAll(settings.program().zone().map(zone -> "-Duser.timezone=" + zone).stream().toList())
        .addAll(java.withoutDumps())
        .add("-javaagent:" + agent + "=" + folder.socket())
        .add(OwnProcesses.marker(folder.base()))
        .add("-DjtsConfigDir=" + folder.settings())
        // Preferences of Java, in a home that a service's user may not have.
        .add("-Duser.home=" + folder.settings())
        .add("-Djava.net.preferIPv4Stack=true")
        .add(java.withoutScreenReaders())
        .add(
            "-Dtwslaunch.autoupdate.serviceImpl="
                + "com.ib.tws.twslaunch.install4j.Install4jAutoUpdateService")
        .add("-Dchannel=latest")
        .add("-Dexe4j.isInstall4j=true")
        .add("-Dinstall4jType=standalone")
        .addAll(options)
        .add("-classpath", installed.classPath())
        .add(MAIN_CLASS)
        .add(folder.settings().toString())
        .build();
  }

  private void awaitForm(Running started, AbortSignal.Work work) throws DriverException {
    AgentLink agent = started.agent();
    awaitReady(
        started,
        work,
        _ -> {
          announcements.requireAccepted();
          return agent.find(ShownWindow.Kind.LOGIN_FORM).isPresent();
        },
        "show its login form",
        () ->
            agent
                .newest()
                .map(window -> ", but " + window.words())
                .orElseGet(started.process()::lastWords));
  }

  @Override
  protected boolean discard(Running failed, Countdown deadline) {
    return stop(failed, Duration.ZERO, deadline);
  }

  /**
   * Ends the program and verifies it: first as an operator would, by closing its window, then by
   * signals. Idempotent.
   *
   * @param closing how much of the time the program has to close by itself
   * @param grace how much it has after that, between SIGTERM and SIGKILL
   * @return whether it closed by itself, and so ended its session at IBKR; true without one
   * @throws DriverException if a process is still there at the deadline, or our port still open
   */
  boolean end(Duration closing, Duration grace, Countdown deadline) throws DriverException {
    endOrphans(deadline);
    Running ending = running().orElse(null);
    if (ending == null) {
      return true;
    }
    boolean closed = !ending.isAlive() || closes(ending, Countdown.of(deadline.left(closing)));
    if (!stop(ending, grace, deadline)) {
      throw survivedKill(ending);
    }
    if (!awaitClosedPort(deadline)) {
      throw DriverException.transientError(
          "Port "
              + settings.port()
              + " is still open although IB Gateway has ended: end the program that uses it");
    }
    if (release(ending)) {
      LOG.info(
          "Ended IB Gateway gateway={} pid={} closed={}",
          settings.gateway(),
          ending.process().pid(),
          closed);
    }
    return closed;
  }

  private static boolean closes(Running ending, Countdown deadline) {
    ending.agent().tell("close");
    while (ending.isAlive()) {
      if (deadline.isOver() || !deadline.pause(PAUSE)) {
        return false;
      }
    }
    return true;
  }

  /** The display is ended last: without it the program cannot end its session. */
  private static boolean stop(Running ending, Duration grace, Countdown deadline) {
    boolean gone = ending.process().end(grace, deadline);
    if (gone) {
      ending.agent().close();
      gone = ending.display().end(DISPLAY_GRACE, deadline);
    }
    return gone;
  }
}
