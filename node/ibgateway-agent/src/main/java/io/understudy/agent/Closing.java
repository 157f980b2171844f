package io.understudy.agent;

import java.awt.EventQueue;
import java.awt.Window;
import java.awt.event.WindowEvent;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Ends the program as an operator would: the main window is asked to close, which ends the session
 * at IBKR. A program that is merely killed can leave the user's session occupied for hours. What
 * does not close by itself is ended from within, in steps, until the deadline.
 */
final class Closing {
  private static final WindowKind[] CLOSABLE = {
    WindowKind.MAIN, WindowKind.EMPTY_FRAME, WindowKind.LOGIN_FORM
  };

  private final Screen screen;
  private final Reports reports;
  private final Runnable exit;
  private final Runnable halt;
  private final Set<Window> asked = Collections.newSetFromMap(new IdentityHashMap<>());
  private volatile boolean begun;
  private volatile long beganAt;

  /** When the program must be gone; only a deadline of our own is enforced here. */
  private volatile long deadline;

  private volatile boolean hasDeadline;
  private boolean exited;

  /**
   * @param exit ends the JVM with its shutdown hooks; may block
   * @param halt ends it at once
   */
  Closing(Screen screen, Reports reports, Runnable exit, Runnable halt) {
    this.screen = screen;
    this.reports = reports;
    this.exit = exit;
    this.halt = halt;
  }

  /** Begins to close; the daemon, which asked for it, enforces the end. Any thread. */
  void begin(String reason) {
    if (!begun) {
      beganAt = System.nanoTime();
      begun = true;
      reports.send("closing", reason);
    }
  }

  /**
   * Begins to close, and ends the program at the deadline whatever happens. Any thread.
   *
   * @return false if there was a deadline already, which stays
   */
  boolean begin(String reason, long until) {
    begin(reason);
    if (hasDeadline) {
      return false;
    }
    deadline = until;
    hasDeadline = true;
    return true;
  }

  /** Asks the window to close, without waiting for the next {@link #watch}. Any thread. */
  void askWindow() {
    EventQueue.invokeLater(this::closeWindow);
  }

  /** Called every now and then by a thread that does not depend on the program's. */
  void watch() {
    if (!begun) {
      return;
    }
    askWindow();
    if (!hasDeadline) {
      return;
    }
    long now = System.nanoTime();
    if (now - deadline >= 0) {
      halt.run();
    } else if (!exited && (!screen.mayHoldSession() || now - beganAt > (deadline - beganAt) / 2)) {
      exited = true;
      GatewayAgent.thread("understudy-agent-exit", exit);
    }
  }

  private void closeWindow() {
    screen.beginClosing();
    for (WindowKind kind : CLOSABLE) {
      WindowSnapshot snapshot = screen.find(kind);
      if (snapshot != null) {
        if (asked.add(snapshot.window)) {
          // Not by way of the event queue, which keeps it from a window behind a modal dialog.
          snapshot.window.dispatchEvent(
              new WindowEvent(snapshot.window, WindowEvent.WINDOW_CLOSING));
        }
        return;
      }
    }
  }
}
