package io.understudy.node.page;

import static io.understudy.node.page.Phone.sees;
import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.ClusterScript.LIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.core.interruptions.Cause;
import io.understudy.node.core.interruptions.Interruption;
import io.understudy.node.core.interruptions.InterruptionRecord;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.testing.LongTier;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The page on a phone in Berlin, while nodes, lines and commands fail. */
@LongTier
class BadNightInChromiumTest {
  @RegisterExtension static final SharedBrowser SHARED = new SharedBrowser();

  private static final String NOT_KNOWN = "Not known whether orders pass: no update from node a";
  private static final String PAGE_OF_B = "Page of node b";
  private static final String REASON = "the engine sends <b>duplicates</b>, call Ben first";

  private final ClusterScript cluster = serving().page(B, "127.0.0.2:9481");
  private final FakeNodeControl control = new FakeNodeControl(cluster.status());
  private final LivingLoop loop = new LivingLoop(control);
  private final ViewersBrowser browser = SHARED.browser();
  private final Phone phone = new Phone(browser, control);
  private OpenPage page;

  private static ClusterScript serving() {
    return new ClusterScript().claimed(1).custody(A, 1).cell(A, Phase.SERVING, 1);
  }

  @BeforeEach
  void open() throws Exception {
    page = SHARED.open(control);
    browser.screen(360, 680);
    browser.prefers("dark", "reduce");
    var _ =
        browser.ask(
            "Emulation.setTimezoneOverride", ImmutableMap.of("timezoneId", "Europe/Berlin"));
  }

  @AfterEach
  void close() {
    page.close();
    loop.close();
  }

  private void signIn(String url, String role) throws Exception {
    browser.driver.get(url + "#" + OpenPage.pass(page.authority.issue("anna", role)));
    phone.reads("cluster", "demo");
  }

  private void signIn(String role) throws Exception {
    signIn(page.at("/").toString(), role);
  }

  private void publish() {
    loop.publish(cluster.status());
  }

  private void obeys(String halt) {
    ImmutableList<String> known = ImmutableList.of(halt);
    Optional<Compliance> obeys =
        Optional.of(new Compliance(known, known, ImmutableList.of(), true, ""));
    cluster.directives(d -> d.withTradingHalted(true));
    cluster.gate(A, false).complies(A, obeys).complies(B, obeys);
  }

  private void haltIsDone() {
    phone.tap("Halt");
    String halt = phone.confirms(Command.HaltTrading.class).meta().requestId();
    obeys(halt);
    loop.publish(cluster.accepted(halt, "halt").status());
    phone.reads("outcome", "Done: ");
  }

  private String focus() {
    return String.valueOf(
        browser.driver.executeScript(
            "return document.activeElement.id || document.activeElement.textContent"));
  }

  private void expectLinkToB(String within) {
    assertThat(phone.onScreen(within + " a.button")).containsExactly(PAGE_OF_B);
    assertThat(
            browser.driver.findElement(By.cssSelector(within + " a.button")).getAttribute("href"))
        .isEqualTo("https://127.0.0.2:9481/");
  }

  @Test
  void aSilentLineEndsAllPresentTenseAndThePageReturnsByItself() throws Exception {
    try (FailingLine line = new FailingLine(page.address())) {
      signIn(line.url(), "operator");
      haltIsDone();
      phone.tap("Unhalt");
      phone.type("reason", "all clear");
      phone.reads("ask", "Now: No orders pass");

      line.cut();
      phone.reads("ask", NOT_KNOWN, "needs the node's present state");
      assertThat(browser.text("ask")).doesNotContain("Now:", "may open again");
      assertThat(phone.texts("dialog button")).containsExactly("Cancel");
      expectLinkToB("dialog");
      phone.checkScreen("lost-question");
      assertThat(browser.text("outcome")).startsWith("Earlier: done.").doesNotContain("Done: ");
      assertThat(phone.texts("#as-of").getFirst())
          .startsWith("Everything below is as it was at 13:00:");

      line.restore();
      phone.reads("ask", "Now: No orders pass", "may open again");
      assertThat(browser.driver.findElement(By.id("reason")).getDomProperty("value"))
          .isEqualTo("all clear");
      assertThat(phone.texts("#as-of")).isEmpty();
    }
  }

