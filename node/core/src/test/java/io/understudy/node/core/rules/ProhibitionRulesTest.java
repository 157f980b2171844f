package io.understudy.node.core.rules;

import static io.understudy.node.core.rules.OneNode.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.cell.HeldProhibitions;
import io.understudy.node.core.gateway.GatewayStatus.ProcessState;
import io.understudy.node.core.gateway.GatewayStatus.SessionState;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.HistoryKind;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.leadership.Prohibition.Kind;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Effect;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.FakeEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A halt, logout or pause at a node without a quorum, and its way into the records. */
final class ProhibitionRulesTest {
  private static final Instant EARLIER = Instant.parse("2026-03-02T09:00:00Z");

  private final FakeEnsemble ensemble = new FakeEnsemble(ImmutableList.of(LIVE));
  private OneNode node;
  private long calls;

  @BeforeEach
  void begin() throws DriverException {
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
  }

  private static Prohibition given(Kind kind, String id) {
    return new Prohibition(LIVE, kind, id, "olga", "duplicates", EARLIER);
  }

  private CommandAnswer ask(Command command) {
    node.sees(new Observation.CommandReceived(++calls, command));
    return node.asked(Effect.AnswerCommand.class).answer();
  }

  private CommandAnswer unhalt(String id, String... seen) {
    return ask(
        new Command.ResumeTrading(
            new Command.Meta(
                LIVE,
                id,
                Epoch.NONE,
                "fixed",
                "olga",
                false,
                Optional.of(ImmutableSet.copyOf(seen)),
                Optional.empty())));
  }

  private void learns(Prohibition prohibition, boolean saved) {
    node.sees(new Observation.ProhibitionsLearned(ImmutableList.of(prohibition), saved));
  }

  private Compliance compliance() {
    return node.record().compliance().orElseThrow();
  }

  private Directives recorded() throws DriverException {
    return node.records().directives().value();
  }

  private ImmutableList<HistoryEntry> commands() throws DriverException {
    return node.coordination().history(LIVE, 50).stream()
        .filter(line -> line.is(HistoryKind.COMMAND))
        .collect(ImmutableList.toImmutableList());
  }

  @Test
  void aHaltWithoutAQuorumShutsTheGateBeforeTheDiskAnswers() {
    node.serves();
    ensemble.loseQuorum();

    assertThat(ask(Command.of(given(Kind.HALT, "h1")))).isInstanceOf(CommandAnswer.Accepted.class);

    assertThat(node.record().gateOpen()).isFalse();
    assertThat(compliance().obeyed()).containsExactly("h1");
    assertThat(compliance().remembers("h1")).isFalse();
    node.ends(Effect.SaveProhibitions.class);
    assertThat(compliance().remembers("h1")).isTrue();
  }

  private void gives(Kind kind, String id, int seconds) {
    learns(
        new Prohibition(
            LIVE, kind, id, "olga", "TWS", EARLIER, Optional.of(Duration.ofSeconds(seconds))),
        false);
    node.waits(Duration.ofSeconds(1));
  }

  @Test
  void theLongestTimeEndsAHaltWhateverTheWallClockSays() throws DriverException {
    node.serves();
    gives(Kind.HALT, "long", 10);
    gives(Kind.HALT, "short", 2);
    node.clockIs(EARLIER.plus(Duration.ofDays(1)));
    node.waits(Duration.ofSeconds(6));
    assertThat(recorded().tradingHalted()).isTrue();
    node.waits(Duration.ofSeconds(4));
    assertThat(recorded().tradingHalted()).isFalse();
  }

  @Test
  void aHaltWithoutATimeOutlastsATimedOne() throws DriverException {
    node.serves();
    gives(Kind.HALT, "timed", 3);
    learns(given(Kind.HALT, "h1"), false);
    node.waits(Duration.ofSeconds(6));
    assertThat(recorded().tradingHalted()).isTrue();
  }

