package io.understudy.node.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.Switchover;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.NodeLogin;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.model.ReasonCode;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.loop.Holder;
import io.understudy.node.loop.NodeStatus;
import io.understudy.node.status.GatewayView.LocatedCell;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the orders of trading clients reach IBKR through one gateway, why, and what an operator
 * does about it. The one place that judges this. Times are ISO 8601, which readers show in their
 * own time zone. Pure.
 *
 * @param orders the answer
 * @param because why; empty where the answer says it all
 * @param toDo empty where there is nothing to do, and where something else is to blame that says it
 *     by itself: a directive, locked logins, a node
 */
@Immutable
record OrderFlow(Level level, String orders, String because, String toDo) {
  static final String STOPPED = "No orders pass";
  private static final String NOT_YET = STOPPED + " yet";
  private static final String UNTIL_OPERATOR = STOPPED + " until an operator acts";
  static final String MAY_PASS = "Orders may still pass";
  static final String NOT_KNOWN = "Not known whether orders pass";

  private static final ImmutableSet<ReasonCode> MAY_BE_IBKR =
      ImmutableSet.of(
          ReasonCode.IBKR_AWAY,
          ReasonCode.MAINTENANCE,
          ReasonCode.LOGIN_UNANSWERED,
          ReasonCode.LOGIN_STUCK,
          ReasonCode.LOGIN_REFUSED);

  /** Finds the cause of most problems that do not end by themselves. */
  static final String DOCTOR = "`understudy cluster doctor` on its host finds the cause";

  static OrderFlow of(GatewayView view, NodeStatus status) {
    if (status.installation().unadopted().contains(view.gateway())) {
      return new OrderFlow(
          Level.WARNING,
          "Your own containers may trade",
          "they are not under the cluster's control until the first login",
          "");
    }
    return HolderFlow.unseen(view, status)
        .map(holder -> HolderFlow.of(holder, view, status))
        .or(() -> inDoubt(view))
        .orElseGet(() -> status.connected() ? known(view, status) : lastKnown(view, status));
  }

  private static Optional<OrderFlow> inDoubt(GatewayView view) {
    return view.leading()
        .filter(leading -> leading.cell().reason().is(ReasonCode.CUSTODY_IN_DOUBT))
        .filter(leading -> !leading.cell().gateOpen())
        .map(leading ->
            stopped(
                named(leading) + " had neither coordination nor IBKR, and may have been replaced",
                "it keeps its session, and lets orders pass again when coordination confirms that it leads"));
  }

  /** Without coordination a node knows of its own gate alone. */
  private static OrderFlow lastKnown(GatewayView view, NodeStatus status) {
    Optional<CellRecord> own = status.self().cell(view.gateway());
    Optional<CellRecord> open = own.filter(cell -> serves(cell) && !cell.refusesOrders());
    if (open.filter(status::alone)
        .filter(cell -> cell.session() == SessionState.ESTABLISHED)
        .isPresent()) {
      return new OrderFlow(
          Level.CRITICAL,
          "Orders pass through node "
              + status.self().node()
              + " to IBKR, but a new login is impossible",
          "coordination does not answer",
          "");
    }
    String shut = own.filter(status::alone).isPresent() ? STOPPED : NOT_KNOWN;
    return new OrderFlow(
        Level.CRITICAL,
        open.isPresent() ? MAY_PASS : shut,
        "node " + status.self().node() + " has lost contact with coordination",
        "");
  }

  private static OrderFlow known(GatewayView view, NodeStatus status) {
    ImmutableList<LocatedCell> serving =
        view.located()
            .filter(located -> serves(located.cell()))
            .collect(ImmutableList.toImmutableList());
    if (serving.size() > 1) {
      return twice(serving);
    }
    Directives directives = view.directives();
    String stopped = serving.isEmpty() ? STOPPED : MAY_PASS;
    if (view.records().filter(GatewayRecords::awaitsFirstLogin).isPresent()) {
      return new OrderFlow(Level.WARNING, stopped, "the gateway has never logged in", "");
    }
    if (directives.loggedOut() && !loggedOutByDrill(view)) {
      return ordered(Level.WARNING, stopped, GivenDirective.LOGGED_OUT, directives);
    }
    OrderFlow flow =
        serving.stream()
            .findFirst()
            .or(view::leading)
            .map(leading -> led(view, leading, directives, status))
            .orElseGet(OrderFlow::withoutLeader);
    // A halt takes precedence over any temporary state.
    return directives.tradingHalted() && flow.level() != Level.CRITICAL
        ? ordered(Level.WARNING, stopped, GivenDirective.HALTED, directives)
        : flow;
  }

