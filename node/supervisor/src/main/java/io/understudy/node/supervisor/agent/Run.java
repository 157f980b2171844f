package io.understudy.node.supervisor.agent;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Told;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the engine or gateway may run, and on whose word. The files are the truth, because they
 * outlive this program. Any thread; no method waits for Docker, Compose or systemd.
 */
final class Run {
  /** For so long after a cancelled start, Docker may still complete it. */
  private static final Duration UNSURE = Duration.ofMinutes(10);

  enum Stage {
    IDLE,
    STARTING,
    /** Its start has failed, and parts of it may run. */
    FAILED,
    RUNNING,
    /** Its timers are stopped, and their jobs may still run. */
    FINISHING,
    /** It is no longer wanted, and its end has not been seen. */
    ENDING
  }

  /**
   * What holds at one moment.
   *
   * @param work runs the programs that may start something, until the run is dismissed
   * @param declared that of the run, or else the bundle's
   * @param own this process has started it, or has taken it over
   */
  record State(Stage stage, Work work, Declaration declared, String failure, boolean own) {
    boolean wanted() {
      return stage != Stage.IDLE && stage != Stage.ENDING;
    }
  }

  final Bundle bundle;
  final RunFolder files;

  private final String invocation;
  private Declaration declared;
  private Declaration lastStarted;
  private Work work = new Work();
  private @Nullable Session starter;
  private @Nullable Session inviter;
  private String failure = "";
  private boolean finishing;
  private boolean knowsRole;
  private int stops;

  Run(Bundle bundle, Declaration declared, String invocation) {
    this.bundle = bundle;
    this.declared = declared;
    this.lastStarted = declared;
    this.files = new RunFolder(declared.run());
    this.invocation = invocation;
  }

  /** What the bundle declares now. Its file disappears before this program ends. */
  synchronized Declaration declared() {
    declared = read(bundle.file(bundle.name()), declared).orElse(declared);
    return declared;
  }

  /** Each look reads these files, so only a new text is parsed. */
  private static Optional<Declaration> read(Path file, Declaration last) {
    return HostFiles.read(file)
        .map(text -> text.equals(last.text()) ? last : Declaration.parse(last.name(), text))
        .filter(Declaration::isUsable);
  }

  synchronized State state() {
    Optional<Declaration> started = read(files.started(), lastStarted);
    lastStarted = started.orElse(lastStarted);
    return new State(stage(), work, started.orElseGet(this::declared), failure, starter != null);
  }

  synchronized Stage stage() {
    if (!files.wanted().toFile().exists()) {
      return files.started().toFile().exists() ? Stage.ENDING : Stage.IDLE;
    }
    if (files.starting().toFile().exists()) {
      return Stage.STARTING;
    }
    return !failure.isEmpty() ? Stage.FAILED : finishing ? Stage.FINISHING : Stage.RUNNING;
  }

  /** Until the first login, what runs is its owner's: the agents neither see nor touch it. */
  synchronized boolean isUnadopted() {
    return declared.unadopted().filter(marker -> marker.toFile().exists()).isPresent();
  }

  // ---- starting

  /** Records a start before anything of it runs. */
  synchronized State begin(Session session, Told told) throws HostException {
    awaitStops();
    Declaration next = declared();
    if (stops > 0 || isUnadopted() || stage() != Stage.IDLE) {
      throw new HostException("its previous run has not ended yet");
    }
    if (next.placing().filter(Files::exists).isPresent()) {
      throw new HostException("its state is only partly in place");
    }
    Stream.of(files.crashed(), files.process(), files.unsure()).forEach(HostFiles::delete);
    files.removeSpent();
    try {
      if (next.isGateway() && !next.units().isEmpty()) {
        Files.createDirectories(files.spent());
      }
      HostFiles.write(files.environment(), RunFolder.linesOf(told.variables(next)));
      HostFiles.write(
          files.started(), next.text() + "# " + invocation + "\n" + RunFolder.BY_SERVICE);
      HostFiles.write(files.starting(), "");
      HostFiles.write(files.wanted(), "");
    } catch (IOException _) {
      Stream.of(files.wanted(), files.starting(), files.started()).forEach(HostFiles::delete);
      throw new HostException(files.folder() + " cannot be written (free some space in /run)");
    }
    starter = session;
    failure = "";
    finishing = false;
    // What is left of the last stop must not hit this run.
    work.cancel();
    work = new Work();
    keepPermit();
    return state();
  }

