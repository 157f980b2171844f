package io.understudy.node.undertaker;

import io.understudy.node.undertaker.Processes.Seen;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The processes that a dead daemon may have left: those of its gateways with their process groups,
 * and all of its control group if that is known.
 *
 * <p>IB Gateway ends its session at IBKR only when it closes by itself; the session of one that is
 * killed may stay occupied for hours, also for the next leader. So a program whose {@link
 * ClosingNote} says that it closes is left alone until it has ended or the lease has.
 */
final class Survivors {
  private static final Duration END_MAX = Duration.ofSeconds(5);
  private static final Duration START_TIME_ERROR_MAX = Duration.ofSeconds(2);
  private static final Duration PORT_MAX = Duration.ofSeconds(1);
  private static final long POLL_EVERY_NANOS = Duration.ofMillis(3).toNanos();
  private static final int LISTEN_MILLIS_MAX = 500;

  /** Until the agent has seen that the daemon is dead, and has written its note. */
  private static final Duration NOTE_MAX = Duration.ofMillis(300);

  /** A program takes seconds to close, and each scan reads the whole list of processes. */
  private static final long CLOSING_POLL_EVERY_NANOS = Duration.ofMillis(50).toNanos();

  private final DaemonRecord record;
  private final Optional<ControlGroup> controlGroup;
  private final Consumer<Seen> killing;
  private final Duration endMax;
  private final long self = ProcessHandle.current().pid();
  private final long began = System.nanoTime();

  Survivors(DaemonRecord record, Optional<ControlGroup> controlGroup) {
    this(record, controlGroup, Processes::kill, END_MAX);
  }

  Survivors(
      DaemonRecord record,
      Optional<ControlGroup> controlGroup,
      Consumer<Seen> killing,
      Duration endMax) {
    this.record = record;
    this.controlGroup = controlGroup;
    this.killing = killing;
    this.endMax = endMax;
  }

  /**
   * Kills all of them, programs that close only after their time, and returns when two searches in
   * a row have found none: the second one finds a process that was just starting during the first.
   *
   * @return how many were killed
   * @throws CloseRefusedException if one does not end, or cannot be examined
   */
  int end() throws CloseRefusedException, IOException {
    Set<Seen> killed = new LinkedHashSet<>();
    long end = System.nanoTime() + endMax.toNanos();
    for (boolean gone = false; ; ) {
      Scan scan = scan(killed);
      if (scan.nobody() && gone) {
        return killed.size();
      }
      gone = scan.nobody();
      boolean closing = !scan.closing().isEmpty();
      if (closing) {
        end = System.nanoTime() + endMax.toNanos();
      } else if (!gone && System.nanoTime() > end) {
        throw new CloseRefusedException(refusal(scan));
      }
      for (Seen survivor : scan.found()) {
        killing.accept(survivor);
        boolean _ = killed.add(identity(survivor));
      }
      LockSupport.parkNanos(closing ? CLOSING_POLL_EVERY_NANOS : POLL_EVERY_NANOS);
    }
  }

  /** Returns when root's agent has ended each gateway that the user has brought. */
  void awaitAgents() throws CloseRefusedException {
    for (DaemonRecord.Gateway gateway : record.gateways()) {
      while (gateway.runsWhile().isPresent() && !Files.notExists(gateway.runsWhile().get())) {
        if (System.nanoTime() - began > record.session().timeout().toNanos() / 2) {
          throw new CloseRefusedException(
              "Gateway "
                  + gateway.name()
                  + " has not ended: the session is left to its timeout, see journalctl -t"
                  + " understudy-engine");
        }
        LockSupport.parkNanos(CLOSING_POLL_EVERY_NANOS);
      }
    }
  }

  /** Returns when the API port of each gateway is closed. */
  void awaitClosedPorts() throws CloseRefusedException {
    long end = System.nanoTime() + PORT_MAX.toNanos();
    for (DaemonRecord.Gateway gateway : record.gateways()) {
      while (listens(gateway.port())) {
        if (System.nanoTime() > end) {
          throw new CloseRefusedException(
              "Another program still listens on port "
                  + gateway.port()
                  + " of gateway "
                  + gateway.name()
                  + ": the session is left to its timeout, find that program with ss -ltnp");
        }
        LockSupport.parkNanos(POLL_EVERY_NANOS);
      }
    }
  }

  private static Seen identity(Seen seen) {
    return new Seen(seen.pid(), '-', 0, seen.started());
  }

  /**
   * The result of one search.
   *
   * @param found those to be killed
   * @param closing those of gateways that may go on closing
   * @param hidden processes in the control group that {@code /proc} does not show and that were not
   *     killed. Most of them have just ended, and the next search does not list them. One that
   *     remains is hidden from us, and may still act
   */
  private record Scan(List<Seen> found, List<Seen> closing, List<Long> hidden) {
    boolean nobody() {
      return found.isEmpty() && closing.isEmpty() && hidden.isEmpty();
    }
  }

