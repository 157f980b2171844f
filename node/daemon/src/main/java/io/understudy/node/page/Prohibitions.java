package io.understudy.node.page;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.status.GatewayView;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Who has halted, logged out or paused a gateway, and why. Pure. */
final class Prohibitions {
  private Prohibitions() {}

  /** Those on record, and those that a node only holds; the newest first. */
  static ImmutableList<Prohibition> inForce(GatewayView view) {
    Map<String, Prohibition> byRequest = new LinkedHashMap<>();
    for (Prohibition.Kind kind : Prohibition.Kind.values()) {
      view.directives()
          .inForce(kind)
          .forEach(request -> byRequest.put(request.requestId(), of(view, kind, request)));
    }
    view.cells().values().stream()
        .flatMap(cell -> cell.held().stream())
        .filter(held -> !view.directives().records(held.kind(), held.requestId()))
        .forEach(held -> byRequest.putIfAbsent(held.requestId(), held));
    return ImmutableList.sortedCopyOf(
        Comparator.comparing(Prohibition::at).reversed(), byRequest.values());
  }

  private static Prohibition of(GatewayView view, Prohibition.Kind kind, CompletedRequest request) {
    return new Prohibition(
        view.gateway(),
        kind,
        request.requestId(),
        request.operator(),
        request.reason(),
        request.at(),
        request.lasts());
  }
}
