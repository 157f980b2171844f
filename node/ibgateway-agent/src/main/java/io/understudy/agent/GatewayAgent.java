package io.understudy.agent;

import java.awt.AWTEvent;
import java.awt.EventQueue;
import java.awt.Toolkit;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.swing.AbstractButton;
import org.jspecify.annotations.Nullable;

/** The agent's entry, its clock, and the daemon's requests. */
public final class GatewayAgent {
  static final int PROTOCOL = 1;

  private static final long SCAN_EVERY = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long STEP_EVERY = TimeUnit.MILLISECONDS.toNanos(25);
  private static final long FROZEN_AFTER = TimeUnit.SECONDS.toNanos(10);
  private static final long TASK_MAX = TimeUnit.SECONDS.toNanos(20);

  /** For a program without a session, which has nothing to end at IBKR. */
  private static final long CLOSE_MAX = TimeUnit.SECONDS.toNanos(5);

  /** Others found that the program needs no longer to end its session. */
  private static final long END_SESSION_MAX = TimeUnit.SECONDS.toNanos(15);

  /** A daemon that leads answers at once. */
  private static final long LEASE_MAX = TimeUnit.SECONDS.toNanos(5);

  private static final int CANNOT_START = 70;
  private static final int LEASE_OVER = 71;

  /** One request that is being carried out. */
  private static final class Current {
    final String request;
    final Task task;
    final Runnable after;
    final long begun = System.nanoTime();

    Current(String request, Task task, Runnable after) {
      this.request = request;
      this.task = task;
      this.after = after;
    }
  }

  private final Reports reports;
  private final Lease lease = new Lease(System::nanoTime);
  private final Screen screen;
  private final OpenWindows windows = new OpenWindows();
  private final Closing closing;
  private final ClosingNote note;

  /** Used only by the event thread. */
  private @Nullable Current current;

  private volatile boolean busy;
  private volatile boolean scanning;
  private volatile long scanRequested = System.nanoTime();
  private volatile boolean wake;
  private boolean toldFrozen;

  private GatewayAgent(Reports reports, ClosingNote note) {
    this.reports = reports;
    this.screen = new Screen(reports, lease);
    this.closing =
        new Closing(
            screen, reports, () -> System.exit(0), () -> Runtime.getRuntime().halt(LEASE_OVER));
    this.note = note;
  }

  /**
   * Called by the JVM before the program's main method.
   *
   * @param socket where the daemon listens
   */
  public static void premain(@Nullable String socket) {
    DaemonSocket daemon;
    Path directory;
    try {
      if (socket == null || socket.isEmpty()) {
        throw new IOException("the agent was started without the path of its socket");
      }
      Path path = Paths.get(socket).toAbsolutePath();
      directory = path.getParent();
      if (directory == null) {
        throw new IOException(path + " is not the path of a socket");
      }
      daemon = DaemonSocket.connect(path);
    } catch (IOException e) {
      // Nobody could drive the program or stop it cleanly.
      System.err.println("Understudy's agent cannot start: " + e.getMessage());
      Runtime.getRuntime().halt(CANNOT_START);
      return;
    }
    GatewayAgent agent = new GatewayAgent(daemon, new ClosingNote(directory));
    daemon.send("hello", String.valueOf(PROTOCOL), System.getProperty("java.version"));
    Toolkit.getDefaultToolkit()
        .addAWTEventListener(event -> agent.wake = true, AWTEvent.WINDOW_EVENT_MASK);
    thread(
        "understudy-agent-read",
        () -> {
          daemon.read(agent::take);
          agent.daemonGone();
        });
    if (!System.getProperty("restart", "").isEmpty()) {
      agent.awaitLease();
    }
    thread("understudy-agent-watch", agent::watch);
  }

  /**
   * After its daily restart the program logs in by itself. So it begins only with a lease, and from
   * then on it counts as logged in.
   */
  private void awaitLease() {
    long begun = System.nanoTime();
    while (!lease.isLeading()) {
      if (System.nanoTime() - begun > LEASE_MAX) {
        System.err.println("Understudy's agent has no lease, and the program may not log in");
        Runtime.getRuntime().halt(LEASE_OVER);
      }
      reports.send("renew", String.valueOf(System.nanoTime()));
      LockSupport.parkNanos(STEP_EVERY);
    }
    screen.sessionMayBegin();
  }

  static void thread(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
  }

  private void watch() {
    long scannedAt = System.nanoTime() - SCAN_EVERY;
    while (true) {
      long now = System.nanoTime();
      boolean due = now - scannedAt >= SCAN_EVERY;
      try {
        if (due) {
          guard();
        }
        if (due || busy || wake) {
          wake = false;
          scan();
        }
        if (due) {
          scannedAt = now;
          reports.send("renew", String.valueOf(now));
          tellFrozen(now);
        }
      } catch (RuntimeException | Error failed) {
        // Continues even when out of memory: nothing else closes a session whose lease has run out.
        wake = true;
      }
      LockSupport.parkNanos(STEP_EVERY);
    }
  }

  private void guard() {
    if (screen.mayHoldSession() && !lease.isRunning()) {
      long end = lease.end();
      if (closing.begin("the lease has run out", end)) {
        // On another thread: a hung disk must not block this one, which ends the program.
        thread("understudy-agent-note", () -> note.write(end));
      }
    }
    closing.watch();
  }

