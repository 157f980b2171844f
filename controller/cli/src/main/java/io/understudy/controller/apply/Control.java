package io.understudy.controller.apply;

import io.understudy.controller.client.Failure;
import io.understudy.v1.Cluster;
import io.understudy.v1.HistoryEntry;
import java.util.List;
import java.util.Optional;

/** The running cluster, as an operator reaches it. */
public interface Control {
  /** Throws a {@link io.understudy.controller.client.Failure} if no node answers. */
  Cluster status();

  /** Without gateways if no node answers. */
  default Cluster statusIfAny() {
    try {
      return status();
    } catch (Failure _) {
      return Cluster.getDefaultInstance();
    }
  }

  /** As that node sees it; empty if it does not answer. Throws like {@link #status}. */
  Optional<Cluster> statusOn(String node);

  /** The gateway's last entries, newest first. Throws like {@link #status}. */
  List<HistoryEntry> history(String gateway);

  /** Adds a line to the gateway's history, under the operator's name. A failure is a warning. */
  void recordDeployment(String gateway, String sentence);

  /**
   * A planned switchover; whether it reached its goal. It overrules PROJECT_DIFFERS and
   * UNANSWERED_PLACE, which its caller must check before it changes anything.
   */
  boolean switchOver(String gateway, String to) throws InterruptedException;
}
