package io.understudy.node.api;

import io.grpc.StatusRuntimeException;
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
import java.util.Optional;

/** The windows of a gateway's program, for operators. Blocks the call's own thread. */
final class WindowsService extends WindowServiceGrpc.WindowServiceImplBase {
  private final NodeControl control;

  WindowsService(NodeControl control) {
    this.control = control;
  }

  @Override
  public void listWindows(
      ListWindowsRequest request, StreamObserver<ListWindowsResponse> observer) {
    try {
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
      observer.onNext(response.build());
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    } catch (DriverException e) {
      observer.onError(refusal("NO_WINDOWS", e));
    }
  }

  @Override
  public void pressButton(
      PressButtonRequest request, StreamObserver<PressButtonResponse> observer) {
    try {
      String reason = Requests.reason(request.getReason());
      if (!desk(request.getGateway())
          .press(request.getWindow(), request.getButton(), ApiCaller.current().name(), reason)) {
        throw new RefusedException(
            new Rejection.OutcomeUnknown(
                "IB Gateway did not react, and may still press the button: check `understudy"
                    + " gateway windows`"));
      }
      observer.onNext(PressButtonResponse.getDefaultInstance());
      observer.onCompleted();
    } catch (RefusedException e) {
      observer.onError(RefusalStatus.status(e.rejection()));
    } catch (DriverException e) {
      observer.onError(refusal("NOT_PRESSED", e));
    }
  }

  @Override
  public StreamObserver<ViewRequest> view(StreamObserver<ViewResponse> observer) {
    return new ViewStream(this, (ServerCallStreamObserver<ViewResponse>) observer);
  }

  WindowDesk desk(String gateway) throws RefusedException, DriverException {
    return control.windows(new Requests(control.status().gateways()).gateway(gateway));
  }

  static StatusRuntimeException refusal(String code, DriverException why) {
    return RefusalStatus.status(
        new Rejection.Precondition(code, String.valueOf(why.getMessage()), Optional.empty()));
  }
}
