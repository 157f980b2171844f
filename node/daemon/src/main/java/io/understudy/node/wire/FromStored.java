package io.understudy.node.wire;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.holdings.WorkingOrder;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginCause;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.LoginPauses;
import io.understudy.node.core.login.NodeLogin;
import io.understudy.node.core.login.SecretFingerprint;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.Explanation;
import io.understudy.node.core.positions.OrderListing;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.CutOffOrders;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.NodeRecord.Access;
import io.understudy.node.core.records.NodeRecord.CellRecord;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.core.records.TermResults;
import io.understudy.v1.Cell;
import io.understudy.v1.ComparisonFailure;
import io.understudy.v1.Reconciliation;
import io.understudy.v1.RelayRefusals;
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
import io.understudy.v1.StoredProhibitions;
import io.understudy.v1.StoredRequest;
import io.understudy.v1.StoredSecretMark;
import io.understudy.v1.StoredSwitchover;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * From the messages of {@code stored.proto} to the core's records. Throws {@link
 * IllegalArgumentException} or a similar exception on values that the core does not know: an
 * unknown enum value in a record that decides something is an error, never a default.
 */
final class FromStored {
  /** Longer than any amount of money; more digits or zeros would only cost time and memory. */
  private static final int DIGITS_MAX = 64;

  /** The highest format of a record that this version understands, except for custody. */
  private static final int FORMAT_MAX = 0;

  /** Custody with the right to serve alone. A version that overlooked the right would claim. */
  static final int FORMAT_ALONE = 1;

  private static final String REMEDY =
      ": install the version that wrote it on this node, or a later one";

  private FromStored() {}

  static NodeRecord node(StoredNode message) {
    expectKnownFormat(message.getFormat());
    return new NodeRecord(
        new NodeId(message.getNode()),
        new InstanceId(message.getInstance()),
        message.getPeerAddress(),
        message.getVersion(),
        WireTimes.instant(message.getAt()),
        WireTimes.durationIf(message.hasLeaseRemaining(), message.getLeaseRemaining()),
        message.getCellsList().stream().map(FromStored::cell).collect(toImmutableList()),
        Optional.of(message.getReadingBug()).filter(task -> !task.isEmpty()),
        Optional.of(message.getPageAddress()).filter(address -> !address.isEmpty()));
  }

  private static CellRecord cell(Cell message) {
    return new CellRecord(
        new GatewayId(message.getGateway()),
        known(WireEnum.PHASE.read(message.getPhase()), "phase"),
        new Epoch(message.getEpoch()),
        WireTimes.instant(message.getSince()),
        new Reason(message.getWhy().getCode(), message.getWhy().getSentence()),
        message.getReady(),
        message.getGateOpen(),
        known(WireEnum.PROCESS.read(message.getProcess()), "gateway process state"),
        known(WireEnum.SESSION.read(message.getSession()), "brokerage session state"),
        message.getGatewayDetail(),
        message.hasReconciliation()
            ? Optional.of(reconciliation(message.getReconciliation()))
            : Optional.empty(),
        access(message),
        relay(message),
        results(message).ifAny(),
        ProhibitionMessages.compliance(message),
        message.hasEngine()
            ? Optional.of(EngineMessages.record(message.getEngine()))
            : Optional.empty());
  }

  private static TermResults results(Cell message) {
    ComparisonFailure failure = message.getComparisonFailure();
    return new TermResults(
        message.getSwitchoverRequest(),
        message.getComparisonsList().stream()
            .map(result ->
                new TermResults.Compared(
                    result.getRequestId(),
                    result.getDiffering(),
                    result.hasFailure() ? Optional.of(result.getFailure()) : Optional.empty()))
            .collect(toImmutableList()),
        message.hasComparisonFailure()
            ? Optional.of(
                new TermResults.Failure(WireTimes.instant(failure.getAt()), failure.getSentence()))
            : Optional.empty(),
        message.getSettingsDifferences(),
        message.getSettingsRemarks(),
        message.hasOpenWindow() ? Optional.of(message.getOpenWindow()) : Optional.empty(),
        ProgramMessages.report(message));
  }

