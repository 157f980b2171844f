package io.understudy.node.supervisor.agent;

import io.understudy.node.supervisor.host.Clocks;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.host.Processes;
import io.understudy.node.supervisor.host.Systemd;
import io.understudy.node.supervisor.host.Work;
import io.understudy.node.supervisor.model.Container;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.OwnerAct;
import io.understudy.node.supervisor.model.OwnerCommand;
import io.understudy.node.supervisor.model.Plan;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.rules.DownWatch;
import io.understudy.node.supervisor.rules.OwnerRules;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Observes what the project's owner does with Compose, for {@link OwnerRules}. Any thread. */
final class OwnerWatch {
  private enum Gone {
    YES,
    NO,
    UNKNOWN
  }

  private record Up(List<Container> listing, Optional<Instant> at) {}

  private final Run run;
  private final ContainerWatch containers;
  private final AtomicBoolean findsUp = new AtomicBoolean();
  private final AtomicReference<DownWatch> watch = new AtomicReference<>(DownWatch.NEW);
  private volatile Optional<Plan> plan = Optional.empty();
  private volatile Optional<Up> up = Optional.empty();
  private List<Container> removedByNode = List.of();

  /** The count of events at which no command was found. */
  private volatile long quietAt = -1;

  OwnerWatch(Run run, ContainerWatch containers) {
    this.run = run;
    this.containers = containers;
  }

  /** That of the last start, also after its end. */
  Optional<Plan> plan() {
    return plan;
  }

  void plan(Plan next) {
    plan = Optional.of(next);
  }

  /** What became of the project before this node led is no decision about it. */
  void starting(boolean sameEpoch) {
    watch.updateAndGet(before -> sameEpoch ? before.starting() : DownWatch.NEW);
    up = Optional.empty();
  }

  /** Takes in what the node itself removes. A late listing or a slow Docker may still show it. */
  synchronized void forgetContainers(List<Container> removed) {
    if (!removed.isEmpty()) {
      removedByNode = List.copyOf(removed);
    }
    watch.set(DownWatch.NEW);
  }

  /** A start takes over a container whose removal has failed. A cancelled one may just be late. */
  synchronized void broughtUp(Work start) {
    if (!start.isCancelled()) {
      removedByNode = List.of();
    }
  }

  boolean isDown() {
    return watch().down().isPresent();
  }

  /** Whether the project is down, or will be unless an {@code up} follows. */
  private boolean isGone() {
    return isDown() || watch().gone().isPresent();
  }

  private DownWatch watch() {
    return Objects.requireNonNull(watch.get());
  }

  List<OwnerCommand> commands(Declaration declared) {
    return Processes.ownerCommands(Processes.all(), declared.compose().orElseThrow());
  }

  /** Takes in a listing of the whole project. */
  synchronized void see(List<Container> listing) {
    List<Container> left =
        listing.stream().filter(each -> removedByNode.stream().noneMatch(each::isSameAs)).toList();
    if (plan.filter(known -> OwnerRules.hasContainers(left, known)).isPresent()) {
      watch.set(DownWatch.present(OwnerRules.hasRunning(left)));
    }
  }

  /**
   * The code for an answer to "look".
   *
   * @param amiss a service is down. Otherwise processes are searched only after an event
   */
  Optional<OwnerAct> observe(Work work, Run.State state, List<Container> listing, boolean amiss) {
    if (listing.isEmpty() && !watch().seen() && !isDown()) {
      return Optional.empty();
    }
    see(listing);
    Declaration declared = state.declared();
    if (isBusy(declared, listing, amiss)) {
      watch.updateAndGet(DownWatch::ownerWorks);
      up = Optional.empty();
      return Optional.of(busy());
    }
    Gone gone = gone(work, listing);
    if (gone == Gone.YES) {
      noteGone(work, declared);
    } else if (gone == Gone.NO) {
      watch.updateAndGet(DownWatch::notGone);
    }
    if (gone == Gone.UNKNOWN || watch().gone().isPresent()) {
      return Optional.of(busy());
    }
    // The gateway's agent speaks for a project that the two share.
    return declared.gatewayService().isEmpty()
        ? watch().down().or(() -> up(state, listing))
        : Optional.empty();
  }

