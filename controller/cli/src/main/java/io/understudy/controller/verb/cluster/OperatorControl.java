package io.understudy.controller.verb.cluster;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.Lists;
import io.understudy.controller.apply.Control;
import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Understudy;
import io.understudy.v1.Cluster;
import io.understudy.v1.HistoryEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The cluster through the user's context, which is read again because an installation changes it.
 */
record OperatorControl(Understudy root, String cluster) implements Control {
  /** What a node accepts as a line of its history. */
  private static final int SENTENCE_MAX = 500;

  @Override
  public Cluster status() {
    try (ClusterClient client = root.connect()) {
      return snapshot(client).cluster();
    }
  }

  private ClusterSnapshot snapshot(ClusterClient client) {
    ClusterSnapshot snapshot = client.snapshot();
    if (!snapshot.cluster().getName().equals(cluster)) {
      throw Failure.usage(
          "Your context leads to the cluster %s, not to %s: choose another with --context."
              .formatted(snapshot.cluster().getName(), cluster));
    }
    return snapshot;
  }

  @Override
  public Optional<Cluster> statusOn(String node) {
    try (ClusterClient client = root.connect()) {
      return client.seenFrom(client.snapshot(), node);
    }
  }

  @Override
  public List<HistoryEntry> history(String gateway) {
    try (ClusterClient client = root.connect()) {
      return client.history(client.snapshot(), gateway, 0);
    }
  }

  @Override
  public void recordDeployment(String gateway, String sentence) {
    String line = CharMatcher.javaIsoControl().trimAndCollapseFrom(sentence, ' ');
    try (ClusterClient client = root.connect()) {
      client.recordDeployment(snapshot(client), gateway, Ascii.truncate(line, SENTENCE_MAX, "…"));
    } catch (Failure failure) {
      root.environment()
          .notes()
          .println("Warning: the history may lack this deployment: " + failure.sentence());
    }
  }

  @Override
  public boolean switchOver(String gateway, String to) throws InterruptedException {
    // A standby loses its lease for a moment when a ZooKeeper server restarts.
    for (int tries = 1; ; tries++) {
      int status =
          execute(
              "failover",
              "--gateway",
              gateway,
              "--to",
              to,
              "--overrule",
              "PROJECT_DIFFERS,UNANSWERED_PLACE",
              "--reason",
              "cluster apply");
      if (status != ExitCode.REFUSED.number() || tries == 3) {
        return status == 0;
      }
      root.environment().pause().take(Duration.ofSeconds(5));
    }
  }

  /** The status shows whether it has worked. */
  void logOut(String gateway, String requestId) {
    var _ =
        execute(
            "logout",
            "--gateway",
            gateway,
            "--request-id",
            requestId,
            "--reason",
            "cluster remove");
  }

  /** Its lines are progress here, so they go to standard error. */
  private int execute(String... verb) {
    List<String> arguments = Lists.newArrayList(verb);
    arguments.addAll(
        List.of("--yes", "--wait-timeout", "10m", "--config", root.contextsFile().toString()));
    root.contextName().ifPresent(name -> arguments.addAll(List.of("--context", name)));
    return root.execute(
        root.environment().printingTo(root.environment().err()), arguments.toArray(String[]::new));
  }
}
