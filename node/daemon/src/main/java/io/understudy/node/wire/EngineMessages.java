package io.understudy.node.wire;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.engine.EngineHolder;
import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StateStamp;
import io.understudy.node.core.engine.StateStatus;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.v1.Engine;
import io.understudy.v1.EngineFolders;
import io.understudy.v1.EngineSnapshot;
import io.understudy.v1.StoredEngine;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine's records as messages, and back. An enum value of a later version reads as unknown.
 */
final class EngineMessages {
  private EngineMessages() {}

  static Engine message(EngineRecord record) {
    Engine.Builder message =
        Engine.newBuilder()
            .setCondition(word(record.condition()))
            .setSentence(record.sentence())
            .setActivity(word(record.status().activity()))
            .setHealth(word(record.status().health()))
            .setDetail(record.status().detail())
            .setFailingService(record.status().failingService().orElse(""))
            .setImages(record.status().images().orElse(""))
            .setUndeclared(record.status().undeclared().orElse(""))
            .setUndeclaredIsNew(record.status().undeclaredIsNew())
            .setProject(record.status().project().orElse(""))
            .setFailedHere(record.failedHere())
            .addAllStopped(record.stopped())
            .setIntent(word(record.intent()))
            .setRestarts(record.restarts());
    EngineStatus.Checks checks = record.status().checks();
    message
        .addAllHealthyServices(checks.healthy())
        .addAllStartingServices(checks.starting())
        .addAllUnhealthyServices(checks.unhealthy());
    record.startedAt().map(WireTimes::timestamp).ifPresent(message::setStartedAt);
    record.state().map(EngineMessages::message).ifPresent(message::setFolders);
    record
        .aborted()
        .ifPresent(aborted ->
            message
                .setAbortedSwitchover(aborted.requestId())
                .setAbortedBecause(aborted.sentence()));
    return message.build();
  }

  private static EngineFolders message(EngineRecord.State state) {
    EngineFolders.Builder message =
        EngineFolders.newBuilder()
            .setHolder(state.holder())
            .setFailure(state.failure())
            .setLag(state.lag().orElse(""));
    state.inStep().forEach(node -> message.addInStep(node.value()));
    StateStatus.Copier copier = state.copier();
    copier.linked().forEach(node -> message.addLinked(node.value()));
    message
        .setOffers(copier.offers())
        .setEmptied(copier.emptied().orElse(""))
        .setSlowFile(copier.slowFile().orElse(""))
        .setSuspended(copier.suspended())
        .setRebooted(copier.rebooted())
        .setLongestPauseMillis(copier.longestPauseMillis())
        .setPausedPerMille(copier.pausedPerMille());
    state
        .held()
        .ifPresent(held -> {
          message.setObserved(true).setLiveEmpty(held.liveEmpty());
          held.live().map(EngineMessages::message).ifPresent(message::setLive);
          held.copy().map(EngineMessages::message).ifPresent(message::setCopy);
        });
    state.offer().map(EngineMessages::message).ifPresent(message::setOffer);
    state.failedPull().map(EngineMessages::message).ifPresent(message::setFailedPull);
    return message.build();
  }

  private static EngineSnapshot message(StateStamp stamp) {
    return EngineSnapshot.newBuilder()
        .setEpoch(stamp.epoch().number())
        .setSequence(stamp.sequence())
        .setBegunAt(WireTimes.timestamp(stamp.begunAt()))
        .setLast(stamp.last())
        .build();
  }

  static EngineRecord record(Engine message) {
    return new EngineRecord(
        constant(message.getCondition(), EngineRecord.Condition.UNKNOWN),
        message.getSentence(),
        new EngineStatus(
            constant(message.getActivity(), EngineStatus.Activity.UNKNOWN),
            constant(message.getHealth(), EngineStatus.Health.UNKNOWN),
            message.getDetail(),
            Optional.of(message.getFailingService()),
            Optional.of(message.getImages()),
            Optional.of(message.getUndeclared()),
            message.getUndeclaredIsNew(),
            Optional.of(message.getProject()),
            EngineStatus.Checks.of(
                message.getHealthyServicesList(),
                message.getStartingServicesList(),
                message.getUnhealthyServicesList())),
        WireTimes.instantIf(message.hasStartedAt(), message.getStartedAt()),
        message.getRestarts(),
        message.hasFolders() ? Optional.of(state(message.getFolders())) : Optional.empty(),
        Optional.of(
                new EngineRecord.Aborted(
                    message.getAbortedSwitchover(), message.getAbortedBecause()))
            .filter(aborted -> !aborted.requestId().isEmpty()),
        message.getFailedHere(),
        ImmutableList.copyOf(message.getStoppedList()),
        constant(message.getIntent(), EngineRecord.Intent.NONE));
  }

