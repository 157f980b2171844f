package io.understudy.node.loop;

import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Tap;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.spi.CodeSource;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.LeaseGuard;
import io.understudy.node.spi.LoginConversation;
import io.understudy.node.spi.Secret;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The conversation of one login between the driver's lane and the core: a code asked for becomes an
 * observation, the core's grant comes back here. Used by the login lane; grants and the end come
 * from the loop's thread.
 */
final class LoginTalk implements LoginConversation {
  /**
   * Less than this left in the step when the code reaches the page, and it is not shown: the page
   * would be too late.
   */
  private static final Duration SUBMIT_MIN = Duration.ofSeconds(4);

  private sealed interface CodeAnswer {}

  private record Granted(TotpStep step) implements CodeAnswer {}

  private record Refused(String sentence) implements CodeAnswer {}

  private final EffectId login;
  private final CellDrivers cell;
  private final Epoch epoch;
  private final LeaseGuard guard;
  private final Clocks clocks;
  private final Mailbox mailbox;
  private final OperatorCodes operatorCodes;
  private final Consumer<String> progress;
  private final LinkedBlockingQueue<CodeAnswer> answers = new LinkedBlockingQueue<>();
  private int asked;
  private Optional<LoginCause> abandonedBy = Optional.empty();
  private volatile Tap tap = Tap.NONE;

  LoginTalk(
      EffectId login,
      CellDrivers cell,
      Epoch epoch,
      LeaseGuard guard,
      Clocks clocks,
      Mailbox mailbox,
      OperatorCodes operatorCodes,
      Consumer<String> progress) {
    this.login = login;
    this.cell = cell;
    this.epoch = epoch;
    this.guard = guard;
    this.clocks = clocks;
    this.mailbox = mailbox;
    this.operatorCodes = operatorCodes;
    this.progress = progress;
  }

  EffectId login() {
    return login;
  }

  void grant(TotpStep step) {
    answers.add(new Granted(step));
  }

  void refuse(String sentence) {
    answers.add(new Refused(sentence));
  }

  @Override
  public Secret requestCode(Duration timeout) throws LoginAbandoned {
    asked++;
    mailbox.post(new Observation.CodeRequested(login, cell.id(), asked));
    return switch (await(timeout)) {
      case Refused refused -> throw new LoginAbandoned(refused.sentence());
      case Granted granted -> code(granted.step());
    };
  }

  private CodeAnswer await(Duration timeout) throws LoginAbandoned {
    try {
      CodeAnswer answer = answers.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
      if (answer == null) {
        throw abandon(
            cell.secondFactor() == SecondFactorKind.OPERATOR ? LoginCause.OWNER : LoginCause.NODE,
            "timed out waiting for a one-time code");
      }
      return answer;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new LoginAbandoned("the login was interrupted");
    }
  }

  private Secret code(TotpStep step) throws LoginAbandoned {
    checkEntitled();
    if (step.remaining(clocks.now().wall()).compareTo(SUBMIT_MIN) < 0) {
      throw abandon(LoginCause.NODE, "the one-time code was about to expire");
    }
    if (cell.secondFactor() == SecondFactorKind.OPERATOR) {
      return operatorCodes
          .take(cell.id())
          .orElseThrow(
              () -> abandon(LoginCause.OWNER, "the operator's one-time code was already used"));
    }
    try {
      CodeSource source =
          cell.codes()
              .orElseThrow(() ->
                  abandon(
                      LoginCause.OWNER,
                      "the login page asks for a one-time code, but none is configured"));
      return source.codeAt(step);
    } catch (DriverException e) {
      throw abandon(LoginCause.NODE, e.getMessage());
    }
  }

  private LoginAbandoned abandon(LoginCause cause, String sentence) {
    abandonedBy = Optional.of(cause);
    return new LoginAbandoned(sentence);
  }

  /** The driver's result, with the cause if only this conversation knows why it got no code. */
  LoginResult explained(LoginResult result) {
    return abandonedBy
        .filter(_ -> !result.reportsSuccess() && result.cause() == LoginCause.UNKNOWN)
        .map(result::causedBy)
        .orElse(result);
  }

  @Override
  public void checkEntitled() throws LoginAbandoned {
    if (!guard.permits(cell.id(), epoch)) {
      throw new LoginAbandoned("this node no longer leads");
    }
  }

  @Override
  public void progress(String sentence) {
    progress.accept(sentence);
  }

  @Override
  public void awaits(Tap value) {
    tap = value;
  }

  /** The probe's result, with what only this login knows. Any thread. */
  GatewayStatus added(GatewayStatus probed) {
    Tap now = tap;
    return now == Tap.NONE ? probed : probed.withTap(now);
  }
}
