package io.understudy.node.wire;

import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.NodeLogin;
import io.understudy.node.core.login.SecretFingerprint;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.Sentence;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.v1.Cell;
import io.understudy.v1.StoredClaim;
import io.understudy.v1.StoredCustody;
import io.understudy.v1.StoredDirectives;
import io.understudy.v1.StoredHistoryEntry;
import io.understudy.v1.StoredLedger;
import io.understudy.v1.StoredLoginAttempt;
import io.understudy.v1.StoredMark;
import io.understudy.v1.StoredMarks;
import io.understudy.v1.StoredNode;
import io.understudy.v1.StoredNodeLogin;
import io.understudy.v1.StoredRequest;
import io.understudy.v1.StoredSecretMark;
import io.understudy.v1.StoredSwitchover;

/** From the core's records to the messages of {@code stored.proto}. */
final class ToStored {
  private static final int SHORT = 60;

  private ToStored() {}

  static StoredNode node(NodeRecord record) {
    StoredNode.Builder message =
        StoredNode.newBuilder()
            .setNode(record.node().value())
            .setInstance(record.instance().value())
            .setPeerAddress(record.peerAddress())
            .setVersion(record.version())
            .setAt(WireTimes.timestamp(record.at()));
    record.leaseRemaining().map(WireTimes::duration).ifPresent(message::setLeaseRemaining);
    record.readingBug().ifPresent(message::setReadingBug);
    record.pageAddress().ifPresent(message::setPageAddress);
    record.cells().stream()
        .map(cell -> ShownMessages.cell(record.node(), cell))
        .forEach(message::addCells);
    return message.build();
  }

  /** What other nodes decide from, and the beginnings of sentences. */
  static StoredNode shortened(StoredNode node) {
    StoredNode.Builder message = node.toBuilder();
    for (Cell.Builder cell : message.getCellsBuilderList()) {
      cell.clearGatewayDetail();
      cell.getDeadlinesBuilderList().forEach(deadline -> deadline.clearWords());
      cell.getWhyBuilder().setSentence(Sentence.cut(cell.getWhy().getSentence(), SHORT));
      cell.getComparisonsBuilderList().stream()
          .filter(result -> result.hasFailure())
          .forEach(result -> result.setFailure(Sentence.cut(result.getFailure(), SHORT)));
      if (cell.hasComparisonFailure()) {
        cell.getComparisonFailureBuilder()
            .setSentence(Sentence.cut(cell.getComparisonFailure().getSentence(), SHORT));
      }
      if (cell.hasCompliance()) {
        cell.getComplianceBuilder().clearKnown().clearHeld().clearSaveFailure();
      }
      if (cell.hasReconciliation()) {
        cell.getReconciliationBuilder().clearDiscrepancies().clearOrders().clearExplanation();
      }
    }
    return message.build();
  }

  static StoredClaim claim(Claim claim) {
    return StoredClaim.newBuilder()
        .setEpoch(claim.epoch().number())
        .setNode(claim.node().value())
        .setInstance(claim.instance().value())
        .setAt(WireTimes.timestamp(claim.at()))
        .build();
  }

  static StoredCustody custody(Custody custody) {
    return StoredCustody.newBuilder()
        .setNode(custody.node().value())
        .setInstance(custody.instance().value())
        .setEpoch(custody.epoch().number())
        .setSince(WireTimes.timestamp(custody.since()))
        .setAlone(custody.alone())
        .setFormat(custody.alone() ? FromStored.FORMAT_ALONE : 0)
        .build();
  }

  static StoredLedger ledger(LoginLedger ledger) {
    StoredLedger.Builder message = StoredLedger.newBuilder().setLockReason(ledger.lockReason());
    ledger.attempts().stream().map(ToStored::attempt).forEach(message::addAttempts);
    ledger.lastStep().map(TotpStep::number).ifPresent(message::setLastStep);
    ledger.steps().stream()
        .map(TotpStep::number)
        .filter(step -> step < message.getLastStep())
        .forEach(message::addEarlierSteps);
    ledger.lockedUntil().map(WireTimes::timestamp).ifPresent(message::setLockedUntil);
    ledger.lastSuccess().map(WireTimes::timestamp).ifPresent(message::setLastSuccess);
    ledger.logins().stream().map(ToStored::nodeLogin).forEach(message::addLogins);
    ledger.secrets().stream().map(ToStored::secretMark).forEach(message::addSecrets);
    return message.build();
  }

