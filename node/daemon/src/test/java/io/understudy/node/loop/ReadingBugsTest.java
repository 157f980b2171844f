package io.understudy.node.loop;

import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.engine.EngineStatus;
import io.understudy.node.core.engine.StoppedServices;
import io.understudy.node.core.model.ComposeAct;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.spi.EngineDriver;
import io.understudy.node.spi.GatewayDriver;
import io.understudy.node.testing.LogLines;
import io.understudy.node.testing.PlantedBug;
import io.understudy.testing.SystemTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the lanes make of a bug in a reading, and who learns of it. */
final class ReadingBugsTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final EffectId ID = new EffectId(1);

  private final Mailbox mailbox = new Mailbox();
  private final Clocks clocks = new Clocks(InstantSource.system());
  private final BugSite bug = new BugSite();
  private final CellDrivers cell =
      ReadValues.cell(
          bug.around(GatewayDriver.class, new FakeGateway(new NodeId("a"), new FakeBroker())),
          Optional.empty());
  private final List<Observation> mail = new ArrayList<>();
  private MonotonicTime now = new MonotonicTime(0);
  private final ReadingBugs bugs = new ReadingBugs(mailbox, () -> now);

  /** Taking the mail throws if a lane has ended with a bug. */
  private <T> T awaitEnd(Class<T> type) {
    await("the effect has ended")
        .until(() -> {
          mail.addAll(mailbox.take(now, now));
          return mail.stream().anyMatch(type::isInstance);
        });
    return type.cast(mail.getLast());
  }

  private Observation.AccountRead readAccount() {
    try (CellLanes lanes =
        new CellLanes(cell, new DeafPeers(), (_, _) -> true, clocks, mailbox, _ -> {})) {
      lanes.readAccount(new Effect.ReadAccount(ID, LIVE, new Epoch(1)));
      return awaitEnd(Observation.AccountRead.class);
    }
  }

  @Test
  void aBugFailsTheReadingOfTheAccountAndIsNoReasonToMakeWay() {
    bug.plantIn("account");

    Observation.AccountRead end = readAccount();

    assertThat(end.reading()).isEmpty();
    assertThat(end.silent()).isFalse();
    assertThat(end.sentence()).contains("has a bug").doesNotContain("planted");
    assertThat(mail).contains(new Observation.BugSurvived("read the account"));
  }

  @Test
  void aBugInTheExplanationsLeavesTheFigures() {
    bug.plantIn("forgetsExecutionsAtMidnight");

    assertThat(readAccount().reading()).isPresent();
    assertThat(mail).contains(new Observation.BugSurvived("explain the day's fills"));
  }

  @Test
  void anEngineWhoseProbeHasABugIsUnknown() {
    try (EngineLanes lanes =
        new EngineLanes(
            cell,
            new EngineDrivers(new UnreadableEngine(), Optional::empty),
            (_, _) -> true,
            clocks,
            mailbox,
            bugs)) {
      lanes.run(new Effect.ProbeEngine(ID, LIVE));

      assertThat(awaitEnd(Observation.EngineProbed.class).status().activity())
          .isEqualTo(EngineStatus.Activity.UNKNOWN);
    }
  }

  @Test
  void aFullHeapIsNotSurvived() {
    assertThatThrownBy(() ->
            bugs.run(
                "read",
                () -> {
                  throw new OutOfMemoryError();
                }))
        .isInstanceOf(OutOfMemoryError.class);
  }

  @Test
  void aLastingBugIsLoggedTwiceADayAndItsWarningEndsADayAfterIt() throws InterruptedException {
    Observations seen = Observations.none(now);
    try (LogLines lines = LogLines.ofReadingBugs()) {
      for (int hour = 0; hour < 48; hour++) {
        now = now.plus(Duration.ofHours(1));
        assertThat(seen.readingBug(now).isPresent()).isEqualTo(hour > 0);
        bugs.report("read", new PlantedBug());
        for (Observation report : mailbox.take(now, now)) {
          seen = seen.with(report, new Now(Instant.EPOCH, now));
        }
      }
      assertThat(lines.events()).hasSize(4);
    }
    assertThat(seen.readingBug(now.plus(Duration.ofDays(1)))).isEmpty();
  }

  @Test
  @SystemTier
  void theLabsKnowTheLine(@TempDir Path folder) throws Exception {
    try (LogLines lines = LogLines.ofReadingBugs()) {
      bugs.report("read", new PlantedBug());
      Path log =
          Files.writeString(folder.resolve("log"), lines.events().getFirst().getFormattedMessage());

      Process search = new ProcessBuilder("../../ops/lib/reading-bugs.sh", log.toString()).start();

      assertThat(search.getInputStream()).hasContent(Files.readString(log));
      assertThat(search.waitFor()).isOne();
    }
  }

  private static final class UnreadableEngine implements EngineDriver {
    @Override
    public EngineStatus observe() {
      throw new PlantedBug();
    }

    @Override
    public void start(
        Epoch epoch,
        boolean clean,
        Optional<Instant> jobsRanUntil,
        Optional<StoppedServices> without) {}

    @Override
    public void resume() {}

    @Override
    public void leads(boolean leads) {}

    @Override
    public Optional<StoppedServices.Report> stopped() {
      return Optional.empty();
    }

    @Override
    public void stop() {}

    @Override
    public boolean finishJobs() {
      return false;
    }

    @Override
    public Optional<String> skippedJobs() {
      return Optional.empty();
    }

    @Override
    public Optional<Instant> jobsRanUntil() {
      return Optional.empty();
    }

    @Override
    public Optional<ComposeAct> byOwner() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}