  private static String refusal(Scan scan) {
    return scan.found().isEmpty()
        ? "Process "
            + scan.hidden().getFirst()
            + " is in the dead daemon's control group and /proc does not show it: the session is"
            + " left to its timeout, let this unit see all processes (ProtectProc=default, and no"
            + " hidepid at /proc's mount)"
        : "Process "
            + scan.found().getFirst().pid()
            + " of the dead daemon does not end although it was"
            + " killed: the session is left to its timeout, inspect the process";
  }

  private Scan scan(Set<Seen> killed) throws IOException {
    List<Seen> acting = Processes.acting();
    Set<Long> pids = new LinkedHashSet<>();
    List<Long> hidden = new ArrayList<>();
    for (long pid : controlGroup.map(ControlGroup::processes).orElse(List.of())) {
      if (Processes.find(pid).isPresent()) {
        boolean _ = pids.add(pid);
      } else if (killed.stream().noneMatch(seen -> seen.pid() == pid)) {
        boolean _ = hidden.add(pid);
      }
    }
    Set<Long> groups = new LinkedHashSet<>();
    List<DaemonRecord.Gateway> closing = new ArrayList<>();
    for (DaemonRecord.Gateway gateway : record.gateways()) {
      if (mayClose(gateway)) {
        boolean _ = closing.add(gateway);
      }
    }
    Set<Long> spared = new LinkedHashSet<>();
    for (Seen seen : acting) {
      Optional<DaemonRecord.Gateway> gateway = gatewayOf(seen);
      if (gateway.isPresent()) {
        boolean _ = pids.add(seen.pid());
        boolean _ = closing.contains(gateway.get()) && spared.add(seen.pid());
        if (seen.leadsGroup()) {
          boolean _ = groups.add(seen.group());
        }
      }
    }
    List<Seen> found = new ArrayList<>();
    List<Seen> left = new ArrayList<>();
    for (Seen seen : acting) {
      if (seen.pid() != self && (pids.contains(seen.pid()) || groups.contains(seen.group()))) {
        // A group has the pid of its leader.
        boolean closes = spared.contains(seen.pid()) || spared.contains(seen.group());
        boolean _ = (closes ? left : found).add(seen);
      }
    }
    return new Scan(found, left, hidden);
  }

  private Optional<DaemonRecord.Gateway> gatewayOf(Seen seen) {
    List<String> arguments = Processes.arguments(seen.pid());
    return record.gateways().stream()
        .filter(gateway ->
            gateway.markers().stream().anyMatch(arguments::contains)
                || isRecorded(gateway.pidFile(), seen.pid()))
        .findFirst();
  }

  /** Whether the gateway's program lives and has time left to end its session by itself. */
  private boolean mayClose(DaemonRecord.Gateway gateway) throws IOException {
    if (gateway.closing().isEmpty()) {
      return false;
    }
    Optional<ClosingNote> note = ClosingNote.read(gateway.closing().get());
    if (note.filter(written -> lives(gateway, written.pid())).isPresent()) {
      return note.get().isRunning(record.session().timeout());
    }
    boolean isEarly = System.nanoTime() - began < NOTE_MAX.toNanos();
    return isEarly && recorded(gateway.pidFile()).filter(pid -> lives(gateway, pid)).isPresent();
  }

  private static boolean lives(DaemonRecord.Gateway gateway, long pid) {
    return isRecorded(gateway.pidFile(), pid) && Processes.find(pid).filter(Seen::acts).isPresent();
  }

  private static boolean isRecorded(Path pidFile, long pid) {
    return recorded(pidFile).filter(found -> found == pid).isPresent();
  }

  /**
   * The running process that the pid file names, by pid and Java's start time in milliseconds. Java
   * adds it to the time of the boot, which changes when the clock is adjusted.
   */
  private static Optional<Long> recorded(Path pidFile) {
    try {
      String[] words = Files.readString(pidFile).strip().split(" ", -1);
      if (words.length != 2) {
        return Optional.empty();
      }
      Instant started = Instant.ofEpochMilli(Long.parseLong(words[1]));
      return ProcessHandle.of(Long.parseLong(words[0]))
          .filter(process ->
              process.info().startInstant().filter(at -> isAbout(at, started)).isPresent())
          .map(ProcessHandle::pid);
    } catch (IOException | NumberFormatException _) {
      // No such file, or not one of ours: only the markers count.
      return Optional.empty();
    }
  }

  private static boolean isAbout(Instant one, Instant other) {
    return Duration.between(one, other).abs().compareTo(START_TIME_ERROR_MAX) <= 0;
  }

  /** A socket may connect to itself if the port is closed, which does not count. */
  private static boolean listens(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), LISTEN_MILLIS_MAX);
      return socket.getLocalPort() != port;
    } catch (ConnectException _) {
      return false;
    } catch (IOException _) {
      // No answer does not prove that the port is closed.
      return true;
    }
  }
}
