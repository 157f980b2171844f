package io.understudy.controller.apply;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.understudy.v1.Cell;
import io.understudy.v1.Cluster;
import io.understudy.v1.Engine;
import io.understudy.v1.Gateway;
import io.understudy.v1.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What may be done next, from what is true now. No I/O. */
final class Rules {
  /** A tilde marks a build before that release. */
  private static final Pattern TOO_OLD = Pattern.compile("0\\.[0-3]\\..*|0\\.4\\.0~.*");

  private Rules() {}

  /** What a ZooKeeper server answers. */
  enum Server {
    SERVES,
    WAITS,
    SILENT
  }

  /** The answer to "may this be restarted now?". */
  sealed interface Verdict {}

  record Go() implements Verdict {}

  /** Not yet; time may change that. */
  record Wait(String why) implements Verdict {}

  /** Only an operator can change that. */
  record Stop(String why) implements Verdict {}

  record Switch(String gateway, String to) implements Verdict {}

  /**
   * Names a daemon from before 0.4.0. The checks of install.sh miss it if its host is left out, or
   * if it has not been restarted since its upgrade.
   */
  static Optional<String> tooOld(Cluster status) {
    return status.getNodesList().stream()
        .filter(node -> node.getRegistered() && TOO_OLD.matcher(node.getVersion()).matches())
        .findFirst()
        .map(node ->
            "%s runs Understudy %s: upgrade the cluster to 0.4.0 first, with the command line of that version."
                .formatted(node.getId(), node.getVersion()));
  }

  /** The hosts with work: new ones first, because the others will need them, and leaders last. */
  static ImmutableList<String> order(Map<String, Survey> hosts, Cluster status) {
    return hosts.keySet().stream()
        .filter(host -> !requireNonNull(hosts.get(host)).done())
        .sorted(
            Comparator.comparing((String host) -> !requireNonNull(hosts.get(host)).fresh())
                .thenComparingInt(host -> ledBy(host, status).size()))
        .collect(ImmutableList.toImmutableList());
  }

  /** The gateways whose session a restart of that node would end. */
  static List<Gateway> ledBy(String host, Cluster status) {
    return status.getGatewaysList().stream()
        .filter(gateway -> gateway.getLeader().equals(host))
        .filter(gateway -> !gateway.getDirectives().getLoggedOut())
        .toList();
  }

  /**
   * A server is restarted while all others serve. A server that serves while all others wait is the
   * first one of a cluster that grows, and they wait for its restart.
   */
  static Verdict serverRestart(String host, Map<String, Server> servers) {
    List<String> others = servers.keySet().stream().filter(each -> !each.equals(host)).toList();
    List<String> absent =
        others.stream().filter(each -> servers.get(each) != Server.SERVES).toList();
    if (absent.isEmpty() || others.stream().allMatch(each -> servers.get(each) == Server.WAITS)) {
      return new Go();
    }
    if (servers.get(host) != Server.SERVES && absent.size() < others.size()) {
      return new Go();
    }
    return new Wait(
        "the ZooKeeper server of %s does not serve, so that of %s is not restarted; run `sudo understudy cluster doctor` there"
            .formatted(String.join(" and ", absent), host));
  }

  /**
   * A daemon is restarted when it leads nothing that another node could serve.
   *
   * @param gateways those of the cluster file; no node takes over one that was removed from it
   */
  static Verdict daemonRestart(String host, int nodes, Set<String> gateways, Cluster status) {
    if (status.getStale()) {
      return new Wait("the cluster has no quorum, so its leaders are not known");
    }
    List<Verdict> verdicts =
        status.getGatewaysList().stream()
            .filter(gateway -> gateways.contains(gateway.getId()))
            .filter(gateway -> !gateway.getDirectives().getLoggedOut())
            .map(gateway ->
                gateway.getLeader().equals(host)
                    ? asLeader(host, nodes, gateway)
                    : asStandby(host, gateway))
            .toList();
    // No gateway is switched over for a restart that another one prevents.
    return Stream.of(Stop.class, Wait.class, Switch.class)
        .flatMap(kind -> verdicts.stream().filter(kind::isInstance))
        .findFirst()
        .orElse(new Go());
  }

