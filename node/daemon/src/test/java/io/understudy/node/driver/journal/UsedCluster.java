package io.understudy.node.driver.journal;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.account.HighWaterMarks;
import io.understudy.node.core.drill.LastDrill;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Claim;
import io.understudy.node.core.leadership.Custody;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.ElectionTicket;
import io.understudy.node.core.leadership.ElectionView;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.InstanceId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.GatewayRecords;
import io.understudy.node.core.records.GatewayRecords.Versioned;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.SampleCell;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Coordination as a standby reads it after months: node {@code b} leads, as many commands and
 * logins are on record as are kept, and a command comes every quarter of an hour.
 */
final class UsedCluster implements Function<Now, CoordinationSnapshot> {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final InstanceId INSTANCE = new InstanceId("life-7");
  private static final Epoch EPOCH = new Epoch(41);
  private static final Duration COMMAND_EVERY = Duration.ofMinutes(15);
  private static final Instant LONG_AGO = Instant.parse("2026-06-01T10:00:00Z");

  @Override
  public CoordinationSnapshot apply(Now now) {
    return new CoordinationSnapshot(
        ImmutableMap.of(A, node(A, Phase.STANDBY, now), B, node(B, Phase.SERVING, now)),
        ImmutableMap.of(LIVE, records(now)));
  }

  private static NodeRecord node(NodeId node, Phase phase, Now now) {
    return new NodeRecord(
        node,
        INSTANCE,
        "10.77.0.1:7420",
        "0.1.0",
        now.wall(),
        Optional.of(Duration.ofMillis(4_200)),
        ImmutableList.of(
            SampleCell.plain(
                LIVE,
                phase,
                EPOCH,
                LONG_AGO,
                new Reason("Serving", "holds the lease, epoch 41, serving"),
                phase == Phase.STANDBY,
                phase == Phase.SERVING,
                GatewayStatus.ProcessState.LISTENING,
                GatewayStatus.SessionState.ESTABLISHED,
                "authenticated",
                Optional.empty())));
  }

  private static GatewayRecords records(Now now) {
    int commands = Math.toIntExact(Duration.between(LONG_AGO, now.wall()).dividedBy(COMMAND_EVERY));
    return new GatewayRecords(
        new ElectionView(ImmutableList.of(B, A), Optional.of(new ElectionTicket("entry-2")), false),
        new Versioned<>(Optional.of(new Claim(EPOCH, B, INSTANCE, LONG_AGO)), 41),
        new Versioned<>(Optional.of(new Custody(B, INSTANCE, EPOCH, LONG_AGO)), 82),
        new Versioned<>(ledger(), 99),
        new Versioned<>(directives(commands), commands),
        new Versioned<>(HighWaterMarks.NONE, 0),
        new Versioned<>(LastDrill.NONE, 0),
        new Versioned<>(Optional.empty(), 0));
  }

  private static LoginLedger ledger() {
    LoginLedger ledger = LoginLedger.EMPTY;
    for (int i = 0; i < LoginLedger.ATTEMPTS_MAX; i++) {
      ledger =
          ledger.withAttempt(
              new LoginAttempt(
                  "41-" + i,
                  B,
                  EPOCH,
                  LONG_AGO.plus(Duration.ofDays(i)),
                  LoginAttempt.Verdict.SUCCEEDED));
    }
    return ledger;
  }

  private static Directives directives(int commands) {
    Directives directives = Directives.NONE;
    for (int i = commands - Directives.COMPLETED_MAX; i < commands; i++) {
      directives =
          directives.withCompleted(
              new CompletedRequest(
                  "4f5e3c1a-0000-4000-8000-" + i,
                  "Reconcile",
                  "cron@desk",
                  "the comparison of every quarter of an hour, by the engine's own timer",
                  EPOCH,
                  LONG_AGO.plus(COMMAND_EVERY.multipliedBy(i))));
    }
    return directives;
  }
}