  OwnerAct busy() {
    return OwnerAct.busy(run.files.told().epoch());
  }

  private boolean isBusy(Declaration declared, List<Container> listing, boolean amiss) {
    long changes = containers.changes();
    if (!amiss && changes == quietAt && containers.stream() != ContainerWatch.NO_STREAM) {
      return false;
    }
    boolean busy = OwnerRules.isBusy(commands(declared), listing, Instant.now());
    quietAt = busy ? -1 : changes;
    return busy;
  }

  private Gone gone(Work work, List<Container> listing) {
    Optional<Plan> known = plan;
    if (known.isEmpty()
        || !watch().seen()
        || OwnerRules.hasContainers(listing, known.get())
        || OwnerRules.hasRunning(listing)) {
      return Gone.NO;
    }
    List<String> own = known.get().networks();
    return new Docker(work)
        .networks()
        .map(all -> own.stream().anyMatch(all::contains) ? Gone.NO : Gone.YES)
        .orElse(Gone.UNKNOWN);
  }

  /** A prune leaves as little as {@code down} of a project that does not run. */
  private void noteGone(Work work, Declaration declared) {
    boolean deliberate =
        new Systemd(work, declared).isSettled()
            && !(watch().idle() && new Docker(work).mayHavePruned());
    DownWatch.Gone now =
        new DownWatch.Gone(
            Clocks.monotonic(),
            new OwnerAct(OwnerAct.Kind.DOWN, run.files.told().epoch(), Instant.now()));
    watch.updateAndGet(before -> before.vanished(now, deliberate));
    if (isDown()) {
      Journal.warn("Compose has taken the project of " + declared.gateway() + " down");
    }
  }

  /** With the shared override, only a leader's owner can have started a container of ours. */
  private Optional<OwnerAct> up(Run.State state, List<Container> listing) {
    boolean invited = run.isInvited() && !state.wanted();
    List<Container> owners = listing.stream().filter(each -> invited || each.byHand()).toList();
    if (!OwnerRules.mayBeUp(owners, Instant.now())) {
      return Optional.empty();
    }
    // In the background, because the daemon's probes must not wait for Compose.
    if (up.filter(last -> last.listing.equals(owners)).isEmpty()
        && findsUp.compareAndSet(false, true)) {
      Background.run(() -> findUp(state.declared(), owners), () -> findsUp.set(false));
    }
    return up.flatMap(Up::at).map(at -> new OwnerAct(OwnerAct.Kind.UP, 0, at));
  }

  private void findUp(Declaration declared, List<Container> owners) throws HostException {
    Work work = new Work();
    Declaration engine = run.bundle.sharing(declared).orElse(declared);
    Compose.Config config =
        Compose.find(work, declared, run.files.told().variables(engine)).config();
    List<String> services =
        Resolution.of(config.plain(), config.whole(), new Systemd(work, engine).jobCommands())
            .services();
    Predicate<String> controlled = name -> declared.covers(name) || engine.covers(name);
    up = Optional.of(new Up(owners, OwnerRules.upAt(owners, services, controlled)));
  }

  /** For the last moment before a start. A command that has ended has done all of its work. */
  void requireLeaveToStart(Work work, Declaration declared) throws HostException {
    try {
      if (mayStart(work, declared)) {
        return;
      }
    } catch (HostException _) {
      // The sentence below covers it.
    }
    throw new HostException(
        "Compose is changing the project or has taken it down, or Docker does not answer");
  }

  private boolean mayStart(Work work, Declaration declared) throws HostException {
    if (!watch().seen()) {
      return !isDown();
    }
    if (OwnerRules.isBusy(commands(declared), containers.fresh(work, declared), Instant.now())) {
      return false;
    }
    return switch (gone(work, containers.fresh(work, declared))) {
      case NO -> true;
      case UNKNOWN -> false;
      case YES -> {
        // No look may have seen yet that a prune has removed them.
        noteGone(work, declared);
        yield !isGone();
      }
    };
  }
}