  private static OrderFlow twice(ImmutableList<LocatedCell> serving) {
    NodeId lower =
        serving.stream()
            .min(Comparator.comparing(located -> located.cell().epoch()))
            .orElseThrow()
            .node();
    return new OrderFlow(
        Level.CRITICAL,
        serving.stream()
            .map(OrderFlow::named)
            .collect(Collectors.joining(" and ", "Orders pass through ", " at once")),
        "only one node may serve",
        "stop `understudyd` on node " + lower + ", which has the lower epoch");
  }

  /** A bare name, such as "a", can read like a word of the sentence. */
  private static String named(LocatedCell located) {
    return "node " + located.node();
  }

  private static OrderFlow withoutLeader() {
    return stopped(
        "no node leads",
        "if that persists, `understudy cluster doctor` on the host of each node finds the cause");
  }

  private static OrderFlow stopped(String because, String toDo) {
    return new OrderFlow(Level.CRITICAL, STOPPED, because, toDo);
  }

  private static OrderFlow ordered(
      Level level, String orders, GivenDirective given, Directives directives) {
    return new OrderFlow(level, orders, given.sentence(directives), "");
  }

  /** Such a logout ends with the drill, so an operator need not end it. */
  static boolean loggedOutByDrill(GatewayView view) {
    return view.records()
        .filter(records ->
            records
                .drill()
                .value()
                .underWay()
                .filter(drill -> drill.keepsLoggedOut(records.directives().value()))
                .isPresent())
        .isPresent();
  }

  static boolean serves(CellRecord cell) {
    return cell.phase() == Phase.SERVING && cell.gateOpen();
  }

  private static OrderFlow led(
      GatewayView view, LocatedCell leading, Directives directives, NodeStatus status) {
    if (silent(leading.node(), status)) {
      return new OrderFlow(
          Level.WARNING,
          NOT_KNOWN,
          "the leader, " + named(leading) + ", gives no sign of life",
          "nothing to do yet, a ready standby takes over after the session timeout");
    }
    Reason why = leading.cell().reason();
    if (why.is(ReasonCode.TAP_AWAITED)) {
      return new Need(why.sentence(), "confirm the login in IBKR Mobile now").flow(UNTIL_OPERATOR);
    }
    if (why.is(ReasonCode.TAP_POSSIBLE)) {
      return stopped(why.sentence(), "if IBKR Mobile asks, confirm the login now");
    }
    OrderFlow flow = inPhase(view, leading, directives, status);
    if (flow.level() != Level.WARNING || !missesIbkr(leading.cell())) {
      return flow;
    }
    return status
        .installation()
        .maintenanceEnd(view.gateway(), status.at())
        .map(end -> flow.inMaintenance(leading, end))
        .orElse(flow);
  }

  /** Whether IBKR's absence would explain the cell's state. */
  private static boolean missesIbkr(CellRecord cell) {
    return cell.phase() == Phase.LOGGING_IN
        ? MAY_BE_IBKR.contains(cell.reason().known())
        : cell.phase().mayAct()
            && cell.session() != SessionState.ESTABLISHED
            && cell.session() != SessionState.COMPETING;
  }

  private OrderFlow inMaintenance(LocatedCell leading, Instant end) {
    return new OrderFlow(
        level,
        orders,
        "IBKR is in maintenance until "
            + end
            + (leading.cell().phase() == Phase.LOGGING_IN ? "" : ", and " + because),
        "nothing to do yet, " + named(leading) + " continues by itself when IBKR is back");
  }

  private static OrderFlow inPhase(
      GatewayView view, LocatedCell leading, Directives directives, NodeStatus status) {
    GatewayCommands commands = GatewayCommands.of(view.gateway(), status);
    if (leading.cell().refusesOrders() && leading.cell().gateOpen()) {
      Need need = Need.books(leading, commands);
      return need.flow(STOPPED + ", and programs can only read");
    }
    if (leading.cell().admitsNobody()) {
      return noNewConnection(view, leading, commands, locked(view, status.at()));
    }
    return switch (leading.cell().phase()) {
      case SERVING ->
          leading.cell().gateOpen()
              ? open(view, leading, directives, status)
              : shut(leading, commands);
      case NEEDS_OPERATOR -> Need.of(leading, commands).flow(UNTIL_OPERATOR);
      case STANDBY -> elected(leading, directives);
      case CLAIMING, FENCING -> automatic(leading, "%s takes over");
      case LOGGING_IN -> login(leading, directives, commands);
      case VERIFYING -> automatic(leading, "%s waits for its session with IBKR");
      case RECONCILING ->
          leading.cell().recorded().failure().isPresent()
              ? stopped(named(leading) + " cannot compare positions", "")
              : automatic(leading, "%s compares positions");
      case CEDING -> ceding(leading, directives);
      case SELF_FENCING -> automatic(leading, "%s stops its gateway program");
    };
  }

