package io.understudy.controller.verb.drill;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.MutationOutcome;
import io.understudy.controller.client.Timeouts;
import io.understudy.controller.output.DrillLines;
import io.understudy.controller.verb.Operation;
import io.understudy.controller.verb.RequestOptions;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.MutationRequest;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/**
 * What happens when the operator interrupts a running drill's display: asks whether the drill
 * should continue by itself, or end. Without a terminal, or without an answer, it continues.
 */
final class DrillInterrupt implements Runnable {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(60);
  private static final Duration ABORT_MAX = Duration.ofMinutes(2);

  private final Understudy root;
  private final MutationRequest start;
  private final DrillLines lines;
  private final CountDownLatch done = new CountDownLatch(1);
  private volatile boolean begun;

  /**
   * @param start the request that began the drill
   */
  DrillInterrupt(Understudy root, MutationRequest start, DrillLines lines) {
    this.root = root;
    this.start = start;
    this.lines = lines;
  }

  /** Whether it was interrupted; the display of the drill then stops. */
  boolean begun() {
    return begun;
  }

  void awaitEnd() throws InterruptedException {
    done.await();
  }

  @Override
  public void run() {
    lines.fallSilent();
    begun = true;
    PrintStream err = root.environment().err();
    try {
      err.println();
      if (wantsAbort(err)) {
        root.environment().tell(abort());
      } else {
        root.environment()
            .tell(
                "the drill continues on its own: see `understudy drill list`, end it with"
                    + " `understudy drill abort`, and get its report with `understudy drill report "
                    + start.getRequestId()
                    + "`.");
      }
    } catch (Failure failure) {
      root.environment()
          .tell(
              "the drill was not aborted: "
                  + failure.sentence()
                  + " Try `understudy drill abort`.");
    } finally {
      done.countDown();
    }
  }

  private boolean wantsAbort(PrintStream err) {
    if (!root.environment().terminal().canAsk()) {
      return false;
    }
    err.print(
        "The drill is running. Type a to abort it and fall back, or press Enter to let it continue:"
            + " ");
    err.flush();
    return answer().map(String::strip).filter(text -> text.equalsIgnoreCase("a")).isPresent();
  }

  /** The program is about to end, so this waits no longer than it has to. */
  private Optional<String> answer() {
    AtomicReference<Optional<String>> line = new AtomicReference<>(Optional.empty());
    Thread reader =
        Thread.ofPlatform()
            .daemon()
            .name("answer")
            .start(() -> line.set(root.environment().terminal().readLine()));
    try {
      if (!reader.join(ANSWER_MAX)) {
        root.environment().err().println();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return line.get();
  }

  private String abort() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      MutationRequest request =
          MutationRequest.newBuilder()
              .setGateway(start.getGateway())
              .setRequestId(UUID.randomUUID().toString())
              .setReason("interrupted by the operator who had started it")
              .build();
      MutationOutcome outcome =
          new Operation(root, new RequestOptions(), new Timeouts(root.timeout(), ABORT_MAX, true))
              .carryOut(client, snapshot, new DrillAbortVerb.Abort(start.getRequestId()), request);
      return switch (outcome) {
        case MutationOutcome.Ended(var result) -> result.getSentence();
        case MutationOutcome.Accepted _ -> "the drill will be aborted";
      };
    }
  }
}
