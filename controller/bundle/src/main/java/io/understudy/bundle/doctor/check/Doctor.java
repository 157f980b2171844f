package io.understudy.bundle.doctor.check;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Machine;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Runs all checks concurrently, each with a deadline, and returns their findings in a fixed order.
 * A bug in one check does not affect the findings of the others.
 */
public final class Doctor {
  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final int NAMED_MAX = 3;
  private static final ImmutableMap<String, Check> CHECKS =
      ImmutableMap.<String, Check>builder()
          .put("tunnel", new TunnelCheck())
          .put("routes", new RouteCheck())
          .put(SubnetCheck.SUBJECT, new SubnetCheck())
          .put(PacketSizeCheck.SUBJECT, new PacketSizeCheck())
          .put("clock", new ClockCheck())
          .put("ZooKeeper", new CoordinationCheck())
          .put("certificates", new CertificateCheck())
          .put("files", new FileCheck())
          .put("credentials", new CredentialCheck())
          .put("programs", new ProgramCheck())
          .put("disk", new SpaceCheck())
          .put("state", new StateCheck())
          .put("units", new UnitCheck())
          .put("processes", new ProcessCheck())
          .put(JavaCheck.SUBJECT, new JavaCheck())
          .put(RebootCheck.SUBJECT, new RebootCheck())
          .put("engine", new EngineCheck())
          .put("ports", new PortCheck())
          .put("firewall", new FirewallCheck())
          .put("relay", new RelayReachCheck())
          .put(GateCheck.SUBJECT, new GateCheck())
          .buildOrThrow();

  private final Machine machine;

  public Doctor(Machine machine) {
    this.machine = machine;
  }

  /** Compares the machine with the manifest. */
  public ImmutableList<Finding> examine(HostManifest manifest) throws InterruptedException {
    return examine(manifest, CHECKS, DEADLINE);
  }

  ImmutableList<Finding> examine(
      HostManifest manifest, Map<String, Check> checks, Duration deadline)
      throws InterruptedException {
    long end = System.nanoTime() + deadline.toNanos();
    Map<String, FutureTask<ImmutableList<Finding>>> tasks = new LinkedHashMap<>();
    checks.forEach((subject, check) -> {
      FutureTask<ImmutableList<Finding>> task =
          new FutureTask<>(() -> check.findings(manifest, machine));
      // Virtual threads take no turns, so two busy checks would hold up all others on two cores.
      Thread.ofPlatform().daemon().name("check-" + subject).start(task);
      tasks.put(subject, task);
    });
    ImmutableList.Builder<Finding> findings = ImmutableList.builder();
    for (var task : tasks.entrySet()) {
      findings.addAll(result(task.getKey(), task.getValue(), end));
    }
    return gathered(findings.build());
  }

  /** The worst of them. */
  public static Severity worst(ImmutableList<Finding> findings) {
    return findings.stream().map(Finding::severity).max(Severity::compareTo).orElse(Severity.OK);
  }

  private static List<Finding> result(
      String subject, FutureTask<ImmutableList<Finding>> task, long end)
      throws InterruptedException {
    try {
      return task.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      task.cancel(true);
      return List.of(
          new Finding(
              Symptom.TOOL_HANGS,
              subject,
              "The check did not finish in time.",
              "try again; check the machine's load with uptime"));
    } catch (ExecutionException e) {
      return List.of(
          new Finding(
              Symptom.CHECK_FAILED,
              subject,
              "The check failed because of a bug: " + e.getCause() + ".",
              "report this message with the version that understudy version shows"));
    }
  }

  /** Combines into one finding what a user who is not root may not check. */
  private static ImmutableList<Finding> gathered(ImmutableList<Finding> findings) {
    ImmutableList<Finding> refused =
        findings.stream()
            .filter(finding -> finding.symptom() == Symptom.NOT_PERMITTED)
            .collect(toImmutableList());
    if (refused.size() <= 1) {
      return findings;
    }
    ImmutableList<String> subjects =
        refused.stream().map(Finding::subject).distinct().collect(toImmutableList());
    String named = subjects.stream().limit(NAMED_MAX).collect(Collectors.joining(", "));
    String others =
        subjects.size() > NAMED_MAX ? " and " + (subjects.size() - NAMED_MAX) + " more" : "";
    return ImmutableList.<Finding>builder()
        .addAll(
            findings.stream()
                .filter(finding -> finding.symptom() != Symptom.NOT_PERMITTED)
                .collect(toImmutableList()))
        .add(
            new Finding(
                Symptom.NOT_PERMITTED,
                "this user",
                "This user is not allowed to check: " + named + others + ".",
                Unanswered.AS_ROOT))
        .build();
  }
}
