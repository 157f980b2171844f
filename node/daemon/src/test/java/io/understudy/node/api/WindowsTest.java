package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static io.understudy.testing.Waits.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.grpc.Channel;
import io.grpc.stub.BlockingClientCall;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.desk.WindowDesk;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ProgramWindows;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.v1.PressButtonRequest;
import io.understudy.v1.ViewData;
import io.understudy.v1.ViewRequest;
import io.understudy.v1.ViewResponse;
import io.understudy.v1.WindowServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An operator's input is bound to the lease, limited in time, and in the history. */
@Timeout(60)
class WindowsTest {
  private final FakeNodeControl control = new FakeNodeControl(new ClusterScript().status());
  private final InProcessApi api = new InProcessApi(control);
  private final List<String> history = new CopyOnWriteArrayList<>();
  private volatile Optional<CellRecord> leased = Optional.empty();
  private volatile MonotonicTime now = new MonotonicTime(0);
  private volatile ProgramWindows.Lease leaseOfView = Optional::empty;

  private final class OneQuestion implements ProgramWindows {
    @Override
    public ImmutableList<Window> list() {
      return ImmutableList.of(new Window("w", "Order", "Send it?", ImmutableList.of("No"), true));
    }

    @Override
    public boolean press(String name, String button, Lease lease, Consumer<Window> before)
        throws DriverException {
      Optional<String> obstacle = lease.obstacle();
      if (obstacle.isPresent()) {
        throw DriverException.transientError(obstacle.get());
      }
      before.accept(list().getFirst());
      return true;
    }

    @Override
    public View view(Lease lease, Consumer<String> ignored) {
      leaseOfView = lease;
      return new View() {
        @Override
        public Connection connect() throws DriverException {
          throw DriverException.transientError("IB Gateway is not running");
        }

        @Override
        public void close() {}
      };
    }
  }

  @BeforeEach
  void serve() {
    control.windows(
        new WindowDesk(
            LIVE,
            new OneQuestion(),
            () -> leased,
            () -> now,
            (epoch, _, line) -> history.add(epoch + " " + line)));
    lease(Phase.SERVING, 7);
  }

  @AfterEach
  void close() {
    api.close();
  }

  private void lease(Phase phase, long epoch) {
    leased = new ClusterScript().cell(A, phase, epoch).status().self().cell(LIVE);
  }

  private static void press(Channel channel, String reason) {
    var _ =
        WindowServiceGrpc.newBlockingStub(channel)
            .pressButton(
                PressButtonRequest.newBuilder()
                    .setGateway("live")
                    .setWindow("w")
                    .setButton("No")
                    .setReason(reason)
                    .build());
  }

  private BlockingClientCall<ViewRequest, ViewResponse> view(long seconds) throws Exception {
    BlockingClientCall<ViewRequest, ViewResponse> call =
        WindowServiceGrpc.newBlockingV2Stub(api.operator()).view();
    ViewRequest.Builder request = ViewRequest.newBuilder();
    request.getStartBuilder().setGateway("live").setReason("look");
    request.getStartBuilder().getLengthBuilder().setSeconds(seconds);
    var _ = call.write(request.build());
    return call;
  }

  private static ViewResponse next(BlockingClientCall<?, ViewResponse> call) throws Exception {
    return requireNonNull(call.read());
  }

  @Test
  void aPressNeedsAnOperatorAReasonAndTheLease() {
    assertThatThrownBy(() -> press(api.as(CallerRole.VIEWER, "vera"), "late"))
        .hasMessageStartingWith("PERMISSION_DENIED");
    assertThatThrownBy(() -> press(api.operator(), " ")).hasMessageContaining("reason: missing");
    for (Phase phase : List.of(Phase.STANDBY, Phase.FENCING, Phase.CEDING, Phase.SELF_FENCING)) {
      lease(phase, 7);
      assertThatThrownBy(() -> press(api.operator(), "late")).hasMessageContaining("does not lead");
    }
    leased = Optional.empty();
    assertThatThrownBy(() -> press(api.operator(), "late")).hasMessageContaining("does not lead");
    lease(Phase.NEEDS_OPERATOR, 7);
    press(api.operator(), "late");
    assertThat(history).containsExactly("7 gateway press \"No\" in \"Order: Send it?\": late");
  }

  @Test
  void aViewEndsWithTheLeaseEvenIfThatComesBack() throws Exception {
    BlockingClientCall<?, ViewResponse> call = view(60);
    assertThat(next(call).getLeads()).isTrue();
    assertThat(leaseOfView.obstacle()).isEmpty();
    leased = Optional.empty();
    assertThat(leaseOfView.obstacle()).isPresent();
    lease(Phase.SERVING, 7);
    assertThat(leaseOfView.obstacle()).isPresent();
    assertThat(next(call).getEnded()).isEqualTo("the node no longer leads live");
    assertThat(history)
        .containsExactly(
            "7 gateway view for 60 s: look",
            "7 gateway view ended after 0 input events: the node no longer leads live");
  }

  @Test
  void aViewEndsWhenItsOperatorIsRevoked() throws Exception {
    BlockingClientCall<?, ViewResponse> call = view(60);
    assertThat(next(call).getLeads()).isTrue();
    api.revokeAll();
    assertThatThrownBy(() -> next(call)).hasMessageStartingWith("UNAUTHENTICATED");
    await("the view has ended").until(() -> history.size() == 2);
    assertThat(leaseOfView.obstacle()).isPresent();
  }

  @Test
  void aViewOfAStandbyOnlyShowsAndEndsInTime() throws Exception {
    assertThatThrownBy(() -> next(view(3_601))).hasMessageContaining("expected: 1 s to 1 h");
    lease(Phase.STANDBY, 0);
    BlockingClientCall<?, ViewResponse> call = view(60);
    assertThat(next(call).getLeads()).isFalse();
    assertThat(leaseOfView.obstacle()).contains("This node does not lead live");
    now = now.plus(Duration.ofSeconds(60));
    assertThat(next(call).getEnded()).isEqualTo("its time is over");
  }

  @Test
  void aViewOutlastsItsProgramAndMakesRoomWhenItsOperatorLeaves() throws Exception {
    BlockingClientCall<ViewRequest, ViewResponse> call = view(60);
    var _ = next(call);
    var _ =
        call.write(
            ViewRequest.newBuilder().setData(ViewData.newBuilder().setConnection(1)).build());
    assertThat(next(call).getNote()).endsWith("IB Gateway is not running");
    assertThat(next(call).getData().getLast()).isTrue();
    assertThatThrownBy(() -> next(view(60))).hasMessageContaining("has a view of live open");
    call.cancel("Ctrl-C", null);
    await("the view has ended").until(() -> history.size() == 2);
    assertThat(next(view(60)).getLeads()).isTrue();
  }
}