  /** The target of a switchover cedes only if it could not take over. */
  private static OrderFlow ceding(LocatedCell leading, Directives directives) {
    Reason why = leading.cell().reason();
    Optional<NodeId> target = directives.switchover().map(Switchover::target);
    if (LoginCause.of(why).isPresent() || target.filter(leading.node()::equals).isPresent()) {
      return new OrderFlow(
          Level.WARNING,
          NOT_YET,
          named(leading) + " gives the gateway up (" + why.sentence() + ")",
          "nothing to do yet, another node takes over");
    }
    return automatic(
        leading,
        target.map(node -> "%s logs out and hands over to node " + node).orElse("%s logs out"));
  }

  /** While logins are locked, no new gateway would follow the one that still serves. */
  private static OrderFlow noNewConnection(
      GatewayView view, LocatedCell leading, GatewayCommands commands, boolean locked) {
    boolean turnsAway = leading.cell().turnsProgramsAway();
    String cure =
        view.located().anyMatch(other -> other.cell().ready())
            ? commands.command("failover")
            : commands.command("logout") + " and then " + commands.command("login");
    return new OrderFlow(
        turnsAway ? Level.CRITICAL : Level.WARNING,
        (turnsAway ? "Programs cannot connect through " : "No new program could connect through ")
            + named(leading),
        leading.cell().reason().sentence(),
        locked
            ? ""
            : "replace the gateway with "
                + cure
                + ", which also cuts the programs that are connected");
  }

  /** The record of a lost host stays for the session timeout, and says that it serves. */
  static boolean silent(NodeId node, NodeStatus status) {
    PeerView link = status.peers().get(node);
    return link != null
        && !link.reachable()
        && status.lastContact().getOrDefault(node, Duration.ZERO).compareTo(Holder.SILENCE_MAX) > 0;
  }

  /** A step on the way to service, which needs no operator. */
  private static OrderFlow automatic(LocatedCell leading, String because) {
    return new OrderFlow(
        Level.WARNING,
        NOT_YET,
        because.formatted(named(leading)),
        "nothing to do yet, " + named(leading) + " continues by itself");
  }

  private static OrderFlow elected(LocatedCell leading, Directives directives) {
    if (directives.paused()) {
      return ordered(Level.CRITICAL, STOPPED, GivenDirective.PAUSED, directives);
    }
    return leading.cell().couldLogIn()
        ? automatic(leading, "%s is about to take over")
        : stopped(
            named(leading) + " cannot take over",
            leading.cell().reason().sentence() + "; " + DOCTOR);
  }

  private static OrderFlow open(
      GatewayView view, LocatedCell leading, Directives directives, NodeStatus status) {
    String node = named(leading);
    return switch (leading.cell().session()) {
      case ESTABLISHED -> {
        String pass = "Orders pass through " + node + " to IBKR";
        String alone = pass + ", but no other node could take over";
        if (directives.paused()) {
          yield ordered(Level.WARNING, alone, GivenDirective.PAUSED, directives);
        }
        if (locked(view, status.at())) {
          yield new OrderFlow(Level.CRITICAL, alone, "logins are locked", "");
        }
        boolean replaceable =
            view.located()
                .anyMatch(other -> !other.node().equals(leading.node()) && other.cell().ready());
        yield replaceable || madeForOneNode(view, status)
            ? new OrderFlow(Level.WELL, pass, "", "")
            : new OrderFlow(Level.WARNING, alone, "", "");
      }
      case UNKNOWN ->
          leading.cell().access().reachesIbkr().orElse(true)
              ? new OrderFlow(
                  Level.WARNING,
                  NOT_KNOWN,
                  "the session on " + node + " does not answer",
                  "if that persists, " + DOCTOR)
              : new OrderFlow(
                  Level.WARNING,
                  STOPPED,
                  node + " cannot reach IBKR",
                  "it hands over if another node can; otherwise check IBKR's status page, and the DNS, route and firewall of "
                      + node);
      case LOGGED_OUT, NOT_ESTABLISHED, COMPETING -> lost(leading);
    };
  }

