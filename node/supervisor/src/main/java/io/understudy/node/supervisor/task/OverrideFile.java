package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.LeasedFile;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.ProjectFolder;
import io.understudy.node.supervisor.host.RunFolder;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Words;
import io.understudy.node.supervisor.rules.Attachment;
import io.understudy.node.supervisor.rules.Overrides;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Writes the override for the project as it is now. Where the owner's Compose can be made to read
 * it, gateway and engine share one file that survives a boot. Otherwise each has its own in /run.
 */
public final class OverrideFile {
  private static final Duration LOCK_MAX = Duration.ofMinutes(1);
  private static final Duration LOCK_AGAIN = Duration.ofMillis(20);

  /** Compose's refusal quotes this folder's name, which is all that the owner gets to read. */
  private static final String PROJECTS =
      "this-is-not-the-project-that-understudy-runs--in-a-copy-remove-the-link-or-the-line-of-.env-that-leads-here";

  /**
   * What a start needs.
   *
   * @param compose without the override
   * @param attached false if the attachment must be tried again
   */
  record Written(Compose compose, Path override, Resolution resolved, boolean attached) {
    Compose overridden() {
      return compose.withOverride(override);
    }
  }

  private enum Occasion {
    START,
    /**
     * A missing {@code .env} is not made now, because the owner may be about to bring a new one.
     */
    CHANGE,
    CALM
  }

  private final Bundle bundle;
  private final ReentrantLock turn = new ReentrantLock();

  public OverrideFile(Bundle bundle) {
    this.bundle = bundle;
  }

  /** Whether the unit is active that would take the attachment away again. */
  static boolean mayShare(Declaration declared) {
    return declared.attachable().filter(Files::isDirectory).isPresent();
  }

  /** The engine's agent keeps the attachment of a project that the two share. */
  boolean keepsAttachment(Declaration declared) {
    return mayShare(declared) && !(declared.isGateway() && bundle.sharing(declared).isPresent());
  }

  /** Apart from the permit itself, because a stop must not wait for the owner's disk. */
  public void followPermit(Declaration declared) {
    try {
      if (keepsAttachment(declared)) {
        ProjectFolder.of(new ProgramRunner(), declared)
            .keepStandbyLink(Files.exists(declared.startPermit()));
      }
    } catch (IOException _) {
      // The next check tries again. A folder that takes no link has made the attachment warn.
    }
  }

  Written write(ProgramRunner runner, Declaration declared) throws HostException {
    return write(runner, declared, Occasion.START);
  }

  /** After the owner's files have changed, or while they are calm. */
  Written refresh(Declaration declared, boolean calm) throws HostException {
    return write(new ProgramRunner(), declared, calm ? Occasion.CALM : Occasion.CHANGE);
  }

