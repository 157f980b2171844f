package io.understudy.controller;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.understudy.v1.CancelOrdersRequest;
import io.understudy.v1.Cancellation;
import io.understudy.v1.Cluster;
import io.understudy.v1.ControlPlaneGrpc;
import io.understudy.v1.Discrepancy;
import io.understudy.v1.Event;
import io.understudy.v1.FailoverRequest;
import io.understudy.v1.GetClusterRequest;
import io.understudy.v1.GetHoldingsRequest;
import io.understudy.v1.GetPictureRequest;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Holdings;
import io.understudy.v1.InterruptionReport;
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
import io.understudy.v1.Result;
import io.understudy.v1.SetAutomationRequest;
import io.understudy.v1.SilenceAlertRequest;
import io.understudy.v1.SilenceChange;
import io.understudy.v1.UnsilenceAlertRequest;
import io.understudy.v1.WatchEventsRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A node's operator service that answers what the test scripted, and remembers what it was asked.
 * Mutations take the next scripted reply, the last one again and again.
 */
public final class FakeControlPlane extends ControlPlaneGrpc.ControlPlaneImplBase {
  public final List<MutationRequest> mutations = new CopyOnWriteArrayList<>();
  public final List<Object> requests = new CopyOnWriteArrayList<>();
  public final List<String> codes = new CopyOnWriteArrayList<>();
  public final BlockingQueue<StreamObserver<Event>> watchers = new LinkedBlockingQueue<>();
  public final List<HistoryEntry> history = new CopyOnWriteArrayList<>();
  public final List<Discrepancy> discrepancies = new CopyOnWriteArrayList<>();

  /** An empty one stands for an earlier version, which does not know the call. */
  public final List<InterruptionReport> interruptions = new CopyOnWriteArrayList<>();

  public volatile byte[] picture = new byte[0];

  public volatile boolean recordsDeployments = true;

  public volatile Function<RestartProgramRequest, RestartProgramResponse> restart =
      _ -> RestartProgramResponse.getDefaultInstance();

  /** Whether it lists discrepancies where there are none; else it is of an earlier version. */
  public volatile boolean listsNone;

  /** Empty: the node's version does not know the call. */
  public volatile Optional<Holdings> holdings = Optional.empty();

  public volatile Optional<Cancellation> cancellation = Optional.empty();

  public volatile Optional<SilenceChange> silenceChange = Optional.empty();

  private final Deque<Consumer<StreamObserver<Progress>>> replies = new ArrayDeque<>();
  private volatile Cluster cluster;
  private volatile Consumer<StreamObserver<Cluster>> read = this::tellCluster;

  public FakeControlPlane(Cluster cluster) {
    this.cluster = cluster;
  }

  public void become(Cluster changed) {
    cluster = changed;
  }

  /** Lets every read fail. */
  public void refuseReads(StatusRuntimeException failure) {
    read = observer -> observer.onError(failure);
  }

  /** Never answers a read. */
  public void ignoreReads() {
    read = _ -> {};
  }

  public void answerReads() {
    read = this::tellCluster;
  }

  /** Scripts the next reply to a mutation. */
  public synchronized FakeControlPlane reply(Consumer<StreamObserver<Progress>> reply) {
    replies.add(reply);
    return this;
  }

  /** Scripts a refusal. */
  public FakeControlPlane refuse(StatusRuntimeException failure) {
    return reply(observer -> observer.onError(failure));
  }

  /** Scripts progress, the last of which should hold a result. */
  public FakeControlPlane tell(Progress... progress) {
    return reply(observer -> {
      for (Progress one : progress) {
        observer.onNext(one);
      }
      observer.onCompleted();
    });
  }

  /** Scripts a login that asks for a one-time code; the code gets the next reply. */
  public FakeControlPlane askForCode() {
    return reply(observer ->
        observer.onNext(Progress.newBuilder().setGateway("live").setCodeRequested(true).build()));
  }

  /** Scripts an immediate end. */
  public FakeControlPlane end(Result.Outcome outcome, String sentence) {
    return tell(
        Progress.newBuilder()
            .setGateway("live")
            .setResult(Result.newBuilder().setOutcome(outcome).setSentence(sentence).setEpoch(7))
            .build());
  }

  /** An error as the nodes make them. */
  public static StatusRuntimeException error(
      Code code, String reason, String sentence, Map<String, String> metadata) {
    ErrorInfo info =
        ErrorInfo.newBuilder()
            .setDomain("understudy")
            .setReason(reason)
            .putAllMetadata(metadata)
            .build();
    return StatusProto.toStatusRuntimeException(
        Status.newBuilder()
            .setCode(code.getNumber())
            .setMessage(sentence)
            .addDetails(Any.pack(info))
            .build());
  }

  @Override
  public void getCluster(GetClusterRequest request, StreamObserver<Cluster> observer) {
    read.accept(observer);
  }

  private void tellCluster(StreamObserver<Cluster> observer) {
    observer.onNext(cluster);
    observer.onCompleted();
  }

  @Override
  public void watchEvents(WatchEventsRequest request, StreamObserver<Event> observer) {
    requests.add(request);
    observer.onNext(Event.newBuilder().setCluster(cluster).build());
    ((ServerCallStreamObserver<Event>) observer).setOnCancelHandler(() -> {});
    watchers.add(observer);
  }

  @Override
  public StreamObserver<LoginRequest> login(StreamObserver<Progress> observer) {
    return new StreamObserver<>() {
      @Override
      public void onNext(LoginRequest request) {
        if (request.hasStart()) {
          mutate(request.getStart(), request, observer);
        } else {
          codes.add(request.getCode());
          next().accept(observer);
        }
      }

      @Override
      public void onError(Throwable failure) {}

      @Override
      public void onCompleted() {}
    };
  }

