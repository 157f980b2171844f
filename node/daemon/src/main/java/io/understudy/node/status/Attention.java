package io.understudy.node.status;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.loop.NodeStatus;
import io.understudy.v1.Advice;
import io.understudy.v1.Cluster;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Something that an operator should know now: its subject, and one sentence with the remedy where
 * there is one. Pure.
 *
 * @param about {@code gateway NAME}, {@code node NAME}, or {@code coordination}
 * @param code the name under which the manual explains it; may be empty
 * @param runbook as {@link Runbooks} names it; may be empty
 */
@Immutable
record Attention(Level level, String about, String sentence, String code, String runbook) {
  private static final String GATEWAY = "gateway ";

  /**
   * Everything about the cluster, the most urgent first.
   *
   * @param status where {@code cluster} comes from
   */
  static ImmutableList<Attention> of(Cluster cluster, NodeStatus status) {
    return Stream.concat(GatewayAttention.of(cluster, status), NodeAttention.of(cluster, status))
        .sorted(Comparator.comparing(Attention::level))
        .collect(ImmutableList.toImmutableList());
  }

  static Attention ofGateway(Level level, String gateway, String sentence) {
    return new Attention(level, GATEWAY + gateway, sentence, "", "");
  }

  static Attention ofNode(Level level, String node, String sentence) {
    return new Attention(level, "node " + node, sentence, "", "");
  }

  static Attention ofCoordination(Level level, String sentence) {
    return new Attention(level, "coordination", sentence, "", "");
  }

  Attention named(String name) {
    return new Attention(level, about, sentence, name, Runbooks.alert(name));
  }

  /** Unlike a name, the command line does not show it. */
  Attention withRunbook(String name) {
    return new Attention(level, about, sentence, code, name);
  }

  Attention withRunbookOf(String alert) {
    return withRunbook(Runbooks.alert(alert));
  }

  Advice message() {
    return Advice.newBuilder()
        .setLevel(level.message())
        .setAbout(about)
        .setSentence(sentence)
        .setCode(code)
        .build();
  }

  /** Whether it is about what all gateways depend on. */
  boolean shared() {
    return !about.startsWith(GATEWAY);
  }

  /** Whether it is about that gateway, or about what all gateways depend on. */
  boolean concerns(GatewayId gateway) {
    return shared() || about.equals(GATEWAY + gateway);
  }
}