  @Test
  void aStuckNodeIsNotBelievedAtFirstSightAndEverybodyGetsTheLink() throws Exception {
    signIn("viewer");
    loop.close();
    phone.reads("verdict", NOT_KNOWN);
    expectLinkToB("#verdict");
    phone.checkScreen("lost-viewer");

    browser.driver.get("about:blank");
    signIn("operator");
    assertThat(browser.text("verdict")).startsWith(NOT_KNOWN);
    phone.tap("Halt");
    assertThat(phone.texts("#actions button")).containsExactly("Halt", "Log out");
    assertThat(browser.text("ask")).contains(NOT_KNOWN).doesNotContain("Now:");
    expectLinkToB("dialog");
    phone.checkScreen("lost-halt");
    var _ = phone.confirms(Command.HaltTrading.class);
    assertThat(browser.text("outcome")).startsWith("Not known: ");
  }

  @Test
  void aCommandWhoseQuestionWasClosedShowsHowItEnds() throws Exception {
    signIn("operator");
    haltIsDone();
    assertThat(focus()).isEqualTo("outcome");

    CompletableFuture<CommandAnswer> hanging = new CompletableFuture<>();
    control.answer(_ -> hanging);
    phone.tap("Halt");
    phone.submit();
    phone.tap("Close");
    assertThat(focus()).isEqualTo("Halt");
    assertThat(browser.text("outcome")).startsWith("Under way: waiting").doesNotContain("Done");

    var _ = browser.driver.executeScript("scrollTo(0, 2000)");
    hanging.complete(
        new CommandAnswer.Rejected(
            new Rejection.Precondition("FULL", "too many halts are held", Optional.empty())));
    phone.reads("outcome", "Refused: too many halts are held", "Halt, gateway live, 13:00:");
    assertThat(phone.onScreen("#outcome p")).hasSize(1);
    phone.checkScreen("closed-refused");
  }

  @Test
  void aCommandWithoutAnAnswerIsStillFollowed() throws Exception {
    control.answer(command -> {
      obeys(command.meta().requestId());
      loop.publish(cluster.accepted(command.meta().requestId(), "halt").status());
      return CompletableFuture.completedFuture(
          new CommandAnswer.Accepted(command, new Epoch(1), false, "Accepted"));
    });
    signIn("operator");
    var _ =
        browser.driver.executeScript(
            """
            const realFetch = fetch;
            window.fetch = async (url, options) => {
              const answer = await realFetch(url, options);
              if (url === "/api/halt") throw new TypeError("the answer is lost");
              return answer;
            };
            """);
    phone.tap("Halt");
    phone.submit();
    phone.reads("ask", "may or may not have arrived", PAGE_OF_B);
    phone.tap("Cancel");
    phone.reads("outcome", "Done: ", "Halt, gateway live");
  }

  @Test
  void aHaltsReasonIsOnTheFirstScreenAndInTheQuestionThatEndsIt() throws Exception {
    Instant at = cluster.now();
    Optional<Duration> hour = Optional.of(Duration.ofHours(1));
    CompletedRequest halt =
        new CompletedRequest(
            "h1", "halt", "olga", REASON, new Epoch(1), at, hour, Duration.ZERO, hour);
    obeys("h1");
    cluster.directives(d -> d.withCompleted(halt));
    String line = "halt: " + REASON + " (until " + at.plusSeconds(3600) + ")";
    control.history(
        ImmutableList.of(new HistoryEntry(at, A, new Epoch(1), "Command", "olga", line)));
    publish();
    signIn("operator");

    phone.reads("to-do", "gateway live: Unhalt lets orders pass again");
    assertThat(String.join(" ", phone.onScreen("#verdict p"))).containsOnlyOnce(REASON);
    phone.reads("timeline", REASON + " (until 14:00:00 CET)");
    phone.checkScreen("halt-reason");
    phone.click(By.cssSelector("#to-do button"));
    assertThat(phone.onScreen("dialog .prohibition"))
        .containsExactly("Halt by olga at 13:00 CET, until 14:00 CET: " + REASON);
    phone.checkScreen("unhalt");
    phone.tap("Cancel");

    loop.publish(cluster.cell(A, Phase.STANDBY, 0).elected().status());
    phone.reads("verdict", "no node leads");
    assertThat(String.join(" ", phone.onScreen("#verdict p"))).containsOnlyOnce(REASON);
  }

