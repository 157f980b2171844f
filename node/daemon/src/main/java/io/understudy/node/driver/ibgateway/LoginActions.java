package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.LoginConversation.LoginAbandoned;
import io.understudy.node.spi.Secret;
import java.time.Duration;

/**
 * What one login does to the program, under its guards: the permit, the fence, and the time limits.
 * One thread.
 */
final class LoginActions {
  private static final Duration PAUSE = Duration.ofMillis(25);

  /** For one request to the agent, which may wait for a control that is built late. */
  private static final Duration ACT_MAX = Duration.ofSeconds(22);

  private final AgentLink agent;
  private final LoginConversation conversation;
  private final AbortSignal.Work work;
  private final Epoch epoch;
  private final Duration loginTimeout;
  private final Countdown whole;

  /** The deadline for the program's next step. */
  private Countdown step;

  /**
   * @param extraTime is added to the login's timeout
   */
  LoginActions(
      AgentLink agent,
      LoginConversation conversation,
      AbortSignal.Work work,
      Epoch epoch,
      Duration loginTimeout,
      Duration extraTime) {
    this.agent = agent;
    this.conversation = conversation;
    this.work = work;
    this.epoch = epoch;
    this.loginTimeout = loginTimeout;
    this.whole = Countdown.of(loginTimeout.plus(extraTime));
    this.step = whole;
  }

  // ---- requests

  /** Sends a request that submits something to IBKR, unless the permit or a fence forbids it. */
  AgentLink.Reply submit(String request, String... fields) throws LoginAbandoned {
    requireEntitled();
    return ask(request, fields);
  }

  /** Sends a request without checking the guards. */
  AgentLink.Reply ask(String request, String... fields) {
    return agent.ask(
        Countdown.of(whole.left(ACT_MAX)),
        work::isAborted,
        request,
        ImmutableList.<String>builder()
            .add(epoch.toString())
            .add(fields)
            .build()
            .toArray(String[]::new));
  }

  Secret requestCode(Duration timeout) throws LoginAbandoned {
    return conversation.requestCode(whole.left(timeout));
  }

  SettingsReading applySettings(SettingsKeeper keeper) {
    return keeper.apply(epoch, whole.left(SettingsKeeper.APPLY_MAX), work::isAborted);
  }

  void progress(String sentence) {
    conversation.progress(sentence);
  }

  void awaits(Tap tap) {
    conversation.awaits(tap);
  }

  // ---- guards

  /** Must come immediately before each submission. */
  void requireEntitled() throws LoginAbandoned {
    conversation.checkEntitled();
    requireNoFence();
  }

  void requireNoFence() throws LoginAbandoned {
    if (work.isAborted()) {
      throw new LoginAbandoned("The login was cut short by a fence");
    }
  }

  // ---- time

  /** Gives the program this much time for its next step, from now. */
  void allow(Duration timeout) {
    step = Countdown.of(timeout);
  }

  void allowAtLeast(Duration timeout) {
    if (step.left().compareTo(timeout) < 0) {
      allow(timeout);
    }
  }

  boolean stepTimedOut() {
    return step.isOver();
  }

  boolean loginTimedOut() {
    return whole.isOver();
  }

  /** Waits between two polls. */
  void pause() throws LoginAbandoned {
    requireNoFence();
    if (whole.isOver()) {
      throw new LoginAbandoned(
          "The login took longer than " + loginTimeout.toSeconds() + " s (timings.login-timeout)");
    }
    if (!step.pause(PAUSE)) {
      throw new LoginAbandoned("The login was interrupted");
    }
  }
}
