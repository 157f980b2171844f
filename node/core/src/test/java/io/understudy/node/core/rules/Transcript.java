package io.understudy.node.core.rules;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.cell.Decision;
import io.understudy.node.core.ports.Effect;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A decision in a few lines: the changes of phase, then the effects, without routine ones. */
final class Transcript {
  private Transcript() {}

  static ImmutableList<String> of(Decision decision) {
    return Stream.concat(
            decision.transitions().stream()
                .map(change ->
                    change.from() + " -> " + change.to() + ": " + change.reason().sentence()),
            decision.effects().stream().filter(effect -> !isRoutine(effect)).map(Transcript::line))
        .collect(ImmutableList.toImmutableList());
  }

  private static boolean isRoutine(Effect effect) {
    return effect instanceof Effect.RenewLease
        || effect instanceof Effect.ReadCoordination
        || effect instanceof Effect.RecordHistory
        || effect instanceof Effect.ProbeGateway
        || effect instanceof Effect.ReadAccount;
  }

  private static String line(Effect effect) {
    String name = effect.getClass().getSimpleName();
    return effect instanceof Effect.Write write
        ? write.write().updates().stream()
            .map(update -> update.getClass().getSimpleName())
            .collect(Collectors.joining(", ", name + " ", ""))
        : name;
  }
}
