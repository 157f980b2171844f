package io.understudy.agent;

import java.awt.Dialog;
import java.awt.EventQueue;
import java.awt.Frame;
import java.awt.Window;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javax.swing.AbstractButton;
import org.jspecify.annotations.Nullable;

/**
 * The program's windows: reports those that appear, change and disappear, and answers those that
 * need no decision. Event thread only, except for {@link #mayHoldSession}.
 */
final class Screen {
  /**
   * The number of scans before a window counts as unknown: some are built after they were opened.
   */
  private static final int SCANS_MIN = 4;

  private static final int PRESSES_MAX = 5;
  private static final long PRESS_PAUSE = 1_000_000_000L;

  /** What is known of one window. */
  private static final class Known {
    final int id;
    WindowSnapshot snapshot;
    WindowKind kind;
    String told = "";
    int scans;
    int presses;
    long pressedAt;

    Known(int id, WindowSnapshot snapshot, WindowKind kind) {
      this.id = id;
      this.snapshot = snapshot;
      this.kind = kind;
    }
  }

  private final Reports reports;
  private final Lease lease;
  private final IdentityHashMap<Window, Known> known = new IdentityHashMap<>();
  private int ids;
  private boolean closing;
  private boolean changingPort;
  private volatile boolean mayHoldSession;

  Screen(Reports reports, Lease lease) {
    this.reports = reports;
    this.lease = lease;
  }

  /** Scans all windows, reports what is new, and answers what can be answered. */
  void scan() {
    List<Window> showing = showing();
    for (Iterator<Map.Entry<Window, Known>> all = known.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<Window, Known> entry = all.next();
      if (!showing.contains(entry.getKey())) {
        Known gone = entry.getValue();
        all.remove();
        if (!gone.told.isEmpty()) {
          reports.send("gone", String.valueOf(gone.id));
        }
      }
    }
    for (Window window : showing) {
      WindowSnapshot snapshot = new WindowSnapshot(window);
      WindowKind kind = WindowKind.of(snapshot);
      Known one = known.get(window);
      if (one == null) {
        one = new Known(++ids, snapshot, kind);
        known.put(window, one);
      }
      one.snapshot = snapshot;
      one.kind = kind;
      one.scans++;
      if (one.kind != WindowKind.UNKNOWN || one.scans >= SCANS_MIN) {
        report(one);
        answer(one);
      }
    }
  }

  static List<Window> showing() {
    List<Window> showing = new ArrayList<>();
    for (Window window : Window.getWindows()) {
      if (window.isShowing() && (window instanceof Frame || window instanceof Dialog)) {
        showing.add(window);
      }
    }
    return showing;
  }

  private void report(Known one) {
    String title = PlainText.line(one.snapshot.title);
    String text = one.snapshot.text();
    String entries = "";
    if (one.kind == WindowKind.DEVICE_LIST) {
      entries = String.join("\n", one.snapshot.entries());
    } else if (one.kind == WindowKind.UNKNOWN) {
      entries = String.join("\n", OpenWindows.captions(one.snapshot));
    }
    String now = one.kind + "\n" + title + "\n" + text + "\n" + entries;
    if (now.equals(one.told)) {
      return;
    }
    boolean isNew = one.told.isEmpty() || !one.told.startsWith(one.kind + "\n");
    one.told = now;
    reports.send("window", String.valueOf(one.id), one.kind.word(), title, text, entries);
    if (isNew && one.kind == WindowKind.UNKNOWN) {
      reports.send("unknown", String.valueOf(one.id), ComponentDump.of(one.snapshot.window));
    }
  }

  private void answer(Known one) {
    AbstractButton button = automatic(one);
    if (button == null
        || !Tasks.isReady(button)
        || one.presses >= PRESSES_MAX
        || (one.presses > 0 && System.nanoTime() - one.pressedAt < PRESS_PAUSE)) {
      return;
    }
    one.presses++;
    one.pressedAt = System.nanoTime();
    reports.send("pressed", String.valueOf(one.id), PlainText.line(button.getText()));
    boolean leading = one.kind.automatic().when == Answer.When.LEADING;
    press(button, () -> !leading || lease.isLeading());
  }

  private @Nullable AbstractButton automatic(Known one) {
    Answer answer = one.kind.automatic();
    switch (answer.when) {
      case ALWAYS:
        return one.snapshot.button(answer.captions);
      case LEADING:
        return lease.isLeading() ? one.snapshot.button(answer.captions) : null;
      case BY_CLOSING:
        return one.snapshot.button(answer.captions[closing ? 0 : 1]);
      case CHANGING_PORT:
        return changingPort ? one.snapshot.button(answer.captions) : null;
      default:
        return null;
    }
  }

  /**
   * Presses later, because a click may open a dialog and return only when that is closed.
   *
   * @param mayPress asked again right before the click: the event thread may have stood still
   */
  private static void press(AbstractButton button, BooleanSupplier mayPress) {
    EventQueue.invokeLater(() -> {
      if (Tasks.isReady(button) && mayPress.getAsBoolean()) {
        button.doClick(0);
      }
    });
  }

  /** The window of that kind that was seen last; null if none is shown. */
  @Nullable WindowSnapshot find(WindowKind kind) {
    Known found = null;
    for (Known one : known.values()) {
      if (one.kind == kind
          && one.snapshot.window.isShowing()
          && (found == null || one.id > found.id)) {
        found = one;
      }
    }
    return found == null ? null : found.snapshot;
  }

  void requireLease(long epoch) throws Task.Refusal {
    if (closing || !lease.permits(epoch)) {
      throw new Task.Refusal("The agent has no fresh lease for epoch " + epoch);
    }
  }

  /** The lease alone, which also runs while the node waits for an operator and may not act. */
  void requireLease() throws Task.Refusal {
    if (closing || !lease.isRunning()) {
      throw new Task.Refusal("The agent has no fresh lease");
    }
  }

  /**
   * Presses a button that only a leader may press.
   *
   * @param before called when it is certain that it will be pressed
   * @return false while it cannot be pressed
   */
  boolean click(@Nullable AbstractButton button, long epoch, Runnable before) throws Task.Refusal {
    if (button == null || !Tasks.isReady(button)) {
      return false;
    }
    requireLease(epoch);
    before.run();
    press(button, () -> lease.permits(epoch));
    return true;
  }

  /** Credentials are being submitted: from now on the program may hold a session. */
  void sessionMayBegin() {
    mayHoldSession = true;
  }

  boolean mayHoldSession() {
    return mayHoldSession;
  }

  /** From now on the question whether to apply a new port is about ours. */
  void changesPort() {
    changingPort = true;
  }

  /** From now on the question whether to exit is answered with yes, and nothing else is done. */
  void beginClosing() {
    closing = true;
  }
}
