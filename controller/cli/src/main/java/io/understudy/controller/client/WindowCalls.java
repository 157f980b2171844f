package io.understudy.controller.client;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.understudy.v1.ListWindowsRequest;
import io.understudy.v1.PressButtonRequest;
import io.understudy.v1.ViewRequest;
import io.understudy.v1.ViewResponse;
import io.understudy.v1.Window;
import io.understudy.v1.WindowServiceGrpc;
import java.time.Duration;
import java.util.List;

/** The windows of IB Gateway on one node. */
public final class WindowCalls {
  /** How long a node may wait for its program, twice. */
  private static final Duration PROGRAM_MAX = Duration.ofSeconds(30);

  private final Context context;
  private final Endpoint node;
  private final Channel channel;
  private final Duration limit;

  WindowCalls(Context context, Endpoint node, Channel channel, Duration timeout) {
    this.context = context;
    this.node = node;
    this.channel = channel;
    this.limit = timeout.plus(PROGRAM_MAX);
  }

  /** Newest first. */
  public List<Window> list(String gateway) {
    try {
      return stub()
          .listWindows(ListWindowsRequest.newBuilder().setGateway(gateway).build())
          .getWindowsList();
    } catch (StatusException e) {
      throw failure(e);
    }
  }

  public void press(PressButtonRequest request) {
    try {
      var _ = stub().pressButton(request);
    } catch (StatusException e) {
      RpcError error = RpcError.of(e);
      throw error.transport()
          ? new Failure(
              ExitCode.UNKNOWN,
              "OUTCOME_UNKNOWN",
              error.unreached(context, node)
                  + ". The button may have been pressed: check `understudy gateway windows`.")
          : failure(e);
    }
  }

  /**
   * Begins the call of a view.
   *
   * @param responses may block: the node then waits
   */
  public StreamObserver<ViewRequest> view(Duration length, StreamObserver<ViewResponse> responses) {
    return WindowServiceGrpc.newStub(channel)
        .withExecutor(task -> Thread.ofVirtual().name("view").start(task))
        .withDeadlineAfter(length.plus(limit))
        .view(responses);
  }

  /** What the operator sees of a call that failed. */
  public Failure failure(Throwable error) {
    return RpcError.of(error).toFailure(context, node);
  }

  private WindowServiceGrpc.WindowServiceBlockingV2Stub stub() {
    return WindowServiceGrpc.newBlockingV2Stub(channel).withDeadlineAfter(limit);
  }
}
