package io.understudy.node.core.rules;

import static io.understudy.node.core.rules.OneNode.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.leadership.Prohibition.Kind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What becomes of a halt when coordination loses its data. */
final class LostHaltTest {
  private static final Instant AT = Instant.parse("2026-03-02T09:00:00Z");
  private static final Prohibition HALT = new Prohibition(LIVE, Kind.HALT, "h", "olga", "why", AT);

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
  private OneNode node;
  private ImmutableList<Prohibition> disk = ImmutableList.of();
  private long calls;

  @BeforeEach
  void begin() throws DriverException {
    node = OneNode.begunAlone(ensemble);
    node.serves();
  }

  private static Command.Meta meta(String id) {
    return new Command.Meta(LIVE, id, Epoch.NONE, "", "olga", false);
  }

  private void ask(Command command) {
    node.sees(new Observation.CommandReceived(++calls, command));
    waits(1);
  }

  private void waits(int seconds) {
    node.waits(Duration.ofSeconds(seconds));
    while (node.asks(Effect.SaveProhibitions.class)) {
      disk = node.asked(Effect.SaveProhibitions.class).held();
      node.ends(Effect.SaveProhibitions.class);
    }
  }

  private void restartWith(FakeEnsemble servers) throws DriverException {
    node.dies();
    node = OneNode.begunAsNew(servers);
    node.sees(new Observation.ProhibitionsLearned(disk, /* saved= */ true));
    node.standsBy();
    waits(1);
  }

  private void restartWithoutData() throws DriverException {
    restartWith(new FakeEnsemble(ImmutableList.of(LIVE)));
  }

  private Directives recorded() throws DriverException {
    return node.records().directives().value();
  }

  @Test
  void aNewRunRecordsItAgainAndOnlyUnhaltEndsIt() throws DriverException {
    ask(Command.of(HALT));

    restartWithoutData();
    assertThat(recorded().loggedOut()).isTrue();
    ask(new Command.Login(meta("l")));

    assertThat(recorded().loggedOut()).isFalse();
    assertThat(recorded().inForce(Kind.HALT))
        .singleElement()
        .returns("olga", Directives.CompletedRequest::operator)
        .returns("why", Directives.CompletedRequest::reason);

    ask(new Command.ResumeTrading(meta("u")));
    assertThat(recorded().tradingHalted()).isFalse();
    assertThat(disk).isEmpty();
  }

  @Test
  void aRunningNodeRecordsItAgain() throws DriverException {
    ask(Command.of(HALT));

    ensemble.loseData();
    waits(2);

    assertThat(recorded().tradingHalted()).isTrue();
    assertThat(node.record().gateOpen()).isFalse();
  }

  @Test
  void anEndedHaltStaysEnded() throws DriverException {
    ask(Command.of(HALT));
    ask(new Command.ResumeTrading(meta("u")));

    restartWithoutData();

    assertThat(recorded().tradingHalted()).isFalse();
  }

  @Test
  void aNodeThatMissedTheEndReadsIt() throws DriverException {
    ask(Command.of(HALT));
    ImmutableList<Prohibition> whileHalted = disk;
    ask(new Command.ResumeTrading(meta("u")));
    disk = whileHalted;

    restartWith(ensemble);

    assertThat(recorded().tradingHalted()).isFalse();
    assertThat(disk).isEmpty();
  }

  @Test
  void aHaltThatLaterRequestsHavePushedOutStaysEnded() throws DriverException {
    ask(Command.of(HALT));
    ImmutableList<Prohibition> whileHalted = disk;
    for (int i = 0; i <= Directives.COMPLETED_MAX + Directives.OLDER_MAX; i++) {
      ask(new Command.ResumeTrading(meta("u" + i)));
    }
    Directives full = recorded();
    assertThat(full.records(Kind.HALT, "h")).isFalse();
    disk = whileHalted;

    restartWith(ensemble);

    assertThat(recorded().tradingHalted()).isFalse();
    assertThat(disk).isEmpty();
    Instant later = full.completed().getLast().at().plusSeconds(1);
    assertThat(full.hasLost(new Prohibition(LIVE, Kind.HALT, "new", "olga", "", later)))
        .as("a full backup from before a halt")
        .isTrue();
  }

  @Test
  void aTimedHaltLastsForTheRestOfItsTime() throws DriverException {
    Optional<Duration> lasts = Optional.of(Duration.ofSeconds(75));
    ask(Command.of(new Prohibition(LIVE, Kind.HALT, "h", "olga", "", AT, lasts)));
    waits(62);

    restartWithoutData();

    waits(9);
    assertThat(recorded().tradingHalted()).isTrue();
    waits(9);
    assertThat(recorded().tradingHalted()).isFalse();
  }
}
