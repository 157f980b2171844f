package io.understudy.node.driver.clientportal;

import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.driver.clientportal.ClientPortalHost.Running;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.program.AbortSignal;
import io.understudy.node.program.Countdown;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.Engine;
import io.understudy.settings.gateway.KeepReady;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a browser with the login page open, so that a takeover need not start one. Its form is
 * filled in, and only a login submits it. Any thread.
 *
 * <p>There is at most one at a time. Its own thread starts it, opens the page again from time to
 * time, and ends it unless a login has taken it.
 */
final class ReadyBrowser implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReadyBrowser.class);

  /** A browser that is just being started ends when it has started. */
  private static final Duration END_MAX = Duration.ofSeconds(5);

  private static final long POLL_MILLIS = 20;

  private final ClientPortalSettings settings;
  private final RunDirectory directory;
  private final InstantSource clock;
  private final BrokerClock brokerClock;
  private final Turns turns;

  /** The previous browser's, until it is gone: the next one uses the same directory. */
  private final Semaphore alone = new Semaphore(1);

  /** Learns of each start whether it succeeded. */
  private final AtomicBoolean starts;

  private @Nullable Keeper keeper;

  ReadyBrowser(
      ClientPortalSettings settings,
      RunDirectory directory,
      InstantSource clock,
      BrokerClock brokerClock,
      Turns turns,
      AtomicBoolean starts) {
    this.starts = starts;
    this.settings = settings;
    this.directory = directory;
    this.clock = clock;
    this.brokerClock = brokerClock;
    this.turns = turns;
  }

  /**
   * Begins to keep a browser for this gateway, where configured and not yet kept; returns at once.
   *
   * @param work no browser is started once this is cut
   */
  synchronized void keep(Running gateway, AbortSignal.Work work) {
    if (settings.browser().engine() != Engine.CHROMIUM
        || settings.browser().keepReady() == KeepReady.NEVER
        || work.isAborted()
        || (keeper != null && keeper.serves(gateway))) {
      return;
    }
    end();
    keeper = new Keeper(gateway, work);
    keeper.thread.start();
  }

  /** Waits until the browser that is kept has tried its page once, and may submit it. */
  void awaitPage(AbortSignal.Work work, Duration timeout) {
    Countdown deadline = Countdown.of(timeout);
    boolean goesOn = true;
    while (goesOn && current().filter(kept -> !kept.isSettled()).isPresent()) {
      goesOn =
          !work.isAborted() && !deadline.isOver() && deadline.pause(Duration.ofMillis(POLL_MILLIS));
    }
  }

  /**
   * Hands the browser over once its own thread has finished with it.
   *
   * @return empty when no browser answers
   */
  Optional<LoginWindow> take(Running gateway, AbortSignal.Work work, Duration timeout) {
    return current()
        .filter(kept -> kept.serves(gateway))
        .flatMap(kept -> kept.handOver(work, Countdown.of(timeout)));
  }

  /** The browser that waits, if there is one. */
  Optional<LoginWindow> window() {
    return current().flatMap(kept -> Optional.ofNullable(kept.window));
  }

  /** Makes the browser end soon; does not wait. */
  void end() {
    current().ifPresent(Keeper::end);
  }

  /** Ends the browser, and waits until it is gone. */
  @Override
  public void close() {
    end();
    try {
      Optional<Keeper> last = current();
      if (last.isPresent() && !last.get().thread.join(END_MAX)) {
        LOG.warn("A browser did not end gateway={}", settings.gateway());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Optional<Keeper> current() {
    return Optional.ofNullable(keeper);
  }

  /** Keeps one browser until a login takes it or it is to end. */
  private final class Keeper {
    private final Running gateway;
    private final AbortSignal.Work work;
    private final Thread thread;

    /** True when a login wants the browser, false when it is to end. */
    private final CompletableFuture<Boolean> wanted = new CompletableFuture<>();

    private final CompletableFuture<Optional<LoginWindow>> handedOver = new CompletableFuture<>();

    /** Written by its own thread only. */
    private volatile @Nullable LoginWindow window;

    /** Until its first form may be submitted; empty before it has tried the page. Likewise. */
    private volatile Optional<Countdown> settling = Optional.empty();

    /** Held where only some gateways of a node may have a browser. For its own thread. */
    private Optional<Turns.Turn> place = Optional.empty();

    private String said = "not tried yet";

    private Keeper(Running gateway, AbortSignal.Work work) {
      this.gateway = gateway;
      this.work = work;
      this.thread =
          Thread.ofVirtual().name("browser-ready-" + settings.gateway()).unstarted(this::run);
    }

    /** Whether it has, or will have, a browser for that gateway. */
    private boolean serves(Running other) {
      return gateway.equals(other) && !wanted.isDone();
    }

    private void end() {
      var _ = wanted.complete(false);
      LoginWindow open = window;
      if (open != null) {
        open.browser().cutShort();
      }
    }

    private Optional<LoginWindow> handOver(AbortSignal.Work login, Countdown deadline) {
      if (!wanted.complete(true)) {
        return Optional.empty();
      }
      while (!login.isAborted() && !deadline.isOver()) {
        try {
          return handedOver.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          // It is still starting, or loading its page.
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
          break;
        } catch (ExecutionException e) {
          throw new IllegalStateException("it is never completed with a failure", e);
        }
      }
      // If this thread completes it first, with no browser, its own thread ends the browser.
      return handedOver.complete(Optional.empty()) ? Optional.empty() : handedOver.join();
    }

    private void run() {
      alone.acquireUninterruptibly();
      try {
        do {
          prepare();
          settling = settling.or(() -> Optional.of(Countdown.of(pauseBeforeSubmission())));
        } while (!isWanted());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        release();
        alone.release();
      }
    }

    private Duration pauseBeforeSubmission() {
      return Optional.ofNullable(window)
          .flatMap(open -> open.loader().filledInFor())
          .map(_ -> settings.timings().preSubmit())
          .orElse(Duration.ZERO);
    }

    private boolean isSettled() {
      return settling.filter(pause -> pause.isOver() || wanted.isDone()).isPresent();
    }

    private boolean isWanted() throws InterruptedException {
      try {
        var _ = wanted.get(LoginPageLoader.PAGE_KEPT.toMillis(), TimeUnit.MILLISECONDS);
        return true;
      } catch (TimeoutException _) {
        return false;
      } catch (ExecutionException e) {
        throw new IllegalStateException("it is never completed with a failure", e);
      }
    }

    /** Gives the browser to the login that wants it, or ends it. */
    private void release() {
      LoginWindow open = window;
      // The login that took it ends it.
      window = null;
      if (open != null
          && !(wanted.getNow(false) && open.isAlive() && handedOver.complete(Optional.of(open)))) {
        open.browser().close();
      }
      leavePlace();
      var _ = handedOver.complete(Optional.empty());
    }

    private boolean hasPlace() {
      if (place.isEmpty() && settings.browser().keepReady() == KeepReady.AUTO) {
        place = turns.placeOfReadyBrowser();
        return place.isPresent();
      }
      return true;
    }

    private void leavePlace() {
      place.ifPresent(Turns.Turn::close);
      place = Optional.empty();
    }

    private void prepare() {
      try {
        if (!hasPlace()) {
          say("this node keeps enough browsers for other gateways");
          return;
        }
        LoginWindow open = browser();
        if (open == null) {
          leavePlace();
          say("memory is short");
          return;
        }
        // Loading the page takes many requests, and so does a login of another gateway.
        try (Turns.Turn _ = turns.betweenLogins(wanted::isDone, LoginPageLoader.PAGE_KEPT)) {
          open.camera().beginUse();
          try {
            Optional<LoginResult> failed = open.loader().open(work);
            if (failed.isEmpty() && EarlyTyping.fillIn(settings, open.page(), wanted::isDone)) {
              open.loader().noteFilledIn();
            }
            say(failed.map(LoginResult::detail).orElse(""));
          } finally {
            open.camera().endUse();
          }
        }
      } catch (DriverException e) {
        say(String.valueOf(e.getMessage()));
      } catch (RuntimeException e) {
        // Browsers throw more than their interface documents; the next round starts another one.
        say("the browser failed (" + e.getClass().getSimpleName() + ")");
      }
    }

    /** Returns the browser, and starts one if needed; empty if memory is short. */
    private @Nullable LoginWindow browser() throws DriverException {
      try (Turns.Turn _ = turns.toStartReadyBrowser(wanted::isDone, LoginPageLoader.PAGE_KEPT)) {
        LoginWindow open = window;
        boolean alive = open != null && open.isAlive();
        boolean affordable = FreeMemory.suffices(settings.browser().keepReady(), alive);
        if (open != null && !(alive && affordable)) {
          window = null;
          open.browser().close();
        }
        if (affordable && !alive) {
          starts.set(false);
          window =
              LoginWindow.start(
                  settings, gateway, directory, directory.readyBrowser(), clock, brokerClock);
          starts.set(true);
        }
        return window;
      }
    }

    /** Logged once for each change: without a ready browser a takeover takes some seconds more. */
    private void say(String trouble) {
      if (trouble.equals(said) || wanted.isDone()) {
        return;
      }
      said = trouble;
      if (trouble.isEmpty()) {
        LOG.info("Opened the login page for the next login gateway={}", settings.gateway());
      } else {
        LOG.info(
            "Could not keep a login page open gateway={} reason=\"{}\"",
            settings.gateway(),
            trouble);
      }
    }
  }
}