  /** A node that serves alone keeps its login while it is not elected, or not even registered. */
  private static Verdict asStandby(String host, Gateway gateway) {
    return gateway.getCustody().getNode().equals(host) && !is(host, Phase.PHASE_STANDBY, gateway)
        ? new Wait("%s may still serve %s, but is not elected".formatted(host, gateway.getId()))
        : afterSwitchover(gateway);
  }

  /** During a switchover, either node may be the one that has to take the gateway. */
  private static Verdict afterSwitchover(Gateway gateway) {
    return gateway.getDirectives().getSwitchoverTo().isEmpty()
        ? new Go()
        : new Wait("the switchover of %s has not ended".formatted(gateway.getId()));
  }

  private static boolean is(String host, Phase phase, Gateway gateway) {
    return cell(host, gateway).getPhase() == phase;
  }

  private static Verdict asLeader(String host, int nodes, Gateway gateway) {
    if (gateway.getDirectives().getPaused()) {
      return is(host, Phase.PHASE_STANDBY, gateway)
          ? new Go()
          : new Stop(
              "%s is paused, so no node would log in after a restart of %s; run `understudy resume` or `understudy logout`, or add --skip %2$s"
                  .formatted(gateway.getId(), host));
    }
    // No order passes anyway, and the next leader would find the same difference.
    boolean refuses = cell(host, gateway).getRefusesOrders();
    if (nodes == 1 || refuses || is(host, Phase.PHASE_NEEDS_OPERATOR, gateway)) {
      return new Go();
    }
    if (afterSwitchover(gateway) instanceof Wait wait) {
      return wait;
    }
    Optional<Cell> ready =
        gateway.getCellsList().stream()
            .filter(cell -> !cell.getNode().equals(host) && cell.getReady())
            .findFirst();
    return ready.isPresent()
        ? new Switch(gateway.getId(), ready.get().getNode())
        : new Wait(
            "no node is ready to take %s over from %s; `understudy status` says why%s"
                .formatted(
                    gateway.getId(),
                    host,
                    ProgramRules.whyNot(gateway, node -> !node.equals(host))));
  }

  /**
   * The successor must agree that it is ready. While ZooKeeper restarts, a node can give up its
   * session. The others then see its old record until that session times out.
   */
  static Verdict confirmed(Switch planned, Cluster onSuccessor) {
    boolean ready = cell(planned.to(), gateway(planned.gateway(), onSuccessor)).getReady();
    return ready && !onSuccessor.getStale()
        ? planned
        : new Wait(
            "%s says that it is not ready to take %s over; run `sudo understudy cluster doctor` there"
                .formatted(planned.to(), planned.gateway()));
  }

  /**
   * A switchover ends without its engine if the former leader does not know of the engine's state
   * yet. Its restart is what the engine waits for.
   */
  static boolean awaitsRestartOf(String host, Switch done, Cluster status) {
    Gateway gateway = gateway(done.gateway(), status);
    return gateway.getLeader().equals(done.to())
        && engineWaits(gateway)
        && !cell(host, gateway).getEngine().hasFolders();
  }

  /** A daemon needs some seconds to find its engine's first state. */
  static Verdict stateKnown(Gateway gateway) {
    return gateway.getCellsList().stream()
        .filter(cell -> !cell.getEngine().hasFolders())
        .findFirst()
        .<Verdict>map(cell -> new Wait(cell.getNode() + " has not found the engine's state yet"))
        .orElse(new Go());
  }

  /** After the last restart: an engine runs, unless an operator or a difference has stopped it. */
  static Verdict engineRuns(Gateway gateway) {
    Cell leader = cell(gateway.getLeader(), gateway);
    Engine engine = leader.getEngine();
    if (gateway.getDirectives().getLoggedOut()
        || (gateway.getDirectives().getTradingHalted()
            && (hasRun(gateway) || !engineWaits(gateway)))
        || gateway.getDirectives().getPaused()
        || leader.getPhase() == Phase.PHASE_NEEDS_OPERATOR
        || (engine.getCondition().equals("running")
            && (engine.getHealth().matches("healthy|unchecked") || engine.getStoppedCount() > 0))) {
      return new Go();
    }
    String why = engine.getSentence().isEmpty() ? "no node serves" : engine.getSentence();
    return stateElsewhere(gateway)
        .filter(Cell::getReady)
        .<Verdict>map(there -> new Switch(gateway.getId(), there.getNode()))
        .orElseGet(() -> new Wait("the engine is not healthy yet: " + why));
  }