  private static EngineRecord.State state(EngineFolders message) {
    StateStatus held =
        new StateStatus(
            stamp(message.getLive()),
            message.getLiveEmpty(),
            stamp(message.getCopy()),
            new StateStatus.Copier(
                message.getOffers(),
                nodes(message.getLinkedList()),
                Optional.of(message.getEmptied()).filter(folder -> !folder.isEmpty()),
                message.getRebooted(),
                message.getLongestPauseMillis(),
                message.getPausedPerMille(),
                Optional.of(message.getSlowFile()).filter(file -> !file.isEmpty()),
                message.getSuspended()));
    return new EngineRecord.State(
        Optional.of(held).filter(_ -> message.getObserved()),
        message.getHolder(),
        stamp(message.getOffer()),
        message.getFailure(),
        stamp(message.getFailedPull()),
        nodes(message.getInStepList()),
        Optional.of(message.getLag()));
  }

  private static ImmutableSet<NodeId> nodes(List<String> names) {
    return names.stream().map(NodeId::new).collect(ImmutableSet.toImmutableSet());
  }

  static StoredEngine stored(EngineHolder holder) {
    StoredEngine.Builder message =
        StoredEngine.newBuilder()
            .setNode(holder.node().value())
            .setEpoch(holder.epoch().number())
            .setStamped(holder.stamped())
            .setEndedCleanly(holder.endedCleanly())
            .setUndeclared(holder.undeclared());
    holder.jobsRanUntil().map(WireTimes::timestamp).ifPresent(message::setJobsRanUntil);
    holder.downAt().map(WireTimes::timestamp).ifPresent(message::setDownAt);
    holder
        .stopped()
        .ifPresent(stopped ->
            message.addAllStopped(stopped.names()).setStoppedAt(WireTimes.timestamp(stopped.at())));
    holder.gatewayStoppedAt().map(WireTimes::timestamp).ifPresent(message::setGatewayStoppedAt);
    holder.last().map(EngineMessages::message).ifPresent(message::setLast);
    holder.inStep().forEach(node -> message.addInStep(node.value()));
    return message.build();
  }

  static Optional<EngineHolder> holder(StoredEngine message) {
    FromStored.expectKnownFormat(message.getFormat());
    if (message.getNode().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new EngineHolder(
            new NodeId(message.getNode()),
            new Epoch(message.getEpoch()),
            message.getStamped(),
            message.getEndedCleanly(),
            stamp(message.getLast()),
            nodes(message.getInStepList()),
            message.getUndeclared(),
            WireTimes.instantIf(message.hasJobsRanUntil(), message.getJobsRanUntil()),
            WireTimes.instantIf(message.hasDownAt(), message.getDownAt()),
            WireTimes.instantIf(message.hasStoppedAt(), message.getStoppedAt())
                .map(at -> new StoppedServices(at, ImmutableList.copyOf(message.getStoppedList()))),
            WireTimes.instantIf(message.hasGatewayStoppedAt(), message.getGatewayStoppedAt())));
  }

  private static Optional<StateStamp> stamp(EngineSnapshot message) {
    return message.hasBegunAt()
        ? Optional.of(
            new StateStamp(
                new Epoch(message.getEpoch()),
                message.getSequence(),
                WireTimes.instant(message.getBegunAt()),
                message.getLast()))
        : Optional.empty();
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static <E extends Enum<E>> E constant(String word, E unknown) {
    return Stream.of(unknown.getDeclaringClass().getEnumConstants())
        .filter(constant -> word(constant).equals(word))
        .findFirst()
        .orElse(unknown);
  }
}
