package io.understudy.controller.apply;

import io.understudy.controller.apply.Rules.Verdict;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.HistoryEntry;
import io.understudy.v1.Phase;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One node keeps IBKR's former program until the new one has served. No I/O. */
final class ProgramRules {
  private ProgramRules() {}

  /**
   * Whether the nodes with the new program serve all these gateways, but for those logged out.
   *
   * @param mayRest whether all of them may be logged out
   */
  static Verdict served(
      Set<String> renewed, Set<String> gateways, boolean mayRest, Cluster status) {
    if (status.getStale() || status.getGatewaysCount() == 0) {
      return new Rules.Wait("no node with a quorum answers");
    }
    List<Gateway> wanted =
        status.getGatewaysList().stream()
            .filter(gateway -> gateways.contains(gateway.getId()))
            .filter(gateway -> !gateway.getDirectives().getLoggedOut())
            .toList();
    String subject = "IBKR's new program on " + String.join(" and ", renewed);
    if (wanted.isEmpty() && !mayRest) {
      return new Rules.Stop(
          subject + " must serve first: run `understudy login`, and this command again");
    }
    return wanted.stream()
        .filter(gateway -> !renewed.contains(gateway.getLeader()) || !serves(gateway))
        .findFirst()
        .<Verdict>map(gateway ->
            new Rules.Wait(
                subject + " does not serve " + gateway.getId() + whyNot(gateway, _ -> true)))
        .orElse(new Rules.Go());
  }

  /** After a switchover from that host has failed: the way to a node that serves. */
  static Verdict back(String host, String id, String failure, Cluster status) {
    Gateway gateway = Rules.gateway(id, status);
    if (serves(gateway)) {
      return new Rules.Go();
    }
    return Rules.cell(host, gateway).getReady()
            && !gateway.getLeader().equals(host)
            && gateway.getDirectives().getSwitchoverTo().isEmpty()
        ? new Rules.Switch(id, host)
        : new Rules.Wait(failure + ". No node serves yet");
  }

  /** What that node last recorded, if it is about its login or about why it gave up. */
  static String failure(String node, List<HistoryEntry> newestFirst) {
    return newestFirst.stream()
        .filter(entry -> entry.getNode().equals(node))
        .takeWhile(entry -> !entry.getKind().equals("Claimed"))
        .filter(entry -> entry.getKind().matches("Login|Ceded"))
        .filter(entry -> !entry.getSentence().startsWith("SUBMITTED"))
        .map(entry -> entry.getSentence().replaceFirst("^handing over to node \\S+: ", ""))
        .findFirst()
        .orElse("`understudy history` says why");
  }

  /** The words of these nodes, for the end of a sentence. */
  static String whyNot(Gateway gateway, Predicate<String> nodes) {
    return gateway.getCellsList().stream()
        .filter(cell -> nodes.test(cell.getNode()) && !cell.getWhy().getSentence().isEmpty())
        .map(cell -> " (%s: %s)".formatted(cell.getNode(), cell.getWhy().getSentence()))
        .collect(Collectors.joining());
  }

  private static boolean serves(Gateway gateway) {
    Cell leader = Rules.cell(gateway.getLeader(), gateway);
    // A halt shuts the gate, and says nothing about the program.
    return leader.getPhase() == Phase.PHASE_SERVING
        && !leader.getRefusesOrders()
        && (leader.getGateOpen() || gateway.getDirectives().getTradingHalted());
  }
}
