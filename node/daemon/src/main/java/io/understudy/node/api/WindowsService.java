package io.understudy.node.api;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.desk.WindowDesk;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProgramWindows;
import io.understudy.v1.ListWindowsRequest;
import io.understudy.v1.ListWindowsResponse;
import io.understudy.v1.PressButtonRequest;
import io.understudy.v1.PressButtonResponse;
import io.understudy.v1.ViewRequest;
import io.understudy.v1.ViewResponse;
import io.understudy.v1.WindowServiceGrpc;

/** The windows of a gateway's program, for operators. Blocks the call's own thread. */
final class WindowsService extends WindowServiceGrpc.WindowServiceImplBase {
  private final NodeControl control;

  WindowsService(NodeControl control) {
    this.control = control;
  }

  @Override
  public void listWindows(
      ListWindowsRequest request, StreamObserver<ListWindowsResponse> observer) {
    UnaryCall.answer(observer, () -> windows(request), UnaryCall.precondition("NO_WINDOWS"));
  }

  private ListWindowsResponse windows(ListWindowsRequest request)
      throws RefusedException, DriverException {
    ListWindowsResponse.Builder response = ListWindowsResponse.newBuilder();
    for (ProgramWindows.Window window : desk(request.getGateway()).list()) {
      response
          .addWindowsBuilder()
          .setName(window.name())
          .setTitle(window.title())
          .setText(window.text())
          .addAllButtons(window.buttons())
          .setHoldsOrders(window.holdsOrders());
    }
    return response.build();
  }

  @Override
  public void pressButton(
      PressButtonRequest request, StreamObserver<PressButtonResponse> observer) {
    UnaryCall.answer(observer, () -> press(request), UnaryCall.precondition("NOT_PRESSED"));
  }

  private PressButtonResponse press(PressButtonRequest request)
      throws RefusedException, DriverException {
    String reason = Requests.reason(request.getReason());
    if (!desk(request.getGateway())
        .press(request.getWindow(), request.getButton(), ApiCaller.current().name(), reason)) {
      throw new RefusedException(
          new Rejection.OutcomeUnknown(
              "IB Gateway did not react, and may still press the button: check `understudy"
                  + " gateway windows`"));
    }
    return PressButtonResponse.getDefaultInstance();
  }

  @Override
  public StreamObserver<ViewRequest> view(StreamObserver<ViewResponse> observer) {
    return new ViewStream(this, (ServerCallStreamObserver<ViewResponse>) observer);
  }

  WindowDesk desk(String gateway) throws RefusedException, DriverException {
    return control.windows(new Requests(control.status().gateways()).gateway(gateway));
  }
}
