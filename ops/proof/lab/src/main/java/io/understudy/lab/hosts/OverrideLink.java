package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.require;

import io.understudy.lab.process.Finished;
import io.understudy.lab.process.Waiting;
import java.time.Duration;

/** The link in a project's folder by which the owner's Compose reads the node's override. */
record OverrideLink(DebianHost node, String folder) {
  static final String NAME = "compose.override.yaml";

  private static final String TARGET = "/var/lib/understudy-compose/live/override.yaml";
  private static final String REFUSAL = "only-the-leader-may-start-this";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  void await() {
    String whole =
        "test -s %1$s/%2$s && test \"$(readlink %1$s/%2$s)\" = %3$s"
            .formatted(folder, NAME, TARGET);
    require(
        Waiting.until(LIMIT, Duration.ofMillis(200), () -> node.succeeds("sh", "-c", whole)),
        "%s has no link to %s:\n%s".formatted(node.id(), TARGET, node.says("ls", "-lA", folder)));
  }

  /** Nor has {@code .env} the line that stands in for it. */
  void expectAbsent() {
    String left =
        node.shell(
            "cd %s; find . -maxdepth 1 -name %s; grep -s understudy-compose .env || true"
                .formatted(folder, NAME));
    require(left.isEmpty(), "%s has in %s: %s".formatted(node.id(), folder, left));
  }

  /** On a node that does not lead, that line must fail, say why, and start nothing. */
  void expectRefusal(String line) {
    await();
    Finished typed = node.run(HostsScene.SERVICE_LIMIT, "sh", "-c", "cd " + folder + " && " + line);
    String running = node.says("docker", "ps", "--format", "{{.Names}}");
    require(
        typed.exitCode() != 0 && typed.output().contains(REFUSAL) && running.isEmpty(),
        "%s must refuse `%s` with '%s'. It ended with status %d, and [%s] run: %s"
            .formatted(node.id(), line, REFUSAL, typed.exitCode(), running, typed.output()));
  }
}