  /**
   * At the end of a run, the node that led before leads again, unless an operator has stepped in.
   */
  static Verdict wayBack(String home, String id, Cluster status) {
    Gateway gateway = gateway(id, status);
    if (gateway.getLeader().equals(home)
        || gateway.getDirectives().getLoggedOut()
        || gateway.getDirectives().getPaused()) {
      return new Go();
    }
    return cell(home, gateway).getReady() && afterSwitchover(gateway) instanceof Go
        ? new Switch(id, home)
        : new Wait(
            "%s is not ready to lead again; when it is, `understudy failover --gateway %s --to %1$s` switches back"
                .formatted(home, id));
  }

  /** The only node with files, if the engine waits on another one for its first start. */
  static Optional<Cell> stateElsewhere(Gateway gateway) {
    List<Cell> others =
        gateway.getCellsList().stream()
            .filter(cell -> !cell.getEngine().getFolders().getLiveEmpty())
            .toList();
    return others.stream()
        .filter(cell -> others.size() == 1 && cell.getEngine().getFolders().getObserved())
        .filter(cell -> !cell.getNode().equals(gateway.getLeader()))
        .filter(_ -> engineWaits(gateway) && !hasRun(gateway))
        .findFirst();
  }

  /** Whether the cluster knows which node has the newest state of that gateway's engine. */
  static boolean hasRun(Gateway gateway) {
    return gateway.getCellsList().stream()
        .map(cell -> cell.getEngine().getFolders())
        .anyMatch(folders -> folders.getHolder() || folders.hasLive() || folders.hasCopy());
  }

  /** The node whose folders count as the newest, even if no state is declared yet. */
  static Optional<String> runsEngine(Gateway gateway) {
    return Optional.of(gateway.getLeader())
        .filter(leader -> cell(leader, gateway).getEngine().getCondition().equals("running"));
  }

  private static boolean engineWaits(Gateway gateway) {
    return cell(gateway.getLeader(), gateway).getEngine().getCondition().equals("needs_operator");
  }

  static Cell cell(String host, Gateway gateway) {
    return gateway.getCellsList().stream()
        .filter(cell -> cell.getNode().equals(host))
        .findFirst()
        .orElse(Cell.getDefaultInstance());
  }

  static Gateway gateway(String id, Cluster status) {
    return status.getGatewaysList().stream()
        .filter(each -> each.getId().equals(id))
        .findFirst()
        .orElse(Gateway.getDefaultInstance());
  }

  /** A host's line in the plan. */
  static String describe(String host, Survey survey, boolean node, int nodes, Cluster status) {
    if (survey.fresh()) {
      return "install everything";
    }
    StringBuilder text = new StringBuilder();
    if (survey.differs()) {
      List<String> all =
          survey.sentences("Differs (?!Replacement).*").stream()
              .map(each -> each.replaceFirst("^file /\\S*/", ""))
              .toList();
      text.append(survey.replacesProgram() ? "replace IBKR's program; " : "")
          .append(survey.lacksProgram().isEmpty() ? "change " : "install IBKR's program; change ")
          .append(
              all.isEmpty()
                  ? "nothing else"
                  : String.join(", ", all.subList(0, Math.min(3, all.size()))))
          .append(all.size() > 3 ? " and %d more".formatted(all.size() - 3) : "")
          .append("; ");
    }
    text.append("restart what runs with older files");
    if (!node || !survey.restartsDaemon()) {
      boolean restartsEngine = survey.addsFirstState() && !ledBy(host, status).isEmpty();
      return text + (restartsEngine ? ", also the engine, without a login" : "");
    }
    if (nodes == 1) {
      return text
          + ", also the daemon: no order passes until it has logged in again"
          + (survey.replacesProgram()
              ? ". If the new program cannot log in, there is no other node with the former one"
              : "");
    }
    text.append(", also the daemon");
    for (Gateway gateway : ledBy(host, status)) {
      boolean engine = gateway.getCellsList().stream().anyMatch(Cell::hasEngine);
      text.append(
          ". Before that, switch %s over%s: no order passes during that login"
              .formatted(gateway.getId(), engine ? " with its engine" : ""));
    }
    return text.toString();
  }
}
