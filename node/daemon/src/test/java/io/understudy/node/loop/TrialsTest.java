package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Reason;
import io.understudy.node.core.positions.Scope;
import io.understudy.node.core.positions.Tolerances;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.testing.PlantedBug;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a standby repeats which step, and what it leaves running. */
final class TrialsTest {
  private final FakeBroker broker = new FakeBroker();
  private final FakeGateway gateway = new FakeGateway(new NodeId("a"), broker);
  private final BugSite bug = new BugSite();
  private final GatewayDriver driver = bug.around(GatewayDriver.class, gateway);
  private final Deque<Runnable> lane = new ArrayDeque<>();
  private MonotonicTime now = new MonotonicTime(0);
  private boolean secretMissing;
  private boolean diskFull;
  private boolean startFails;
  private int starts;

  private Trials standby(boolean warm) throws DriverException {
    GatewayId live = new GatewayId("live");
    gateway.inputs = Optional.of("as installed");
    CellDrivers cell =
        new CellDrivers(
            live,
            driver,
            SecondFactorKind.NONE,
            Optional.empty(),
            Optional.empty(),
            Tolerances.EXACT,
            Scope.ALL,
            new FakeRelay(),
            Duration.ZERO,
            Duration.ZERO,
            PlainDrivers.noFaults(),
            () -> failIf(secretMissing, "no password"),
            PlainDrivers.localBooks(live),
            Optional.empty(),
            new CellDrivers.Standby(warm, () -> failIf(diskFull, "no room")));
    Trials trials =
        new Trials(
            cell,
            new ReadingBugs(new Mailbox(), () -> now),
            () -> now,
            lane::add,
            () -> {
              starts++;
              failIf(startFails, "no display");
              var _ = driver.start();
            });
    trials.standsBy(true);
    assertThat(obstacle(trials)).contains("has not ended yet");
    if (warm) {
      trials.start();
    }
    assertThat(after(trials, Duration.ZERO)).isEmpty();
    return trials;
  }

  private static void failIf(boolean fails, String cause) throws DriverException {
    if (fails) {
      throw DriverException.permanentError(cause);
    }
  }

  private String obstacle(Trials trials) {
    return trials.probed(gateway.probe()).obstacle().map(Reason::sentence).orElse("");
  }

  private String after(Trials trials, Duration time) {
    now = now.plus(time);
    var _ = obstacle(trials);
    while (!lane.isEmpty()) {
      lane.remove().run();
    }
    return obstacle(trials);
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "trial"})
  void aBugFailsTheTrialUntilOnePasses(String call) throws DriverException {
    Trials trials = standby(false);
    bug.plantIn(call);
    assertThat(after(trials, Duration.ofDays(1))).contains("failed: Understudy has a bug");
    bug.remove();
    assertThat(after(trials, Duration.ofMinutes(1))).isEmpty();
  }

  @Test
  void aBugInTheFenceOfATrialIsNotSurvived() throws DriverException {
    Trials trials = standby(false);
    bug.plantIn("fence");
    assertThatThrownBy(() -> after(trials, Duration.ofDays(1))).isInstanceOf(PlantedBug.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theStartIsRepeatedAfterAChangeAndDaily(boolean warm) throws DriverException {
    Trials trials = standby(warm);
    assertThat(after(trials, Duration.ofHours(23))).isEmpty();
    assertThat(starts).isOne();

    assertThat(after(trials, Duration.ofHours(1))).isEmpty();
    assertThat(starts).isEqualTo(2);
    gateway.inputs = Optional.of("updated");
    assertThat(after(trials, Duration.ofMinutes(1))).isEmpty();

    assertThat(starts).isEqualTo(3);
    assertThat(gateway.probe().process())
        .isEqualTo(warm ? ProcessState.LISTENING : ProcessState.STOPPED);
    assertThat(broker.logins()).isZero();
  }

  @Test
  void aColdStandbyRepeatsAFailedStartAlthoughNothingHasChanged() throws DriverException {
    Trials trials = standby(false);
    startFails = true;
    assertThat(after(trials, Duration.ofDays(1))).endsWith("no display");
    startFails = false;
    assertThat(after(trials, Duration.ofMinutes(1))).isEmpty();
  }

  @Test
  void aCheapStepThatFailsLeavesTheProgramRunning() throws DriverException {
    Trials trials = standby(true);
    secretMissing = true;
    assertThat(after(trials, Duration.ofDays(1))).endsWith("no password");
    assertThat(gateway.probe().process()).isEqualTo(ProcessState.LISTENING);
  }

  @Test
  void aDiskThatFillsIsNoticedWithinAMinuteAndSoIsItsRepair() throws DriverException {
    Trials trials = standby(true);
    diskFull = true;
    assertThat(after(trials, Duration.ofMinutes(1))).endsWith("no room");
    diskFull = false;
    assertThat(after(trials, Duration.ofMinutes(1))).isEmpty();
    assertThat(starts).isOne();
  }

  @Test
  void aTrialThatATakeoverHasOvertakenDoesNothing() throws DriverException {
    Trials trials = standby(true);
    now = now.plus(Duration.ofDays(1));
    var _ = obstacle(trials);
    trials.standsBy(false);

    lane.remove().run();

    assertThat(starts).isOne();
    assertThat(gateway.probe().process()).isEqualTo(ProcessState.LISTENING);
  }

  @Test
  void aDriverThatRunsNothingIsNeverStarted() throws DriverException {
    Trials trials = standby(true);
    gateway.inputs = Optional.empty();
    assertThat(after(trials, Duration.ofDays(2))).isEmpty();
    assertThat(starts).isOne();
  }

  @Test
  void aStartThatFindsTheProgramRunningDoesNotCountForNewFiles() throws DriverException {
    Trials trials = standby(true);
    gateway.inputs = Optional.of("updated");

    trials.start();

    assertThat(starts).as("the first, this one, and that of a trial").isEqualTo(3);
  }

  @Test
  void aColdStandbyRemembersThatItsStartHasFailedInATakeover() throws DriverException {
    Trials trials = standby(false);
    startFails = true;
    trials.standsBy(false);
    assertThatThrownBy(trials::start).hasMessage("no display");
    trials.standsBy(true);

    assertThat(after(trials, Duration.ZERO)).endsWith("no display");
  }

  @Test
  void theDailyStartWaitsForTheEndOfASwitchover() throws DriverException {
    Trials trials = standby(true);
    trials.switchover(true);
    assertThat(after(trials, Duration.ofDays(1))).isEmpty();
    assertThat(starts).isOne();

    trials.switchover(false);
    assertThat(after(trials, Duration.ofMinutes(1))).isEmpty();
    assertThat(starts).isEqualTo(2);
  }

  @Test
  void aPauseFollowsASlowFailure() throws DriverException {
    Trials trials = standby(false);
    startFails = true;
    now = now.plus(Duration.ofDays(1));
    var _ = obstacle(trials);

    assertThat(after(trials, Duration.ofMinutes(2))).endsWith("no display");
    assertThat(lane).isEmpty();
  }
}