  /** Requests a scan, unless the event thread has not yet run the previous one. */
  private void scan() {
    if (scanning) {
      return;
    }
    scanning = true;
    scanRequested = System.nanoTime();
    EventQueue.invokeLater(() -> {
      try {
        screen.scan();
        goOn();
      } finally {
        scanning = false;
      }
    });
  }

  private void tellFrozen(long now) {
    long silence = scanning ? now - scanRequested : 0;
    if (silence > FROZEN_AFTER != toldFrozen) {
      toldFrozen = !toldFrozen;
      reports.send(
          "frozen", toldFrozen ? String.valueOf(TimeUnit.NANOSECONDS.toSeconds(silence)) : "0");
    }
  }

  /** A session has what is left of the lease: after that another node may log in. */
  private void daemonGone() {
    boolean session = screen.mayHoldSession();
    long until = System.nanoTime() + (session ? END_SESSION_MAX : CLOSE_MAX);
    long end = lease.end();
    long last = session && end - until < 0 ? end : until;
    note.write(last);
    closing.begin("the daemon has ended", last);
    closing.askWindow();
  }

  // ---- requests

  private void take(ProtocolLine words) {
    String request = words.text(1);
    try {
      switch (words.text(0)) {
        case "lease":
          lease.renewed(words.number(1), words.number(2), words.number(3), words.number(4));
          return;
        case "close":
          closing.begin("the daemon asked for it");
          closing.watch();
          reports.send("done", request, "");
          return;
        case "picture":
          answer(request, () -> Picture.of(Screen.showing()));
          return;
        case "describe":
          answer(request, GatewayAgent::describe);
          return;
        case "windows":
          answer(request, windows::list);
          return;
        case "press":
          EventQueue.invokeLater(() -> press(request, words.text(2), words.text(3)));
          return;
        case "forget":
          answer(request, this::forget);
          return;
        default:
          begin(request, words);
      }
    } catch (Task.Refusal e) {
      reports.send("refused", request, e.sentence);
    } catch (NumberFormatException e) {
      reports.send("refused", request, "A number was expected in " + words.text(0));
    }
  }

  private void begin(String request, ProtocolLine words) throws Task.Refusal {
    long epoch = words.number(2);
    switch (words.text(0)) {
      case "fill":
        LoginForm form =
            new LoginForm(words.text(3).equals("paper"), words.secret(4), words.secret(5));
        begin(request, form, form::wipe);
        return;
      case "submit":
        begin(request, Tasks.submit(epoch), () -> {});
        return;
      case "device":
        begin(request, Tasks.device(epoch, words.text(3)), () -> {});
        return;
      case "code":
        Tasks.Code code = new Tasks.Code(epoch, words.secret(3));
        begin(request, code, code::wipe);
        return;
      case "choose":
        begin(request, Tasks.choose(epoch, words.text(3), words.text(4)), () -> {});
        return;
      case "configure":
        begin(request, new ProgramSettings(epoch, words, 3), () -> {});
        return;
      default:
        throw new Task.Refusal("The agent does not know the request " + words.text(0));
    }
  }

  private void begin(String request, Task task, Runnable after) {
    EventQueue.invokeLater(() -> {
      if (current != null) {
        end(current, "refused", "A newer request replaced this one");
      }
      current = new Current(request, task, after);
      busy = true;
      goOn();
    });
  }

  private void goOn() {
    Current running = current;
    if (running == null) {
      return;
    }
    try {
      if (running.task.step(screen)) {
        end(running, "done", running.task.result());
      } else if (System.nanoTime() - running.begun > TASK_MAX) {
        end(running, "refused", "The gateway program did not show " + running.task.awaited());
      }
    } catch (Task.Refusal e) {
      end(running, "refused", e.sentence);
    } catch (RuntimeException e) {
      // The program's own components may fail, and the request may hold secrets.
      end(
          running,
          "refused",
          "The gateway program's windows failed with " + e.getClass().getSimpleName());
    }
  }

  private void end(Current ended, String outcome, String sentence) {
    if (!ended.equals(current)) {
      // A step opened a modal dialog, and another request has ended this one meanwhile.
      return;
    }
    ended.after.run();
    reports.send(outcome, ended.request, sentence);
    current = null;
    busy = false;
  }

  /** Something that is answered with a text. */
  private interface Question {
    String answer() throws IOException, Task.Refusal;
  }

  private void answer(String request, Question question) {
    EventQueue.invokeLater(() -> {
      try {
        reports.send("done", request, question.answer());
      } catch (Task.Refusal e) {
        reports.send("refused", request, e.sentence);
      } catch (IOException e) {
        reports.send("refused", request, "The picture could not be made");
      }
    });
  }

  /** Not a task, which would end the one that a login waits for. */
  private void press(String request, String window, String caption) {
    try {
      AbstractButton button = windows.button(window, caption);
      screen.requireLease();
      // First, since a click may open a dialog and return only when that is closed.
      reports.send("done", request, "");
      button.doClick(0);
    } catch (Task.Refusal e) {
      reports.send("refused", request, e.sentence);
    }
  }

  private String forget() {
    WindowSnapshot form = screen.find(WindowKind.LOGIN_FORM);
    if (form != null) {
      LoginForm.forget(form);
    }
    return "";
  }

  private static String describe() {
    StringBuilder all = new StringBuilder();
    for (java.awt.Window window : Screen.showing()) {
      all.append(ComponentDump.of(window));
    }
    return all.toString();
  }
}