  @Test
  void aNodeThatStartsContinuesTheCount() throws DriverException {
    node.standsBy();
    gives(Kind.LOGOUT, "timed", 75);
    node.waits(Duration.ofSeconds(64));
    node.dies();
    node = OneNode.begun(ensemble, SecondFactorKind.NONE);
    node.standsBy();
    node.waits(Duration.ofSeconds(7));
    assertThat(recorded().loggedOut()).isTrue();
    node.waits(Duration.ofSeconds(9));
    assertThat(recorded().loggedOut()).isFalse();
  }

  @Test
  void ofTooManyTheNewestStaysAlthoughItHasATime() {
    HeldProhibitions holding = HeldProhibitions.empty(new MonotonicTime(0));
    for (int i = 0; i < HeldProhibitions.HELD_MAX; i++) {
      holding = holding.with(given(Kind.HALT, "h" + i), holding.newsAt());
    }
    Prohibition newest =
        new Prohibition(
            LIVE, Kind.HALT, "timed", "olga", "", EARLIER, Optional.of(Duration.ofSeconds(1)));
    assertThat(holding.with(newest, holding.newsAt()).held())
        .hasSize(HeldProhibitions.HELD_MAX)
        .contains(newest);
  }

  @Test
  void aTimedLogoutEndsByItself() throws DriverException {
    node.standsBy();
    gives(Kind.LOGOUT, "timed", 3);
    assertThat(recorded().loggedOut()).isTrue();
    node.waits(Duration.ofSeconds(6));
    assertThat(recorded().loggedOut()).isFalse();
  }

  @Test
  void aTimedLogoutDoesNotGrantTheFirstLogin() throws DriverException {
    node = OneNode.begunAsNew(new FakeEnsemble(ImmutableList.of(LIVE)));
    node.standsBy();
    gives(Kind.LOGOUT, "timed", 2);
    node.waits(Duration.ofSeconds(6));
    assertThat(recorded().loggedOut()).isTrue();
  }

  @Test
  void aFullDiskIsReportedAndTriedAgain() {
    node.serves();
    ensemble.loseQuorum();
    var _ = ask(Command.of(given(Kind.HALT, "h1")));

    node.fails(Effect.SaveProhibitions.class);

    assertThat(node.record().gateOpen()).isFalse();
    assertThat(compliance().saveFailure()).isEqualTo("it did not work");
    assertThat(node.asks(Effect.SaveProhibitions.class)).isFalse();
    node.waits(Duration.ofSeconds(2));
    node.ends(Effect.SaveProhibitions.class);
    assertThat(compliance().remembers("h1")).isTrue();
  }

  @Test
  void theHistoryGetsItOnceWithItsTrueTimeAndTheFileKeepsItAsRecorded() throws DriverException {
    node.serves();
    ensemble.loseQuorum();
    Instant typed = node.now().wall();
    var _ = ask(Command.of(given(Kind.HALT, "h1")));
    node.ends(Effect.SaveProhibitions.class);
    node.waits(Duration.ofSeconds(1));

    ensemble.regainQuorum();
    node.waits(Duration.ofSeconds(1));

    assertThat(recorded().tradingHalted()).isTrue();
    assertThat(commands())
        .singleElement()
        .returns(typed, HistoryEntry::at)
        .returns("olga", HistoryEntry::actor)
        .returns("halt: duplicates", HistoryEntry::sentence);
    assertThat(node.asked(Effect.SaveProhibitions.class).held())
        .singleElement()
        .returns(true, Prohibition::recorded);
    assertThat(node.record().gateOpen()).isFalse();
  }

  @Test
  void aNodeThatIsNotInTheElectionRecordsIt() throws DriverException {
    learns(given(Kind.PAUSE, "p1"), /* saved= */ false);
    node.waits(Duration.ofMillis(100));

    assertThat(node.records().election().candidates()).isEmpty();
    assertThat(recorded().paused()).isTrue();
  }

