package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.understudy.node.core.drill.Drill;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.spi.DriverException;
import io.understudy.node.wire.DrillMessages;
import io.understudy.v1.AbortDrillRequest;
import io.understudy.v1.DrillsGrpc;
import io.understudy.v1.GetRelayRequest;
import io.understudy.v1.GetRelayResponse;
import io.understudy.v1.ListDrillsRequest;
import io.understudy.v1.ListDrillsResponse;
import io.understudy.v1.MeasureDrillRequest;
import io.understudy.v1.PreflightRequest;
import io.understudy.v1.PreflightResponse;
import io.understudy.v1.Progress;
import io.understudy.v1.StartDrillRequest;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The service for drills. Checks a request, passes it on, and returns, like the operators' service.
 */
final class DrillsService extends DrillsGrpc.DrillsImplBase {
  private static final int LIMIT_DEFAULT = 20;
  private static final int LIMIT_MAX = 100;

  private final ApiServices services;

  DrillsService(ApiServices services) {
    this.services = services;
  }

  @Override
  public void preflight(PreflightRequest request, StreamObserver<PreflightResponse> observer) {
    ServerCallStreamObserver<PreflightResponse> call =
        (ServerCallStreamObserver<PreflightResponse>) observer;
    // With a handler, writing to a cancelled call is ignored instead of throwing.
    call.setOnCancelHandler(() -> {});
    try {
      Command command =
          requests().preflight(request, ApiCaller.current(), services.control().freshServers());
      var _ =
          services
              .control()
              .submit(command)
              .whenComplete((answer, _) -> services.lane().execute(() -> answer(call, answer)));
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  private static void answer(
      StreamObserver<PreflightResponse> observer, @Nullable CommandAnswer answer) {
    switch (answer) {
      case CommandAnswer.Checked checked -> {
        PreflightResponse.Builder response =
            PreflightResponse.newBuilder().addAllSteps(checked.steps());
        checked.checks().stream().map(DrillMessages::check).forEach(response::addChecks);
        observer.onNext(response.build());
        observer.onCompleted();
      }
      case CommandAnswer.Rejected(Rejection rejection) ->
          observer.onError(RefusalStatus.status(rejection));
      case CommandAnswer.Accepted _, CommandAnswer.WouldDo _ ->
          throw new IllegalStateException("no answer to a preflight: " + answer);
      case null ->
          observer.onError(
              RefusalStatus.status(
                  new Rejection.OutcomeUnknown(
                      "The node stopped before it answered: ask another one")));
    }
  }

  @Override
  public void startDrill(StartDrillRequest request, StreamObserver<Progress> observer) {
    start(
        observer,
        requests ->
            requests.start(request, ApiCaller.current(), services.control().freshServers()));
  }

  @Override
  public void abortDrill(AbortDrillRequest request, StreamObserver<Progress> observer) {
    start(observer, requests -> requests.abort(request, ApiCaller.current()));
  }

  @Override
  public void measureDrill(MeasureDrillRequest request, StreamObserver<Progress> observer) {
    start(observer, requests -> requests.measure(request, ApiCaller.current()));
  }

  @Override
  public void listDrills(ListDrillsRequest request, StreamObserver<ListDrillsResponse> observer) {
    UnaryCall.answer(observer, () -> drills(request), UnaryCall.unreadable("The drills"));
  }

  private ListDrillsResponse drills(ListDrillsRequest request)
      throws RefusedException, DriverException {
    GatewayId gateway = services.requests().gateway(request.getGateway());
    int limit = Requests.limit("limit", request.getLimit(), LIMIT_DEFAULT, LIMIT_MAX);
    // Reads the status first, since the last drill moves from there to the list of past ones.
    Optional<Drill> last = last(services.control().status(), gateway);
    ImmutableList<Drill> past = services.control().pastDrills(gateway, limit);
    ListDrillsResponse.Builder response = ListDrillsResponse.newBuilder();
    Stream.concat(
            last.stream(),
            past.stream().filter(drill -> last.filter(l -> l.id().equals(drill.id())).isEmpty()))
        .limit(limit)
        .forEach(drill -> response.addDrills(DrillMessages.shown(gateway, drill)));
    return response.build();
  }

  private static Optional<Drill> last(NodeStatus status, GatewayId gateway) {
    return status.records(gateway).flatMap(all -> all.drill().value().drill());
  }

  @Override
  public void getRelay(GetRelayRequest request, StreamObserver<GetRelayResponse> observer) {
    try {
      GatewayId gateway = services.requests().gateway(request.getGateway());
      HostAndPort relay = services.relays().get(gateway);
      if (relay == null) {
        boolean fenced =
            services
                .control()
                .status()
                .self()
                .cell(gateway)
                .flatMap(CellRecord::engine)
                .isPresent();
        throw new RefusedException(
            new Rejection.UnknownGateway(
                "The relay of gateway '%s' %s, so a drill does not ask it"
                    .formatted(
                        gateway, fenced ? "is fenced for its engine" : "does not accept HTTP")));
      }
      if (!request.getMarks()) {
        throw new RefusedException(
            new Rejection.Precondition(
                "OldClient",
                "The relay of a standby now passes requests on to the leader, so this version of"
                    + " understudy cannot measure through it: install the version of the nodes",
                Optional.empty()));
      }
      observer.onNext(
          GetRelayResponse.newBuilder().setAddress(relay.toString()).setPassesOn(true).build());
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  /** Reads a command from a request. */
  @FunctionalInterface
  private interface Reading {
    Command read(DrillRequests requests) throws RefusedException;
  }

  private void start(StreamObserver<Progress> observer, Reading reading) {
    GrpcProgressSink sink = new GrpcProgressSink((ServerCallStreamObserver<Progress>) observer);
    try {
      services.operations().start(reading.read(requests()), sink);
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  private DrillRequests requests() {
    return new DrillRequests(services.requests());
  }
}
