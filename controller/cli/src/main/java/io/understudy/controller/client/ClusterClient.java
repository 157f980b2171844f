package io.understudy.controller.client;

import io.grpc.Deadline;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.understudy.v1.CancelOrdersRequest;
import io.understudy.v1.Cancellation;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Event;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.GetHoldingsRequest;
import io.understudy.v1.GetPictureRequest;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Holdings;
import io.understudy.v1.ListDiscrepanciesRequest;
import io.understudy.v1.ListDiscrepanciesResponse;
import io.understudy.v1.ListHistoryRequest;
import io.understudy.v1.ListInterruptionsRequest;
import io.understudy.v1.ListInterruptionsResponse;
import io.understudy.v1.RecordDeploymentRequest;
import io.understudy.v1.RestartProgramRequest;
import io.understudy.v1.RestartProgramResponse;
import io.understudy.v1.SilenceAlertRequest;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.UnsilenceAlertRequest;
import io.understudy.v1.WatchEventsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One cluster, reached through whichever of its nodes answers. For one thread; every call ends
 * within its timeout, with {@link Failure} when it does not succeed.
 */
public final class ClusterClient implements AutoCloseable {
  // How long a node may take for what it asks of IBKR.
  private static final Duration READING_MAX = Duration.ofMinutes(3);
  private static final Duration CANCELLING_MAX = Duration.ofMinutes(6);
  private static final Duration RESTARTING_MAX = Duration.ofMinutes(8);

  /** How long a node may wait for Prometheus and Alertmanager. */
  private static final Duration SILENCING_MAX = Duration.ofMinutes(1);

  /** How long a node that counts as silent may take to answer after all. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

  private final Context context;
  private final Channels channels;
  private final Connections connections;
  private final NodeFinder finder;
  private final Consumer<String> notes;
  private final Pause pause;
  private final Duration timeout;

  /**
   * @param notes receives notices that are not failures, such as an endpoint that was skipped
   * @param timeout for finding a node that answers, and for its first answer
   */
  public ClusterClient(
      Context context, Channels channels, Consumer<String> notes, Pause pause, Duration timeout) {
    this.context = context;
    this.channels = channels;
    this.connections = new Connections(channels);
    this.finder = new NodeFinder(context, connections, notes);
    this.notes = notes;
    this.pause = pause;
    this.timeout = timeout;
  }

  public Context context() {
    return context;
  }

  /**
   * Asks for the cluster state. The first node with a quorum wins; otherwise the answer is stale.
   */
  public ClusterSnapshot snapshot() {
    return finder.find(timeout);
  }

  /** Newest first. */
  public List<HistoryEntry> history(ClusterSnapshot snapshot, String gateway, int limit) {
    ListHistoryRequest request =
        ListHistoryRequest.newBuilder().setGateway(gateway).setLimit(limit).build();
    return ask(snapshot.endpoint(), timeout, stub -> stub.listHistory(request)).getEntriesList();
  }

  /** Has the node that answered add a line to the history. */
  public void recordDeployment(ClusterSnapshot snapshot, String gateway, String sentence) {
    var request =
        RecordDeploymentRequest.newBuilder().setGateway(gateway).setSentence(sentence).build();
    var _ = ask(snapshot.endpoint(), timeout, stub -> stub.recordDeployment(request));
  }

  public ListInterruptionsResponse interruptions(
      ClusterSnapshot snapshot, ListInterruptionsRequest request) {
    return ask(snapshot.endpoint(), timeout, stub -> stub.listInterruptions(request));
  }

  /**
   * The discrepancies of the last comparison, asked of the gateway's leader page by page.
   *
   * @param limit the largest number to return
   */
  public List<Discrepancy> discrepancies(ClusterSnapshot snapshot, String gateway, int limit) {
    Endpoint leader = snapshot.leaderOf(gateway);
    List<Discrepancy> all = new ArrayList<>();
    String next = "";
    do {
      var request =
          ListDiscrepanciesRequest.newBuilder().setGateway(gateway).setPageToken(next).build();
      ListDiscrepanciesResponse page =
          ask(leader, timeout, stub -> stub.listDiscrepancies(request));
      all.addAll(page.getDiscrepanciesList());
      next = page.getNextPageToken();
    } while (!next.isEmpty() && all.size() < limit);
    return all.subList(0, Math.min(limit, all.size()));
  }

