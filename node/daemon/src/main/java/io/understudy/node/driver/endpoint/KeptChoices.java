package io.understudy.node.driver.endpoint;

import com.google.common.collect.Sets;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.ChoiceStore.Choices;
import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The choices of trading programs in this node's memory, kept in step with the store. */
final class KeptChoices {
  private static final Logger LOG = LoggerFactory.getLogger(KeptChoices.class);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** Longer than a lease lasts without coordination. */
  private static final Duration RETRY_MAX = Duration.ofMinutes(2);

  private final GatewayId gateway;
  private final ChoiceStore store;
  private volatile Choices choices = Choices.NONE;
  private boolean unsaved;
  private boolean retrying;

  KeptChoices(GatewayId gateway, ChoiceStore store) {
    this.gateway = gateway;
    this.store = store;
  }

  /** Never blocks. */
  Choices get() {
    return choices;
  }

  /**
   * Takes over what the store has, after a login.
   *
   * @return false if that is worth another try
   */
  synchronized boolean load() {
    try {
      Choices stored = store.read();
      // A reset that could not be saved still counts.
      choices =
          unsaved
              ? stored.withQuestions(
                  Sets.intersection(stored.questions(), choices.questions()).immutableCopy())
              : stored;
      unsaved = false;
      if (!choices.equals(stored)) {
        save();
      }
      return true;
    } catch (DriverException e) {
      LOG.warn(
          "Could not read the choices of trading programs gateway={} reason=\"{}\"",
          gateway,
          e.getMessage());
      boolean permanent = e.kind() == DriverException.Kind.PERMANENT;
      if (permanent) {
        choices = Choices.NONE;
      }
      return permanent;
    }
  }

  /** Returns when the store has the change, or has failed to take it. */
  synchronized void change(UnaryOperator<Choices> change) {
    Choices changed = change.apply(choices);
    if (!changed.equals(choices)) {
      LOG.info(
          "Noted the choices of trading programs gateway={} questions={} account_selected={}",
          gateway,
          changed.questions(),
          !changed.account().isEmpty() || !changed.dynamicAccount().isEmpty());
      choices = changed;
      save();
    }
  }

  private void save() {
    try {
      store.write(choices);
      unsaved = false;
    } catch (DriverException e) {
      unsaved = true;
      if (!retrying) {
        LOG.warn(
            "Could not save the choices of trading programs yet gateway={} reason=\"{}\"",
            gateway,
            e.getMessage());
        retrying = true;
        Thread.ofVirtual().name("save-choices").start(this::retry);
      }
    }
  }

  private void retry() {
    Countdown limit = Countdown.of(RETRY_MAX);
    boolean going = true;
    while (going) {
      boolean mayGoOn = limit.pause(RETRY_PAUSE) && !limit.isOver();
      synchronized (this) {
        if (unsaved) {
          save();
        }
        going = unsaved && mayGoOn;
        retrying = going;
      }
    }
  }
}
