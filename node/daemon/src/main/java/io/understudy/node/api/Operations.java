package io.understudy.node.api;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.CommandAnswer.Accepted;
import io.understudy.node.core.ports.CommandAnswer.Checked;
import io.understudy.node.core.ports.CommandAnswer.Rejected;
import io.understudy.node.core.ports.CommandAnswer.WouldDo;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.ports.UsedIds;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView;
import io.understudy.v1.Result;
import io.understudy.v1.Result.Outcome;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All operations that callers follow, and the last ones by request id, so that a repeated id does
 * not act again. For the API lane, except {@link #start}. All of this is lost in a crash, but
 * coordination keeps the accepted request ids, by which the core recognises a repeated request.
 */
final class Operations {
  private static final Logger LOG = LoggerFactory.getLogger(Operations.class);
  static final int REMEMBERED_MAX = 1_000;

  private final NodeControl control;
  private final ApiLane lane;
  private final Supplier<MonotonicTime> clock;
  private final Duration timeout;

  /** By request id, oldest first. */
  private final Map<String, Operation> operations = new LinkedHashMap<>();

  private volatile boolean running;

  Operations(NodeControl control, ApiLane lane, Supplier<MonotonicTime> clock, Duration timeout) {
    this.control = control;
    this.lane = lane;
    this.clock = clock;
    this.timeout = timeout;
  }

  /** Any thread: submits the command and lets the sink follow it. */
  void start(Command command, ProgressSink sink) {
    NodeStatus before = control.status();
    lane.execute(() -> {
      try {
        begin(command, before, sink);
      } catch (RuntimeException e) {
        sink.failed(BugInterceptor.report(command.getClass().getSimpleName(), e));
      }
    });
  }

  private void begin(Command command, NodeStatus before, ProgressSink sink) {
    String requestId = command.meta().requestId();
    Operation former = command.meta().dryRun() ? null : operations.get(requestId);
    if (former != null) {
      repeat(former, command, before, sink);
      return;
    }
    if (!makeRoom()) {
      sink.failed(
          RefusalStatus.status(
              new Rejection.OperationInProgress(
                  "Too many operations are running on this node: wait until some have ended")));
      return;
    }
    Operation operation = new Operation(command, before, clock.get());
    operation.follow(sink, /* repeated= */ false);
    if (!command.meta().dryRun()) {
      operations.put(requestId, operation);
      running = true;
    }
    submit(operation, command);
  }

  private void submit(Operation operation, Command command) {
    var _ =
        control
            .submit(command)
            .whenComplete(
                (answer, error) -> lane.execute(() -> answered(operation, answer, error)));
  }

  private void repeat(Operation former, Command command, NodeStatus status, ProgressSink sink) {
    boolean same = former.requestsSameAs(command);
    if (!same || !former.hasSameTimeAs(command, status.at())) {
      sink.failed(
          RefusalStatus.status(
              UsedIds.refusal(
                  command,
                  same ? UsedIds.ANOTHER_TIME : "for another command",
                  GatewayView.of(status, command.meta().gateway()).directives())));
      return;
    }
    if (!former.over()) {
      former.follow(sink, /* repeated= */ true);
      return;
    }
    Operation again = former.again(command, status, clock.get());
    again.follow(sink, /* repeated= */ true);
    operations.put(again.requestId(), again);
    running = true;
    // Only a prohibition can have ended without being on record, and it is safe to give it again.
    again
        .acceptedBefore(command)
        .ifPresentOrElse(answer -> answered(again, answer, null), () -> submit(again, command));
  }

  private void answered(
      Operation operation, @Nullable CommandAnswer answer, @Nullable Throwable error) {
    if (operation.over()) {
      return;
    }
    if (answer == null) {
      LOG.warn("Failed to receive the loop's answer to a command", error);
      forget(operation);
      operation.fail(RefusalStatus.status(unknown("the node stopped before it answered")));
      return;
    }
    switch (answer) {
      case Accepted accepted -> {
        NodeStatus status = control.status();
        operation.accept(accepted, status);
        operation.observe(status, clock.get());
      }
      case WouldDo(String sentence) -> operation.end(dryRun(sentence));
      case Checked(_, ImmutableList<String> steps) ->
          operation.end(dryRun(String.join("; ", steps)));
      case Rejected(Rejection rejection) -> {
        // Nothing was changed, so the id may be used again.
        forget(operation);
        operation.fail(RefusalStatus.status(rejection));
      }
    }
  }

  /** Whether an operation may need each status. Any thread. */
  boolean running() {
    return running;
  }

  void observe(NodeStatus status) {
    MonotonicTime now = clock.get();
    operations.values().forEach(operation -> operation.observe(status, now));
  }

  /** Called regularly: ends operations that take too long, and serves slow callers. */
  void tick() {
    MonotonicTime now = clock.get();
    for (Operation operation : ImmutableList.copyOf(operations.values())) {
      operation.flush();
      if (!operation.over() && now.since(operation.startedAt()).compareTo(timeout) >= 0) {
        forget(operation);
        operation.fail(
            RefusalStatus.status(
                unknown(
                    operation.accepted()
                        ? "the request is kept, but its goal was not reached within "
                            + timeout.toSeconds()
                            + " s"
                        : "the node did not answer in time")));
      }
    }
    running = operations.values().stream().anyMatch(operation -> !operation.over());
  }

  /** Tells every caller that the node stops. */
  void close() {
    operations.values().stream()
        .filter(operation -> !operation.over())
        .forEach(operation ->
            operation.fail(RefusalStatus.status(unknown("the node that tracks it is stopping"))));
    operations.clear();
  }

  private static Rejection unknown(String why) {
    return new Rejection.OutcomeUnknown("The outcome is not known: " + why + "; check the status");
  }

  private void forget(Operation operation) {
    operations.remove(operation.requestId(), operation);
  }

  /** Drops the oldest finished operation if there are too many; false if all are running. */
  private boolean makeRoom() {
    Iterator<Operation> oldestFirst = operations.values().iterator();
    while (operations.size() >= REMEMBERED_MAX && oldestFirst.hasNext()) {
      if (oldestFirst.next().over()) {
        oldestFirst.remove();
      }
    }
    return operations.size() < REMEMBERED_MAX;
  }

  private static Result dryRun(String sentence) {
    return Result.newBuilder().setOutcome(Outcome.OUTCOME_DRY_RUN).setSentence(sentence).build();
  }
}
