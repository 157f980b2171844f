package io.understudy.node.api;

import com.google.common.collect.ImmutableSortedSet;
import io.understudy.node.api.Verdict.Ending;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Confirmations;
import io.understudy.node.core.ports.Confirmations.State;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.Holder;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayCommands;
import io.understudy.node.status.GatewayView;
import io.understudy.node.wire.WireTimes;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides when a halt, logout or pause is done, and says which nodes have not confirmed it. For the
 * API lane. {@link Confirmations} says when it is certain.
 */
final class ProhibitionGoal {
  /** For coordination to record it, and for the other nodes to answer a few probes. */
  static final Duration ANSWERS_MAX = Duration.ofSeconds(4);

  /** For a logout to end, or for the session of a leader that is cut off to expire. */
  static final Duration STOPPING_MAX = Duration.ofMinutes(2);

  private final Command command;
  private final Prohibition.Kind kind;
  private final GatewayId gateway;
  private final MonotonicTime startedAt;
  private io.understudy.v1.Confirmations last = io.understudy.v1.Confirmations.getDefaultInstance();

  private Optional<Instant> endsAt = Optional.empty();

  ProhibitionGoal(Command command, MonotonicTime startedAt) {
    this.command = command;
    this.kind = command.forbids().orElseThrow();
    this.gateway = command.meta().gateway();
    this.startedAt = startedAt;
  }

  /** Whether it is too early to call it accepted, even for a caller that does not wait. */
  boolean provisional(NodeStatus status) {
    Confirmations state = Confirmations.of(command, knowledge(status), members(status));
    return isVain(status)
        || !state.recorded()
        || state.awaited().stream().anyMatch(state.in(State.SILENT)::contains);
  }

  private boolean isVain(NodeStatus status) {
    return kind != Prohibition.Kind.PAUSE && status.installation().unadopted().contains(gateway);
  }

  private static Confirmations.Knowledge knowledge(NodeStatus status) {
    return new Confirmations.Knowledge(status.self(), status.cluster(), status.peers());
  }

  /** Why the answer may take as long as the session timeout or longer, if it does. */
  Optional<Reason> delay(NodeStatus status) {
    Confirmations state = Confirmations.of(command, knowledge(status), members(status));
    List<NodeId> away =
        status.peers().values().stream()
            .filter(peer -> !peer.reachable())
            .map(PeerView::node)
            .filter(state.awaited()::contains)
            .toList();
    if (!state.recorded() || away.isEmpty()) {
      return Optional.empty();
    }
    String until =
        kind != Prohibition.Kind.PAUSE && status.manualTakeover(gateway)
            ? "the " + kind.command() + " reaches it"
            : "its session times out";
    return Optional.of(
        new Reason(
            "AwaitsSilentNode",
            "the %s is recorded; %s does not answer, and may act until %s"
                .formatted(kind.command(), names(away), until)));
  }

  /** Adds what the last judgement has counted. */
  void describe(Result.Builder result) {
    result.setConfirmations(last);
    endsAt.map(WireTimes::timestamp).ifPresent(result::setEndsAt);
  }

  Verdict judge(NodeStatus status, MonotonicTime now) {
    Confirmations.Knowledge known = knowledge(status);
    Confirmations state = Confirmations.of(command, known, members(status));
    last = message(state, allKnown(status));
    if (isVain(status)) {
      return reached(
          Outcome.OUTCOME_FAILED,
          status,
          "Your own containers of %s can still trade, because they are not under the cluster's control before the first login: stop them with `docker compose stop`. The cluster keeps the %s until `understudy %s`"
              .formatted(gateway, kind.command(), kind.opposite()));
    }
    if (state.recorded()) {
      endsAt = status.records(gateway).flatMap(all -> all.directives().value().endsAt(kind));
      Optional<String> lapsed = Present.lapsed(command, status);
      if (lapsed.isPresent()) {
        endsAt = Optional.empty();
        return reached(Outcome.OUTCOME_FAILED, status, lapsed.get());
      }
    }
    boolean answersDue = now.since(startedAt).compareTo(ANSWERS_MAX) >= 0;
    boolean stoppingDue = now.since(startedAt).compareTo(STOPPING_MAX) >= 0;
    if (state.certainByRecord()) {
      return clearsCustody(status) && !stoppingDue
          ? Verdict.RUNNING
          : reached(Outcome.OUTCOME_DONE, status, done(status) + unreached(state, known));
    }
    if (state.certainByNodes() && allKnown(status) && (answersDue || !status.connected())) {
      return reached(Outcome.OUTCOME_DONE, status, done(status) + heldOnly(state));
    }
    boolean stopping =
        (state.recorded() && status.connected()) || !state.in(State.STOPPING).isEmpty();
    return (stopping ? stoppingDue : answersDue)
        ? reached(Outcome.OUTCOME_DEGRADED, status, uncertain(state, known, allKnown(status)))
        : Verdict.RUNNING;
  }

  /** The configured nodes; without such a list, all that were seen lately or have logged in. */
  private ImmutableSortedSet<NodeId> members(NodeStatus status) {
    ImmutableSortedSet.Builder<NodeId> members = ImmutableSortedSet.naturalOrder();
    if (!status.configuredPeers().isEmpty()) {
      members.addAll(status.configuredPeers());
      status.peers().values().stream()
          .filter(PeerView::reachable)
          .forEach(peer -> members.add(peer.node()));
      return members.build();
    }
    members.addAll(status.lastContact().keySet()).addAll(status.peers().keySet());
    status
        .records(gateway)
        .ifPresent(all -> all.ledger().value().logins().forEach(one -> members.add(one.node())));
    return members.build();
  }