  @Override
  public void logout(MutationRequest request, StreamObserver<Progress> observer) {
    mutate(request, request, observer);
  }

  @Override
  public void failover(FailoverRequest request, StreamObserver<Progress> observer) {
    mutate(request.getMutation(), request, observer);
  }

  @Override
  public void reconcile(ReconcileRequest request, StreamObserver<Progress> observer) {
    mutate(request.getMutation(), request, observer);
  }

  @Override
  public void setAutomation(SetAutomationRequest request, StreamObserver<Progress> observer) {
    mutate(request.getMutation(), request, observer);
  }

  @Override
  public void haltTrading(MutationRequest request, StreamObserver<Progress> observer) {
    mutate(request, "halt", observer);
  }

  @Override
  public void resumeTrading(MutationRequest request, StreamObserver<Progress> observer) {
    mutate(request, "unhalt", observer);
  }

  @Override
  public void unlockLogins(MutationRequest request, StreamObserver<Progress> observer) {
    mutate(request, request.getBeyondCap() ? "unlock beyond the cap" : "unlock", observer);
  }

  @Override
  public void startEngine(MutationRequest request, StreamObserver<Progress> observer) {
    mutate(request, request.getEmptyState() ? "engine start on nothing" : "engine start", observer);
  }

  @Override
  public void resetHighWaterMarks(
      ResetHighWaterMarksRequest request, StreamObserver<Progress> observer) {
    mutate(request.getMutation(), "reset of account " + request.getAccount(), observer);
  }

  @Override
  public void silenceAlert(SilenceAlertRequest request, StreamObserver<SilenceChange> observer) {
    if (silenceChange.isEmpty()) {
      super.silenceAlert(request, observer);
      return;
    }
    requests.add(request);
    observer.onNext(silenceChange.get());
    observer.onCompleted();
  }

  @Override
  public void unsilenceAlert(
      UnsilenceAlertRequest request, StreamObserver<SilenceChange> observer) {
    requests.add(request);
    observer.onNext(silenceChange.orElseThrow());
    observer.onCompleted();
  }

  @Override
  public void listHistory(
      ListHistoryRequest request, StreamObserver<ListHistoryResponse> observer) {
    requests.add(request);
    observer.onNext(
        ListHistoryResponse.newBuilder()
            .addAllEntries(
                history.stream()
                    .filter(entry -> entry.getGateway().equals(request.getGateway()))
                    .limit(request.getLimit())
                    .toList())
            .build());
    observer.onCompleted();
  }

  @Override
  public void listInterruptions(
      ListInterruptionsRequest request, StreamObserver<ListInterruptionsResponse> observer) {
    requests.add(request);
    observer.onNext(ListInterruptionsResponse.newBuilder().addAllGateways(interruptions).build());
    observer.onCompleted();
  }

  /** Pages of two; without any it answers as a version that does not know the call. */
  @Override
  public void listDiscrepancies(
      ListDiscrepanciesRequest request, StreamObserver<ListDiscrepanciesResponse> observer) {
    if (discrepancies.isEmpty() && !listsNone) {
      super.listDiscrepancies(request, observer);
      return;
    }
    int begin = request.getPageToken().isEmpty() ? 0 : Integer.parseInt(request.getPageToken());
    int end = Math.min(begin + 2, discrepancies.size());
    observer.onNext(
        ListDiscrepanciesResponse.newBuilder()
            .addAllDiscrepancies(discrepancies.subList(begin, end))
            .setNextPageToken(end < discrepancies.size() ? Integer.toString(end) : "")
            .build());
    observer.onCompleted();
  }

  @Override
  public void getHoldings(GetHoldingsRequest request, StreamObserver<Holdings> observer) {
    if (holdings.isEmpty()) {
      super.getHoldings(request, observer);
      return;
    }
    observer.onNext(holdings.get());
    observer.onCompleted();
  }

  @Override
  public void cancelOrders(CancelOrdersRequest request, StreamObserver<Cancellation> observer) {
    if (cancellation.isEmpty()) {
      super.cancelOrders(request, observer);
      return;
    }
    requests.add(request);
    observer.onNext(cancellation.get());
    observer.onCompleted();
  }

  @Override
  public void restartProgram(
      RestartProgramRequest request, StreamObserver<RestartProgramResponse> observer) {
    requests.add(request);
    observer.onNext(restart.apply(request));
    observer.onCompleted();
  }

  @Override
  public void recordDeployment(
      RecordDeploymentRequest request, StreamObserver<RecordDeploymentResponse> observer) {
    if (!recordsDeployments) {
      super.recordDeployment(request, observer);
      return;
    }
    requests.add(request);
    observer.onNext(RecordDeploymentResponse.getDefaultInstance());
    observer.onCompleted();
  }

  @Override
  public void getPicture(GetPictureRequest request, StreamObserver<Picture> observer) {
    if (picture.length == 0) {
      super.getPicture(request, observer);
      return;
    }
    requests.add(request);
    observer.onNext(Picture.newBuilder().setPng(ByteString.copyFrom(picture)).build());
    observer.onCompleted();
  }

  private void mutate(MutationRequest mutation, Object request, StreamObserver<Progress> observer) {
    mutations.add(mutation);
    requests.add(request);
    next().accept(observer);
  }

  private synchronized Consumer<StreamObserver<Progress>> next() {
    if (replies.isEmpty()) {
      return observer ->
          observer.onError(error(Code.INTERNAL, "NOTHING_SCRIPTED", "nothing scripted", Map.of()));
    }
    return replies.size() == 1 ? replies.element() : replies.remove();
  }
}