  private static RelayRecord relay(Cell message) {
    RelayRefusals refused = message.getRelayRefusals();
    return new RelayRecord(
        Optional.of(message.getRelay()).filter(relay -> !relay.isEmpty()),
        new RelayRecord.Refusals(
            refused.getFull(),
            refused.getSilent(),
            refused.getHaltOrders(),
            WireTimes.instantIf(refused.hasLastHaltOrder(), refused.getLastHaltOrder())),
        message.getRefusesOrders(),
        message.getReadsOnly(),
        Optional.of(
                new RelayRecord.Use(
                    message.getRelayConnections(),
                    WireTimes.instantIf(message.hasLastOrder(), message.getLastOrder())))
            .filter(_ -> message.hasRelayConnections()),
        Optional.of(new CutOffOrders(message.getCutOffRequest(), message.getCutOffOrders()))
            .filter(orders -> orders.count() > 0));
  }

  private static Access access(Cell message) {
    return new Access(
        WireTimes.instantIf(message.hasShutOutUntil(), message.getShutOutUntil()),
        WireTimes.instantIf(message.hasLastLoginHere(), message.getLastLoginHere()),
        message.getUntried(),
        message.hasReachesIbkr() ? Optional.of(message.getReachesIbkr()) : Optional.empty());
  }

  private static ReconciliationReport reconciliation(Reconciliation message) {
    return new ReconciliationReport(
        message.getCompared(),
        Math.max(message.getDiffering(), message.getDiscrepanciesCount()),
        message.getDiscrepanciesList().stream()
            .map(FromStored::discrepancy)
            .collect(toImmutableList()),
        message.getOpenOrders(),
        message.hasExpectedOpenOrders() ? message.getExpectedOpenOrders() : -1,
        message.getUnchecked(),
        message.hasOrders() ? Optional.of(orders(message.getOrders())) : Optional.empty(),
        explanation(message.getExplanation()),
        message.hasAt() ? Optional.of(basis(message)) : Optional.empty());
  }

  private static Explanation explanation(io.understudy.v1.Explanation message) {
    return new Explanation(
        message.getPassed(),
        message.getHeld(),
        message.getFills(),
        ImmutableList.copyOf(message.getFirstList()),
        message.getObstacle());
  }

  private static ReconciliationReport.Basis basis(Reconciliation message) {
    return new ReconciliationReport.Basis(
        WireTimes.instant(message.getAt()),
        WireTimes.instantIf(message.hasBooksAt(), message.getBooksAt()),
        message.hasBooksCarriedFrom()
            ? Optional.of(new NodeId(message.getBooksCarriedFrom()))
            : Optional.empty(),
        Optional.of(message.getBooksFailure()).filter(_ -> message.hasBooksFailure()));
  }

  private static OrderListing orders(io.understudy.v1.OrderListing message) {
    return new OrderListing(
        message.getCount(),
        message.getFirstList().stream().map(FromStored::order).collect(toImmutableList()),
        message.getFailure(),
        WireTimes.instantIf(message.hasAt(), message.getAt()));
  }

  private static WorkingOrder order(io.understudy.v1.WorkingOrder message) {
    return new WorkingOrder(
        message.getId(),
        message.getAccount(),
        message.getInstrument(),
        message.getSide(),
        message.getQuantity(),
        message.getStatus(),
        message.getReference(),
        AccountMessages.instrument(message.getDescription()));
  }

  static Discrepancy discrepancy(io.understudy.v1.Discrepancy message) {
    return new Discrepancy(
        message.getId(),
        message.getAccount(),
        message.getInstrument(),
        message.getInstrumentClass(),
        new BigDecimal(message.getExpected()),
        new BigDecimal(message.getActual()),
        new BigDecimal(message.getTolerance()),
        Optional.of(message.getSymbol()));
  }

