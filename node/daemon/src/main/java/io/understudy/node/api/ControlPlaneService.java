package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.DriverException;
import io.understudy.node.wire.AccountMessages;
import io.understudy.node.wire.InterruptionMessages;
import io.understudy.node.wire.ShownMessages;
import io.understudy.v1.CancelOrdersRequest;
import io.understudy.v1.Cancellation;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.Event;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.GetHoldingsRequest;
import io.understudy.v1.GetPictureRequest;
import io.understudy.v1.Holdings;
import io.understudy.v1.ListDiscrepanciesRequest;
import io.understudy.v1.ListDiscrepanciesResponse;
import io.understudy.v1.ListHistoryRequest;
import io.understudy.v1.ListHistoryResponse;
import io.understudy.v1.ListInterruptionsRequest;
import io.understudy.v1.ListInterruptionsResponse;
import io.understudy.v1.LoginRequest;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Picture;
import io.understudy.v1.Progress;
import io.understudy.v1.ReconcileRequest;
import io.understudy.v1.RecordDeploymentRequest;
import io.understudy.v1.RecordDeploymentResponse;
import io.understudy.v1.ResetHighWaterMarksRequest;
import io.understudy.v1.RestartProgramRequest;
import io.understudy.v1.RestartProgramResponse;
import io.understudy.v1.SetAutomationRequest;
import io.understudy.v1.SilenceAlertRequest;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.UnsilenceAlertRequest;
import io.understudy.v1.WatchEventsRequest;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/**
 * The service for operators. Checks a request, passes it on, and returns; the API lane sends the
 * answers.
 */
final class ControlPlaneService extends ControlPlaneGrpc.ControlPlaneImplBase {
  private static final int HISTORY_LIMIT_DEFAULT = 50;
  private static final int HISTORY_LIMIT_MAX = 1_000;

  /** A client accepts at most 4 MiB. */
  private static final int PICTURE_BYTES_MAX = 3 << 20;

  private final ApiServices services;

  ControlPlaneService(ApiServices services) {
    this.services = services;
  }

  @Override
  public void getCluster(GetClusterRequest request, StreamObserver<Cluster> observer) {
    observer.onNext(services.picture());
    observer.onCompleted();
  }

  @Override
  public void watchEvents(WatchEventsRequest request, StreamObserver<Event> observer) {
    ServerCallStreamObserver<Event> call = (ServerCallStreamObserver<Event>) observer;
    // With a handler, writing to a cancelled call is ignored instead of throwing.
    call.setOnCancelHandler(() -> {});
    try {
      Optional<GatewayId> filter =
          request.getGateway().isEmpty()
              ? Optional.empty()
              : Optional.of(services.requests().gateway(request.getGateway()));
      services.watch(call, filter);
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  @Override
  public StreamObserver<LoginRequest> login(StreamObserver<Progress> observer) {
    return new LoginStream(
        services, ApiCaller.current(), new GrpcProgressSink(streaming(observer)));
  }

  @Override
  public void logout(MutationRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.logout(request, caller));
  }

  @Override
  public void failover(FailoverRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.failover(request, caller));
  }

