package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.check.Check;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.ComposeInputs;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Declaration;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * What the daemon publishes about the project. The daemon's probes must not wait for Compose, so
 * each answer is the last one found, and a new one is made after a change. Any thread.
 */
final class Reports {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** For a change that nothing announces. */
  private static final Duration AGE_MAX = Duration.ofHours(1);

  private interface Making {
    void run() throws HostException;
  }

  /** One report, which is made again in the background. */
  private static final class Renewal {
    private final AtomicBoolean runs = new AtomicBoolean();
    private volatile Optional<Duration> begunAt = Optional.empty();
    private volatile Instant begun = Instant.EPOCH;
    private volatile long stamp;

    boolean isOlderThan(Duration age) {
      return begunAt.map(at -> Clocks.hasPassed(at.plus(age))).orElse(true);
    }

    void begin(long inputs, Making task) {
      if (runs.compareAndSet(false, true)) {
        begunAt = Optional.of(Clocks.monotonic());
        begun = Instant.now();
        stamp = inputs;
        ProgramRunner.THREADS.execute(() -> make(task));
      }
    }

    private void make(Making task) {
      try {
        task.run();
      } catch (HostException _) {
        // It is tried again, and the doctor reports the failure.
      } catch (RuntimeException e) {
        var _ = Journal.bug(e);
      }
      runs.set(false);
    }
  }

  private final Bundle bundle;
  private final EventFollower events;
  private final Renewal ofImages = new Renewal();
  private final Renewal ofProject = new Renewal();
  private final Renewal ofPlaces = new Renewal();
  private volatile String images = "";
  private volatile List<Path> composeFiles = List.of();
  private volatile Optional<String> places = Optional.empty();
  private volatile Duration inputsReadAt = Clocks.monotonic();

  Reports(Bundle bundle, EventFollower events) {
    this.bundle = bundle;
    this.events = events;
  }

  private Duration ageMax(boolean isComplete) {
    return isComplete && events.isFollowing() ? AGE_MAX : MINUTE;
  }

  /** SERVICE=DIGEST or SERVICE=missing for each image. */
  String images(Declaration declared) {
    if (declared.compose().isEmpty()) {
      return "";
    }
    long inputs =
        HostFiles.stamp(ComposeInputs.ofOwner(declared, composeFiles)) + events.imageChanges();
    boolean missing = images.contains("=missing");
    if (inputs != ofImages.stamp || missing || ofImages.isOlderThan(ageMax(!images.isEmpty()))) {
      ofImages.begin(
          inputs,
          () -> {
            Compose compose =
                Compose.find(
                    new ProgramRunner(), declared, ProjectTasks.variablesOf(declared, declared));
            composeFiles = compose.files();
            images =
                String.join(
                    " ", new Docker(compose.runner()).imageDigests(compose.resolve().project()));
          });
    }
    return images;
  }

  /** Another process computes these digests, and {@code cluster sync} renews them too. */
  String project(Declaration declared) {
    String digests = HostFiles.read(declared.run().resolve("project")).orElse("");
    if (!declared.peers().isEmpty()
        && !hasNoProject(declared)
        && ofProject.isOlderThan(MINUTE)
        && (ofProject.isOlderThan(ageMax(digests.contains("images/")))
            || ofProject.stamp != events.imageChanges()
            || haveInputsChanged(declared))) {
      ofProject.begin(
          events.imageChanges(), () -> new ProgramRunner().run(bundle.launch("sync", "digests")));
    }
    return digests;
  }

  private boolean hasNoProject(Declaration declared) {
    return declared.compose().isEmpty()
        && bundle.find(declared.sibling()).flatMap(Declaration::compose).isEmpty();
  }

  /** That process lists the files and folders that its digests depend on. */
  private boolean haveInputsChanged(Declaration declared) {
    if (!Clocks.hasPassed(inputsReadAt.plus(MINUTE))) {
      return false;
    }
    inputsReadAt = Clocks.monotonic();
    Instant since = ofProject.begun.minusSeconds(1);
    return HostFiles.anyChangedSince(declared.run().resolve("project.inputs"), since);
  }

  /** The places that may hold state while engine.state is absent; empty while that is not known. */
  Optional<String> undeclared(Declaration declared) {
    if (!declared.lacksState()) {
      return Optional.of("");
    }
    Optional<String> last = places;
    long inputs =
        HostFiles.stamp(
            Stream.concat(declared.compose().stream(), Stream.of(bundle.file(declared.name())))
                .toList());
    if (inputs != ofPlaces.stamp || ofPlaces.isOlderThan(last.isPresent() ? AGE_MAX : MINUTE)) {
      ofPlaces.begin(
          inputs, () -> places = Check.undeclaredPlaces(bundle, declared).or(() -> places));
    }
    return last;
  }
}