  @Test
  void aReasonIsKeptWholeOrRefused() throws Exception {
    signIn("operator");
    phone.tap("Halt");
    phone.click(By.id("reason"));
    var _ = browser.ask("Input.insertText", ImmutableMap.of("text", "é".repeat(5000)));
    phone.submit();
    phone.reads("ask", "That is 5000 characters, and at most 500 can be kept");
    assertThat(control.submitted()).isEmpty();
    phone.checkScreen("too-long");

    phone.type("reason", Keys.chord(Keys.CONTROL, "a"));
    var _ = browser.ask("Input.insertText", ImmutableMap.of("text", "é".repeat(500)));
    assertThat(phone.confirms(Command.HaltTrading.class).meta().reason())
        .isEqualTo("é".repeat(500));
  }

  @Test
  void adviceHasTheButtonThatUnlocksOrTheLinkToIt() throws Exception {
    cluster.ledger(LoginLedger.EMPTY.locked(Instant.MAX, "the password was refused"));
    cluster.cell(A, Phase.STANDBY, 0).elected(B, A).custody(B, 1);
    cluster.cell(B, Phase.NEEDS_OPERATOR, 1).reason(B, "LoginsLocked", "run 'understudy unlock'");
    publish();
    signIn("operator");
    phone.reads("to-do", "then “Unlock logins” on the page of node b ends the lock");
    expectLinkToB("#verdict");
    phone.checkScreen("locked-elsewhere");

    cluster.cell(B, Phase.STANDBY, 0).elected(A, B).custody(A, 1);
    cluster.cell(A, Phase.NEEDS_OPERATOR, 1).reason(A, "LoginsLocked", "run 'understudy unlock'");
    publish();
    phone.reads("to-do", "then Unlock logins ends the lock");
    assertThat(browser.text("gateways")).contains("use Unlock logins");
    phone.checkScreen("locked");
    phone.click(By.cssSelector("#to-do button"));
    phone.type("reason", "new password");
    phone.checkScreen("unlock");
    Command.UnlockLogins unlock = phone.confirms(Command.UnlockLogins.class);
    assertThat(unlock.force()).isFalse();
    cluster.ledger(LoginLedger.EMPTY).accepted(unlock.meta().requestId(), "unlock");
    loop.publish(cluster.cell(A, Phase.SERVING, 1).status());
    phone.reads("outcome", "Done: ", "Unlock logins, gateway live");
    assertThat(phone.buttons()).doesNotContain("Unlock logins");
  }

  @Test
  void ofTwoGatewaysEachHasItsOwnButtonsAndTheTakeoverStandsBesideItsVerdict() throws Exception {
    cluster.gone(B).cell(A, Phase.NEEDS_OPERATOR, 1).reason(A, "OperatorCodeNeeded", "a code");
    ClusterScript paper = new ClusterScript().gone(B).claimed(4).custodyAlone(B, 4);
    paper.notReady(A, "HeldAlone", "");
    loop.publish(TwoGateways.of(cluster.status(), paper.status()));
    signIn("operator");

    phone.reads("verdict", "Take over");
    assertThat(phone.onScreen("#verdict :is(.which, button)"))
        .containsExactly("gateway live: ", "gateway paper: ", "Take over");
    assertThat(browser.text("to-do"))
        .contains("gateway live: Log in asks for the code", "force the takeover with Take over")
        .doesNotContain("understudy login", "understudy failover");
    phone.checkScreen("two-gateways");
    phone.tap("Take over");
    phone.type("takeover-name", "b");
    Command.Meta takeover = phone.confirms(Command.Failover.class).meta();
    assertThat(takeover.gateway()).isEqualTo(TwoGateways.PAPER);
    assertThat(takeover.expectedEpoch()).isEqualTo(new Epoch(4));

    phone.click(By.xpath("//div[h3='Gateway live']/button[.='Halt']"));
    assertThat(browser.text("ask")).contains("one-time code").doesNotContain("paper");
    assertThat(phone.confirms(Command.HaltTrading.class).meta().gateway()).isEqualTo(LIVE);
    phone.reads("outcome", "Halt, gateway live", "Take over, gateway paper");
    phone.reads("outcome", "Under way: the node has accepted the command");
    phone.checkScreen("two-outcomes");
  }