  /**
   * Whether the cluster is meant to have one node, so that no standby is missing: it has a single
   * coordination server, and no other node has ever joined.
   */
  static boolean madeForOneNode(GatewayView view, NodeStatus status) {
    NodeId self = status.self().node();
    return status.servers().size() == 1
        && status.lastContact().keySet().stream().allMatch(self::equals)
        && view.located().map(LocatedCell::node).allMatch(self::equals)
        && view.records().stream()
            .map(records -> records.ledger().value())
            .flatMap(ledger ->
                Stream.concat(
                    ledger.logins().stream().map(NodeLogin::node),
                    ledger.attempts().stream().map(LoginAttempt::node)))
            .allMatch(self::equals);
  }

  private static boolean locked(GatewayView view, Instant now) {
    return view.records()
        .flatMap(records -> records.ledger().value().lockedUntil())
        .filter(now::isBefore)
        .isPresent();
  }

  private static OrderFlow shut(LocatedCell leading, GatewayCommands commands) {
    if (leading.cell().reason().is(ReasonCode.READ_ONLY_DIFFERS)) {
      return stopped(
          "on " + named(leading) + ", " + leading.cell().reason().sentence(),
          "the node keeps trying; set \"Read-Only API\" by hand in %s, or hand over with %s"
              .formatted(commands.screen(), commands.command("failover")));
    }
    if (leading.cell().reason().is(ReasonCode.RELAY_FAILED)) {
      return stopped(
          named(leading) + " cannot open its trading gate",
          leading.cell().reason().sentence() + "; " + DOCTOR);
    }
    return switch (leading.cell().session()) {
      case ESTABLISHED, UNKNOWN -> automatic(leading, "%s opens its trading gate");
      case LOGGED_OUT, NOT_ESTABLISHED, COMPETING -> lost(leading);
    };
  }

  private static OrderFlow lost(LocatedCell leading) {
    return leading.cell().session() == SessionState.COMPETING
        ? new OrderFlow(
            Level.WARNING,
            NOT_YET,
            "another session uses the login that " + named(leading) + " holds",
            "find out who it is: IBKR allows only one session per username")
        : automatic(leading, "%s has lost its session with IBKR");
  }

  /** Why a login that is due may not have begun. */
  private static OrderFlow login(
      LocatedCell leading, Directives directives, GatewayCommands commands) {
    Reason why = leading.cell().reason();
    if (why.is(ReasonCode.AUTOMATION_PAUSED)) {
      return ordered(Level.CRITICAL, STOPPED, GivenDirective.PAUSED, directives);
    }
    if (why.is(ReasonCode.CODE_AWAITED)) {
      return Need.of(leading, commands).flow(UNTIL_OPERATOR);
    }
    if (why.is(ReasonCode.CLOCK_SKEW) || why.is(ReasonCode.CODE_STEP_FAR_AHEAD)) {
      return stopped("the clock of " + named(leading) + " is wrong", why.sentence());
    }
    if (why.is(ReasonCode.COMPETING_SESSION)) {
      return stopped(
          "another session uses the login",
          "find out who it is; %s logs in when that session has ended, and %s takes it back now"
              .formatted(named(leading), commands.command("login")));
    }
    if (why.is(ReasonCode.STOPPED_BY_OWNER)) {
      return new OrderFlow(
          Level.WARNING,
          STOPPED,
          "its owner has stopped the gateway on " + named(leading),
          "start it there, or run " + commands.command("login"));
    }
    if (why.is(ReasonCode.COMPOSE_RUNS)) {
      return automatic(leading, "a Compose command runs on %s");
    }
    if (why.is(ReasonCode.TOOL_FAILED)) {
      return stopped("your gateway on " + named(leading) + " has not logged in", why.sentence());
    }
    Optional<LoginCause> failure = LoginCause.of(why);
    if (failure.isPresent()) {
      return afterFailedLogin(leading, failure.orElseThrow());
    }
    if (why.is(ReasonCode.MAINTENANCE)) {
      return automatic(leading, "IBKR is in maintenance");
    }
    return automatic(
        leading,
        why.is(ReasonCode.SHUT_OUT)
            ? "IBKR refuses requests from %s for now"
            : "%s logs in to IBKR");
  }

