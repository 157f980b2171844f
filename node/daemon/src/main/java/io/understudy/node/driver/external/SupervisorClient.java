package io.understudy.node.driver.external;

import com.google.common.collect.Comparators;
import com.google.common.net.InetAddresses;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.driver.engine.AgentLead;
import io.understudy.node.driver.engine.AgentLine;
import io.understudy.node.spi.DriverException;
import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.api.RunStatus;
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
 * connection that started it ends, or when its hold runs out. Any thread.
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

  private static final Pattern PORT = Pattern.compile("(\\S+):(\\d{1,5})(?!\\S)");

  private final Path socket;

  // One each, so that neither a slow probe nor a slow logout delays a hold or a fence.
  private final AgentLine control;
  private final AgentLine logout;
  private final AgentLine watch;
  private final AgentLine fence;
  private final AgentLead lead;

  SupervisorClient(Path socket) {
    this.socket = socket;
    control = new AgentLine(socket);
    logout = new AgentLine(socket);
    watch = new AgentLine(socket);
    fence = new AgentLine(socket);
    lead = new AgentLead(socket);
  }

  void leads(boolean leads) {
    lead.set(leads);
  }

  /** Fails if a start could not succeed, as when the image is missing. Returns the answer. */
  Answer check() throws DriverException {
    return ask(watch, Request.Verb.READY, CHECK_TIMEOUT);
  }

  /**
   * Also fails if the supervisor only warns that a start may not succeed.
   *
   * @return the ports that a start would take
   */
  List<InetSocketAddress> trial() throws DriverException {
    Answer answer = check();
    if (answer instanceof Answer.Warning warning) {
      throw DriverException.transientError(warning.sentence());
    }
    return PORT.matcher(textOf(answer))
        .results()
        .filter(port ->
            InetAddresses.isInetAddress(port.group(1)) && Integer.parseInt(port.group(2)) <= 0xffff)
        .map(port -> new InetSocketAddress(port.group(1), Integer.parseInt(port.group(2))))
        .toList();
  }

  /** Ends the containers that their owner has started. */
  void adopt() throws DriverException {
    var _ = ask(control, Request.Verb.ADOPT, ADOPT_TIMEOUT);
  }

  /** Where an operator finds the tool's log. */
  String log() {
    try {
      return "`" + textOf(ask(watch, Request.Verb.LOG, TIMEOUT)) + "`";
    } catch (DriverException _) {
      return "its log";
    }
  }

  /** The digests of the owner's project; empty if the supervisor does not answer. */
  Optional<String> project() {
    try {
      return Optional.of(textOf(ask(watch, Request.Verb.PROJECT, TIMEOUT)));
    } catch (DriverException _) {
      return Optional.empty();
    }
  }

  void start(Epoch epoch) throws DriverException {
    var _ = ask(control, new Request.Start(epoch.number(), true), TIMEOUT);
  }

  /** The gateway may run for so long without a further word. */
  void hold(Duration time) throws DriverException {
    var _ = ask(control, new Request.Hold(Comparators.max(time, Duration.ofMillis(1))), TIMEOUT);
  }

  /** Returns whether it has ended by itself, and was not killed. */
  boolean stop(Duration timeout) throws DriverException {
    return stop(logout, timeout);
  }

  /** The same, also while another call waits. */
  void fence(Duration timeout) throws DriverException {
    var _ = stop(fence, timeout);
  }

  void kill() throws DriverException {
    var _ = ask(fence, new Request.Stop(Optional.of(Duration.ZERO)), TIMEOUT);
  }

  private boolean stop(AgentLine line, Duration timeout) throws DriverException {
    Duration grace = Comparators.max(timeout.minus(KILL_TIME), Duration.ZERO);
    return ask(line, new Request.Stop(Optional.of(grace)), timeout) != Answer.Code.KILLED;
  }

  RunStatus status() {
    try {
      return RunStatus.from(ask(watch, Request.Verb.STATUS, TIMEOUT));
    } catch (DriverException e) {
      return RunStatus.of(RunStatus.Activity.UNKNOWN, e.getMessage());
    }
  }

  private static String textOf(Answer answer) {
    return answer instanceof Answer.Ok ok ? ok.text() : "";
  }

  private Answer ask(AgentLine line, Request request, Duration timeout) throws DriverException {
    try {
      Answer answer = line.askInTurn(request, timeout);
      if (answer instanceof Answer.Refusal refusal) {
        throw DriverException.transientError(refusal.sentence());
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
    logout.close();
    watch.close();
    fence.close();
    lead.close();
  }
}
