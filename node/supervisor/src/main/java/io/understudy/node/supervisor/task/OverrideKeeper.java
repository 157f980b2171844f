package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.core.Installation;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.ComposeInputs;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.host.ProjectFolder;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.rules.Overrides;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps the shared override and its attachment in step with the owner's files, on a lane of its
 * own. That begins at the word of a daemon, because until then the host is its owner's.
 */
public final class OverrideKeeper {
  private static final Duration CHECK_EVERY = Duration.ofSeconds(5);
  private static final Duration FAILURE_PAUSE = Duration.ofMinutes(1);

  private static final int QUICK_TRIES = 4;

  private final Installations installations;
  private final OverrideFile file;
  private List<Path> inputs = List.of();
  private Optional<Long> stamp = Optional.empty();
  private Optional<Duration> retryAt = Optional.empty();
  private boolean attached;
  private int failures;

  public OverrideKeeper(Installations installations, OverrideFile file) {
    this.installations = installations;
    this.file = file;
  }

  /** Returns only if the kernel offers no watch. Each start still writes the override. */
  public void keep(Consumer<Plan> listener) {
    try (WatchService service = FileSystems.getDefault().newWatchService()) {
      boolean calm = true;
      while (true) {
        Installation installation = installations.read();
        Declaration declared = installations.current();
        if (file.keepsAttachment(declared) && !installation.isUnadopted()) {
          refreshIfDue(declared, calm).ifPresent(listener);
          watchFolders(service);
          file.followPermit(installation.declared());
        }
        calm = !awaitChange(service);
      }
    } catch (IOException e) {
      Journal.warn("Could not watch the project's files: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private List<Path> watched() {
    return Stream.concat(inputs.stream(), Stream.of(installations.files().startPermit())).toList();
  }

  private boolean awaitChange(WatchService service) throws InterruptedException {
    Duration end = Clocks.monotonic().plus(CHECK_EVERY);
    for (WatchKey key = service.poll(CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        key != null;
        key = service.poll(Clocks.until(end).toMillis(), TimeUnit.MILLISECONDS)) {
      Path folder = (Path) key.watchable();
      boolean matters =
          key.pollEvents().stream()
              .anyMatch(event ->
                  !(event.context() instanceof Path name)
                      || watched().contains(folder.resolve(name)));
      var _ = key.reset();
      if (matters || Clocks.hasPassed(end)) {
        return matters;
      }
    }
    return false;
  }

  private void watchFolders(WatchService service) {
    for (Path folder : watched().stream().map(Path::getParent).distinct().toList()) {
      try {
        var _ =
            folder.register(
                service,
                StandardWatchEventKinds.ENTRY_CREATE,
                StandardWatchEventKinds.ENTRY_MODIFY,
                StandardWatchEventKinds.ENTRY_DELETE);
      } catch (IOException _) {
        // It is checked every few seconds anyway.
      }
    }
  }

  /** Of the owner's files, and not of the override behind the link. */
  private long stamp(Declaration declared) {
    return HostFiles.stamp(
        Stream.concat(inputs.stream(), Stream.of(declared.folder().resolve(".git/info/exclude")))
            .filter(each -> Compose.isOwners(declared, each))
            .toList());
  }

  /** Whether {@code git clean}, or a write through the link, has undone the last refresh. */
  private boolean isUndone(Declaration declared) {
    return attached
        && !(ProjectFolder.of(new ProgramRunner(), declared).isAttached()
            && declared
                .sharedOverride()
                .flatMap(HostFiles::read)
                .orElse("")
                .startsWith(Overrides.HEADER));
  }

  private Optional<Plan> refreshIfDue(Declaration declared, boolean calm) {
    if (inputs.isEmpty()) {
      inputs = ComposeInputs.of(declared, List.of());
    }
    Optional<Long> now = Optional.of(stamp(declared));
    if (now.equals(stamp) && !isUndone(declared) && retryAt.filter(Clocks::hasPassed).isEmpty()) {
      return Optional.empty();
    }
    stamp = now;
    attached = false;
    retryAt = Optional.of(Clocks.monotonic().plus(FAILURE_PAUSE));
    try {
      return Optional.of(refresh(declared, calm));
    } catch (HostException _) {
      // The doctor reports a project that Compose cannot read.
    } catch (RuntimeException e) {
      var _ = Journal.bug(e);
    }
    return Optional.empty();
  }

  private Plan refresh(Declaration declared, boolean calm) throws HostException {
    OverrideFile.Written written = file.refresh(declared, calm);
    inputs = ComposeInputs.of(declared, written.compose().files());
    attached = ProjectFolder.of(new ProgramRunner(), declared).isAttached();
    failures = written.attached() ? 0 : failures + 1;
    if (failures < QUICK_TRIES) {
      retryAt = Optional.of(Clocks.monotonic()).filter(_ -> failures > 0);
    } else if (failures == QUICK_TRIES) {
      Journal.warn(
          "Could not attach the override in "
              + declared.folder()
              + ": another program keeps .env open, or its file system has no leases");
    }
    return Plan.of(written.resolved());
  }
}
