package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.DriverWaits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.engine.EngineStatus.Health;
import io.understudy.node.core.leadership.Directives.CompletedRequest;
import io.understudy.node.core.leadership.HistoryEntry;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginAttempt.Verdict;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.peers.PeerView;
import io.understudy.node.core.peers.ServerView;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.Phase;
import io.understudy.node.spi.Secret;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.testing.SampleEngine;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/**
 * The page as a person meets it. With {@code -Dunderstudy.pictures=DIRECTORY} it keeps pictures of
 * played states, for a review of the design.
 */
@LongTier
class StatusPageInChromiumTest {
  private static final Optional<Path> PICTURES =
      Optional.ofNullable(System.getProperty("understudy.pictures")).map(Path::of);

  private static final String VERSION = "0.2.0";
  private static final String SUBMITTED =
      "SUBMITTED: the gateway accepted the credentials and the code";

  @RegisterExtension static final SharedBrowser SHARED = new SharedBrowser();

  private final ClusterScript cluster = new ClusterScript().running(VERSION);
  private final FakeNodeControl control = new FakeNodeControl(cluster.status());
  private final List<HistoryEntry> lines = new ArrayList<>();
  private final LivingLoop loop = new LivingLoop(control);
  private final ViewersBrowser browser = SHARED.browser();
  private OpenPage page;

  @BeforeEach
  void open() throws Exception {
    cluster.servers(
        new ServerView("10.77.0.1:2281", true, "follower"),
        new ServerView("10.77.0.2:2281", true, "leader"),
        new ServerView("10.77.0.3:2281", true, "follower"));
    cluster.peer(answering(true));
    page = SHARED.open(control);
  }

  @AfterEach
  void close() {
    page.close();
    loop.close();
  }

  private PeerView answering(boolean answers) {
    return new PeerView(
        B,
        answers,
        cluster.now(),
        Optional.of(Duration.ofNanos(11_400_000)),
        Optional.of(Duration.ofMillis(-3)),
        Optional.of(Duration.ofSeconds(74)),
        Optional.of(VERSION),
        ImmutableList.of(),
        ImmutableList.of());
  }

  private void publish() {
    loop.publish(cluster.status());
  }

  private void line(NodeId node, long epoch, String kind, String actor, String sentence) {
    lines.addFirst(new HistoryEntry(cluster.now(), node, new Epoch(epoch), kind, actor, sentence));
    control.history(ImmutableList.copyOf(lines));
  }

  private void enters(Duration after, NodeId node, Phase phase, long epoch, String why) {
    cluster.after(after).cell(node, phase, epoch).reason(node, "Is" + phase, why);
    publish();
  }

  /** The leader serves since yesterday, and the other one stands by. */
  private void yesterday(NodeId leader, NodeId other) {
    line(leader, 0, "Command", "anna", "login: start of the week");
    cluster.after(Duration.ofSeconds(2)).elected(leader, other).claimed(1);
    line(leader, 1, "Claimed", leader.value(), "claimed epoch 1");
    cluster.after(Duration.ofSeconds(21));
    line(leader, 1, "Login", leader.value(), SUBMITTED);
    cluster.ledger(
        LoginLedger.EMPTY
            .withAttempt(new LoginAttempt("1", leader, new Epoch(1), cluster.now(), Verdict.OPEN))
            .withVerdict("1", Verdict.SUCCEEDED, cluster.now()));
    cluster.after(Duration.ofSeconds(1)).custody(leader, 1);
    line(leader, 1, "Serving", leader.value(), "holds the lease, epoch 1, serving");
    cluster
        .cell(leader, Phase.SERVING, 1)
        .reason(leader, "Serving", "holds the lease, epoch 1, serving")
        .reconciled(leader, new ReconciliationReport(14, ImmutableList.of(), 0, -1))
        .cell(other, Phase.STANDBY, 0)
        .reason(other, "Standby", "standby, node " + leader + " leads");
    cluster.after(Duration.ofHours(20));
    line(leader, 1, "Command", "anna", "reconcile: daily check");
    cluster.after(Duration.ofMinutes(47));
    publish();
  }

