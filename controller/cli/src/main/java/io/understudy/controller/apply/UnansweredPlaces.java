package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses a project that can write to a place of which the cluster file says nothing. */
public final class UnansweredPlaces {
  public static final String REASON = "UNANSWERED_PLACE";
  private static final int UNKNOWN_VERB = 2;
  private static final String APPLY = "run `understudy cluster apply`";
  static final String AGAIN = "run this command again";

  private UnansweredPlaces() {}

  /** Also for a place that the node has inherited. Only the answers that it has installed count. */
  static void require(ClusterFile cluster, SyncHost source) {
    require(cluster, source, APPLY, Set.of());
  }

  /** The same with what the operator shall do after adding the lines. */
  static void require(ClusterFile cluster, SyncHost source, String next, Set<String> shown) {
    for (TradingEngine engine : cluster.engines()) {
      List<EnginePlace> places = engine.compose().isEmpty() ? List.of() : of(engine, source);
      if (places.stream().anyMatch(EnginePlace::needsAnswer)) {
        throw refusal(
            engine.gateway(),
            new PlaceProposal(
                List.of(new PlaceProposal.Node(source.shell().tools(), places)),
                Optional.of(engine)),
            next,
            shown);
      }
    }
  }

  private static List<EnginePlace> of(TradingEngine engine, SyncHost source) {
    Shell.Reply reply =
        source
            .shell()
            .run(
                source.prelude()
                    + Shell.words(List.of("bash", source.script(), engine.gateway(), "places")));
    if (reply.status() != 0) {
      throw new Failure(
          ExitCode.REFUSED,
          REASON,
          "No host was changed, because %s cannot list what the engine writes to: %s."
              .formatted(
                  source.id(),
                  reply.status() == UNKNOWN_VERB
                      ? "its installation is older than this command (run `understudy cluster apply`)"
                      : reply.lastLine()));
    }
    return reply.output().lines().flatMap(line -> EnginePlace.parse(line).stream()).toList();
  }

  /** Each place with its proposed answer, as an offer and a refusal show them. */
  public static String described(PlaceProposal proposal) {
    return proposal.text().lines().map(Words::visible).collect(joining("\n"));
  }

  /**
   * With the lines to add. There are none if the file has answers that the node still lacks.
   *
   * @param shown what this command has shown already, and the refusal leaves out
   */
  public static Failure refusal(String gateway, PlaceProposal proposal, Set<String> shown) {
    return refusal(gateway, proposal, APPLY, shown);
  }

  static Failure refusal(String gateway, PlaceProposal proposal, String next, Set<String> shown) {
    List<String> keys = proposal.keys(false);
    boolean isSettled = keys.isEmpty() && proposal.isComplete();
    List<String> parts = new ArrayList<>();
    parts.add(
        isSettled
            ? "No host was changed, because the nodes lack the answers that cluster.yaml has for the engine of %s: run `understudy cluster apply`."
                .formatted(gateway)
            : "No host was changed, because cluster.yaml must say whether each place moves, stays on each node, or is code.");
    Stream.of(described(proposal), keys.isEmpty() ? "" : PlaceProposal.instruction(gateway, keys))
        .filter(part -> !part.isEmpty() && !shown.contains(part))
        .forEach(parts::add);
    if (!isSettled) {
      parts.add(
          "%s, then %s."
              .formatted(keys.isEmpty() ? "Settle that" : "Check the lines above, add them", next));
    }
    return new Failure(ExitCode.REFUSED, REASON, String.join("\n", parts));
  }
}