  @Test
  void aLogoutWithoutAQuorumLogsOut() {
    node.serves();
    ensemble.loseQuorum();
    var _ = ask(Command.of(given(Kind.LOGOUT, "l1")));
    assertThat(compliance().obeyed()).isEmpty();

    node.ends(Effect.Logout.class);

    assertThat(compliance().obeyed()).containsExactly("l1");
  }

  @Test
  void aSavedLogoutKeepsTheNextRunFromLoggingIn() throws DriverException {
    learns(given(Kind.LOGOUT, "l1"), /* saved= */ true);
    node.standsBy();

    assertThat(node.phase()).isEqualTo(Phase.STANDBY);
    assertThat(commands()).singleElement().returns(EARLIER, HistoryEntry::at);
  }

  private CommandAnswer dryHalt(String id, Epoch expected) {
    return ask(new Command.HaltTrading(new Command.Meta(LIVE, id, expected, "", "olga", true)));
  }

  @Test
  void aDryRunSaysWhatTheHaltItselfWouldDo() {
    node.serves();
    var _ = ask(Command.of(given(Kind.HALT, "h1")));
    var _ = unhalt("u1", "h1");

    assertThat(dryHalt("h1", Epoch.NONE))
        .isEqualTo(new CommandAnswer.WouldDo("would do nothing: this request was accepted before"));
    assertThat(dryHalt("h2", new Epoch(99)))
        .isInstanceOfSatisfying(
            CommandAnswer.Rejected.class,
            no -> assertThat(no.rejection()).isInstanceOf(Rejection.StaleEpoch.class));
    ensemble.loseQuorum();
    assertThat(dryHalt("h2", new Epoch(99))).isInstanceOf(CommandAnswer.WouldDo.class);
    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void anUnhaltNeedsAQuorum() {
    node.serves();
    var _ = ask(Command.of(given(Kind.HALT, "h1")));
    ensemble.loseQuorum();

    assertThat(unhalt("u1", "h1"))
        .isInstanceOfSatisfying(
            CommandAnswer.Rejected.class,
            no -> assertThat(no.rejection()).isInstanceOf(Rejection.NoQuorum.class));
  }

  @Test
  void anUnhaltEndsOnlyWhatItHasSeen() {
    node.serves();
    var _ = ask(Command.of(given(Kind.HALT, "h1")));
    learns(given(Kind.HALT, "h2"), /* saved= */ false);

    assertThat(unhalt("u1", "h1"))
        .isInstanceOfSatisfying(
            CommandAnswer.Rejected.class,
            no ->
                assertThat(no.rejection().sentence())
                    .contains("has not seen the halt by olga at 2026-03-02T09:00:00Z"));
    node.waits(Duration.ofMillis(300));
    assertThat(unhalt("u2", "h1", "h2")).isInstanceOf(CommandAnswer.Accepted.class);
    assertThat(node.record().gateOpen()).isTrue();
  }

  @Test
  void aNodeThatReturnsBringsOnlyTheHaltsThatWereNeverSeen() {
    node.serves();
    var _ = ask(Command.of(given(Kind.HALT, "h1")));
    var _ = unhalt("u1", "h1");

    learns(given(Kind.HALT, "h1"), /* saved= */ false);
    assertThat(node.record().gateOpen()).isTrue();

    learns(given(Kind.HALT, "h2"), /* saved= */ false);
    assertThat(node.record().gateOpen()).isFalse();
  }

  @Test
  void aRepeatedHaltFillsNeitherMemoryNorHistory() {
    ensemble.loseQuorum();
    for (int i = 0; i < 10; i++) {
      var _ = ask(Command.of(given(Kind.HALT, "h" + i)));
      node.waits(Duration.ofMillis(50));
    }

    assertThat(compliance().known()).containsExactly("h0", "h1", "h2", "h9");
  }

  private CommandAnswer ask(Kind kind, String id, Optional<Duration> lasts) {
    node.forgets(Effect.AnswerCommand.class);
    return ask(Command.of(new Prohibition(LIVE, kind, id, "olga", "why", EARLIER, lasts)));
  }

  @Test
  void aTimedLogoutEndsAfterAHundredHaltsHavePushedTheLastLoginOut() throws DriverException {
    node.serves();
    Directives used = Directives.NONE.withCompleted(request("l", "login"));
    for (int day = 0; day < 100; day++) {
      used =
          used.withCompleted(request("h" + day, "halt"))
              .withCompleted(request("u" + day, "unhalt"));
    }
    node.isOrdered(used);
    node.waits(Duration.ofSeconds(1));

    var _ = ask(Kind.LOGOUT, "lent", Optional.of(Duration.ofSeconds(10)));
    node.waits(Duration.ofSeconds(9));
    assertThat(recorded().loggedOut()).isTrue();
    node.gatewayIs(ProcessState.LISTENING, SessionState.LOGGED_OUT);
    node.ends(Effect.Logout.class);
    node.waits(Duration.ofSeconds(3));
    assertThat(recorded().loggedOut()).isFalse();

    node.runsPrograms(Duration.ofSeconds(5));
    assertThat(node.asks(Effect.Login.class)).isTrue();
  }

  @Test
  void anIdThatComesAgainWithAnotherDurationIsRefusedAndSaysWhetherTradingIsHalted()
      throws DriverException {
    node.serves();
    Optional<Duration> minute = Optional.of(Duration.ofMinutes(1));
    var _ = ask(Kind.HALT, "long", Optional.of(Duration.ofMinutes(2)));
    var _ = ask(Kind.HALT, "short", minute);
    node.waits(Duration.ofSeconds(20));

    assertThat(ask(Kind.HALT, "short", minute)).isInstanceOf(CommandAnswer.Accepted.class);
    assertThat(ask(Kind.HALT, "short", Optional.of(Duration.ofSeconds(40))))
        .as("the same end, as with --until")
        .isInstanceOf(CommandAnswer.Accepted.class);
    assertThat(ask(Kind.HALT, "short", Optional.of(Duration.ofSeconds(10))))
        .isInstanceOf(CommandAnswer.Rejected.class);
    assertThat(ask(Kind.HALT, "short", Optional.empty()).toString())
        .contains("another duration", "is halted, but by another command", "a new request id");

    node.waits(Duration.ofSeconds(105));
    assertThat(ask(Kind.HALT, "short", Optional.empty()).toString()).contains("is NOT halted");
    assertThat(recorded().tradingHalted()).isFalse();
  }

  @Test
  void anIdThatIsOnlyHeldIsRefusedWithAnotherDurationToo() {
    ensemble.loseQuorum();
    var _ = ask(Kind.HALT, "h", Optional.of(Duration.ofMinutes(1)));

    assertThat(ask(Kind.HALT, "h", Optional.empty())).isInstanceOf(CommandAnswer.Rejected.class);
  }

  @Test
  void theRecordRemembersProhibitionsLongerThanOtherRequestsButNotWithoutLimit() {
    Directives directives = Directives.NONE;
    for (int i = 0; i < 100; i++) {
      directives = directives.withCompleted(request("h" + i, "halt"));
      directives = directives.withCompleted(request("u" + i, "unhalt"));
      directives = directives.withCompleted(request("r" + i, "reconcile"));
    }

    assertThat(directives.completed()).hasSize(Directives.COMPLETED_MAX + Directives.OLDER_MAX);
    assertThat(directives.records(Kind.HALT, "h20")).isTrue();
    assertThat(directives.request("r20")).isEmpty();
  }

  private static Directives.CompletedRequest request(String id, String command) {
    return new Directives.CompletedRequest(id, command, "olga", "why", Epoch.NONE, EARLIER);
  }
}
