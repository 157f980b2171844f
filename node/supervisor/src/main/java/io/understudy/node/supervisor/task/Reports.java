package io.understudy.node.supervisor.task;

import io.understudy.node.supervisor.api.Answer;
import io.understudy.node.supervisor.check.InheritedPlaces;
import io.understudy.node.supervisor.check.Place;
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
import io.understudy.node.supervisor.model.Resolution;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * What the daemon publishes about the project. The daemon's probes must not wait for Compose, so
 * each answer is the last one found, and a new one is made after a change. Any thread.
 */
final class Reports {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** For a change that nothing announces. */
  private static final Duration AGE_MAX = Duration.ofHours(1);

  /** systemd makes this folder again whenever it reloads its units. */
  private static final Path RELOADED = Path.of("/run/systemd/generator");

  private interface Making {
    void run() throws HostException;
  }

  /** Those that came after the upgrade, and those of which 0.4.0 has warned. */
  private record Places(List<Place> added, List<Place> reportedBefore) {}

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
  private final Renewal ofServices = new Renewal();
  private final Renewal ofProject = new Renewal();
  private volatile String images = "";
  private volatile List<Path> composeFiles = List.of();
  private volatile Optional<Places> places = Optional.empty();
  private volatile boolean hasFailed;
  private volatile Duration stampedAt = Duration.ZERO;
  private volatile Duration inputsReadAt = Clocks.monotonic();

  Reports(Bundle bundle, EventFollower events) {
    this.bundle = bundle;
    this.events = events;
  }

  private Duration ageMax(boolean isComplete) {
    return isComplete && events.isFollowing() ? AGE_MAX : MINUTE;
  }

  /** SERVICE=DIGEST or SERVICE=missing for each image, the missing ones first. */
  String images(Declaration declared) {
    renewServices(declared);
    return images;
  }

  /** One run of Compose serves the images and the places. */
  private void renewServices(Declaration declared) {
    stampedAt = Clocks.monotonic();
    List<Path> files = new ArrayList<>(List.of(bundle.file(declared.name())));
    declared.compose().ifPresent(_ -> files.addAll(ComposeInputs.ofOwner(declared, composeFiles)));
    if (!declared.units().isEmpty()) {
      files.add(RELOADED);
    }
    long inputs = HostFiles.stamp(files) + events.imageChanges();
    Duration ageMax =
        hasFailed ? MINUTE : declared.compose().isEmpty() ? AGE_MAX : ageMax(!images.isEmpty());
    if (inputs != ofServices.stamp
        || images.contains("=missing")
        || ofServices.isOlderThan(ageMax)) {
      ofServices.begin(inputs, () -> readServices(declared));
    }
  }

  private void readServices(Declaration declared) throws HostException {
    hasFailed = true;
    Docker docker = new Docker(new ProgramRunner());
    List<Place> found = new ArrayList<>();
    if (declared.compose().isPresent()) {
      Compose compose =
          Compose.find(docker.runner(), declared, ProjectTasks.variablesOf(declared, declared));
      composeFiles = compose.files();
      Resolution resolved = compose.resolve();
      // The answer has room for about twenty, and a missing image keeps a standby from being ready.
      images =
          docker.imageDigests(resolved.project()).stream()
              .sorted(Comparator.comparing(each -> !each.endsWith("=" + Docker.MISSING)))
              .collect(Collectors.joining(" "));
      found.addAll(Place.ofProject(docker, declared, resolved));
    }
    found.addAll(Place.ofUnits(docker.runner(), declared));
    InheritedPlaces.record(docker, declared, found);
    places =
        Optional.of(
            new Places(
                found.stream().filter(InheritedPlaces.of(declared).negate()).toList(),
                found.stream()
                    .filter(place -> InheritedPlaces.wasReported(place, declared))
                    .toList()));
    hasFailed = false;
  }

  /** Another process computes these digests, and {@code cluster sync} renews them too. */
  String project(Declaration declared) {
    String digests = HostFiles.read(declared.run().resolve("project")).orElse("");
    if (!hasNoProject(declared)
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

  /** The places without an answer. Their absence may have to be known for a clean handover. */
  Answer undeclared(Declaration declared) {
    Optional<Places> last = places;
    // The daemon has usually just asked for the images.
    if (Clocks.hasPassed(stampedAt.plusSeconds(1))) {
      renewServices(declared);
    }
    if (last.isEmpty()) {
      return declared.lacksState() ? Answer.Code.NOT_KNOWN_YET : Answer.OK;
    }
    String added = unanswered(last.get().added(), declared);
    String reported = unanswered(last.get().reportedBefore(), declared);
    return added.isEmpty() && !reported.isEmpty()
        ? new Answer.Warning(reported)
        : new Answer.Ok(added);
  }

  private static String unanswered(List<Place> places, Declaration declared) {
    return places.stream()
        .filter(place -> place.lacksAnswer(declared))
        .map(Place::path)
        .distinct()
        .collect(Collectors.joining(","));
  }
}
