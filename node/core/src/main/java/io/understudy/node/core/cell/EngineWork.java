package io.understudy.node.core.cell;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Observation;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a cell remembers of its engine. Each part belongs to one class of rules.
 *
 * @param failedHere present once it has kept failing on this node: when it was last well on no node
 */
@Immutable
@RecordBuilder
public record EngineWork(
    Probes looks,
    Run run,
    Copying copying,
    Term term,
    Handover handover,
    Optional<Trouble> trouble,
    Optional<MonotonicTime> failedHere)
    implements EngineWorkBuilder.With {
  static EngineWork from(MonotonicTime now) {
    return new EngineWork(
        new Probes(Optional.empty(), now, Optional.empty(), false),
        new Run(Optional.empty(), Optional.empty(), false, false, now, "", 0, false),
        new Copying(Optional.empty(), Optional.empty(), now, Optional.empty(), Optional.empty()),
        Term.of(Epoch.NONE, now),
        new Handover(Optional.empty(), Optional.empty(), Optional.empty()),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Probes of the engine and its folders.
   *
   * @param outdated a call has ended since the last probe began, or the one in flight
   */
  @Immutable
  public record Probes(
      Optional<EffectId> inFlight,
      MonotonicTime nextAt,
      Optional<Observation.EngineProbed> last,
      boolean outdated) {}

  /**
   * Starts and stops.
   *
   * @param instance present while it is meant to run
   * @param call a start or stop in flight
   * @param held it was started, and no stop has succeeded since
   * @param clean what the next instance is told
   * @param failure why the last stop failed; empty if it did not
   * @param withoutState it was started while no state was declared, so no copier can pause it
   */
  @Immutable
  @RecordBuilder
  public record Run(
      Optional<Instance> instance,
      Optional<Call> call,
      boolean held,
      boolean clean,
      MonotonicTime stopAt,
      String failure,
      int restarts,
      boolean withoutState)
      implements EngineWorkRunBuilder.With {
    public Run started(Instance next, EffectId start, boolean lacksState) {
      Optional<Call> starting = Optional.of(new Call(start, false));
      return new Run(Optional.of(next), starting, true, false, stopAt, "", restarts, lacksState);
    }

    public Run with(Instance next) {
      return withInstance(Optional.of(next));
    }

    public Run dismissed(boolean cleanly) {
      return with().instance(Optional.empty()).clean(cleanly).build();
    }

    public Run restarting() {
      return withRestarts(restarts + 1);
    }

    public Run stopEnded(String why, MonotonicTime again) {
      boolean failed = !why.isEmpty();
      return new Run(
          instance,
          Optional.empty(),
          held && failed,
          clean && !failed,
          again,
          why,
          restarts,
          withoutState);
    }

    public Run telling(boolean cleanly) {
      return withClean(cleanly);
    }
  }

  @Immutable
  public record Call(EffectId effect, boolean stops) {}

  /**
   * One start of the engine.
   *
   * @param opening the number of the relay's opening to which it was connected; 0 while that is not
   *     known
   * @param reset its connections have been reset
   */
  @Immutable
  public record Instance(Epoch epoch, Instant startedAt, long opening, boolean reset) {}

  /**
   * Snapshots, pulls and switches.
   *
   * @param task a snapshot or a switch in flight
   * @param nextAt the time of the next try
   * @param offer the last snapshot; one that is marked last only while the engine has not run since
   */
  @Immutable
  @RecordBuilder
  public record Copying(
      Optional<Task> task,
      Optional<Pull> pull,
      MonotonicTime nextAt,
      Optional<StateStamp> offer,
      Optional<Failure> failure)
      implements EngineWorkCopyingBuilder.With {
    public Copying doing(Optional<Task> next, MonotonicTime at) {
      return with().task(next).nextAt(at).build();
    }

    public Copying pulling(Optional<Pull> next, MonotonicTime at) {
      return with().pull(next).nextAt(at).build();
    }

    public Copying failing(Optional<Failure> next) {
      return withFailure(next);
    }

    public boolean doing(Step step) {
      return task.filter(running -> running.step() == step).isPresent();
    }

    public Optional<Failure> failed(Step step) {
      return failure.filter(last -> last.step() == step);
    }
  }

  public enum Step {
    SNAPSHOT,
    LAST_SNAPSHOT,
    PULL,
    SWITCH
  }

  @Immutable
  public record Task(EffectId effect, Step step) {}

  @Immutable
  public record Pull(EffectId effect, StateStamp offer) {}

  /** {@code offer}: what a pull was for. */
  @Immutable
  public record Failure(Step step, String sentence, Optional<StateStamp> offer) {}

  /**
   * What holds for one epoch only.
   *
   * @param cleared no earlier instance runs on this node
   * @param write the write of the holder's record
   * @param told the last sentence that went into the history
   */
  @Immutable
  @RecordBuilder
  public record Term(
      Epoch epoch,
      MonotonicTime since,
      boolean cleared,
      Optional<EffectId> write,
      String told,
      Holding holding,
      Restarts restarts)
      implements EngineWorkTermBuilder.With {
    public static Term of(Epoch epoch, MonotonicTime now) {
      return new Term(
          epoch,
          now,
          false,
          Optional.empty(),
          "",
          Holding.from(now),
          new Restarts(ImmutableList.of(), now, "", ""));
    }

    public Term clearing(boolean clear) {
      return withCleared(cleared || clear);
    }

    public Term telling(String sentence) {
      return withTold(sentence);
    }

    public Term with(Holding next) {
      return withHolding(next);
    }

    public Term with(Restarts next) {
      return withRestarts(next);
    }
  }

  /**
   * Keeping the standbys in step.
   *
   * @param held the nodes for which orders wait
   * @param hold the effect that makes them wait; empty once it has failed
   * @param namedAt the version of the record that the last write of names was to replace
   * @param nextAt when orders may wait again
   * @param lag why they no longer do
   * @param unlinkedSince present while one of those nodes does not follow the state
   */
  @Immutable
  @RecordBuilder
  public record Holding(
      ImmutableSet<NodeId> held,
      Optional<EffectId> hold,
      Optional<Integer> namedAt,
      MonotonicTime nextAt,
      int lapses,
      Optional<String> lag,
      Optional<MonotonicTime> unlinkedSince)
      implements EngineWorkHoldingBuilder.With {
    static Holding from(MonotonicTime now) {
      return new Holding(
          ImmutableSet.of(),
          Optional.empty(),
          Optional.empty(),
          now,
          0,
          Optional.empty(),
          Optional.empty());
    }

    public Holding holding(ImmutableSet<NodeId> nodes, Optional<EffectId> effect) {
      return with().held(nodes).hold(effect).build();
    }

    public Holding naming(int version) {
      return with().namedAt(Optional.of(version)).lag(Optional.empty()).build();
    }
  }

  /**
   * Restarts of the whole engine.
   *
   * @param recent the last failures, since it was last well for a while
   * @param failure why the last instance ended
   * @param request the id of the last "engine start" that was obeyed
   */
  @Immutable
  public record Restarts(
      ImmutableList<MonotonicTime> recent, MonotonicTime startAt, String failure, String request) {}

  /**
   * A time in which the engine could have traded, and failed again and again.
   *
   * @param unhealthySince present while the instance's health URL objects
   */
  @Immutable
  public record Trouble(
      MonotonicTime since, MonotonicTime lastAt, Optional<MonotonicTime> unhealthySince) {}

  /**
   * Handing the engine over.
   *
   * @param write the write that withdraws the aborted switchover
   */
  @Immutable
  public record Handover(
      Optional<Begun> begun, Optional<EngineRecord.Aborted> aborted, Optional<EffectId> write) {}

  /** {@code request}: the id of the switchover; empty for a stop of the daemon. */
  @Immutable
  public record Begun(String request, MonotonicTime at) {}

  public EngineWork with(Probes next) {
    return withLooks(next);
  }

  public EngineWork with(Run next) {
    return withRun(next);
  }

  public EngineWork with(Copying next) {
    return withCopying(next);
  }

  public EngineWork with(Term next) {
    return withTerm(next);
  }

  public EngineWork with(Handover next) {
    return withHandover(next);
  }

  public EngineWork with(Optional<Trouble> next, Optional<MonotonicTime> failed) {
    return with().trouble(next).failedHere(failed).build();
  }

  boolean awaits(EffectId effect) {
    return Stream.of(
            looks.inFlight(),
            run.call().map(Call::effect),
            copying.task().map(Task::effect),
            copying.pull().map(Pull::effect),
            term.write(),
            term.holding().hold(),
            handover.write())
        .anyMatch(Optional.of(effect)::equals);
  }
}
