package io.understudy.node.core.cell;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The prohibitions of one gateway that this node has not yet seen in coordination, and the halts
 * that it last saw in force there.
 *
 * @param held oldest first
 * @param recordedHalts saved with the held ones, but neither obeyed nor passed on
 * @param newsAt when the last one arrived
 * @param expiry the count of those on record that have a time
 */
@Immutable
@RecordBuilder
public record HeldProhibitions(
    ImmutableList<Prohibition> held,
    ImmutableList<Prohibition> recordedHalts,
    MonotonicTime newsAt,
    Saving saving,
    Recording recording,
    Expiry expiry)
    implements HeldProhibitionsBuilder.With {

  /** The limit for each kind. A script may repeat a halt for as long as there is no quorum. */
  public static final int HELD_MAX = 4;

  private static final Comparator<Prohibition> OLDEST_FIRST =
      Comparator.comparing(Prohibition::at).thenComparing(Prohibition::requestId);

  /**
   * The progress of saving them in the state directory.
   *
   * @param saved what is known to be there
   * @param failure why the last attempt failed; empty if it did not
   */
  @Immutable
  public record Saving(
      ImmutableList<Prohibition> saved,
      Optional<Effect.SaveProhibitions> inFlight,
      String failure,
      MonotonicTime notBefore) {}

  /** The progress of recording them in coordination. */
  @Immutable
  public record Recording(Optional<EffectId> write, MonotonicTime notBefore) {}

  /** When each request ends, by its id, and the write of their count or their end. */
  @Immutable
  public record Expiry(ImmutableMap<String, MonotonicTime> ends, Recording recording) {}

  public static HeldProhibitions empty(MonotonicTime now) {
    return new HeldProhibitions(
        ImmutableList.of(),
        ImmutableList.of(),
        now,
        new Saving(ImmutableList.of(), Optional.empty(), "", now),
        new Recording(Optional.empty(), now),
        new Expiry(ImmutableMap.of(), new Recording(Optional.empty(), now)));
  }

  /**
   * Adds one. If its kind then has too many, the new one stays, and the shortest or latest of the
   * others is dropped.
   */
  public HeldProhibitions with(Prohibition prohibition, MonotonicTime now) {
    if (held.stream().anyMatch(prohibition::sameRequest)) {
      return this;
    }
    List<Prohibition> all = new ArrayList<>(held);
    all.add(prohibition);
    all.sort(OLDEST_FIRST);
    List<Prohibition> alike = all.stream().filter(one -> one.kind() == prohibition.kind()).toList();
    if (alike.size() > HELD_MAX) {
      all.remove(
          alike.stream()
              .limit(HELD_MAX)
              .filter(one -> one.lasts().isPresent())
              .min(Comparator.comparing(one -> one.lasts().orElseThrow()))
              .orElse(alike.get(HELD_MAX - 1)));
    }
    return all.equals(held) ? this : with().held(ImmutableList.copyOf(all)).newsAt(now).build();
  }

  /** Drops those that are on record: from then on the record says whether they are in force. */
  public HeldProhibitions without(Directives recorded) {
    ImmutableList<Prohibition> rest =
        held.stream()
            .filter(one -> !recorded.records(one.kind(), one.requestId()))
            .collect(toImmutableList());
    return withHeld(rest);
  }

  /** This one was read from the state directory. */
  public HeldProhibitions found(Prohibition prohibition) {
    ImmutableList<Prohibition> saved = merged(saving.saved(), List.of(prohibition));
    HeldProhibitions next =
        saving(new Saving(saved, saving.inFlight(), saving.failure(), saving.notBefore()));
    return prohibition.recorded()
        ? next.withRecordedHalts(merged(recordedHalts, List.of(prohibition)))
        : next;
  }

  /** What belongs in the state directory. */
  public ImmutableList<Prohibition> toSave() {
    return merged(held, recordedHalts);
  }

  private static ImmutableList<Prohibition> merged(List<Prohibition> some, List<Prohibition> more) {
    return Stream.concat(some.stream(), more.stream())
        .sorted(OLDEST_FIRST)
        .collect(toImmutableList());
  }

  public HeldProhibitions saving(Saving next) {
    return withSaving(next);
  }

  public HeldProhibitions recording(Recording next) {
    return withRecording(next);
  }

  public HeldProhibitions expiry(Expiry next) {
    return withExpiry(next);
  }

  /** After a failure the files may hold the old or the new state. */
  public boolean needsSaving() {
    return !toSave().equals(saving.saved()) || !saving.failure().isEmpty();
  }

  /** Nothing is held, and nothing remains to be done. */
  public boolean isIdle() {
    return held.isEmpty()
        && expiry.ends().isEmpty()
        && expiry.recording().write().isEmpty()
        && !needsSaving()
        && saving.inFlight().isEmpty()
        && recording.write().isEmpty();
  }
}
