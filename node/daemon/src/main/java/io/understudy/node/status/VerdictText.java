package io.understudy.node.status;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.loop.NodeStatus;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each gateway's verdict and advice as one short line, which alerts carry. Pure. */
public final class VerdictText {
  private static final int PART_MAX = 300;
  private static final int LENGTH_MAX = 600;

  /** The message's template begins a new line there. */
  private static final String BULLET = " • ";

  private static final CharMatcher BREAKS =
      CharMatcher.javaIsoControl().or(CharMatcher.whitespace()).or(CharMatcher.is('•'));

  /** Alerts leave the cluster, and the words of IBKR or a database may name an account. */
  private static final Pattern ACCOUNT = Pattern.compile("\\b[A-Z]{1,3}\\d{5,}\\b");

  /**
   * The page and the command line show these in the reader's zone, which an alert does not know.
   */
  private static final Pattern TIME =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)T(\\d\\d:\\d\\d:\\d\\d)(\\.\\d+)?Z");

  private VerdictText() {}

  public static ImmutableMap<String, String> byGateway(NodeStatus status) {
    Cluster cluster = ClusterView.of(status, ImmutableMap.of());
    ImmutableList<Attention> attention = Attention.of(cluster, status);
    return cluster.getGatewaysList().stream()
        .collect(ImmutableMap.toImmutableMap(Gateway::getId, gateway -> of(gateway, attention)));
  }

  /** The most urgent advice comes first, so a cut takes the least urgent. */
  private static String of(Gateway gateway, ImmutableList<Attention> attention) {
    Stream<String> advice =
        attention.stream()
            .filter(each -> each.level() != Level.INFO)
            .filter(each -> each.concerns(new GatewayId(gateway.getId())))
            .map(each -> (each.shared() ? each.about() + ": " : "") + each.sentence());
    String text =
        Stream.concat(Stream.of(gateway.getVerdict().getSentence()), advice)
            .map(part -> ACCOUNT.matcher(part).replaceAll("[account]"))
            .map(part -> TIME.matcher(part).replaceAll("$1 $2 UTC"))
            .map(part -> Sentence.cut(BREAKS.trimAndCollapseFrom(part, ' '), PART_MAX))
            .collect(Collectors.joining(BULLET));
    return Sentence.cut(text, LENGTH_MAX);
  }
}