  /** Empty before the first. */
  static Optional<Claim> claim(StoredClaim message) {
    expectKnownFormat(message.getFormat());
    if (message.getNode().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Claim(
            new Epoch(message.getEpoch()),
            new NodeId(message.getNode()),
            new InstanceId(message.getInstance()),
            WireTimes.instant(message.getAt())));
  }

  /** Empty when no node has it. */
  static Optional<Custody> custody(StoredCustody message) {
    expectKnownFormat(message.getFormat(), message.getAlone() ? FORMAT_ALONE : FORMAT_MAX);
    if (message.getNode().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Custody(
            new NodeId(message.getNode()),
            new InstanceId(message.getInstance()),
            new Epoch(message.getEpoch()),
            WireTimes.instant(message.getSince()),
            message.getAlone()));
  }

  static LoginLedger ledger(StoredLedger message) {
    expectKnownFormat(message.getFormat());
    return new LoginLedger(
        message.getAttemptsList().stream().map(FromStored::attempt).collect(toImmutableList()),
        steps(message),
        WireTimes.instantIf(message.hasLockedUntil(), message.getLockedUntil()),
        message.getLockReason(),
        WireTimes.instantIf(message.hasLastSuccess(), message.getLastSuccess()),
        message.getLoginsList().stream()
            .limit(LoginLedger.NODES_MAX)
            .map(FromStored::nodeLogin)
            .collect(toImmutableList()),
        message.getSecretsList().stream()
            .limit(LoginLedger.SECRETS_MAX)
            .map(FromStored::secretMark)
            .collect(toImmutableList()));
  }

  private static ImmutableList<TotpStep> steps(StoredLedger message) {
    return Stream.concat(
            message.getEarlierStepsList().stream().limit(LoginLedger.STEPS_MAX - 1),
            Stream.of(message.getLastStep()).filter(_ -> message.hasLastStep()))
        .map(TotpStep::new)
        .sorted()
        .collect(toImmutableList());
  }

  private static SecretFingerprint secretMark(StoredSecretMark message) {
    return new SecretFingerprint(
        message.getSeries(),
        message.getFingerprint(),
        WireTimes.instant(message.getStoredAt()),
        message.getAccepted());
  }

  private static NodeLogin nodeLogin(StoredNodeLogin message) {
    return new NodeLogin(
        new NodeId(message.getNode()),
        WireTimes.instantIf(message.hasLastSuccess(), message.getLastSuccess()),
        WireTimes.instantIf(message.hasUnconfirmedSince(), message.getUnconfirmedSince()));
  }

  private static LoginAttempt attempt(StoredLoginAttempt message) {
    return new LoginAttempt(
        message.getId(),
        new NodeId(message.getNode()),
        new Epoch(message.getEpoch()),
        WireTimes.instant(message.getAt()),
        known(WireEnum.VERDICT.read(message.getVerdict()), "verdict of a login attempt"),
        message.getUnproven(),
        message.getIbkrFault(),
        message.getSecondCode(),
        message.getOverruled(),
        message.getYields(),
        message.getByTool(),
        Math.clamp(message.getToolSubmissions(), 0, LoginPauses.FAILURES_A_DAY_MAX),
        WireEnum.LOGIN_CAUSE
            .read(message.getCause())
            .orElse(message.getStuck() ? LoginCause.STUCK : LoginCause.UNKNOWN));
  }

