package io.understudy.node.driver.external;

import com.google.common.net.InetAddresses;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.driver.engine.AgentLead;
import io.understudy.node.driver.engine.AgentLine;
import io.understudy.node.driver.engine.AgentLook;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The connections to the supervisor of one gateway. The supervisor stops the gateway when the
 * connection that started it ends, or is silent for longer than it was told. Any thread.
 */
final class SupervisorClient implements AutoCloseable {
  /** The supervisor gives each program that it asks 4 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Compose may take 20 s to read a project. */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);

  /** Longer than an engine and a gateway usually get to stop. */
  private static final Duration ADOPT_TIMEOUT = Duration.ofMinutes(3);

  /** The time to kill a gateway, and to see its end. */
  private static final Duration KILL_TIME = Duration.ofMillis(500);

  private static final String ERROR = "error: ";
  private static final String WARNING = "ok, but ";
  private static final Pattern PORT = Pattern.compile("(\\S+):(\\d{1,5})(?!\\S)");

  /** What runs, whoever started it. */
  enum Activity {
    STOPPED,
    STARTING,
    RUNNING,
    STOPPING,
    /** It was started, and has ended or could not begin. */
    FAILED,
    UNKNOWN
  }

  record Status(Activity activity, String detail, Optional<ComposeAct> byOwner) {
    /** Its container runs, and has no process that could be IB Gateway. */
    boolean preparing() {
      return detail.endsWith("[Preparing]");
    }

    /** Whether a command of its owner's is ending the gateway, or has ended it. */
    boolean endedByOwner() {
      return byOwner.filter(act -> act.kind() != ComposeAct.Kind.UP).isPresent();
    }

    /** The tool has certainly not run. */
    boolean notStarted() {
      return detail.endsWith("[NotStarted]");
    }
  }

  private final Path socket;

  // One each, so that neither a slow probe nor a slow logout holds the others up.
  private final AgentLine control;
  private final AgentLine watch;
  private final AgentLine fence;
  private final AgentLead lead;

  SupervisorClient(Path socket) {
    this.socket = socket;
    control = new AgentLine(socket);
    watch = new AgentLine(socket);
    fence = new AgentLine(socket);
    lead = new AgentLead(socket);
  }

  void leads(boolean leads) {
    lead.set(leads);
  }

  /** Fails if a start could not succeed, as when the image is missing. Returns the answer. */
  String check() throws DriverException {
    return ask(watch, "ready", CHECK_TIMEOUT);
  }

  /**
   * Also fails if the supervisor only warns that a start may not succeed.
   *
   * @return the ports that a start would take
   */
  List<InetSocketAddress> trial() throws DriverException {
    String answer = check();
    if (answer.startsWith(WARNING)) {
      throw DriverException.transientError(answer.substring(WARNING.length()));
    }
    return PORT.matcher(answer)
        .results()
        .filter(port ->
            InetAddresses.isInetAddress(port.group(1)) && Integer.parseInt(port.group(2)) <= 0xffff)
        .map(port -> new InetSocketAddress(port.group(1), Integer.parseInt(port.group(2))))
        .toList();
  }

  /** Ends the containers that their owner has started. */
  void adopt() throws DriverException {
    var _ = ask(control, "adopt", ADOPT_TIMEOUT);
  }

  /** Where an operator finds the tool's log. */
  String log() {
    try {
      return "`" + ask(watch, "log", TIMEOUT).replaceFirst("^ok ", "") + "`";
    } catch (DriverException _) {
      return "its log";
    }
  }

  /** The digests of the owner's project; empty if the supervisor does not answer. */
  Optional<String> project() {
    try {
      return Optional.of(ask(watch, "project", TIMEOUT).replaceFirst("^ok ?", ""));
    } catch (DriverException _) {
      return Optional.empty();
    }
  }

  void start(Epoch epoch) throws DriverException {
    var _ = ask(control, "start " + epoch.number() + " clean", TIMEOUT);
  }

  /** The gateway may run for so long without a further word. */
  void hold(Duration time) throws DriverException {
    var _ = ask(control, "hold " + Math.max(1, time.toMillis()), TIMEOUT);
  }

  /** Returns whether it has ended by itself, and was not killed. */
  boolean stop(Duration timeout) throws DriverException {
    return stop(control, timeout);
  }

  /** The same, also while another call waits. */
  void fence(Duration timeout) throws DriverException {
    var _ = stop(fence, timeout);
  }

  void kill() throws DriverException {
    var _ = ask(fence, "stop 0", TIMEOUT);
  }

  private boolean stop(AgentLine line, Duration timeout) throws DriverException {
    return ask(line, "stop " + Math.max(0, timeout.minus(KILL_TIME).toMillis()), timeout)
        .equals("ok");
  }

  Status status() {
    try {
      AgentLook look = AgentLook.of(ask(watch, "look", TIMEOUT));
      return new Status(
          switch (look.word()) {
            case "stopped" -> Activity.STOPPED;
            case "starting" -> Activity.STARTING;
            case "running" -> Activity.RUNNING;
            case "stopping" -> Activity.STOPPING;
            case "failed" -> Activity.FAILED;
            default -> Activity.UNKNOWN;
          },
          look.detail(),
          look.byOwner());
    } catch (DriverException e) {
      return new Status(Activity.UNKNOWN, e.getMessage(), Optional.empty());
    }
  }

  private String ask(AgentLine line, String request, Duration timeout) throws DriverException {
    try {
      String answer = line.askInTurn(request, timeout);
      if (answer.startsWith(ERROR)) {
        throw DriverException.transientError(answer.substring(ERROR.length()));
      }
      return answer;
    } catch (IOException e) {
      throw DriverException.transientError(
          "the gateway's agent at %s does not answer: %s (run understudy cluster doctor on this node)"
              .formatted(
                  socket, Objects.requireNonNullElse(e.getMessage(), "the connection is closed")),
          e);
    }
  }

  @Override
  public void close() {
    control.close();
    watch.close();
    fence.close();
    lead.close();
  }
}