  /**
   * What the gateway's program shows, as PNG.
   *
   * @param node whose program is meant; the leader's if empty
   */
  public byte[] picture(ClusterSnapshot snapshot, String gateway, Optional<String> node) {
    Endpoint asked = nodeOrLeader(snapshot, gateway, node);
    GetPictureRequest request = GetPictureRequest.newBuilder().setGateway(gateway).build();
    return ask(asked, timeout, stub -> stub.getPicture(request)).getPng().toByteArray();
  }

  /** The windows of the gateway's program on that node, or on the leader. */
  public WindowCalls windows(ClusterSnapshot snapshot, String gateway, Optional<String> node) {
    Endpoint asked = nodeOrLeader(snapshot, gateway, node);
    return new WindowCalls(context, asked, connections.to(asked), timeout);
  }

  private static Endpoint nodeOrLeader(
      ClusterSnapshot snapshot, String gateway, Optional<String> node) {
    return node.map(name ->
            snapshot
                .endpointOf(name)
                .orElseThrow(() -> Failure.usage("The cluster has no node " + name + ".")))
        .orElseGet(() -> snapshot.leaderOf(gateway));
  }

  /** Positions, open orders and executions, which the gateway's leader reads at IBKR. */
  public Holdings holdings(ClusterSnapshot snapshot, String gateway) {
    Endpoint leader = snapshot.leaderOf(gateway);
    GetHoldingsRequest request = GetHoldingsRequest.newBuilder().setGateway(gateway).build();
    return ask(leader, timeout.plus(READING_MAX), stub -> stub.getHoldings(request));
  }

  /** Has the leader of a halted gateway cancel the open orders at IBKR. */
  public Cancellation cancelOrders(ClusterSnapshot snapshot, String gateway, String reason) {
    Endpoint leader = snapshot.leaderOf(gateway);
    var request = CancelOrdersRequest.newBuilder().setGateway(gateway).setReason(reason).build();
    return ask(leader, timeout.plus(CANCELLING_MAX), stub -> stub.cancelOrders(request));
  }

  /** Has the leader restart the gateway's program, or say what that would do. */
  public RestartProgramResponse restart(ClusterSnapshot snapshot, RestartProgramRequest request) {
    Endpoint leader = snapshot.leaderOf(request.getGateway());
    try {
      return stub(leader, request.getDryRun() ? timeout : timeout.plus(RESTARTING_MAX))
          .restartProgram(request);
    } catch (StatusException e) {
      RpcError error = RpcError.of(e);
      if (request.getDryRun() || !error.transport()) {
        throw error.toFailure(context, leader);
      }
      throw new Failure(
          ExitCode.UNKNOWN,
          "OUTCOME_UNKNOWN",
          error.unreached(context, leader)
              + ". The restart may still be under way: see `understudy history`.");
    }
  }

  /** Has the node that answered silence an alert on all nodes. */
  public SilenceChange silence(ClusterSnapshot snapshot, SilenceAlertRequest request) {
    return changeSilence(snapshot.endpoint(), stub -> stub.silenceAlert(request));
  }

  /** Has the node that answered end the silences of an alert on all nodes. */
  public SilenceChange unsilence(ClusterSnapshot snapshot, UnsilenceAlertRequest request) {
    return changeSilence(snapshot.endpoint(), stub -> stub.unsilenceAlert(request));
  }

  private SilenceChange changeSilence(Endpoint node, Question<SilenceChange> change) {
    try {
      return change.put(stub(node, timeout.plus(SILENCING_MAX)));
    } catch (StatusException e) {
      RpcError error = RpcError.of(e);
      if (!error.transport()) {
        throw error.toFailure(context, node);
      }
      throw new Failure(
          ExitCode.UNKNOWN,
          "OUTCOME_UNKNOWN",
          error.unreached(context, node) + ". Check `understudy status`, or repeat the command.");
    }
  }

  /** The cluster as the same node sees it now. */
  public Cluster refresh(ClusterSnapshot snapshot) {
    try {
      return stub(snapshot.endpoint()).getCluster(GetClusterRequest.getDefaultInstance());
    } catch (StatusException e) {
      connections.drop(snapshot.endpoint());
      throw RpcError.of(e).toFailure(context, snapshot.endpoint());
    }
  }