  @Test
  void withoutAQuorumOtherNodesAreOnlyLastKnownAndAHeldHaltHasItsReason() throws Exception {
    cluster.elected(B, A).custody(B, 1).cell(A, Phase.STANDBY, 0).cell(B, Phase.SERVING, 1);
    var held = new Prohibition(LIVE, Prohibition.Kind.HALT, "h1", "olga", REASON, cluster.now());
    ImmutableList<String> known = ImmutableList.of("h1");
    cluster.complies(
        A, Optional.of(new Compliance(known, known, ImmutableList.of(held), true, "")));
    loop.publish(cluster.connected(false).status());
    signIn("operator");

    phone.reads("to-do", "ask another node");
    assertThat(browser.text("verdict")).contains("lost contact with coordination", REASON);
    expectLinkToB("#verdict");
    assertThat(browser.text("gateways"))
        .contains("last known: node b leads", "last known as", "gate not known")
        .doesNotContain("gate open", "logged in");
    phone.checkScreen("no-quorum");
    var _ = browser.driver.executeScript("document.getElementById('gateways').scrollIntoView()");
    phone.checkScreen("no-quorum-nodes");
    phone.tap("Halt");
    expectLinkToB("dialog");
  }

  @Test
  void aDayHasItsMinutesAndWholeCausesInTheReadersZone() throws Exception {
    Instant now = cluster.now();
    String cause =
        "node a: the login failed, because typing the one-time code took longer than 21 s and the"
            + " code was not submitted; next login at ";
    Instant yesterday = now.minus(Duration.ofDays(1));
    control.interruptions(
        new InterruptionRecord(
            now.minus(Duration.ofDays(3)),
            now,
            ImmutableList.of(
                Interruption.of(yesterday, yesterday.plusSeconds(9000), Cause.HALTED, "halted"),
                Interruption.of(
                    now.minusSeconds(7200),
                    now.minusSeconds(5400),
                    Cause.STALLED,
                    cause + now.minusSeconds(5400)),
                Interruption.of(now.minusSeconds(900), now.minusSeconds(840), Cause.DRILL, "drill"),
                Interruption.of(
                    now.minusSeconds(600),
                    now.minusSeconds(300),
                    Cause.UNSEEN,
                    "no node saw it"))));
    signIn("viewer");

    phone.reads("days", "Today: orders could not pass for 31 min; 5 min not known");
    assertThat(browser.text("days")).contains(cause + "11:30:00 CET");
    assertThat(browser.text("main")).doesNotContainPattern("\\d\\dZ|UTC");
    assertThat(phone.texts("#days .steps"))
        .satisfiesExactly(
            all ->
                assertThat(all).startsWith("All days since Tue, 17 Nov 2026:").contains("operator"),
            day -> assertThat(day).isEqualTo("This day:fault 30 minunknown 5 minplanned 1 min"));
    var _ = browser.driver.executeScript("document.getElementById('days-part').scrollIntoView()");
    phone.checkScreen("days");
    phone.click(By.cssSelector(".strip input:nth-last-child(2)"));
    sees("yesterday")
        .until(
            () -> browser.text("days").contains("19 Nov 2026: orders could not pass for 150 min"));
  }
}