  /** Node b is lost, and a is on its way. */
  private void aTakesOver() {
    cluster.gone(B).peer(answering(false)).elected(A).claimed(2).custody(A, 2);
    enters(Duration.ofSeconds(6), A, Phase.CLAIMING, 0, "elected, claiming epoch 2");
    line(A, 2, "Claimed", "a", "claimed epoch 2");
    enters(
        Duration.ofMillis(34),
        A,
        Phase.FENCING,
        2,
        "claimed epoch 2, making sure that b has stopped");
    enters(Duration.ofMillis(310), A, Phase.LOGGING_IN, 2, "logging in, epoch 2");
    cluster.after(Duration.ofMillis(2_300)).loginSays("Submitting the one-time code");
    publish();
  }

  private void aServes() {
    enters(Duration.ofMillis(540), A, Phase.VERIFYING, 2, "waits for the brokerage session");
    line(A, 2, "Login", "a", SUBMITTED);
    enters(Duration.ofMillis(420), A, Phase.RECONCILING, 2, "compares positions");
    enters(Duration.ofMillis(180), A, Phase.SERVING, 2, "holds the lease, epoch 2, serving");
    cluster.reconciled(A, new ReconciliationReport(14, ImmutableList.of(), 0, -1));
    line(A, 2, "Serving", "a", "holds the lease, epoch 2, serving");
    publish();
  }

  private void positionsDiffer(String instrument) {
    Discrepancy discrepancy =
        new Discrepancy(
            "265598-2c17a7",
            "U7654321",
            instrument,
            "STK",
            new BigDecimal("100"),
            new BigDecimal("90"),
            BigDecimal.ZERO);
    cluster
        .cell(A, Phase.NEEDS_OPERATOR, 1)
        .reason(
            A,
            "PositionsDiffer",
            "1 of 14 positions differ from the expected ones (265598-2c17a7): the trading gate"
                + " stays shut until they match or an operator accepts the differences")
        .reconciled(A, new ReconciliationReport(14, ImmutableList.of(discrepancy), 0, -1));
  }

  private void signIn() {
    browser.driver.get(page.at("/").toString());
    assertThat(browser.text("sentence")).contains("viewer token is needed");
    assertThat(problems()).isEmpty();
    browser.driver.findElement(By.id("token")).sendKeys(OpenPage.TOKEN, Keys.ENTER);
    await("the picture").until(() -> browser.text("verdict").contains("Orders pass"));
    await("the timeline").until(() -> browser.text("timeline").contains("Serving"));
  }

  @SuppressWarnings("unchecked")
  private List<String> problems() {
    return (List<String>) Objects.requireNonNull(browser.driver.executeScript(script()));
  }