  /** The cluster as that node sees it; empty if it does not answer. */
  public Optional<Cluster> seenFrom(ClusterSnapshot snapshot, String node) {
    Optional<Endpoint> asked = snapshot.endpointOf(node);
    if (asked.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(stub(asked.get()).getCluster(GetClusterRequest.getDefaultInstance()));
    } catch (StatusException _) {
      return Optional.empty();
    }
  }

  /** Whether that node answers. The cluster may have lost its address, so the context is tried. */
  public boolean answers(ClusterSnapshot snapshot, String node) {
    Set<Endpoint> possible = new LinkedHashSet<>(context.endpoints());
    snapshot.endpoints().forEach(possible::remove);
    snapshot.endpointOf(node).ifPresent(possible::add);
    for (Endpoint endpoint : possible) {
      // A channel that has failed would not dial again at once.
      connections.drop(endpoint);
      try {
        Cluster seen =
            stub(endpoint, SILENCE_MAX).getCluster(GetClusterRequest.getDefaultInstance());
        if (seen.getAnsweredBy().equals(node)) {
          return true;
        }
      } catch (StatusException e) {
        notes.accept(RpcError.of(e).unreached(context, endpoint));
      }
    }
    return false;
  }

  /** Questions about drills, over the same connections. */
  public DrillReads drills() {
    return new DrillReads(context, connections, timeout);
  }

  /** Starts to follow events, as the node that gave the snapshot reports them. */
  public EventStream watch(ClusterSnapshot snapshot, String gateway) {
    BlockingClientCall<?, Event> call =
        ControlPlaneGrpc.newBlockingV2Stub(connections.to(snapshot.endpoint()))
            .watchEvents(WatchEventsRequest.newBuilder().setGateway(gateway).build());
    return new EventStream(
        call, failure -> RpcError.of(failure).toFailure(context, snapshot.endpoint()));
  }

  /** Carries out a mutation at the gateway's leader, and follows it to its end. */
  public MutationOutcome mutate(
      ClusterSnapshot snapshot, Mutation mutation, Timeouts timeouts, ProgressObserver observer) {
    return new MutationRun(context, connections, finder, notes, pause, mutation, timeouts, observer)
        .from(snapshot);
  }

  /**
   * Carries out a halt, logout or pause at every node that needs to be asked.
   *
   * @param subject for example "The halt of live"
   */
  public MutationOutcome forbid(
      ClusterSnapshot snapshot,
      Mutation mutation,
      String subject,
      Timeouts timeouts,
      ProgressObserver observer) {
    ProhibitionRun.Calls calls =
        new ProhibitionRun.Calls() {
          @Override
          public MutationOutcome leader(ProgressObserver watcher) {
            return mutate(snapshot, mutation, timeouts, watcher);
          }

          @Override
          public MutationOutcome node(Endpoint endpoint, ProgressObserver watcher) {
            try (Connections own = new Connections(channels)) {
              NodeFinder unused = new NodeFinder(context, own, notes);
              return new MutationRun(
                      context, own, unused, notes, pause, mutation, timeouts, watcher)
                  .at(endpoint);
            }
          }
        };
    return new ProhibitionRun(context, snapshot, mutation.gateway(), calls, observer).run(subject);
  }

  @Override
  public void close() {
    connections.close();
  }

  private interface Question<T> {
    T put(ControlPlaneGrpc.ControlPlaneBlockingV2Stub stub) throws StatusException;
  }

  private <T> T ask(Endpoint node, Duration limit, Question<T> question) {
    try {
      return question.put(stub(node, limit));
    } catch (StatusException e) {
      throw RpcError.of(e).toFailure(context, node);
    }
  }

  private ControlPlaneGrpc.ControlPlaneBlockingV2Stub stub(Endpoint endpoint) {
    return stub(endpoint, timeout);
  }

  private ControlPlaneGrpc.ControlPlaneBlockingV2Stub stub(Endpoint endpoint, Duration limit) {
    return ControlPlaneGrpc.newBlockingV2Stub(connections.to(endpoint))
        .withDeadline(Deadline.after(limit.toNanos(), TimeUnit.NANOSECONDS));
  }
}
