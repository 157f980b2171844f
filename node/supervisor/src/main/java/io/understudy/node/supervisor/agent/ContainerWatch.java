package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.DockerSocket;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.ContainerProcess;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.DockerEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The containers of one project. It follows Docker's events, and lists them again after an event, a
 * gap in the events, or a minute. Without events, it lists them each time. Any thread.
 */
final class ContainerWatch {
  /** While no events arrive. */
  static final long NO_STREAM = 0;

  private static final Duration LISTING_MAX = Duration.ofMinutes(1);
  private static final Duration FOLLOW_AGAIN = Duration.ofSeconds(1);

  private record Kept(
      Docker.Listing listing, Path compose, long changes, long stream, Duration at) {}

  private final Run run;
  private final AtomicLong changes = new AtomicLong();
  private final AtomicLong imageChanges = new AtomicLong();
  private final Map<String, ContainerProcess> known = new LinkedHashMap<>();
  private volatile long stream = NO_STREAM;
  private volatile @Nullable Kept kept;

  ContainerWatch(Run run) {
    this.run = run;
    run.files.processesIn(run.files.containers()).forEach(each -> known.put(each.id(), each));
  }

  /** Passes on each event of a container that this agent covers. Never returns. */
  void follow(Consumer<DockerEvent> listener) {
    for (long next = NO_STREAM + 1; ; next++) {
      long number = next;
      try {
        Optional<DockerSocket> socket =
            run.state().declared().compose().flatMap(_ -> DockerSocket.find());
        if (socket.isPresent()) {
          socket.get().follow(() -> stream = number, event -> takeIn(event, listener));
        }
      } catch (IOException _) {
        // The next look reports it.
      } finally {
        if (stream != NO_STREAM) {
          stream = NO_STREAM;
          imageChanges.incrementAndGet();
        }
      }
      Clocks.pause(FOLLOW_AGAIN);
    }
  }

  private void takeIn(DockerEvent event, Consumer<DockerEvent> listener) {
    if (event.type().equals("image")) {
      imageChanges.incrementAndGet();
      return;
    }
    Declaration declared = run.state().declared();
    if (!event.type().equals("container")
        || declared.compose().filter(file -> Container.belongsTo(file, event.labels())).isEmpty()) {
      return;
    }
    changes.incrementAndGet();
    if (declared.covers(event.service()) && !run.isUnadopted()) {
      if (event.is("create") || event.is("start")) {
        learn(List.of(ContainerProcess.ofId(event.id())), false);
      }
      listener.accept(event);
    }
  }

  /** Tells one unbroken connection to Docker's events from all others. */
  long stream() {
    return stream;
  }

  /** Grows with each event of the project. */
  long changes() {
    return changes.get();
  }

  long imageChanges() {
    return imageChanges.get();
  }

  /** What events keep up to date. It never proves that something has stopped. */
  List<Container> recent(Work work, Declaration declared) throws HostException {
    Optional<Docker.Listing> listing = current(declared);
    return listing.isPresent() ? listing.get().containers() : inspected(work, declared);
  }

  /** With the statuses that Docker reports now. */
  List<Container> fresh(Work work, Declaration declared) throws HostException {
    Optional<Docker.Listing> listing = current(declared);
    return listing.isPresent() && new Docker(work).stillHas(listing.get(), declared)
        ? listing.get().containers()
        : inspected(work, declared);
  }

  /** With just those alive that Docker reports as alive now. A standby asks this all day. */
  List<Container> freshIfAlive(Work work, Declaration declared) throws HostException {
    Optional<List<Container>> ended =
        current(declared)
            .map(Docker.Listing::containers)
            .filter(all -> all.stream().noneMatch(Container::lives))
            .filter(all -> all.stream().allMatch(each -> namesFolder(declared, each)));
    return ended.isPresent() && new Docker(work).runsNothing(declared)
        ? ended.get()
        : fresh(work, declared);
  }

  private static boolean namesFolder(Declaration declared, Container container) {
    return Container.namesFolderOf(declared.compose().orElseThrow(), container.labels());
  }

  private Optional<Docker.Listing> current(Declaration declared) {
    return Optional.ofNullable(kept)
        .filter(last -> last.stream == stream && stream != NO_STREAM)
        .filter(
            last -> last.changes == changes.get() && !Clocks.hasPassed(last.at.plus(LISTING_MAX)))
        .filter(last -> declared.compose().equals(Optional.of(last.compose)))
        .map(Kept::listing);
  }

  /** All as Docker reports it now, after each start that it is busy with. */
  List<Container> inspected(Work work, Declaration declared) throws HostException {
    if (declared.compose().isEmpty()) {
      return List.of();
    }
    kept = null;
    long changesBefore = changes.get();
    long streamBefore = stream;
    Duration begun = Clocks.monotonic();
    Docker.Listing listing = new Docker(work).list(declared);
    kept = new Kept(listing, declared.compose().get(), changesBefore, streamBefore, begun);
    learn(
        covered(declared, listing.containers()).stream().map(Container::process).toList(),
        changesBefore == changes.get());
    return listing.containers();
  }

  static List<Container> covered(Declaration declared, List<Container> listing) {
    return listing.stream().filter(each -> declared.covers(each.service())).toList();
  }

  /** A container that was made by hand has the file's policy, and would start at the next boot. */
  static void dropRestartPolicies(Work work, List<Container> containers) {
    containers.stream()
        .filter(each -> !each.restartPolicy().equals("no"))
        .forEach(each -> new Docker(work).run("update", "--restart=no", each.name()));
  }

  /** This agent's containers, as far as Docker has ever named them. This does not ask Docker. */
  synchronized List<ContainerProcess> known() {
    return List.copyOf(known.values());
  }

  private synchronized void learn(List<ContainerProcess> containers, boolean complete) {
    List<ContainerProcess> before = known();
    if (complete) {
      known.clear();
    }
    containers.forEach(
        each -> known.merge(each.id(), each, (old, next) -> next.runtime().isEmpty() ? old : next));
    try {
      if (!known().equals(before)) {
        HostFiles.write(run.files.containers(), ContainerProcess.print(known.values()));
      }
    } catch (IOException e) {
      Journal.warn("Could not write " + run.files.containers() + ": " + e.getMessage());
    }
  }
}