  private static StoredSecretMark secretMark(SecretFingerprint mark) {
    return StoredSecretMark.newBuilder()
        .setSeries(mark.series())
        .setFingerprint(mark.fingerprint())
        .setStoredAt(WireTimes.timestamp(mark.storedAt()))
        .setAccepted(mark.accepted())
        .build();
  }

  private static StoredNodeLogin nodeLogin(NodeLogin login) {
    StoredNodeLogin.Builder message = StoredNodeLogin.newBuilder().setNode(login.node().value());
    login.lastSuccess().map(WireTimes::timestamp).ifPresent(message::setLastSuccess);
    login.unconfirmedSince().map(WireTimes::timestamp).ifPresent(message::setUnconfirmedSince);
    return message.build();
  }

  private static StoredLoginAttempt attempt(LoginAttempt attempt) {
    return StoredLoginAttempt.newBuilder()
        .setId(attempt.id())
        .setNode(attempt.node().value())
        .setEpoch(attempt.epoch().number())
        .setAt(WireTimes.timestamp(attempt.at()))
        .setVerdict(WireEnum.VERDICT.message(attempt.verdict()))
        .setUnproven(attempt.unproven())
        .setIbkrFault(attempt.ranToEnd())
        .setSecondCode(attempt.secondCode())
        .setByTool(attempt.byTool())
        .setToolSubmissions(attempt.toolSubmissions())
        .setOverruled(attempt.overruled())
        .setYields(attempt.yields())
        .setStuck(attempt.cause() == LoginCause.STUCK)
        .setCause(
            attempt.cause() == LoginCause.UNKNOWN
                ? StoredLoginAttempt.Cause.CAUSE_UNSPECIFIED
                : WireEnum.LOGIN_CAUSE.message(attempt.cause()))
        .build();
  }

  static StoredDirectives directives(Directives directives) {
    StoredDirectives.Builder message =
        StoredDirectives.newBuilder()
            .setPaused(directives.paused())
            .setLoggedOut(directives.loggedOut())
            .setTradingHalted(directives.tradingHalted())
            .setReconcileRequest(directives.reconcileRequest())
            .addAllAcceptedDiscrepancies(directives.acceptedDiscrepancies())
            .setAcceptedEpoch(directives.acceptedEpoch().number());
    directives.switchover().map(ToStored::switchover).ifPresent(message::setSwitchover);
    directives
        .aborted()
        .ifPresent(aborted ->
            message
                .getAbortedBuilder()
                .setRequestId(aborted.requestId())
                .setSentence(aborted.sentence()));
    directives.completed().stream().map(ToStored::request).forEach(message::addCompleted);
    return message.build();
  }

  private static StoredSwitchover switchover(Directives.Switchover switchover) {
    return StoredSwitchover.newBuilder()
        .setFrom(switchover.from().value())
        .setTarget(switchover.target().value())
        .setAsOf(switchover.asOf().number())
        .setForce(switchover.force())
        .setRequestId(switchover.requestId())
        .setAt(WireTimes.timestamp(switchover.at()))
        .build();
  }

  private static StoredRequest request(Directives.CompletedRequest request) {
    StoredRequest.Builder message = StoredRequest.newBuilder();
    request.lasts().map(WireTimes::duration).ifPresent(message::setLasts);
    request.asked().map(WireTimes::duration).ifPresent(message::setAsked);
    if (request.counted().isPositive()) {
      message.setCounted(WireTimes.duration(request.counted()));
    }
    return message
        .setRequestId(request.requestId())
        .setCommand(request.command())
        .setOperator(request.operator())
        .setReason(request.reason())
        .setEpoch(request.epoch().number())
        .setAt(WireTimes.timestamp(request.at()))
        .build();
  }

  static StoredMarks marks(HighWaterMarks marks) {
    StoredMarks.Builder message = StoredMarks.newBuilder();
    marks.marks().stream().map(ToStored::mark).forEach(message::addMarks);
    return message.build();
  }

  private static StoredMark mark(HighWaterMarks.Mark mark) {
    return StoredMark.newBuilder()
        .setAccount(mark.account())
        .setCurrency(mark.currency())
        .setNetLiquidation(mark.netLiquidation().toString())
        .setAt(WireTimes.timestamp(mark.at()))
        .build();
  }

  static StoredHistoryEntry historyEntry(HistoryEntry entry) {
    return StoredHistoryEntry.newBuilder()
        .setAt(WireTimes.timestamp(entry.at()))
        .setNode(entry.node().value())
        .setEpoch(entry.epoch().number())
        .setKind(entry.kind())
        .setActor(entry.actor())
        .setSentence(entry.sentence())
        .build();
  }
}