  private synchronized void awaitStops() {
    Duration end = Clocks.monotonic().plus(Command.SHORT);
    try {
      while (stops > 0 && !Clocks.hasPassed(end)) {
        wait(Math.max(1, Clocks.until(end).toMillis()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Takes in the end of a start. The sentence is empty if it has succeeded. */
  synchronized void started(Work start, String sentence) {
    if (start == work) {
      failure = sentence;
      HostFiles.delete(files.starting());
    }
  }

  /** Writes a file of the run, unless that was dismissed. */
  synchronized void write(Work writer, Path file, String text) throws HostException {
    if (writer != work) {
      throw new HostException("it is being stopped");
    }
    try {
      HostFiles.write(file, text);
    } catch (IOException _) {
      throw new HostException(files.folder() + " cannot be written (free some space in /run)");
    }
  }

  synchronized void finishJobs() {
    finishing = true;
  }

  // ---- stopping

  /**
   * Forbids every further start, and kills those that are under way. {@link #stopOver} must follow.
   *
   * @param only the session whose run is meant; empty for any
   * @return what held before; empty if that session has not started this run
   */
  Optional<State> dismiss(Optional<Session> only) {
    return dismissIf(() -> only.isEmpty() || only.get() == starter);
  }

  /** The same, unless something was started or dismissed since that state. */
  Optional<State> dismissIfStill(State seen) {
    return dismissIf(() -> isStill(seen));
  }

  private Optional<State> dismissIf(BooleanSupplier meant) {
    State before;
    synchronized (this) {
      if (!meant.getAsBoolean()) {
        return Optional.empty();
      }
      before = state();
      if (before.stage == Stage.STARTING
          || (before.wanted() && before.work.isStartingContainers())) {
        doubt();
      }
      HostFiles.delete(files.wanted());
      HostFiles.delete(files.starting());
      keepPermit();
      work = new Work();
      stops++;
    }
    before.work.cancel();
    return Optional.of(before);
  }

  /** Takes in the end of a stop, and whether it has seen that nothing runs. */
  synchronized void stopOver(boolean ended) {
    stops--;
    notifyAll();
    if (ended) {
      forget();
    }
  }

  /**
   * Takes in a fresh look that began in that state, and has found nothing. Returns if that counts.
   */
  synchronized boolean endSeen(State before) {
    // Another look may have seen the same end first.
    boolean counts = before.work == work && stops == 0 && !files.wanted().toFile().exists();
    if (counts) {
      forget();
    }
    return counts;
  }

  private void forget() {
    HostFiles.delete(files.started());
    HostFiles.delete(files.process());
    files.removeSpent();
    starter = null;
  }

  synchronized boolean isStopping() {
    return stops > 0;
  }

  /** Whether nothing was started or dismissed since that state. */
  synchronized boolean isStill(State before) {
    return before.work == work;
  }

  /** Takes a run over whose starter is gone. */
  synchronized void claim() {
    starter = new Session();
  }

  synchronized boolean isOwn() {
    return starter != null;
  }

  /** For a signal that must not hit a start which has begun meanwhile. False if it was not sent. */
  @CanIgnoreReturnValue
  synchronized boolean unlessWanted(BooleanSupplier signal) {
    return !files.wanted().toFile().exists() && signal.getAsBoolean();
  }

  /** No start begins or ends meanwhile, so the action must wait for nothing. */
  synchronized void exclusively(Runnable action) {
    action.run();
  }

  synchronized Duration hangTimeout() {
    return declared.hangTimeout();
  }

  /** Notes that a start was cancelled, which Docker may still complete. */
  synchronized void doubt() {
    try {
      if (declared.compose().isPresent()) {
        HostFiles.write(files.unsure(), "");
      }
    } catch (IOException e) {
      Journal.warn("Could not write " + files.unsure() + ": " + e.getMessage());
    }
  }

  boolean isUnsure() {
    return files.unsure().toFile().exists();
  }

  /** Takes in that Docker has answered, and runs nothing of the node's. */
  synchronized void nothingHasStarted() {
    if (HostFiles.modified(files.unsure())
        .filter(at -> Duration.between(at, Instant.now()).abs().compareTo(UNSURE) > 0)
        .isPresent()) {
      HostFiles.delete(files.unsure());
    }
  }

  // ---- the owner's starts

  /** While a daemon says that this node leads, Docker may start containers for their owner. */
  synchronized void invite(Session session, boolean leads) {
    inviter = leads ? session : null;
    knowsRole = true;
    keepPermit();
  }

  synchronized void sessionEnded(Session session) {
    if (session == inviter) {
      invite(session, false);
    }
  }

  synchronized boolean knowsRole() {
    return knowsRole;
  }

  synchronized boolean isInvited() {
    return inviter != null;
  }

  synchronized void keepPermit() {
    Path permit = declared.startPermit();
    boolean due =
        declared.sharedOverride().isPresent()
            && (inviter != null || files.wanted().toFile().exists());
    if (due == permit.toFile().exists()) {
      return;
    }
    if (!due) {
      HostFiles.delete(permit);
    } else if (!permit.toFile().mkdirs()) {
      Journal.warn("Could not make " + permit);
    }
  }
}
