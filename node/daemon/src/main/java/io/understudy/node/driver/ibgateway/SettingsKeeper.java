package io.understudy.node.driver.ibgateway;

import com.google.common.collect.Comparators;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.twsapi.ApiSession;
import io.understudy.node.driver.twsapi.TwsClient;
import io.understudy.node.program.Countdown;
import io.understudy.node.program.Debouncer;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives one run of the program the declared settings: at its login, because a program that was
 * killed may not have saved them, and again while they differ. Any thread.
 */
final class SettingsKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(SettingsKeeper.class);

  /** A little longer than the agent's timeout for one visit. */
  static final Duration APPLY_MAX = Duration.ofSeconds(22);

  private static final Duration PAUSE_MIN = Duration.ofSeconds(5);
  private static final Duration PAUSE_MAX_WHILE_SHUT = Duration.ofSeconds(30);
  private static final Duration PAUSE_MAX = Duration.ofHours(1);

  /** An operator may be at work in a dialog that is open, and a visit would discard that. */
  private final Debouncer leftOpen = new Debouncer(Duration.ofMinutes(5));

  private final GatewayId gateway;
  private final AgentLink agent;
  private final ApiSession api;
  private final AtomicBoolean retrying = new AtomicBoolean();
  private volatile SettingsReading reading;
  private volatile SettingsCheck check =
      new SettingsCheck("", "", "IB Gateway's settings have not been read yet");
  private volatile Duration pause = PAUSE_MIN;
  private volatile Countdown next = Countdown.of(Duration.ZERO);

  SettingsKeeper(
      IbGatewaySettings settings, GatewayFolder folder, AgentLink agent, ApiSession api) {
    this.gateway = settings.gateway();
    this.agent = agent;
    this.api = api;
    DeclaredSettings declared = settings.declared();
    this.reading =
        SettingsReading.none(
            declared.controls(
                settings.port(),
                settings.readOnly(),
                settings.restartTime(),
                folder.everDeclared(declared.keys())));
  }

  boolean keeps(AgentLink other) {
    return agent.equals(other);
  }

  /** The result of the last try that has ended. */
  SettingsCheck check() {
    return check;
  }

  /** Sets the values and reads them back. */
  SettingsReading apply(Epoch epoch, Duration limit, BooleanSupplier isAborted) {
    try {
      SettingsDialog dialog = SettingsDialog.of(agent, epoch, Countdown.of(limit), isAborted);
      reading = reading.read(dialog.set(reading.controls()));
    } catch (DriverException e) {
      reading = reading.failed(String.valueOf(e.getMessage()));
    }
    return reading;
  }

  /** Ends a try: asks the API whether it is read-only, which no new caption can hide. */
  void confirm() {
    if (reading.needsApi()) {
      try {
        reading = reading.told(api.use(TwsClient::isReadOnly));
      } catch (DriverException _) {
        // What was known stays, and a program that does not answer is noticed elsewhere.
      }
    }
    SettingsCheck now = reading.check();
    next = Countdown.of(now.objects() ? Comparators.min(pause, PAUSE_MAX_WHILE_SHUT) : pause);
    pause = Comparators.min(pause.multipliedBy(2), PAUSE_MAX);
    if (now.equals(check)) {
      return;
    }
    check = now;
    if (now.differences().isEmpty() && !now.objects()) {
      LOG.info("Verified IB Gateway's settings gateway={}", gateway);
    } else {
      LOG.warn(
          "Could not change IB Gateway's settings gateway={} reason=\"{}\"",
          gateway,
          now.differences().isEmpty() ? now.objection() : now.differences());
    }
  }

  /** Leaves the dialog to the caller until {@link #takeBack}; false while a try is under way. */
  boolean lend() {
    return !retrying.getAndSet(true);
  }

  /** Sets the declared values again; false if that must be tried again later. */
  boolean takeBack(Epoch epoch) {
    try {
      boolean set = apply(epoch, APPLY_MAX, () -> false).failure().isEmpty();
      confirm();
      return set;
    } finally {
      retrying.set(false);
    }
  }

  /** Begins another try if one is due. It has its own thread, because a probe must be quick. */
  void retry(Epoch epoch) {
    if (!reading.isUnsettled() || !next.isOver() || retrying.getAndSet(true)) {
      return;
    }
    var _ =
        Thread.ofVirtual()
            .name("settings-" + gateway)
            .start(() -> {
              try {
                boolean open = agent.find(ShownWindow.Kind.CONFIGURATION).isPresent();
                if (leftOpen.is(open) || !open) {
                  var _ = apply(epoch, APPLY_MAX, () -> false);
                }
                if (agent.isAlive()) {
                  confirm();
                }
              } finally {
                retrying.set(false);
              }
            });
  }
}
