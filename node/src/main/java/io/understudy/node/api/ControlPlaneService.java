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
import io.understudy.v1.LoginRequest;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Picture;
import io.understudy.v1.Progress;
import io.understudy.v1.ReconcileRequest;
import io.understudy.v1.RestartProgramRequest;
import io.understudy.v1.RestartProgramResponse;
import io.understudy.v1.SetAutomationRequest;
import io.understudy.v1.WatchEventsRequest;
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
              : Optional.of(requests().gateway(request.getGateway()));
      services.watch(call, filter);
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  @Override
  public StreamObserver<LoginRequest> login(StreamObserver<Progress> observer) {
    return new LoginStream(
        services, ApiCaller.current(), new GrpcProgressSink(streaming(observer)), this::requests);
  }

  @Override
  public void logout(MutationRequest request, StreamObserver<Progress> observer) {
    start(request, observer, (requests, caller) -> requests.logout(request, caller));
  }

  @Override
  public void failover(FailoverRequest request, StreamObserver<Progress> observer) {
    start(
        request.getMutation(), observer, (requests, caller) -> requests.failover(request, caller));
  }

  @Override
  public void reconcile(ReconcileRequest request, StreamObserver<Progress> observer) {
    start(
        request.getMutation(), observer, (requests, caller) -> requests.reconcile(request, caller));
  }

  @Override
  public void setAutomation(SetAutomationRequest request, StreamObserver<Progress> observer) {
    start(
        request.getMutation(),
        observer,
        (requests, caller) -> requests.setAutomation(request, caller));
  }

  @Override
  public void haltTrading(MutationRequest request, StreamObserver<Progress> observer) {
    start(request, observer, (requests, caller) -> requests.haltTrading(request, caller));
  }

  @Override
  public void resumeTrading(MutationRequest request, StreamObserver<Progress> observer) {
    start(request, observer, (requests, caller) -> requests.resumeTrading(request, caller));
  }

  @Override
  public void unlockLogins(MutationRequest request, StreamObserver<Progress> observer) {
    start(request, observer, (requests, caller) -> requests.unlockLogins(request, caller));
  }

  @Override
  public void startEngine(MutationRequest request, StreamObserver<Progress> observer) {
    start(request, observer, (requests, caller) -> requests.startEngine(request, caller));
  }

  @Override
  public void listHistory(
      ListHistoryRequest request, StreamObserver<ListHistoryResponse> observer) {
    try {
      GatewayId gateway = requests().gateway(request.getGateway());
      ImmutableList<HistoryEntry> entries = services.control().history(gateway, limit(request));
      ListHistoryResponse.Builder response = ListHistoryResponse.newBuilder();
      entries.forEach(entry -> response.addEntries(ShownMessages.historyEntry(gateway, entry)));
      observer.onNext(response.build());
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    } catch (DriverException e) {
      observer.onError(
          RefusalStatus.status(
              new Rejection.NoQuorum(
                  "The history cannot be read now: " + e.getMessage() + "; retry later")));
    }
  }

  @Override
  public void listDiscrepancies(
      ListDiscrepanciesRequest request, StreamObserver<ListDiscrepanciesResponse> observer) {
    try {
      GatewayId gateway = requests().gateway(request.getGateway());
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
    try {
      byte[] png = services.control().picture(requests().gateway(request.getGateway()));
      if (png.length > PICTURE_BYTES_MAX) {
        throw DriverException.permanentError(
            "The picture has " + png.length + " bytes, more than " + PICTURE_BYTES_MAX);
      }
      observer.onNext(Picture.newBuilder().setPng(ByteString.copyFrom(png)).build());
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    } catch (DriverException e) {
      observer.onError(
          RefusalStatus.status(
              new Rejection.Precondition(
                  "NO_PICTURE", String.valueOf(e.getMessage()), Optional.empty())));
    }
  }

  @Override
  public void getHoldings(GetHoldingsRequest request, StreamObserver<Holdings> observer) {
    askBroker(
        observer,
        "NO_SESSION",
        () -> {
          GatewayId gateway = requests().gateway(request.getGateway());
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
                        requests().gateway(request.getGateway()),
                        ApiCaller.current().name(),
                        Requests.reason(request))));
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
                requests().gateway(request.getGateway()),
                request,
                ApiCaller.current()));
  }

  private interface BrokerCall<T> {
    T answer() throws RefusedException, DriverException;
  }

  /**
   * Blocks the call's own thread.
   *
   * @param code the code of the refusal if the broker cannot be asked
   */
  private static <T> void askBroker(StreamObserver<T> observer, String code, BrokerCall<T> call) {
    // With a handler, writing to a cancelled call is ignored instead of throwing.
    ((ServerCallStreamObserver<T>) observer).setOnCancelHandler(() -> {});
    try {
      observer.onNext(call.answer());
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    } catch (DriverException e) {
      String sentence = "IBKR was not asked: " + e.getMessage() + "; see `understudy status`";
      observer.onError(
          RefusalStatus.status(new Rejection.Precondition(code, sentence, Optional.empty())));
    }
  }

  private static int limit(ListHistoryRequest request) throws RefusedException {
    int limit = request.getLimit();
    if (limit < 0 || limit > HISTORY_LIMIT_MAX) {
      throw new RefusedException(
          new Rejection.InvalidField(
              "limit",
              "limit: %s (expected: 0 to %d)"
                  .formatted(Integer.toUnsignedString(limit), HISTORY_LIMIT_MAX)));
    }
    return limit == 0 ? HISTORY_LIMIT_DEFAULT : limit;
  }

  /** Reads a command from a request. */
  @FunctionalInterface
  private interface Reading {
    Command read(Requests requests, ApiCaller caller) throws RefusedException;
  }

  private void start(MutationRequest request, StreamObserver<Progress> observer, Reading reading) {
    GrpcProgressSink sink = new GrpcProgressSink(streaming(observer));
    if (request.getProvisionalProgress()) {
      sink.takeProvisional();
    }
    try {
      services.operations().start(reading.read(requests(), ApiCaller.current()), sink);
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    }
  }

  private static ServerCallStreamObserver<Progress> streaming(StreamObserver<Progress> observer) {
    return (ServerCallStreamObserver<Progress>) observer;
  }

  private Requests requests() {
    return new Requests(services.control().status().gateways());
  }
}