  private static boolean allKnown(NodeStatus status) {
    return status.cluster().isPresent() || !status.configuredPeers().isEmpty();
  }

  /** The last step of a logout, after which the status is at rest. */
  private boolean clearsCustody(NodeStatus status) {
    return kind == Prohibition.Kind.LOGOUT
        && status.connected()
        && status.self().cell(gateway).filter(cell -> cell.phase() == Phase.CEDING).isPresent();
  }

  // ---- the answer

  private Verdict reached(Outcome outcome, NodeStatus status, String sentence) {
    Epoch epoch =
        status
            .records(gateway)
            .flatMap(all -> all.claim().value())
            .map(Claim::epoch)
            .orElse(Epoch.NONE);
    return new Verdict.Reached(new Ending(outcome, sentence, epoch, Optional.empty()));
  }

  private static io.understudy.v1.Confirmations message(Confirmations state, boolean allKnown) {
    io.understudy.v1.Confirmations.Builder message =
        io.understudy.v1.Confirmations.newBuilder()
            .setRecorded(state.recorded())
            .setAllNodesKnown(allKnown);
    state
        .nodes()
        .forEach((node, said) -> {
          if (said == State.CONFIRMED) {
            message.addConfirmed(node.value());
          } else {
            message.addUnconfirmed(node.value());
          }
        });
    return message.build();
  }

  private String done(NodeStatus status) {
    boolean doubted =
        GatewayView.of(status, gateway)
            .located()
            .anyMatch(there -> there.cell().reason().is(ReasonCode.LOGOUT_DOUBTED));
    return switch (kind) {
      case HALT -> "Trading on " + gateway + " is halted: the gate is shut for orders";
      case PAUSE ->
          "Automation of %s is paused: no automatic login or takeover. %s"
              .formatted(gateway, ordersInPause(status));
      case LOGOUT ->
          gateway
              + (doubted ? " is stopped" : " is logged out")
              + " everywhere, and no node logs in until "
              + (endsAt.isPresent() ? "it expires or " : "")
              + "a login is requested"
              + (doubted
                  ? "; IBKR did not confirm it, so the session may stay open there for some minutes"
                  : "");
    };
  }

  private String ordersInPause(NodeStatus status) {
    Optional<Holder> unseen = Holder.of(status, gateway).filter(Holder::unseen);
    if (unseen.isPresent()) {
      return "Orders may still pass through node " + unseen.get().node();
    }
    return GatewayView.of(status, gateway).directives().tradingHalted()
        ? "Trading stays halted"
        : "Orders still pass; %s stops them"
            .formatted(GatewayCommands.of(gateway, status).command("halt"));
  }

  /** A standby that is in touch is not named: it merely has not answered yet. */
  private String unreached(Confirmations state, Confirmations.Knowledge known) {
    List<NodeId> away =
        state.in(State.SILENT).stream()
            .filter(node -> !node.equals(known.self().node()))
            .filter(node -> {
              PeerView link = known.peers().get(node);
              return known.cell(node, gateway).isEmpty() || (link != null && !link.reachable());
            })
            .toList();
    return away.isEmpty()
        ? ""
        : "; %s could not be reached, but will find the %s in ZooKeeper before acting"
            .formatted(names(away), kind.command());
  }

  private String heldOnly(Confirmations state) {
    return state.recorded()
        ? ""
        : "; the %s is saved on %s, and goes to ZooKeeper when that answers again"
            .formatted(kind.command(), names(state.nodes().keySet()));
  }

  private String uncertain(Confirmations state, Confirmations.Knowledge known, boolean allKnown) {
    List<NodeId> obeying = new ArrayList<>(state.in(State.CONFIRMED));
    obeying.addAll(state.in(State.UNSAVED));
    List<String> clauses = new ArrayList<>();
    clauses.add(
        "The %s of %s is %s, and is %s ZooKeeper"
            .formatted(
                kind.command(),
                gateway,
                obeying.isEmpty() ? "not carried out yet" : "in force on " + names(obeying),
                state.recorded() ? "in" : "not yet in"));
    for (NodeId node : state.in(State.UNSAVED)) {
      clauses.add(
          "it would not survive a restart of node %s: %s"
              .formatted(
                  node,
                  known
                      .saidBy(node, gateway)
                      .map(Compliance::saveFailure)
                      .filter(failure -> !failure.isEmpty())
                      .findFirst()
                      .orElse("its disk has not answered yet")));
    }
    if (!state.in(State.STOPPING).isEmpty()) {
      clauses.add(
          "it is still under way on %s: see `understudy status`"
              .formatted(names(state.in(State.STOPPING))));
    }
    if (!state.in(State.SILENT).isEmpty()) {
      clauses.add(
          "%s could not be reached and may act without it: repeat the command there, or stop understudyd there"
              .formatted(names(state.in(State.SILENT))));
    }
    if (!allKnown) {
      clauses.add(
          "node %s has not read ZooKeeper since its start, so the cluster may have nodes that it does not know"
              .formatted(known.self().node()));
    }
    return String.join("; ", clauses);
  }

  private static String names(Collection<NodeId> nodes) {
    return nodes.stream()
        .sorted()
        .map(NodeId::value)
        .collect(Collectors.joining(", ", nodes.size() == 1 ? "node " : "nodes ", ""));
  }
}
