package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.LIVE;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.failover.Command;
import io.understudy.node.core.failover.CommandAnswer.Accepted;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.testing.ClusterScript;
import io.understudy.v1.Result;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationTest {
  private static Command reconcile(String reason) {
    return new Command.Reconcile(
        new Command.Meta(LIVE, "r1", Epoch.NONE, reason, "cron", false), ImmutableList.of());
  }

  /** A weak reference to what an operation was given. */
  private final List<WeakReference<?>> given = new ArrayList<>();

  /** In a method of its own, which holds on to nothing once it has returned. */
  private Operation ended() {
    NodeStatus status = new ClusterScript().status();
    Command command = reconcile("a reason as long as is allowed");
    given.add(new WeakReference<>(status.cluster().orElseThrow()));
    given.add(new WeakReference<>(command));
    Operation operation = new Operation(command, status, new MonotonicTime(1));
    operation.accept(new Accepted(command, Epoch.NONE, false, "Accepted"), status);
    operation.end(Result.getDefaultInstance());
    return operation;
  }

  /** A thousand of them are remembered: records and reasons of each would fill the memory. */
  @Test
  void whatIsOverKeepsNeitherTheRecordsFromBeforeItNorItsReason() {
    Operation operation = ended();

    await("nothing of what it was given is kept")
        .until(() -> {
          System.gc();
          return given.stream().allMatch(each -> each.refersTo(null));
        });

    assertThat(operation.over()).isTrue();
    assertThat(operation.requestsSameAs(reconcile("another reason"))).isTrue();
  }
}
