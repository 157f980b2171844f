package io.understudy.node.desk;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.rules.commands.DeskRules;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProgramWindows;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an operator does in the windows of one gateway's program. No decision of the core depends on
 * it. It binds input to the lease and to one epoch, and writes the history. Any thread; blocks.
 */
public final class WindowDesk {
  private static final Logger log = LoggerFactory.getLogger(WindowDesk.class);
  private static final int QUOTE_MAX = 200;

  /** Takes a line for the history. */
  public interface History {
    void add(Epoch epoch, String operator, String line);
  }

  private final GatewayId gateway;
  private final ProgramWindows windows;
  private final Supplier<Optional<CellRecord>> leased;
  private final Supplier<MonotonicTime> clock;
  private final History history;
  private final AtomicReference<@Nullable String> viewer = new AtomicReference<>();

  /**
   * @param leased this node's cell, if the lease runs at this instant
   */
  public WindowDesk(
      GatewayId gateway,
      ProgramWindows windows,
      Supplier<Optional<CellRecord>> leased,
      Supplier<MonotonicTime> clock,
      History history) {
    this.gateway = gateway;
    this.windows = windows;
    this.leased = leased;
    this.clock = clock;
    this.history = history;
  }

  public ImmutableList<ProgramWindows.Window> list() throws DriverException {
    return windows.list();
  }

  /**
   * As {@link ProgramWindows#press}.
   *
   * @return false if it is not known whether the button was pressed
   */
  public boolean press(String window, String button, String operator, String reason)
      throws DriverException {
    Term term = new Term();
    AtomicBoolean recorded = new AtomicBoolean();
    try {
      return windows.press(
          window,
          button,
          term,
          shown -> {
            String words = Sentence.cut(shown.title() + ": " + shown.text(), QUOTE_MAX);
            record(
                term, operator, "gateway press \"" + button + "\" in \"" + words + "\": " + reason);
            recorded.set(true);
          });
    } catch (DriverException e) {
      if (recorded.get()) {
        record(term, operator, "gateway press did nothing: " + e.getMessage());
      }
      throw e;
    }
  }

  /**
   * Begins a view, which the caller closes when {@link View#end} says so.
   *
   * @param ignored gets the reason when a viewer's input is dropped
   */
  public View view(String operator, String reason, Duration length, Consumer<String> ignored)
      throws DriverException {
    String other = viewer.compareAndExchange(null, operator);
    if (other != null) {
      throw DriverException.transientError(
          other + " has a view of " + gateway + " open on this node: try again when it has ended");
    }
    try {
      return new View(operator, reason, length, ignored);
    } catch (DriverException | RuntimeException e) {
      viewer.set(null);
      throw e;
    }
  }

  private void record(Term term, String operator, String line) {
    Epoch epoch = term.epoch();
    // Without a quorum, the log is the only history.
    log.info(
        "Let an operator use the windows gateway={} epoch={} operator={} what=\"{}\"",
        gateway,
        epoch,
        operator,
        line);
    history.add(epoch, operator, line);
  }

  /** The first epoch under which this node leads. Once that was lost, it stays lost. */
  private final class Term implements ProgramWindows.Lease {
    private Epoch epoch = Epoch.NONE;
    private boolean lost;

    @Override
    public synchronized Optional<String> obstacle() {
      Epoch now = DeskRules.epochOfInput(leased.get());
      if (epoch.equals(Epoch.NONE)) {
        epoch = now;
      }
      lost |= !now.equals(epoch);
      return lost || now.equals(Epoch.NONE)
          ? Optional.of("This node does not lead " + gateway)
          : Optional.empty();
    }

    synchronized Epoch epoch() {
      var _ = obstacle();
      return epoch;
    }

    synchronized boolean isLost() {
      var _ = obstacle();
      return lost;
    }
  }

  /** A view that is open. */
  public final class View {
    private final Term term = new Term();
    private final String operator;
    private final MonotonicTime until;
    private final ProgramWindows.View shown;
    private final AtomicInteger inputs = new AtomicInteger();
    private final AtomicBoolean closed = new AtomicBoolean();

    private View(String operator, String reason, Duration length, Consumer<String> ignored)
        throws DriverException {
      this.operator = operator;
      this.until = clock.get().plus(length);
      this.shown = windows.view(() -> end().or(term::obstacle), ignored);
      record(term, operator, "gateway view for " + length.toSeconds() + " s: " + reason);
    }

    public ProgramWindows.Connection connect() throws DriverException {
      return shown.connect();
    }

    public boolean leads() {
      return term.obstacle().isEmpty();
    }

    /** Counts keys and clicks that reached the program. */
    public void count(int passed) {
      inputs.addAndGet(passed);
    }

    /** Why it is over; empty while it may go on. */
    public Optional<String> end() {
      if (term.isLost()) {
        return Optional.of("the node no longer leads " + gateway);
      }
      return closed.get() || !clock.get().isBefore(until)
          ? Optional.of("its time is over")
          : Optional.empty();
    }

    public void close(String why) {
      if (closed.compareAndSet(false, true)) {
        shown.close();
        viewer.set(null);
        record(term, operator, "gateway view ended after " + inputs + " input events: " + why);
      }
    }
  }
}