  /** The leader may not be the node whose login has failed. Its sentence says which one was. */
  private static OrderFlow afterFailedLogin(LocatedCell leading, LoginCause cause) {
    String sentence = leading.cell().reason().sentence();
    return switch (cause) {
      case IBKR ->
          automatic(
              leading,
              leading.cell().access().reachesIbkr().orElse(true)
                  ? "IBKR is not accepting logins for now, and %s tries again"
                  : "%s finds IBKR down or out of reach");
      case NODE ->
          new OrderFlow(
              Level.WARNING,
              NOT_YET,
              sentence,
              "the cluster tries again; if that fails too, check that node's load and log");
      case OWNER -> new OrderFlow(Level.WARNING, NOT_YET, "the last login was refused", sentence);
      case STUCK ->
          new OrderFlow(
              Level.WARNING,
              NOT_YET,
              "the last login stopped at an unknown window or page",
              sentence);
      case UNKNOWN ->
          new OrderFlow(
              Level.WARNING, NOT_YET, "the last login failed for an unknown reason", sentence);
      case CUT_SHORT ->
          automatic(leading, "the last login was cut short, so %s pauses before the next");
    };
  }

  /**
   * What a node waits for, and how an operator provides it. The node's card has the whole sentence.
   */
  private record Need(String because, String toDo) {
    static Need of(LocatedCell leading, GatewayCommands commands) {
      String node = named(leading);
      String login = commands.command("login");
      String unlock =
          "fix what made the logins fail, then "
              + commands.command("unlock")
              + " allows them again";
      if (leading.cell().reason().code().equals(LoginResult.Kind.SECOND_FACTOR_MISSED.name())) {
        return new Need(
            node + " cannot log in to IBKR without you",
            "have your second factor ready, then %s tries again (%s)"
                .formatted(pageOr(login), leading.cell().reason().sentence()));
      }
      return switch (leading.cell().reason().known()) {
        case POSITIONS_DIFFER, ORDERS_REFUSED -> books(leading, commands);
        case COMPETING_SESSION ->
            new Need(
                "another session uses the login",
                "find out who it is, then " + login + " takes the session back");
        case CODE_AWAITED ->
            new Need(
                "the login needs a one-time code",
                "type it on the status page of " + node + ", or " + login + " asks for the code");
        case OPERATOR_CODE_NEEDED ->
            new Need("the login needs a one-time code", pageOr(login) + " asks for the code");
        // The warning about the lock says the rest.
        case LOGINS_LOCKED, LOCKED_OUT -> new Need("logins are locked", "");
        case LOGIN_BUDGET_SPENT -> new Need("too many logins in a row have failed", unlock);
        case STANDBY,
            FIRST_LOGIN,
            TAP_AWAITED,
            TAP_POSSIBLE,
            CODE_STEP_AWAITED,
            CODE_STEP_FAR_AHEAD,
            CLOCK_SKEW,
            COMPARING,
            NOT_COMPARED,
            LOGOUT_DOUBTED,
            FENCE_FAILED,
            AUTOMATION_PAUSED,
            COMPOSE_RUNS,
            STOPPED_BY_OWNER,
            MAINTENANCE,
            IBKR_AWAY,
            LOGIN_UNANSWERED,
            LOGIN_STUCK,
            LOGIN_FAILED,
            LOGIN_CUT_SHORT,
            LOGIN_REFUSED,
            TOOL_FAILED,
            SHUT_OUT,
            RELAY_FAILED,
            READ_ONLY_DIFFERS,
            NO_NEW_CONNECTIONS,
            PROGRAMS_TURNED_AWAY,
            UNUSABLE_INPUT,
            ENGINE_NOT_READY,
            HELD_ALONE,
            HOLDER_HEARD,
            CUSTODY_IN_DOUBT,
            NO_STABLE_SERVICE,
            OTHER ->
            new Need(
                node + " cannot log in to IBKR",
                leading.cell().reason().sentence()
                    + "; when that is fixed, "
                    + login
                    + " tries again");
      };
    }

    private static String pageOr(String login) {
      return "\"Log in\" on the status page or " + login;
    }

    static Need books(LocatedCell leading, GatewayCommands commands) {
      return new Need(
          "positions on " + named(leading) + " differ from what is expected",
          "correct the books, which the node notices by itself, or "
              + commands.command("reconcile --accept ID")
              + " accepts a difference");
    }

    OrderFlow flow(String orders) {
      return new OrderFlow(Level.CRITICAL, orders, because, toDo);
    }
  }
}
