package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.authority.Authority;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import java.nio.file.Path;

/** Finds the keys that would be lost with one machine. */
public final class LoneKeys {
  private LoneKeys() {}

  /** The findings for a cluster file and the folder of its authority, which need not exist. */
  public static ImmutableList<Finding> of(ClusterFile cluster, Path authority) {
    ImmutableList.Builder<Finding> findings = ImmutableList.builder();
    cluster.onlyHostOfOperators().map(host -> operators(cluster, host)).ifPresent(findings::add);
    if (Authority.exists(authority) && !Authority.backedUp(authority)) {
      findings.add(
          new Finding(
              Symptom.AUTHORITY_WITHOUT_BACKUP,
              authority.toString(),
              "This machine may have the only copy of the authority: no backup is on record since"
                  + " its last change.",
              "understudy cluster backup --to OTHER-MACHINE:understudy.tar"));
    }
    return findings.build();
  }

  private static Finding operators(ClusterFile cluster, Host host) {
    String device =
        cluster.hosts().keySet().stream().anyMatch(id -> id.endsWith(".laptop"))
            ? "phone"
            : "laptop";
    boolean reached = cluster.nodes().stream().allMatch(node -> node.endpoint().isPresent());
    return new Finding(
        Symptom.OPERATORS_ON_ONE_HOST,
        host.id(),
        "Only %s has an operator's key, so no one could halt trading without it."
            .formatted(host.id()),
        "understudy cluster grow --device %s%s, then understudy cluster apply"
            .formatted(device, reached ? "" : " --address PUBLIC-ADDRESS"));
  }
}