  @Override
  public void reconcile(ReconcileRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.reconcile(request, caller));
  }

  @Override
  public void setAutomation(SetAutomationRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.setAutomation(request, caller));
  }

  @Override
  public void haltTrading(MutationRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.haltTrading(request, caller));
  }

  @Override
  public void resumeTrading(MutationRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.resumeTrading(request, caller));
  }

  @Override
  public void unlockLogins(MutationRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.unlockLogins(request, caller));
  }

  @Override
  public void startEngine(MutationRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.startEngine(request, caller));
  }

  @Override
  public void resetHighWaterMarks(
      ResetHighWaterMarksRequest request, StreamObserver<Progress> observer) {
    start(observer, (requests, caller) -> requests.resetMarks(request, caller));
  }

  @Override
  public void listHistory(
      ListHistoryRequest request, StreamObserver<ListHistoryResponse> observer) {
    UnaryCall.answer(observer, () -> history(request), UnaryCall.unreadable("The history"));
  }

  private ListHistoryResponse history(ListHistoryRequest request)
      throws RefusedException, DriverException {
    GatewayId gateway = services.requests().gateway(request.getGateway());
    int limit =
        Requests.limit("limit", request.getLimit(), HISTORY_LIMIT_DEFAULT, HISTORY_LIMIT_MAX);
    ImmutableList<HistoryEntry> entries = services.control().history(gateway, limit);
    ListHistoryResponse.Builder response = ListHistoryResponse.newBuilder();
    entries.forEach(entry -> response.addEntries(ShownMessages.historyEntry(gateway, entry)));
    return response.build();
  }

  @Override
  public void recordDeployment(
      RecordDeploymentRequest request, StreamObserver<RecordDeploymentResponse> observer) {
    UnaryCall.answer(
        observer,
        () -> {
          services
              .control()
              .recordDeployment(
                  services.requests().gateway(request.getGateway()),
                  ApiCaller.current().name(),
                  Requests.sentence(request.getSentence()));
          return RecordDeploymentResponse.getDefaultInstance();
        },
        e -> new Rejection.NoQuorum("The history cannot be written now: " + e.getMessage()));
  }

  @Override
  public void listInterruptions(
      ListInterruptionsRequest request, StreamObserver<ListInterruptionsResponse> observer) {
    UnaryCall.answer(
        observer, () -> interruptions(request), UnaryCall.unreadable("The interruptions"));
  }

  private ListInterruptionsResponse interruptions(ListInterruptionsRequest request)
      throws RefusedException, DriverException {
    Instant since = Requests.time("since", request.getSince());
    Instant until = request.hasUntil() ? Requests.time("until", request.getUntil()) : Instant.MAX;
    Requests requests = services.requests();
    Collection<GatewayId> gateways =
        request.getGateway().isEmpty()
            ? requests.gateways()
            : ImmutableList.of(requests.gateway(request.getGateway()));
    ListInterruptionsResponse.Builder response = ListInterruptionsResponse.newBuilder();
    for (GatewayId gateway : gateways) {
      response.addGateways(
          InterruptionMessages.report(
              gateway, services.control().interruptions(gateway).between(since, until)));
    }
    return response.build();
  }

  @Override
  public void listDiscrepancies(
      ListDiscrepanciesRequest request, StreamObserver<ListDiscrepanciesResponse> observer) {
    try {
      GatewayId gateway = services.requests().gateway(request.getGateway());
      observer.onNext(
          DiscrepancyPages.page(
              services.control().status().self().cell(gateway),
              services.control().discrepancies(gateway),
              request));
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  @Override
  public void getPicture(GetPictureRequest request, StreamObserver<Picture> observer) {
    UnaryCall.answer(observer, () -> picture(request), UnaryCall.precondition("NO_PICTURE"));
  }

  private Picture picture(GetPictureRequest request) throws RefusedException, DriverException {
    byte[] png = services.control().picture(services.requests().gateway(request.getGateway()));
    if (png.length > PICTURE_BYTES_MAX) {
      throw DriverException.permanentError(
          "The picture has " + png.length + " bytes, more than " + PICTURE_BYTES_MAX);
    }
    return Picture.newBuilder().setPng(ByteString.copyFrom(png)).build();
  }

  @Override
  public void getHoldings(GetHoldingsRequest request, StreamObserver<Holdings> observer) {
    askBroker(
        observer,
        "NO_SESSION",
        () -> {
          GatewayId gateway = services.requests().gateway(request.getGateway());
          NodeControl control = services.control();
          return AccountMessages.holdings(
              gateway, control.status().self().node(), control.holdings(gateway));
        });
  }

  @Override
  public void cancelOrders(CancelOrdersRequest request, StreamObserver<Cancellation> observer) {
    askBroker(
        observer,
        "NOT_CANCELLED",
        () ->
            AccountMessages.cancellation(
                services
                    .control()
                    .cancelOrders(
                        services.requests().gateway(request.getGateway()),
                        ApiCaller.current().name(),
                        Requests.reason(request.getReason()))));
  }

  @Override
  public void restartProgram(
      RestartProgramRequest request, StreamObserver<RestartProgramResponse> observer) {
    askBroker(
        observer,
        "NO_RESTART",
        () ->
            Restarts.answer(
                services.control(),
                services.requests().gateway(request.getGateway()),
                request,
                ApiCaller.current()));
  }

  @Override
  public void silenceAlert(SilenceAlertRequest request, StreamObserver<SilenceChange> observer) {
    askMonitoring(observer, () -> silenceCalls().silence(request));
  }

  @Override
  public void unsilenceAlert(
      UnsilenceAlertRequest request, StreamObserver<SilenceChange> observer) {
    askMonitoring(observer, () -> silenceCalls().unsilence(request));
  }

  private SilenceCalls silenceCalls() {
    return new SilenceCalls(services.silences(), services.requests(), ApiCaller.current());
  }

  private static <T> void askMonitoring(StreamObserver<T> observer, UnaryCall<T> call) {
    // With a handler, writing to a cancelled call is ignored instead of throwing.
    ((ServerCallStreamObserver<T>) observer).setOnCancelHandler(() -> {});
    UnaryCall.answer(observer, call, UnaryCall.precondition("NO_MONITORING"));
  }

  /**
   * Blocks the call's own thread.
   *
   * @param code the code of the refusal if the broker cannot be asked
   */
  private static <T> void askBroker(StreamObserver<T> observer, String code, UnaryCall<T> call) {
    // With a handler, writing to a cancelled call is ignored instead of throwing.
    ((ServerCallStreamObserver<T>) observer).setOnCancelHandler(() -> {});
    UnaryCall.answer(observer, call, e -> notAsked(code, e));
  }

  private static Rejection notAsked(String code, DriverException why) {
    String sentence = "IBKR was not asked: " + why.getMessage() + "; see `understudy status`";
    return new Rejection.Precondition(code, sentence, Optional.empty());
  }

  /** Reads a command from a request. */
  @FunctionalInterface
  private interface Reading {
    Command read(Requests requests, ApiCaller caller) throws RefusedException;
  }

  private void start(StreamObserver<Progress> observer, Reading reading) {
    GrpcProgressSink sink = new GrpcProgressSink(streaming(observer));
    try {
      services.operations().start(reading.read(services.requests(), ApiCaller.current()), sink);
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  private static ServerCallStreamObserver<Progress> streaming(StreamObserver<Progress> observer) {
    return (ServerCallStreamObserver<Progress>) observer;
  }
}