  static Directives directives(StoredDirectives message) {
    expectKnownFormat(message.getFormat());
    return new Directives(
        message.getPaused(),
        message.getLoggedOut(),
        message.getTradingHalted(),
        message.hasSwitchover()
            ? Optional.of(switchover(message.getSwitchover()))
            : Optional.empty(),
        Optional.of(message.getAborted())
            .filter(_ -> message.hasAborted())
            .map(it -> new Directives.AbortedSwitchover(it.getRequestId(), it.getSentence())),
        message.getReconcileRequest(),
        ImmutableList.copyOf(message.getAcceptedDiscrepanciesList()),
        new Epoch(message.getAcceptedEpoch()),
        message.getCompletedList().stream().map(FromStored::request).collect(toImmutableList()));
  }

  static ImmutableList<Prohibition> prohibitions(StoredProhibitions message) {
    expectKnownFormat(message.getFormat());
    return ProhibitionMessages.prohibitions(message.getHeldList()).stream()
        .map(one -> one.withRecorded(message.getRecordedList().contains(one.requestId())))
        .collect(toImmutableList());
  }

  private static Directives.Switchover switchover(StoredSwitchover message) {
    return new Directives.Switchover(
        new NodeId(message.getFrom()),
        new NodeId(message.getTarget()),
        new Epoch(message.getAsOf()),
        message.getForce(),
        message.getRequestId(),
        WireTimes.instant(message.getAt()));
  }

  private static Directives.CompletedRequest request(StoredRequest message) {
    return new Directives.CompletedRequest(
        message.getRequestId(),
        message.getCommand(),
        message.getOperator(),
        message.getReason(),
        new Epoch(message.getEpoch()),
        WireTimes.instant(message.getAt()),
        exactly(message.getLasts()),
        ProhibitionMessages.lasts(message.getCounted()).orElse(Duration.ZERO),
        ProhibitionMessages.lasts(message.getAsked()));
  }

  /** Time that was taken over from an earlier request has a fraction of a second. */
  private static Optional<Duration> exactly(com.google.protobuf.Duration lasts) {
    long seconds = lasts.getSeconds();
    int nanos = Math.clamp(lasts.getNanos(), 0, 999_999_999);
    return ProhibitionMessages.lasts(lasts).map(_ -> Duration.ofSeconds(seconds, nanos));
  }

  static HistoryEntry historyEntry(StoredHistoryEntry message) {
    return new HistoryEntry(
        WireTimes.instant(message.getAt()),
        new NodeId(message.getNode()),
        new Epoch(message.getEpoch()),
        message.getKind(),
        message.getActor(),
        message.getSentence());
  }

  /** What is beyond the core's number of accounts is left out. */
  static HighWaterMarks marks(StoredMarks message) {
    return new HighWaterMarks(
        message.getMarksList().stream()
            .limit(HighWaterMarks.ACCOUNTS_MAX)
            .map(FromStored::mark)
            .collect(toImmutableList()));
  }

  private static HighWaterMarks.Mark mark(StoredMark message) {
    return new HighWaterMarks.Mark(
        message.getAccount(),
        message.getCurrency(),
        amount(message.getNetLiquidation()),
        WireTimes.instant(message.getAt()));
  }

  private static BigDecimal amount(String text) {
    if (text.length() > DIGITS_MAX) {
      throw new IllegalArgumentException("an amount of " + text.length() + " characters");
    }
    BigDecimal amount = new BigDecimal(text);
    if (Math.abs((long) amount.scale()) > DIGITS_MAX) {
      throw new IllegalArgumentException("amount: " + text);
    }
    return amount;
  }

  static void expectKnownFormat(int format) {
    expectKnownFormat(format, FORMAT_MAX);
  }

  private static void expectKnownFormat(int format, int max) {
    if (Integer.compareUnsigned(format, max) > 0) {
      throw new IllegalArgumentException(
          "it has format "
              + Integer.toUnsignedString(format)
              + ", but this version supports none above "
              + max
              + REMEDY);
    }
  }

  private static <T> T known(Optional<T> constant, String what) {
    return constant.orElseThrow(() ->
        new IllegalArgumentException(
            "it contains a " + what + " that this version does not know" + REMEDY));
  }
}
