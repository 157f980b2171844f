package io.understudy.node.sim.mutants;

import com.google.common.collect.ImmutableList;
import io.understudy.node.sim.Promise;

/** The ways in which the core is broken on purpose. */
final class Mutants {
  private static final String LEASE = "core/leadership/Lease.java";
  private static final String LEADERSHIP = "core/rules/phases/LeadershipRules.java";
  private static final String CEDING = "core/rules/phases/CedingRules.java";
  private static final String LOGIN = "core/rules/phases/LoginObstacles.java";
  private static final String OUTAGE = "core/rules/phases/OutageRules.java";
  private static final String CODES = "core/rules/phases/CodeRules.java";
  private static final String GATE = "core/rules/phases/GateRules.java";
  private static final String DECIDER = "core/rules/NodeDecider.java";
  private static final String ROUTINE = "core/rules/Routine.java";
  private static final String CELL = "core/cell/CellPass.java";
  private static final String PROHIBITIONS = "core/rules/commands/ProhibitionRules.java";
  private static final String ALONE = "core/rules/phases/AloneRules.java";
  private static final String FACTS = "core/cell/CellFacts.java";

  private Mutants() {}

  static final ImmutableList<Mutant> ALL =
      ImmutableList.of(
          // ---- the lease
          new Mutant(
              "the lease is measured from the reply instead of the send",
              Promise.SELF_FENCE,
              89,
              "core/cell/Observations.java",
              "lease, renewed.session(), renewed.sentAt(), renewed.writtenAt()",
              "lease, renewed.session(), renewed.writtenAt(), renewed.writtenAt()"),
          new Mutant(
              "the lease runs from the last renewal instead of the last but one",
              Promise.SELF_FENCE,
              5,
              LEASE,
              "return previousSent.map(",
              "return Optional.of(lastSent).map("),
          new Mutant(
              "news prolongs the lease",
              Promise.SELF_FENCE,
              5,
              LEASE,
              "sentAt.since(lease.lastWritten).compareTo(SPACING_MIN) < 0",
              "sentAt.isBefore(lease.lastSent)"),
          new Mutant(
              "no sync follows the renewal",
              Promise.SELF_FENCE,
              11,
              "sim/CoordinationLanes.java",
              "if (written.isEmpty()) {",
              "if (written.isPresent() || written.isEmpty()) {"),
          new Mutant(
              "the lease has no safety margin and runs twice as long",
              Promise.SELF_FENCE,
              1,
              LEASE,
              ".minus(timings.safetyMargin())",
              ".plus(timings.sessionTimeout())"),
          new Mutant(
              "self-fencing begins when the lease is over",
              Promise.SELF_FENCE,
              5,
              LEASE,
              ".map(end -> end.minus(timings.selfFenceLead()))",
              ""),
          new Mutant(
              "self-fencing never begins",
              Promise.SELF_FENCE,
              3,
              CEDING,
              "if (cell.leaseHeld() && !deposed && !asked) {",
              "if (!deposed && !asked) {"),
          // ---- a calm node
          new Mutant(
              "a calm node counts its lease from the reply",
              Promise.SELF_FENCE,
              10,
              ROUTINE,
              "Lease.renewed(lease, renewed.session(), renewed.sentAt(), renewed.writtenAt());",
              "new Lease(renewed.session(), renewed.sentAt(), renewed.writtenAt(),"
                  + " Optional.of(renewed.writtenAt()));"),
          new Mutant(
              "a calm node holds back a status that has changed",
              Promise.GATE_AFTER_RECONCILE,
              251,
              ROUTINE,
              "last != null && last.status().sameAs(status)",
              "last != null"),
          // ---- a single node
          new Mutant(
              "a node that sees no other believes itself alone",
              Promise.ALONE_ON_RECORD,
              1,
              ALONE,
              "return cell.node.alone()",
              "return true"),
          new Mutant(
              "a second node claims when the session of a single one has expired",
              Promise.ALONE_ON_RECORD,
              30,
              ALONE,
              ".filter(_ -> !overruled(cell))",
              ".filter(node -> registered(cell, node))"),
          new Mutant(
              "the right to serve alone is withdrawn while it is used",
              Promise.ALONE_ON_RECORD,
              30,
              ALONE,
              "      cell.stopBeingAlone();",
              "      withdraw(cell, cell.records().orElseThrow());"),
          new Mutant(
              "a single node stops when its lease ends",
              Promise.ALONE_ON_RECORD,
              6,
              CEDING,
              "if (cell.alone() && !asked) {",
              "if (cell.alone() && cell.leaseHeld() && !asked) {"),
          // ---- claim and custody
          new Mutant(
              "the epoch is not advanced",
              Promise.MONOTONIC_EPOCH,
              2,
              "core/model/Epoch.java",
              "Math.addExact(number, 1)",
              "Math.max(number, 1)"),
          new Mutant(
              "custody is not on record before the login",
              Promise.FENCE_BEFORE_START,
              1,
              LEADERSHIP,
              "cell.stay(fencing.takingCustody(strict, writeCustody(cell, records)));",
              "custodyTaken(cell, strict);"),
          new Mutant(
              "the custody of another node is ignored",
              Promise.FENCE_BEFORE_START,
              3,
              LEADERSHIP,
              "if (custody.isEmpty()\n",
              "if (!cell.gateway().value().isEmpty()\n"),
          new Mutant(
              "a former holder that does not answer counts as stopped",
              Promise.FENCE_BEFORE_START,
              55,
              LEADERSHIP,
              "fencing.call().filter(cell::succeeded)",
              "fencing.call().filter(cell::finished)"),
          new Mutant(
              "a cell confirms that it stopped before it has",
              Promise.FENCE_BEFORE_START,
              24,
              DECIDER,
              "!cell.phase().entitled() && cell.harmless() && cell.gateShut()",
              "!cell.phase().entitled() && cell.gateShut()"),
          // ---- giving up
          new Mutant(
              "leadership is released before the logout is confirmed",
              Promise.STOP_BEFORE_RELEASE,
              39,
              CEDING,
              "if (cell.succeeded(effect)) {",
              "if (cell.finished(effect)) {"),
          new Mutant(
              "custody is cleared before the gateway is stopped",
              Promise.STOP_BEFORE_RELEASE,
              1,
              CEDING,
              "boolean nothingToStop = cell.harmless();",
              "boolean nothingToStop = cell.gateShut();"),
          new Mutant(
              "a fence that failed counts as done",
              Promise.SELF_FENCE,
              308,
              CEDING,
              "if (cell.succeeded(fence.orElseThrow())) {",
              "if (cell.finished(fence.orElseThrow())) {"),
          new Mutant(
              "a node that has lost its lease stays elected",
              Promise.LOGIN_BUDGET,
              5,
              "core/cell/CellMemory.java",
              "withFailedWith(records().flatMap(r -> r.election().own()))",
              "withFailedWith(Optional.empty())"),
          // ---- the login
          new Mutant(
              "a node logs in with an outdated secret",
              Promise.LOGIN_BUDGET,
              50,
              "core/rules/phases/SecretRules.java",
              "cell.secrets().outdated(cell.ledger(),",
              "cell.secrets().outdated(LoginLedger.EMPTY,"),
          new Mutant(
              "a password that never worked is tried again",
              Promise.LOGIN_BUDGET,
              21,
              "core/rules/phases/VerdictRules.java",
              "cell.secrets().passwordNeverWorked(ledger)",
              "ledger.attempts().isEmpty()"),
          new Mutant(
              "a permit is written without the leadership check",
              Promise.LIVENESS,
              29,
              ImmutableList.of(
                  new Mutant.Edit(
                      FACTS,
                      """
                      return ImmutableList.of(
                              unchanged(RecordName.CLAIM, records.claim()),
                              unchanged(RecordName.CUSTODY, records.custody()));\
                      """,
                      "return ImmutableList.of();"),
                  new Mutant.Edit("sim/Ensemble.java", "!stands || !unchanged", "!unchanged"),
                  new Mutant.Edit(
                      CEDING,
                      "cell.freshRecords().map(r -> !r.election().ownFirst()).orElse(false)"
                          + " && !leaving;",
                      "leaving && !leaving;"),
                  new Mutant.Edit(
                      CEDING,
                      "r.epoch().isAfter(cell.epoch())",
                      "cell.epoch().isAfter(r.epoch())"))),
          new Mutant(
              "a service counts as stable when it begins",
              Promise.LOGIN_BUDGET,
              1,
              "core/rules/phases/SessionRules.java",
              "STABLE_AFTER = Duration.ofMinutes(1)",
              "STABLE_AFTER = Duration.ofMillis(1)"),
          new Mutant(
              "an open attempt does not count against the cap",
              Promise.LOGIN_BUDGET,
              14,
              "core/login/LoginAttempt.java",
              "return verdict != Verdict.SUCCEEDED &&",
              "return verdict != Verdict.OPEN && verdict != Verdict.SUCCEEDED &&"),
          new Mutant(
              "an unlock lifts the cap for a day",
              Promise.LOGIN_BUDGET,
              16,
              "core/login/LoginPauses.java",
              "|| failures.getLast().overruled()",
              "|| failures.getLast().verdict() == LoginAttempt.Verdict.FORGIVEN"),
          new Mutant(
              "server faults have no cap for a day",
              Promise.LOGIN_BUDGET,
              16,
              "core/login/LoginPauses.java",
              "FAILURES_A_DAY_MAX = 9",
              "FAILURES_A_DAY_MAX = 10"),
          new Mutant(
              "a server fault is followed by the next password at once",
              Promise.LOGIN_BUDGET,
              8,
              OUTAGE,
              "if (!cell.reached(end)) {",
              "if (end.isBefore(end)) {"),
          new Mutant(
              "a server fault spends the budget",
              Promise.LIVENESS,
              8,
              "core/login/LoginLedger.java",
              ".filter(LoginAttempt::counts).count();",
              ".filter(login -> login.counts() || login.ranToEnd()).count();"),
          new Mutant(
              "a login without an answer waits for a person",
              Promise.LIVENESS,
              8,
              "core/rules/phases/FailedLoginRules.java",
              "cell.stay(LoggingIn.Renewing.from(tries.failed(0, result.detail()).showing(result), soon));",
              "needOperator(cell, result);"),
          new Mutant(
              "a refused password is taken for a server fault",
              Promise.LOGIN_BUDGET,
              21,
              "core/rules/phases/LoginRules.java",
              "finished(cell, stage, end.result());",
              """
              finished(cell, stage, end.result().kind().verdict() == LoginAttempt.Verdict.REFUSED
                  ? LoginResult.of(LoginResult.Kind.SERVER_FAULT, "") : end.result());\
              """),
          new Mutant(
              "the return of IBKR does not end the wait",
              Promise.LIVENESS,
              162,
              OUTAGE,
              "Math.min(outage.returns(), step)",
              "step"),
          new Mutant(
              "a probe that is wrong keeps the login away",
              Promise.LIVENESS,
              8,
              OUTAGE,
              "if (!cell.reached(end)) {",
              "if (!cell.reached(end) || outage.course() == Outage.Course.AWAY) {"),
          new Mutant(
              "a lock is ignored",
              Promise.LOGIN_BUDGET,
              96,
              LOGIN,
              "if (ledger.lockedUntil().filter(until ->"
                  + " until.isAfter(cell.now.wall())).isPresent()) {",
              "if (ledger.lockedUntil().filter(until -> until.isBefore(until)).isPresent()) {"),
          new Mutant(
              "the login does not ask again whether the lease runs",
              Promise.SELF_FENCE,
              13,
              "sim/LoginRun.java",
              "return daemon.permits(login.gateway(), login.permit().epoch());",
              "return true;"),
          new Mutant(
              "a new gateway logs in by itself",
              Promise.FIRST_LOGIN_ON_REQUEST,
              2,
              "core/records/GatewayRecords.java",
              "claim.value().isEmpty() && directives.value().equals(Directives.NONE);",
              "claim.value().isEmpty() && directives.value().loggedOut();"),
          // ---- one-time codes
          new Mutant(
              "a code is submitted before its step is on record",
              Promise.ONE_CODE_PER_STEP,
              2,
              CODES,
              ".filter(ledger.steps()::contains);",
              ".or(() -> Optional.of(TotpStep.at(cell.now.wall())));"),
          new Mutant(
              "a step is used again",
              Promise.ONE_CODE_PER_STEP,
              8,
              "core/login/LoginLedger.java",
              "near.filter(last -> last.compareTo(step) >= 0).isPresent()",
              "near.filter(last -> last.compareTo(step) > 0).isPresent()"),
          // ---- the trading gate
          new Mutant(
              "the gate opens before positions were reconciled",
              Promise.GATE_AFTER_RECONCILE,
              1,
              GATE,
              "cell.phase() == Phase.SERVING",
              "cell.phase().mayAct()"),
          new Mutant(
              "a trading halt is ignored",
              Promise.STOP_MEANS_STOP,
              1,
              GATE,
              "&& (!halted || mayRead(cell))",
              ""),
          new Mutant(
              "the relay does not ask whether the lease runs",
              Promise.SELF_FENCE,
              5,
              "sim/Edges.java",
              "&& daemon.permits(cell.gateway, cell.relayOpen.orElseThrow());",
              ";"),
          new Mutant(
              "the guard does not look at the clock",
              Promise.SELF_FENCE,
              69,
              "loop/EpochGuard.java",
              ".filter(end -> clock.get().isBefore(end))",
              ""),
          new Mutant(
              "a position that differs is let pass",
              Promise.GATE_AFTER_RECONCILE,
              5,
              "core/rules/phases/SessionRules.java",
              "} else if (compared.report().orElseThrow().clean()) {",
              "} else if (compared.report().isPresent()) {"),
          new Mutant(
              "a difference that remains opens the gate at the next comparison",
              Promise.GATE_AFTER_RECONCILE,
              11,
              "core/rules/positions/RecheckRules.java",
              "if (report.clean()) {",
              "if (report.compared() >= 0) {"),
          new Mutant(
              "orders pass although a difference lets programs only read",
              Promise.GATE_AFTER_RECONCILE,
              5,
              "core/rules/positions/ComparisonRules.java",
              "cell.refuseOrders(policy == OnDifference.REFUSE_ORDERS);",
              ""),
          new Mutant(
              "an old file counts although the cluster has newer books",
              Promise.GATE_AFTER_RECONCILE,
              8,
              "core/positions/BooksChoice.java",
              "own.map(copy.get()::supersedes).orElse(true)",
              "own.isEmpty()"),
          new Mutant(
              "an explained difference opens the gate although it is to be held",
              Promise.GATE_AFTER_RECONCILE,
              16,
              "core/rules/positions/ComparisonRules.java",
              "? Leniency.EXPLAINED : Leniency.NONE",
              "? Leniency.EXPLAINED : Leniency.EXPLAINED"),
          new Mutant(
              "positions are not compared after a return of IBKR",
              Promise.GATE_AFTER_RECONCILE,
              34,
              "core/rules/phases/SessionRules.java",
              "RecheckRules.noticeAbsence(cell);",
              ""),
          // ---- prohibitions
          new Mutant(
              "a halt is obeyed only when it is on record",
              Promise.STOP_MEANS_STOP,
              110,
              FACTS,
              "r.directives().value()).orElse(Directives.NONE).withHeld(held);",
              "r.directives().value()).orElse(Directives.NONE);"),
          new Mutant(
              "a halt is forgotten in a restart",
              Promise.STOP_MEANS_STOP,
              35,
              PROHIBITIONS,
              "if (!prohibition.recorded()) {",
              "if (!learned.saved()) {"),
          new Mutant(
              "the record of a halt is believed to stop a leader that is cut off",
              Promise.STOP_MEANS_STOP,
              4,
              "core/ports/Confirmations.java",
              "return recorded && awaited.isEmpty();",
              "return recorded;"),
          new Mutant(
              "the end of its session is believed to stop a node that serves alone",
              Promise.STOP_MEANS_STOP,
              742,
              "core/ports/Confirmations.java",
              "held.alone() && kind != Prohibition.Kind.PAUSE",
              "false"),
          new Mutant(
              "an unhalt ends a halt that it has not seen",
              Promise.STOP_MEANS_STOP,
              12,
              "core/rules/commands/CommandRules.java",
              "-> !seen.contains(prohibition.requestId())",
              "-> seen.size() < 0"),
          // ---- what IBKR allows
          new Mutant(
              "a comparison that failed is made again at once",
              Promise.ALLOWED_PACE,
              23,
              "core/rules/positions/ComparisonRules.java",
              "COMPARE_AGAIN = Duration.ofSeconds(6)",
              "COMPARE_AGAIN = Duration.ofMillis(50)"),
          new Mutant(
              "positions are asked for while IBKR refuses everything",
              Promise.ALLOWED_PACE,
              23,
              "core/rules/phases/SessionRules.java",
              "if (comparison.isEmpty() && AddressRules.shutOut(cell)) {",
              "if (comparison.isPresent() && AddressRules.shutOut(cell)) {"),
          new Mutant(
              "a session that does not come is asked for without a pause",
              Promise.ALLOWED_PACE,
              3,
              "core/cell/Stage.java",
              "OPENING_PAUSE = Duration.ofSeconds(10)",
              "OPENING_PAUSE = Duration.ofMillis(100)"),
          // ---- drills
          new Mutant(
              "the fault of a drill is asked for again",
              Promise.DRILL_BOUNDED,
              112,
              "core/cell/DrillWork.java",
              "return new DrillWork(trail, write, drill, Optional.of(fault));",
              "return new DrillWork(trail, write, injected, Optional.of(fault));"),
          // ---- commands and the core as a function
          new Mutant(
              "an effect in flight is asked for again",
              Promise.WOKEN_IN_TIME,
              1,
              "core/rules/watch/CoordinationRules.java",
              "return effect.filter(id -> !pass.seen.outcomes().containsKey(id));",
              "return effect.filter(id -> !pass.seen.connected());"),
          new Mutant(
              "a time that a rule waits for is slept through",
              Promise.WOKEN_IN_TIME,
              1,
              FACTS,
              "    wakeAt(time);\n    return false;",
              "    return false;"),
          new Mutant(
              "a phase that was entered has to wait for news",
              Promise.WOKEN_IN_TIME,
              3,
              CELL,
              "wakeAt(since());",
              ""));
}
