package io.understudy.node.core.rules;

import static io.understudy.node.core.rules.OneNode.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.records.NodeRecord;
import io.understudy.node.core.records.Phase;
import io.understudy.node.core.records.RelayRecord;
import io.understudy.node.spi.FakeCoordination;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RouteRulesTest {
  private static final LeaseTimings TIMINGS = LeaseTimings.of(OneNode.SESSION_TIMEOUT);

  @Test
  void aStandbyKeepsItsClientsAsLongAsTheLeaderCanServeWithoutZooKeeper() throws Exception {
    OneNode a = behindServingLeader();
    assertThat(a.passesClientsOn()).isTrue();
    Duration leaderServesAtMost =
        TIMINGS.leftMin().plus(TIMINGS.renewInterval()).minus(TIMINGS.selfFenceLead());

    a.coordination().disconnect();
    a.waits(leaderServesAtMost);
    assertThat(a.passesClientsOn()).isTrue();

    a.waits(TIMINGS.selfFenceLead());
    assertThat(a.passesClientsOn()).isFalse();
  }

  private static OneNode behindServingLeader() throws Exception {
    FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
    OneNode a = OneNode.begunWith(ensemble, UnaryOperator.identity());
    NodeRecord record = a.standbyRecord(new NodeId("b"), false, Optional.empty());
    RelayRecord relay =
        new RelayRecord(
            Optional.of("b:4001"),
            RelayRecord.Refusals.NONE,
            false,
            false,
            Optional.empty(),
            Optional.empty());
    NodeRecord.CellRecord serving =
        record.cells().getFirst().withPhase(Phase.SERVING).withGateOpen(true).withRelay(relay);
    FakeCoordination b = ensemble.driver();
    b.start(OneNode.with(record, serving), a, Duration.ofSeconds(1));
    b.join(LIVE);
    a.coordination().leave(LIVE);
    a.standsBy();
    a.waits(TIMINGS.readInterval());
    return a;
  }
}
