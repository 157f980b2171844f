package io.understudy.node.api;

import static io.understudy.node.testing.ClusterScript.LIVE;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.grpc.StatusRuntimeException;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer.Accepted;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.SampleEngine;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  @Test
  void aSwitchoverShowsTheStepsOfTheEngine() {
    ClusterScript cluster = new ClusterScript().cell(ClusterScript.A, Phase.SERVING, 7);
    Command failover =
        new Command.Failover(
            new Command.Meta(LIVE, "r1", Epoch.NONE, "why", "olga", false),
            Optional.empty(),
            false);
    Operation operation = new Operation(failover, cluster.status(), new MonotonicTime(1));
    Steps steps = new Steps(new ArrayList<>());
    operation.follow(steps, false);
    operation.accept(new Accepted(failover, new Epoch(7), false, "accepted"), cluster.status());

    cluster.engine(ClusterScript.A, SampleEngine.in(Condition.STOPPING, "it is being stopped"));
    operation.observe(cluster.status(), new MonotonicTime(2));

    assertThat(steps.said()).containsExactly("accepted", "engine: it is being stopped");
  }

  private record Steps(List<String> said) implements ProgressSink {
    @Override
    public void progress(Progress progress) {
      said.add(progress.getReason().getSentence());
    }

    @Override
    public void done(Progress last) {
      said.add("done");
    }

    @Override
    public void failed(StatusRuntimeException refusal) {
      throw refusal;
    }

    @Override
    public void flush() {}

    @Override
    public boolean gone() {
      return false;
    }
  }
}
