package io.understudy.controller.apply;

import static java.util.stream.Collectors.joining;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.cluster.TradingEngine;
import io.understudy.bundle.doctor.check.Symptom;
import io.understudy.v1.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What must be settled before a second node may run the gateway or the engine. No I/O. */
final class GrowthRules {
  private GrowthRules() {}

  static Optional<String> obstacle(
      ClusterFile cluster, Map<String, Survey> surveys, Cluster status) {
    if (cluster.nodes().size() == 1) {
      return Optional.empty();
    }
    Stream<String> unadopted =
        Stream.concat(
            surveys.entrySet().stream()
                .flatMap(host ->
                    host.getValue().findings(each -> each.symptom() == Symptom.UNADOPTED).stream()
                        .map(words -> "On " + host.getKey() + ", " + words)),
            status.getGatewaysList().stream()
                .filter(each -> each.getUnadopted())
                .map(each ->
                    each.getId()
                        + " is not under the cluster's control yet. Remedy: understudy login"));
    boolean adds =
        cluster.nodes().stream()
            .map(node -> surveys.get(node.id()))
            .anyMatch(survey -> survey != null && (survey.fresh() || survey.has("Differs Node")));
    return unadopted
        .map("Another node could log in beside your gateway. "::concat)
        .findFirst()
        .or(() ->
            cluster.gateways().values().stream()
                .filter(gateway -> adds && gateway.lacksState())
                .flatMap(gateway -> undeclared(gateway.engine().orElseThrow(), surveys).stream())
                .findFirst());
  }

  private static Optional<String> undeclared(TradingEngine engine, Map<String, Survey> surveys) {
    List<EnginePlace> all =
        surveys.values().stream().flatMap(survey -> survey.places(engine.gateway())).toList();
    // A project that was read has at least its own file.
    String places =
        all.isEmpty() && engine.compose().isPresent()
            ? "folders that no host could list"
            : all.stream()
                .filter(EnginePlace::needsAnswer)
                .map(place -> EnginePlace.written(place.path()))
                .distinct()
                .collect(joining(", "));
    return Optional.of(
            "The engine of %s can write to %s, and would start without that on another node. List what it needs as engine.state in cluster.yaml, and the rest as engine.local or engine.code."
                .formatted(engine.gateway(), places))
        .filter(_ -> !places.isEmpty());
  }
}
