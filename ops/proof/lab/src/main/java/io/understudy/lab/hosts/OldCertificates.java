package io.understudy.lab.hosts;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Operator;
import io.understudy.lab.fault.ClockAgent;
import io.understudy.lab.process.Finished;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A cluster whose certificates are older than a year. All hosts share the clock of this machine, so
 * the command line issues the certificates in the past.
 */
final class OldCertificates {
  private static final Duration AGE = Duration.ofDays(400);

  private OldCertificates() {}

  static String serve(FirstDay day) {
    HostsWorld world = day.scene().world();
    var _ = day.types("understudy cluster recover");
    inThePast(day, "rotate", "certificates", "--yes");
    inThePast(day, "render", "--out", "bundles");
    day.first().shell("chown -R %s: %s".formatted(FirstDay.USER, FirstDay.FOLDER));
    // By hand, because apply would renew them. Each program must also start with them.
    world.hosts().forEach(host -> day.byHand(day.first(), host));
    world.hosts().forEach(host -> world.plumbing("power_off", host.id()));
    world.hosts().parallelStream().forEach(host -> world.plumbing("power_on", host.id()));
    DebianHost leader = day.settled();
    Operator operator = day.operatorOn(leader);
    if (!status(operator).contains("(page) expired")) {
      throw new LabException("The status overlooks the page's certificate: " + status(operator));
    }
    var _ = operator.types(0, FirstDay.LIMIT, "halt", "--reason", "day 400", "--yes");
    day.expectOnlyReads(leader);
    var _ = operator.types(0, FirstDay.LIMIT, "unhalt", "--reason", "all is well", "--yes");
    try (NodeClient client = new NodeClient(world, leader)) {
      long since = client.awaitAnswer();
      var _ = day.types(FirstDayUse.APPLY);
      if (!Waiting.until(
          HostsScene.SERVICE_LIMIT,
          Duration.ofSeconds(2),
          () -> !status(operator).contains("certificate"))) {
        throw new LabException("apply has not renewed the certificate: " + status(operator));
      }
      return "booted, traded and halted; apply renewed the page's: "
          + client.expectNoGapSince(since);
    }
  }

  private static String status(Operator operator) {
    return operator.types(0, FirstDay.LIMIT, "status").output().replaceAll("\\s+", " ");
  }

  private static void inThePast(FirstDay day, String... verb) {
    HostsWorld world = day.scene().world();
    Path clock = world.folder().resolve("clock");
    String agent = ClockAgent.option(clock);
    ClockAgent.step(clock, -AGE.toSeconds());
    Finished finished =
        Finished.run(
            FirstDay.LIMIT,
            String.join(" ", verb),
            ImmutableList.<String>builder()
                .add("env", "--chdir=" + day.first().disk(FirstDay.FOLDER), "UNDERSTUDY_CACHE=off")
                .add("JAVA_HOME=" + System.getProperty("java.home"), "JAVA_TOOL_OPTIONS=" + agent)
                .add(world.installation().commandLine().toString(), "cluster")
                .addAll(List.of(verb))
                .build());
    if (finished.exitCode() != 0) {
      throw new LabException(finished.output());
    }
  }
}