  private Written write(ProgramRunner runner, Declaration declared, Occasion occasion)
      throws HostException {
    awaitTurn(runner);
    try {
      if (!mayShare(declared)) {
        return writePrivate(
            Compose.find(runner, declared, ProjectTasks.variablesOf(declared, declared)));
      }
      Path shared = declared.sharedOverride().orElseThrow();
      Files.createDirectories(shared.getParent());
      try (FileChannel lock =
          FileChannel.open(
              shared.resolveSibling("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        awaitOtherAgent(runner, lock);
        ProjectFolder.of(runner, declared).returnOwnersOverride();
        return occasion == Occasion.START
            ? attach(runner, declared, true)
            : attachUnderLease(runner, declared, occasion == Occasion.CALM);
      }
    } catch (IOException e) {
      throw new HostException("the override cannot be written: " + e.getMessage());
    } finally {
      turn.unlock();
    }
  }

  /** Another lane may hang on the owner's files. */
  private void awaitTurn(ProgramRunner runner) throws HostException {
    Duration end = Clocks.monotonic().plus(LOCK_MAX);
    while (!turn.tryLock()) {
      if (runner.isCancelled() || Clocks.hasPassed(end)) {
        throw new HostException("the project's files are still being read");
      }
      Clocks.pause(LOCK_AGAIN);
    }
  }

  private static void awaitOtherAgent(ProgramRunner runner, FileChannel lock) throws IOException {
    Duration end = Clocks.monotonic().plus(LOCK_MAX);
    while (lock.tryLock() == null) {
      if (runner.isCancelled() || Clocks.hasPassed(end)) {
        throw new IOException("the other agent is still writing it");
      }
      Clocks.pause(LOCK_AGAIN);
    }
  }

  private Written writePrivate(Compose compose) throws HostException, IOException {
    Declaration declared = compose.declared();
    Resolution resolved = compose.resolve();
    Overrides overrides = new Overrides();
    add(overrides, compose.runner(), declared, resolved);
    HostFiles.write(
        declared.privateOverride(), overrides.withoutGateway(declared, resolved).text());
    return new Written(compose, declared.privateOverride(), resolved, true);
  }

  private static void add(
      Overrides overrides, ProgramRunner runner, Declaration agent, Resolution resolved) {
    RunFolder files = new RunFolder(agent.run());
    if (agent.isGateway()) {
      overrides.gateway(agent, resolved.project(), addresses(runner));
    } else {
      overrides.engine(agent, resolved, files.environment(), files.crashedServices());
    }
  }

  static List<String> addresses(ProgramRunner runner) {
    return Words.of(runner.run(Command.of("hostname", "-I")).output());
  }

  /**
   * An entry for a service that the owner has removed would make Compose refuse the whole project,
   * and {@code git pull && docker compose up} leaves no time. So that Compose must wait.
   */
  private Written attachUnderLease(ProgramRunner runner, Declaration declared, boolean mayCreateEnv)
      throws HostException, IOException {
    Path shared = declared.sharedOverride().orElseThrow();
    Optional<LeasedFile> lease = LeasedFile.take(shared);
    try {
      Written written = attach(runner, declared, mayCreateEnv);
      // Whoever waits has opened the former file, which a new one has replaced.
      if (lease.isPresent() && written.override().equals(shared)) {
        lease.get().replace(Files.readAllBytes(shared));
      }
      return written;
    } finally {
      lease.ifPresent(LeasedFile::close);
    }
  }

  private Written attach(ProgramRunner runner, Declaration declared, boolean mayCreateEnv)
      throws HostException, IOException {
    Optional<Declaration> other = bundle.sharing(declared);
    Declaration engine = declared.isGateway() ? other.orElse(declared) : declared;
    ProjectFolder folder = ProjectFolder.of(runner, declared);
    Compose compose =
        Compose.find(runner, declared, new RunFolder(engine.run()).environment().variables(engine));
    Attachment attachment = folder.choose(compose);
    noteFolder(folder);
    if (attachment != Attachment.LINK && attachment != Attachment.LINE) {
      var _ = folder.attach(attachment, compose.files(), false);
      return writePrivate(compose);
    }
    Resolution resolved = writeShared(compose, other);
    boolean attached;
    try {
      attached = mayShare(declared) && folder.attach(attachment, compose.files(), mayCreateEnv);
    } catch (IOException e) {
      Journal.warn("Could not attach the override in " + folder.folder() + ": " + e.getMessage());
      attached = false;
    }
    return new Written(compose, declared.sharedOverride().orElseThrow(), resolved, attached);
  }

  /** The unit that takes the attachment away finds the folder by this link. */
  private static void noteFolder(ProjectFolder folder) throws IOException {
    Path link = folder.declared().sharedOverride().orElseThrow().resolveSibling("project");
    Optional<Path> former = HostFiles.linkTarget(link);
    if (former.equals(Optional.of(folder.folder()))) {
      return;
    }
    if (former.isPresent()) {
      var _ =
          new ProjectFolder(folder.runner(), folder.declared(), former.get())
              .attach(Attachment.NONE_FOR_OPTIONS, List.of(), false);
      Files.delete(link);
    }
    Files.createSymbolicLink(link, folder.folder());
  }

  private static Resolution writeShared(Compose compose, Optional<Declaration> other)
      throws HostException, IOException {
    Declaration declared = compose.declared();
    ProgramRunner runner = compose.runner();
    CompletableFuture<Optional<Project>> plain =
        ProgramRunner.supplyAsync(() -> compose.withoutEngineVariables().read(true));
    Compose.Config config = compose.config();
    Resolution resolved = config.partOf(declared, runner);
    Overrides overrides = new Overrides();
    List<Declaration> agents =
        Stream.concat(Stream.of(declared), other.stream())
            .sorted(Comparator.comparing(Declaration::name))
            .toList();
    for (Declaration agent : agents) {
      add(
          overrides,
          runner,
          agent,
          agent.equals(declared) ? resolved : config.partOf(agent, runner));
      overrides.guarded(agent);
    }
    // Files that the owner's shell cannot resolve at all need nothing repeated.
    boolean secret =
        plain.join().filter(theirs -> overrides.carry(config.whole(), theirs)).isPresent();
    Path shared = declared.sharedOverride().orElseThrow();
    Path projects = shared.resolveSibling(PROJECTS);
    Path own = projects.resolve(config.whole().name() + ".yaml");
    if (!Files.exists(own)) {
      Files.createDirectories(projects);
      replace(own, "services: {}\n", false);
    }
    replace(shared, overrides.onlyForProjectsIn(projects).text(), secret);
    HostFiles.list(projects).stream().filter(each -> !each.equals(own)).forEach(HostFiles::delete);
    return resolved;
  }

  /** It must be whole after a power cut, because the owner's Compose reads it before any start. */
  private static void replace(Path file, String text, boolean secret) throws IOException {
    Path next = file.resolveSibling("next");
    Files.deleteIfExists(next);
    Files.createFile(next);
    if (secret) {
      ProjectFolder.closeToOthers(next);
    }
    Files.writeString(next, text, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
