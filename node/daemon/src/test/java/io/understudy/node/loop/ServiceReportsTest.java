package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.leadership.LeaseTimings;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.Supervisor;
import io.understudy.node.testing.ClusterScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceReportsTest {
  private static final Duration WATCHDOG = Duration.ofSeconds(3);
  private static final LeaseTimings LEASE = LeaseTimings.of(Duration.ofSeconds(6));

  private final ClusterScript cluster = new ClusterScript();
  private Listener manager = new Listener(Optional.of(WATCHDOG));
  private MonotonicTime now = new MonotonicTime(0);
  private ServiceReports reports = new ServiceReports(manager, () -> now, LEASE);

  private void watched(int watchdogSeconds, int sessionTimeoutSeconds) {
    manager = new Listener(Optional.of(Duration.ofSeconds(watchdogSeconds)));
    reports =
        new ServiceReports(
            manager, () -> now, LeaseTimings.of(Duration.ofSeconds(sessionTimeoutSeconds)));
    cluster.cell(ClusterScript.A, Phase.SERVING, 1);
  }

  private List<String> passAfter(long millis) {
    now = now.plus(Duration.ofMillis(millis));
    manager.heard.clear();
    reports.accept(cluster.status());
    return manager.heard;
  }

  @Test
  void theNodeIsReadyOnceItsGatewaysAreFencedAndTheClusterKnowsIt() {
    cluster.cell(ClusterScript.A, Phase.SELF_FENCING, 0).withoutSnapshot();
    assertThat(passAfter(0)).doesNotContain("ready");

    cluster.cell(ClusterScript.A, Phase.STANDBY, 0);
    assertThat(passAfter(100)).doesNotContain("ready");

    ClusterScript joined = new ClusterScript();
    reports.accept(joined.connected(false).status());
    assertThat(manager.heard).doesNotContain("ready");
    reports.accept(joined.connected(true).status());
    assertThat(manager.heard).contains("ready");
  }

  @Test
  void aSlowStartIsGivenMoreTimeForFiveMinutesAtMost() {
    cluster.cell(ClusterScript.A, Phase.SELF_FENCING, 0);
    assertThat(passAfter(0)).contains("starting PT30S");
    assertThat(passAfter(4_999)).doesNotContain("starting PT30S");
    assertThat(passAfter(1)).contains("starting PT30S");
    assertThat(passAfter(294_999)).contains("starting PT30S");
    assertThat(passAfter(5_000)).doesNotContain("starting PT30S");
  }

  @Test
  void aStartThatCannotStopAGatewayIsGivenNoMoreTime() {
    cluster.cell(ClusterScript.A, Phase.SELF_FENCING, 0);
    cluster.reason(ClusterScript.A, "FenceFailed", "the gateway could not be stopped");
    assertThat(passAfter(0)).doesNotContain("starting PT30S");
  }

  @Test
  void aNodeThatIsReadyNeedsNoMoreTimeToStart() {
    assertThat(passAfter(0)).contains("ready").doesNotContain("starting PT30S");
    assertThat(passAfter(10_000)).doesNotContain("starting PT30S");
  }

  @Test
  void readinessIsToldThreeTimesForOneMessageMayGetLost() {
    assertThat(passAfter(0)).contains("ready");
    assertThat(passAfter(999)).doesNotContain("ready");
    assertThat(passAfter(1)).contains("ready");
    assertThat(passAfter(1_000)).contains("ready");
    assertThat(passAfter(1_000)).doesNotContain("ready");
  }

  @Test
  void aSignOfLifeComesEachSecondOrEveryThirdOfAShortWatchdogsTime() {
    watched(15, 30);
    cluster.leaseLeft(Duration.ofSeconds(22));
    assertThat(passAfter(0)).contains("alive");
    assertThat(passAfter(999)).doesNotContain("alive");
    assertThat(passAfter(1)).contains("alive");

    watched(1, 2);
    assertThat(passAfter(0)).contains("alive");
    assertThat(passAfter(333)).doesNotContain("alive");
    assertThat(passAfter(1)).contains("alive");
  }

  /** Not later, because the daemon may freeze. Not much earlier, because it may fence itself. */
  @ParameterizedTest
  @ValueSource(ints = {6, 30, 60})
  void theWatchdogOfALeaderThatIsCutOffExpiresJustBeforeItsLease(int sessionTimeout) {
    watched(sessionTimeout / 2, sessionTimeout);
    long killedWithLeft = Long.MAX_VALUE;
    for (long left = sessionTimeout * 800L + 1; left > 0; left -= 250) {
      cluster.leaseLeft(Duration.ofMillis(left));
      if (passAfter(250).contains("alive")) {
        killedWithLeft = left - sessionTimeout * 500L;
      }
    }
    assertThat(killedWithLeft).isBetween(0L, 250L);
  }

  @Test
  void aWatchdogThatIsLongerThanAHealthyLeaseIsFedAllTheSame() {
    watched(60, 30);
    cluster.leaseLeft(Duration.ofSeconds(23));
    assertThat(passAfter(0)).contains("alive");
  }

  @Test
  void theLoopLearnsWhenTheNextSignOfLifeIsDue() {
    assertThat(reports.aliveIn()).contains(Duration.ZERO);
    assertThat(passAfter(0)).contains("alive");
    assertThat(passAfter(400)).doesNotContain("alive");
    assertThat(reports.aliveIn()).contains(Duration.ofMillis(600));

    cluster.cell(ClusterScript.A, Phase.SERVING, 1).withoutLease();
    assertThat(passAfter(2_000)).doesNotContain("alive");
    assertThat(reports.aliveIn()).contains(Duration.ZERO);
    assertThat(new ServiceReports(new Listener(Optional.empty()), () -> now, LEASE).aliveIn())
        .isEmpty();
  }

  @Test
  void aLeaderWithoutALeaseGivesNoSignOfLife() {
    for (Phase phase : Phase.values()) {
      cluster.cell(ClusterScript.A, phase, 1);
      assertThat(passAfter(2_000)).as("%s with a lease", phase).contains("alive");
    }
    cluster.withoutLease();
    for (Phase phase : Phase.values()) {
      cluster.cell(ClusterScript.A, phase, 1);
      if (phase == Phase.STANDBY) {
        assertThat(passAfter(2_000)).as("a standby needs no lease").contains("alive");
      } else {
        assertThat(passAfter(2_000)).as("%s without a lease", phase).doesNotContain("alive");
      }
    }
  }

  @Test
  void aNodeThatCannotStopItsGatewayGivesNoSignOfLifeWhateverItsLease() {
    cluster.cell(ClusterScript.A, Phase.CEDING, 1);
    cluster.reason(ClusterScript.A, "FenceFailed", "could not stop the gateway");
    assertThat(passAfter(2_000)).doesNotContain("alive");
    cluster.reason(ClusterScript.A, "Ceded", "no longer leading, the gateway is logged out");
    assertThat(passAfter(2_000)).contains("alive");
  }

  @Test
  void withoutAWatchdogThereIsNoSignOfLife() {
    Listener unwatched = new Listener(Optional.empty());
    new ServiceReports(unwatched, () -> now, LEASE).accept(cluster.status());
    assertThat(unwatched.heard).contains("ready").doesNotContain("alive");
  }

  @Test
  void theStatusSaysWhyForEachCellAndOnlyWhenItChanges() {
    cluster.reason(ClusterScript.A, "Standby", "standby, node b leads");
    assertThat(passAfter(0)).contains("live STANDBY: standby, node b leads");
    assertThat(passAfter(600)).noneMatch(line -> line.startsWith("live"));

    cluster.connected(false);
    assertThat(passAfter(600))
        .contains("Coordination does not answer; live STANDBY: standby, node b leads");
  }

  @Test
  void aStatusThatChangesAllTheTimeIsToldNowAndThenAndAtLast() {
    assertThat(passAfter(0)).anyMatch(line -> line.startsWith("live"));
    cluster.reason(ClusterScript.A, "Standby", "one");
    assertThat(passAfter(100)).noneMatch(line -> line.startsWith("live"));
    cluster.reason(ClusterScript.A, "Standby", "two");
    assertThat(passAfter(400)).contains("live STANDBY: two");
  }

  @Test
  void aLongSentenceIsCut() {
    cluster.reason(ClusterScript.A, "Standby", "x".repeat(5_000));
    assertThat(passAfter(0)).allMatch(line -> line.length() < 200);
  }

  /** Records its calls. */
  @Test
  void aNodeThatServesAloneNeedsNoLeaseForItsSignsOfLife() {
    cluster.cell(ClusterScript.A, Phase.SERVING, 1).withoutLease().connected(false);
    cluster.custody(ClusterScript.A, 1);
    assertThat(passAfter(2_000)).doesNotContain("alive");

    cluster.custodyAlone(ClusterScript.A, 1);
    assertThat(passAfter(2_000)).contains("alive");
  }

  private static final class Listener implements Supervisor {
    private final Optional<Duration> watchdog;
    private final List<String> heard = new ArrayList<>();

    Listener(Optional<Duration> watchdog) {
      this.watchdog = watchdog;
    }

    @Override
    public Optional<Duration> watchdogTimeout() {
      return watchdog;
    }

    @Override
    public void starting(Duration patience) {
      heard.add("starting " + patience);
    }

    @Override
    public void ready() {
      heard.add("ready");
    }

    @Override
    public void alive() {
      heard.add("alive");
    }

    @Override
    public void stopping() {
      heard.add("stopping");
    }

    @Override
    public void status(String sentence) {
      heard.add(sentence);
    }
  }
}