  private static String script() {
    try {
      return Resources.toString(
          Resources.getResource(StatusPageInChromiumTest.class, "accessible.js"),
          StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void keep(String name) throws Exception {
    if (PICTURES.isPresent()) {
      Path _ = Files.createDirectories(PICTURES.get());
      Path _ = Files.write(PICTURES.get().resolve(name + ".png"), browser.picture());
    }
  }

  @Test
  void aViewerFollowsATakeoverLive() throws Exception {
    yesterday(B, A);
    signIn();
    assertThat(browser.text("verdict")).isEqualTo("Orders pass through node b to IBKR");
    assertThat(browser.text("drills-none")).startsWith("None yet.");
    assertThat(browser.text("nodes")).contains("round trip 11.4 ms, clock 3 ms behind");
    assertThat(browser.text("servers"))
        .contains("10.77.0.2:2281 takes part")
        .doesNotContain("leader");
    assertThat(browser.text("gateways")).contains("14 compared on node b, none differs");
    assertThat(browser.driver.getTitle()).isEqualTo("● Orders pass through node b to IBKR (demo)");

    aTakesOver();
    await("the phase")
        .until(() -> browser.text("verdict").equals("No orders pass yet: node a logs in to IBKR"));
    await("the takeover")
        .until(() -> browser.text("takeovers").contains("Node a takes over gateway live"));
    await("the line").until(() -> browser.text("timeline").contains("node a claimed epoch 2"));
    assertThat(browser.text("takeovers")).contains("claim 34 ms", "fence 0.3 s", "former leader");
    assertThat(browser.text("to-do"))
        .contains("gateway live: nothing to do yet", "node b: it is down or cut off");
    await("the ages go on")
        .until(() -> browser.text("gateways").matches("(?s).*for ([3-9]|\\d\\d) s.*"));
    browser.prefers("dark", "reduce");
    assertThat(problems()).isEmpty();
    assertThat(browser.driver.executeScript("return document.getAnimations().length"))
        .as("nothing moves for those who do not want it")
        .isEqualTo(0L);
    browser.screen(1280, 720);
    keep("takeover-dark");

    aServes();
    await("service").until(() -> browser.text("verdict").startsWith("Orders pass through node a"));
    await("the whole").until(() -> browser.text("takeovers").contains("reconcile 0.2 s"));
    await("the news").until(() -> browser.text("news").contains("node a holds the lease, epoch 2"));

    assertThat(browser.complaints())
        .as("what Chromium refused or missed, but for the sign-in page's own status")
        .allMatch(complaint -> complaint.contains("401"));
    Object elsewhere =
        browser.driver.executeScript(
            "return performance.getEntriesByType('resource').map(e => e.name)"
                + ".filter(name => !name.startsWith(location.origin))");
    assertThat(elsewhere).isEqualTo(List.of());
  }

  /** The sentences of the timeline that are drawn in the colour of trouble. */
  private static final String RED =
      """
      const probe = document.body.appendChild(document.createElement("i"));
      probe.style.setProperty("color", "var(--bad)");
      const red = getComputedStyle(probe).color;
      probe.remove();
      return [...document.querySelectorAll("#timeline p")]
        .filter((line) => [...line.querySelectorAll("*")].some((e) => getComputedStyle(e).color === red))
        .map((line) => line.textContent);
      """;

  @Test
  void theTimelineLeadsWithSentencesAndOnlyTroubleIsRed() {
    yesterday(A, B);
    line(A, 0, "PeerUnreachableButRegistered", "a", "node b does not answer");
    line(A, 0, "PeerUnreachableButRegisteredOver", "a", "node b answers again");
    line(A, 1, "FillsExplained", "a", "bought 10");
    line(A, 1, "PositionsDiffer", "a", "1 of 14 positions differ");
    publish();
    signIn();
    await("the newest line").until(() -> browser.text("timeline").contains("1 of 14"));
    assertThat(found("return [...document.querySelectorAll('#timeline p')].map(e => e.innerText)"))
        .contains(
            "node b answers again (node a, PeerUnreachableButRegisteredOver)",
            "fills explain a difference in positions: bought 10 (node a, FillsExplained)",
            "anna requested reconcile: daily check (node a, Command)");
    assertThat(found(RED)).containsExactly("1 of 14 positions differ (node a, PositionsDiffer)");
    browser.screen(360, 760);
    for (String scheme : ImmutableList.of("dark", "light")) {
      browser.prefers(scheme, "reduce");
      assertThat(problems()).as(scheme).isEmpty();
    }
  }

  @Test
  void aTakeoverSaysFromWhichMomentItsTimeCounts() {
    yesterday(A, B);
    cluster.after(Duration.ofMinutes(1));
    line(B, 2, "Claimed", "b", "claimed epoch 2");
    cluster.after(Duration.ofSeconds(9));
    line(B, 2, "Serving", "b", "holds the lease, epoch 2, serving");
    cluster.elected(B, A).claimed(2).custody(B, 2).cell(A, Phase.STANDBY, 0);
    enters(Duration.ZERO, B, Phase.SERVING, 2, "holds the lease, epoch 2, serving");
    signIn();

    // This node claims while the lost leader still has custody, so it knows that one's silence.
    cluster.gone(B).elected(A).claimed(3);
    enters(Duration.ofSeconds(30), A, Phase.CLAIMING, 0, "elected, claiming epoch 3");
    enters(Duration.ofSeconds(1), A, Phase.FENCING, 3, "claimed epoch 3");
    cluster.custody(A, 3);
    enters(Duration.ofSeconds(5), A, Phase.SERVING, 3, "holds the lease, epoch 3, serving");
    await("three takeovers")
        .untilAsserted(() ->
            assertThat(
                    found("return [...document.querySelectorAll('.took')].map(e => e.innerText)"))
                .satisfiesExactly(
                    seen ->
                        assertThat(seen)
                            .endsWith(" s, counted from the former leader's last sign of life"),
                    told ->
                        assertThat(told)
                            .isEqualTo(
                                "9.0 s, counted from its election, without the wait for the lost leader"),
                    first -> assertThat(first).isEqualTo("22 s, counted from its election")));
  }

  @Test
  void aPhoneAtNightIsTold() throws Exception {
    yesterday(A, B);
    signIn();
    browser.prefers("light", "reduce");
    browser.screen(1280, 720);
    cluster.after(Duration.ofSeconds(1));
    publish();
    assertThat(problems()).isEmpty();
    keep("calm-light");

    positionsDiffer("265598");
    line(A, 1, "PositionsDiffer", "a", "1 of 14 positions differ (265598-2c17a7)");
    publish();
    browser.screen(360, 760);
    for (String scheme : ImmutableList.of("dark", "light")) {
      browser.prefers(scheme, "reduce");
      await("an operator")
          .until(() ->
              browser
                  .text("verdict")
                  .equals(
                      "No orders pass until an operator acts: positions on node a differ from what is"
                          + " expected"));
      await("the line").until(() -> browser.text("timeline").contains("PositionsDiffer"));
      assertThat(problems()).as(scheme).isEmpty();
      if (scheme.equals("dark")) {
        keep("phone-dark");
      }
    }
  }

  /** What is drawn in the colour of what is well. */
  private static final String GREEN =
      """
      const probe = document.body.appendChild(document.createElement("i"));
      const colours = ["--good", "--good-wash"].map((name) => {
        probe.style.setProperty("color", `var(${name})`);
        return getComputedStyle(probe).color;
      });
      probe.remove();
      return [...document.body.querySelectorAll("*")]
        .filter((e) => [getComputedStyle(e), getComputedStyle(e, "::before")]
          .some((style) => ["color", "backgroundColor", "borderTopColor"]
            .some((name) => colours.includes(style[name]))))
        .map((e) => e.className || e.tagName);
      """;

  /** Each part of the page that reaches out of the one around it, or out of the screen. */
  private static final String SPILLED =
      """
      return [...document.querySelectorAll("main *, .top *")]
        .filter((e) => getComputedStyle(e).display !== "inline")
        .filter((e) => e.clientWidth > 1 && e.scrollWidth > e.clientWidth + 1)
        .map((e) => `${e.tagName}.${e.className} ${e.textContent.slice(0, 40)}`);
      """;

  private static final String HEADLINES =
      "return [...document.querySelectorAll('.headline')].map((e) => e.textContent)";

  @SuppressWarnings("unchecked")
  private List<String> found(String script) {
    return (List<String>) Objects.requireNonNull(browser.driver.executeScript(script));
  }

  private void checkScreen(String state, String headline, boolean green) throws Exception {
    publish();
    await(state).until(() -> found(HEADLINES).equals(List.of(headline)));
    for (int width : new int[] {390, 1440}) {
      browser.screen(width, 900);
      for (String scheme : ImmutableList.of("light", "dark")) {
        browser.prefers(scheme, "reduce");
        String view = "%s-%d-%s".formatted(state, width, scheme);
        assertThat(problems()).as(view).isEmpty();
        assertThat(found(SPILLED)).as(view).isEmpty();
        List<String> well = found(GREEN);
        assertThat(well.isEmpty()).as("%s: green is %s", view, well).isEqualTo(!green);
        assertThat(browser.text("main")).as("Markdown").doesNotContain("`");
      }
    }
  }

  @Test
  void onlyWhatIsWellIsGreenOnPhonesAndDesks() throws Exception {
    yesterday(A, B);
    signIn();
    checkScreen("serving", "Orders pass through node a to IBKR", /* green= */ true);

    cluster
        .gate(A, false)
        .directives(d ->
            d.withTradingHalted(true)
                .withCompleted(
                    new CompletedRequest(
                        "r1", "halt", "alice", "duplicates", new Epoch(1), cluster.now())));
    line(A, 1, "Command", "alice", "halt: the engine sends duplicates");
    checkScreen(
        "halted",
        "No orders pass: halted by alice at 08:47 UTC, with the reason \"duplicates\"",
        /* green= */ false);
    assertThat(browser.text("to-do"))
        .contains("gateway live: understudy unhalt lets orders pass again");

    cluster.directives(d -> d.withTradingHalted(false)).cell(A, Phase.LOGGING_IN, 1);
    checkScreen("takeover", "No orders pass yet: node a logs in to IBKR", /* green= */ false);

    positionsDiffer("AN-INSTRUMENT-WITHOUT-A-BLANK-".repeat(4));
    checkScreen(
        "operator",
        "No orders pass until an operator acts: positions on node a differ from what is expected",
        /* green= */ false);

    cluster.cell(A, Phase.STANDBY, 0).elected();
    checkScreen("nobody", "No orders pass: no node leads", /* green= */ false);
  }

  @Test
  void aPageWithoutNewsSaysSoAndWhereToLook() throws Exception {
    yesterday(A, B);
    signIn();
    loop.close();
    await("the silence")
        .until(() ->
            browser
                .text("verdict")
                .equals("Not known whether orders pass: no update from node a since 08:47 UTC"));
    assertThat(browser.text("to-do")).contains("node a: check its host");
    assertThat(problems()).isEmpty();
  }

  @Test
  void whatOthersWroteStaysTextAsItWasWritten() throws Exception {
    yesterday(A, B);
    signIn();
    String reason = "halt: <img src=x onerror=alert(1)> `rm -rf` **now**";
    line(A, 1, "Command", "alice", reason);
    positionsDiffer("<b>BOLD</b> <script>alert(1)</script>");
    publish();
    await("the reason").until(() -> browser.text("timeline").contains(reason));
    await("the instrument").until(() -> browser.text("gateways").contains("<b>BOLD</b> <script>"));
    assertThat(found("return [...document.querySelectorAll('main img, main script, td b')]"))
        .isEmpty();
  }

  @Test
  void positionsSayWhatTheyWereComparedWithAndWhen() throws Exception {
    yesterday(A, B);
    cluster.reconciled(A, ReconciliationReport.unchecked(2));
    publish();
    signIn();
    assertThat(browser.text("gateways"))
        .contains("not checked: IBKR has 2, and positions.source names nothing to compare them")
        .doesNotContain("none differs");

    Instant now = cluster.now();
    cluster.reconciled(
        A,
        new ReconciliationReport(2, ImmutableList.of(), 0, -1)
            .with(
                new ReconciliationReport.Basis(
                    now.minusSeconds(180),
                    Optional.of(now.minusSeconds(7200)),
                    Optional.of(B),
                    Optional.empty())));
    publish();
    await("the ages")
        .untilAsserted(() ->
            assertThat(browser.text("gateways"))
                .containsPattern(
                    "none differs; result 3 min.* old; books carried from node b, 2 h.* old"));
  }

  @Test
  void onAPhoneTheOrderIsAnswerWhatToDoNodesTimelineHistory() throws Exception {
    yesterday(A, B);
    cluster.gone(B);
    publish();
    signIn();
    String titles =
        "return [...document.querySelectorAll('h2')].filter(e => e.offsetParent)"
            + ".map(e => e.firstChild.data.trim())";
    browser.screen(390, 900);
    await("one column")
        .until(() ->
            found(titles)
                .equals(
                    List.of(
                        "What to do",
                        "Cluster",
                        "Nodes",
                        "Coordination servers",
                        "Interruptions",
                        "Timeline",
                        "Takeovers",
                        "Drills")));
    browser.screen(1440, 900);
    await("two columns").until(() -> found(titles).indexOf("Timeline") == 3);
  }

  @Test
  void onAPhoneAQuarterIsAStripOfDaysAndADayOpensItsInterruptions() throws Exception {
    yesterday(A, B);
    browser.screen(390, 900);
    signIn();
    await("no record").until(() -> browser.text("days").startsWith("Nothing is recorded yet"));
    keep("days-empty");

    control.interruptions(SampleQuarter.calm(cluster.now()));
    browser.driver.navigate().refresh();
    await("a calm one").until(() -> browser.text("days").contains("No fault since"));
    assertThat(browser.text("days"))
        .containsPattern(
            "pass 98\\.1\\d % of the time, and 99\\.95 % outside IBKR's routine resets")
        .containsPattern("\\d+ routine resets of IBKR \\(39 h\\) and \\d+ short restarts")
        .containsOnlyOnce("fault")
        .doesNotContain("unknown");
    assertThat(problems()).isEmpty();
    keep("days-calm");

    control.interruptions(SampleQuarter.bad(cluster.now()));
    browser.driver.navigate().refresh();
    await("a bad one").until(() -> browser.text("days").contains("809 faults (9 h)"));
    assertThat(browser.text("days"))
        .containsSubsequence(
            "11 h of unknown time",
            "18 Nov",
            "62 s · the leader, node b",
            "9 Nov",
            "For earlier",
            "Orders could");
    assertThat(browser.driver.findElements(By.cssSelector(".faults time"))).hasSize(5);
    var days = browser.driver.findElements(By.cssSelector(".strip input"));
    assertThat(days).hasSize(90);
    assertThat(days.getFirst().getAccessibleName()).endsWith("not recorded");
    days.get(87).click();
    browser.driver.switchTo().activeElement().sendKeys(Keys.ARROW_LEFT);
    assertThat(browser.text("days"))
        .contains("18 Nov 2026", "62 s, fault · the leader, node b", "halted by anna: <b>test</b>");
    assertThat(problems()).isEmpty();
    keep("days-bad");
    browser.prefers("dark", "reduce");
    browser.screen(1440, 900);
    assertThat(problems()).isEmpty();
    keep("days-bad-wide");
  }

  @Test
  void theKeyboardReachesEverythingAndALostTokenEndsTheView() {
    yesterday(A, B);
    signIn();
    browser.driver.switchTo().activeElement().sendKeys(Keys.TAB);
    assertThat(browser.driver.switchTo().activeElement().getText()).startsWith("Skip to");
    browser.driver.switchTo().activeElement().sendKeys(Keys.ENTER);
    assertThat(browser.driver.executeScript("return document.activeElement.id")).isEqualTo("main");
    browser.driver.switchTo().activeElement().sendKeys(Keys.TAB);
    assertThat(browser.driver.switchTo().activeElement().getText()).isEqualTo("Runbooks");
    browser.driver.switchTo().activeElement().sendKeys(Keys.TAB);
    assertThat(browser.driver.switchTo().activeElement().getText()).isEqualTo("Sign out");

    page.token.set(Optional.of(Secret.of("another-token-of-viewers-as-long")));
    await("the form again").until(() -> !browser.driver.findElements(By.id("token")).isEmpty());
    browser.driver.findElement(By.id("token")).sendKeys(OpenPage.TOKEN, Keys.ENTER);
    await("the refusal")
        .until(() -> browser.text("sentence").equals("This is not the viewer token of this node"));
  }

  @Test
  void theEngineAndItsCopyAreShown() throws Exception {
    yesterday(A, B);
    signIn();
    assertThat(browser.text("gateways")).doesNotContainIgnoringCase("engine");

    cluster.engine(A, SampleEngine.running(Health.HEALTHY));
    cluster.engine(B, SampleEngine.copied(Condition.IDLE, cluster.now().minusSeconds(20), ""));
    publish();
    await("the engine").until(() -> browser.text("gateways").contains("runs on node a, healthy"));
    assertThat(browser.text("gateways")).containsPattern("copy on node b, \\d+ s old");

    cluster.engine(
        A, SampleEngine.runningWith(SampleEngine.reporting("version=3f9c2ab serial=2 edited=yes")));
    publish();
    await("the version")
        .until(() -> browser.text("gateways").contains("3f9c2ab on node a, changed there"));

    cluster.engine(A, SampleEngine.in(Condition.NEEDS_OPERATOR, "the copy is <b>old</b>"));
    publish();
    await("the verdict").until(() -> browser.text("verdict").endsWith("waits for an operator"));
    assertThat(browser.text("to-do")).contains("the copy is <b>old</b>");
    assertThat(problems()).isEmpty();
  }
}
