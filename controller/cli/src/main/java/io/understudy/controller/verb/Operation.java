package io.understudy.controller.verb;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.client.Mutation;
import io.understudy.controller.client.MutationOutcome;
import io.understudy.controller.client.ProgressObserver;
import io.understudy.controller.client.Timeouts;
import io.understudy.controller.output.Canvas;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.ProgressLines;
import io.understudy.controller.output.Remedies;
import io.understudy.controller.output.Style;
import io.understudy.controller.output.TablePrinter;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.MutationRequest;
import io.understudy.v1.Progress;
import io.understudy.v1.Result;
import io.understudy.v1.SeenProhibitions;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Runs one change: reads the cluster state, explains, asks, sends the request to the leader with
 * the epoch that was shown, follows it, and reports how it ended.
 */
public final class Operation {
  private final Understudy root;
  private final RequestOptions options;
  private final Timeouts timeouts;
  private final Questions questions;

  public Operation(Understudy root, MutationOptions options) {
    this(root, options.request(), options.timeouts(root.timeout()));
  }

  public Operation(Understudy root, RequestOptions options, Timeouts timeouts) {
    this.root = root;
    this.options = options;
    this.timeouts = timeouts;
    this.questions = new Questions(root.environment());
  }

  public int run(Intent intent) {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      MutationRequest request = confirmed(snapshot, intent);
      return tell(request.getGateway(), carryOut(client, snapshot, intent, request));
    }
  }

  /** The request, after everything was explained and confirmed. */
  public MutationRequest confirmed(ClusterSnapshot snapshot, Intent intent) {
    Gateway gateway = root.gatewayOf(snapshot.cluster());
    // A wrong time is refused before any question.
    var _ = intent.lasts();
    Plan plan = intent.plan(snapshot.cluster(), gateway);
    explain(snapshot.cluster(), gateway, plan);
    String reason = reason(plan);
    confirm(plan);
    MutationRequest.Builder request =
        MutationRequest.newBuilder()
            .setGateway(gateway.getId())
            .setRequestId(options.requestId().orElseGet(() -> UUID.randomUUID().toString()))
            .setReason(reason)
            .setDryRun(options.dryRun());
    // A prohibition holds whichever node leads by now.
    if (intent.prohibition().isEmpty()) {
      request.setExpectedEpoch(gateway.getEpoch());
      seen(snapshot.cluster(), gateway).ifPresent(request::setSeen);
    } else {
      request.setProvisionalProgress(true);
      intent
          .lasts()
          .ifPresent(time ->
              request.getLastsBuilder().setSeconds(Math.ceilDiv(time.toNanos(), 1_000_000_000L)));
    }
    return request.build();
  }

  /** The prohibitions that the answering node knows; empty if its version does not say. */
  private static Optional<SeenProhibitions> seen(Cluster cluster, Gateway gateway) {
    return gateway.getCellsList().stream()
        .filter(cell -> cell.getNode().equals(cluster.getAnsweredBy()) && cell.hasCompliance())
        .findFirst()
        .map(cell ->
            SeenProhibitions.newBuilder()
                .addAllRequestIds(cell.getCompliance().getKnownList())
                .build());
  }

  /**
   * Shows the state and the plan to the user who confirms it, and the plan to one who is asked why.
   */
  private void explain(Cluster cluster, Gateway gateway, Plan plan) {
    if (options.dryRun() || !questions.possible()) {
      return;
    }
    Canvas notes = root.environment().notes();
    if (!(plan.caution() instanceof Plan.None) && !options.yes()) {
      Cluster shown = cluster.toBuilder().clearGateways().addGateways(gateway).build();
      new TablePrinter(notes, Remedies.in(cluster)).status(shown);
      notes.text(plan.sentence());
    } else if (plan.reasonNeeded() && options.reason().isEmpty()) {
      notes.text(plan.sentence());
    }
  }

  private String reason(Plan plan) {
    if (options.reason().isPresent()) {
      return options.reason().get();
    }
    if (!plan.reasonNeeded() || options.dryRun()) {
      return "";
    }
    if (!questions.possible()) {
      throw Failure.usage(
          "The history needs a reason, and there is no terminal for a prompt: add --reason TEXT.");
    }
    return questions.reason();
  }

  private void confirm(Plan plan) {
    if (options.yes() || options.dryRun() || plan.caution() instanceof Plan.None) {
      return;
    }
    if (!questions.possible()) {
      throw Failure.usage(
          plan.sentence()
              + " This must be confirmed, and there is no terminal for a prompt: add --yes.");
    }
    questions.confirm(plan.caution());
  }

  public MutationOutcome carryOut(
      ClusterClient client, ClusterSnapshot snapshot, Intent intent, MutationRequest request) {
    Mutation mutation =
        new Mutation(
            request.getGateway(), request.getRequestId(), stub -> intent.send(stub, request));
    Watcher watcher = new Watcher(progressLines());
    Environment environment = root.environment();
    Environment.Registration registration =
        environment
            .interrupts()
            .onInterrupt(() -> {
              environment.err().println();
              environment.tell(
                  "no longer waiting; an accepted request continues: see `understudy status`, or"
                      + " repeat with --request-id "
                      + request.getRequestId());
            });
    try {
      if (intent.prohibition().isEmpty() || request.getDryRun()) {
        return client.mutate(snapshot, mutation, timeouts, watcher);
      }
      String subject = "The " + intent.prohibition().get() + " of " + request.getGateway();
      MutationOutcome outcome =
          firstTime(client.forbid(snapshot, mutation, subject, timeouts, watcher));
      if (request.hasLasts() && !failed(outcome)) {
        watcher.lines.finish();
        environment.tell(end(outcome));
      }
      return outcome;
    } finally {
      watcher.lines.finish();
      registration.close();
    }
  }

  /** Whether the request is known not to be in effect. */
  public static boolean failed(MutationOutcome outcome) {
    return outcome instanceof MutationOutcome.Ended(Result result)
        && result.getOutcome() == Result.Outcome.OUTCOME_FAILED;
  }

  private String end(MutationOutcome outcome) {
    if (!(outcome instanceof MutationOutcome.Ended(Result result))
        || (result.hasConfirmations() && !result.getConfirmations().getRecorded())) {
      return "the time is not confirmed yet: `understudy status` shows the end once ZooKeeper has it";
    }
    return result.hasEndsAt()
        ? "it ends by itself at "
            + Instant.ofEpochSecond(result.getEndsAt().getSeconds())
                .atZone(root.environment().zone())
                .toOffsetDateTime()
        : "it does NOT end by itself: the same command is also in force without a time, as is the logout of a new gateway";
  }

  /** A node that learned of a new request from another node takes it for a repetition. */
  private MutationOutcome firstTime(MutationOutcome outcome) {
    return options.requestId().isEmpty() && outcome instanceof MutationOutcome.Ended(Result result)
        ? new MutationOutcome.Ended(result.toBuilder().clearRepeated().build())
        : outcome;
  }

  public int tell(String gateway, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Ended(Result result) -> {
        root.printer().result(gateway, result);
        yield exitCode(result).number();
      }
      case MutationOutcome.Accepted(Progress last) -> {
        root.printer().accepted(last);
        yield ExitCode.DONE.number();
      }
    };
  }

  public static ExitCode exitCode(Result result) {
    return switch (result.getOutcome()) {
      case OUTCOME_DONE, OUTCOME_DRY_RUN -> ExitCode.DONE;
      case OUTCOME_DEGRADED, OUTCOME_FAILED -> ExitCode.DEGRADED;
      case OUTCOME_UNSPECIFIED, UNRECOGNIZED -> ExitCode.UNKNOWN;
    };
  }

  private ProgressLines progressLines() {
    Environment environment = root.environment();
    boolean screen = environment.terminal().errIsScreen();
    ProgressLines.Mode mode =
        root.output() == OutputFormat.json
            ? ProgressLines.Mode.JSON
            : screen && Style.movable(environment.variables())
                ? ProgressLines.Mode.LIVE
                : ProgressLines.Mode.PLAIN;
    return new ProgressLines(
        environment.err(), mode, environment.terminal().columns(), System::nanoTime);
  }

  /** Shows progress, and asks for one-time codes. */
  private final class Watcher implements ProgressObserver {
    private final ProgressLines lines;

    Watcher(ProgressLines lines) {
      this.lines = lines;
    }

    @Override
    public void progressed(Progress progress) {
      lines.show(progress);
    }

    @Override
    public void stillRunning() {
      lines.redraw();
    }

    @Override
    public String oneTimeCode(Progress progress) {
      lines.finish();
      return questions.oneTimeCode(progress.getGateway());
    }
  }
}
