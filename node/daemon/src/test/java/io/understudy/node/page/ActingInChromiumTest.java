package io.understudy.node.page;

import static io.understudy.node.page.Phone.sees;
import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.sun.net.httpserver.HttpServer;
import io.understudy.node.core.engine.EngineRecord.Condition;
import io.understudy.node.core.leadership.Compliance;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.Epoch;
import io.understudy.node.core.ports.Command;
import io.understudy.node.core.ports.CommandAnswer;
import io.understudy.node.core.ports.Rejection;
import io.understudy.node.core.positions.Discrepancy;
import io.understudy.node.core.positions.ReconciliationReport;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.node.testing.SampleEngine;
import io.understudy.node.testing.TestAuthority.PemFiles;
import io.understudy.testing.LongTier;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** An operator's night with a phone. */
@LongTier
class ActingInChromiumTest {
  @RegisterExtension static final SharedBrowser SHARED = new SharedBrowser();

  private final ClusterScript cluster = serving();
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
  }

  @AfterEach
  void close() {
    page.close();
    loop.close();
  }

  @Test
  void anOperatorActsFromAPhoneAndNobodyElseDoes() throws Exception {
    PemFiles anna = page.authority.issue("anna", "operator");
    aViewerSeesNoButtons();
    browser.driver.get(page.at("/#" + OpenPage.pass(anna)).toString());
    sees("the buttons").until(() -> browser.text("operator").equals("as anna"));
    assertThat(browser.driver.getCurrentUrl()).isEqualTo(page.at("/").toString());

    unhalts(halts());
    positionsDiffer(1);
    sees("the end of the old news")
        .until(() -> browser.text("outcome").startsWith("Earlier: done."));
    assertThat(browser.text("outcome")).doesNotContain("the gate is open");
    acceptsTheDifference();
    logsInDuringAPause();
    typesACode();
    aFormOfAnotherSiteIsRefused();
    oneTapLeadsFromAStandbyToTheLeader(anna);
  }

  @Test
  void anOperatorGetsFromASilentLeaderToATradingEngine() throws Exception {
    browser.screen(390, 844);
    Instant copied = cluster.now().minus(Duration.ofMinutes(7));
    cluster.gone(B).custodyAlone(B, 1).cell(A, Phase.STANDBY, 0);
    cluster.engine(A, SampleEngine.copied(Condition.IDLE, copied, ""));
    standbySays("HeldAlone");
    String pass = OpenPage.pass(page.authority.issue("anna", "operator"));
    browser.driver.get(page.at("/#" + pass).toString());

    theButtonStandsBesideTheVerdict();
    aLeaderThatIsHeardAgainEndsTheOffer();
    aPageThatWasHiddenClosesTheQuestion();
    aHaltThatMissesTheLeaderIsNotDone();
    forcesTheTakeover();
    cluster.claimed(2).custodyAlone(A, 2);
    positionsDiffer(2);
    acceptsTheDifference();
    startsTheEngine(copied);
  }

  private void standbySays(String code) {
    loop.publish(cluster.notReady(A, code, "node b may still serve alone").status());
  }

  private void theButtonStandsBesideTheVerdict() throws Exception {
    browser.screen(360, 680);
    sees("the button").until(() -> phone.buttons().contains("Take over"));
    assertThat(phone.onScreen("#verdict .headline + .buttons button")).containsExactly("Take over");
    assertThat(phone.texts("#to-do li").getFirst()).contains("no takeover will happen by itself");
    assertThat(phone.buttons()).containsOnlyOnce("Take over");
    phone.checkScreen("silent-narrow");
    browser.screen(390, 844);
  }

  /** The leader may have returned and fallen silent again, under the same epoch. */
  private void aPageThatWasHiddenClosesTheQuestion() {
    int before = control.submitted().size();
    phone.tap("Take over");
    hidesFor(Duration.ZERO);
    assertThat(phone.buttons()).as("after a glance elsewhere").contains("Force the takeover");

    hidesFor(Duration.ofMinutes(1));
    assertThat(phone.asks()).isFalse();
    assertThat(browser.text("outcome"))
        .contains("The question was closed", "Check the host of node b again.");
    assertThat(control.submitted()).hasSize(before);

    phone.tap("Take over");
    hidesFor(Duration.ZERO);
    assertThat(phone.buttons()).as("a new question").contains("Force the takeover");
    phone.tap("Cancel");
  }

  /**
   * A browser without a screen hides no page, so this plays it, and moves the page's clock. It
   * returns when the page has taken in the node's status again.
   */
  private void hidesFor(Duration away) {
    browser.driver.executeAsyncScript(
        """
        const [away, done] = arguments;
        const [realNow, realFetch] = [Date.now, fetch];
        let asked = 0;
        Object.defineProperty(document, "hidden", {configurable: true, get() {
          // The page has noticed that it is hidden, and no call is under way.
          delete document.hidden;
          Date.now = () => realNow() + away;
          window.fetch = (url, options) => {
            // The page asks again only after it has drawn the last answer.
            if (url === "/api/status" && ++asked === 2) {
              window.fetch = realFetch;
              done();
            }
            return realFetch(url, options);
          };
          return true;
        }});
        """,
        away.toMillis());
  }

  private void aLeaderThatIsHeardAgainEndsTheOffer() {
    phone.tap("Take over");
    standbySays("HolderHeard");
    sees("the end").until(() -> browser.text("outcome").contains("The question was closed"));
    assertThat(phone.buttons())
        .contains("Halt")
        .doesNotContain("Take over", "Force the takeover", "Fail over", "Log in");
    standbySays("HeldAlone");
  }

  private void aHaltThatMissesTheLeaderIsNotDone() {
    phone.tap("Halt");
    String halt = phone.confirms(Command.HaltTrading.class).meta().requestId();
    ImmutableList<String> known = ImmutableList.of(halt);
    var held =
        new Prohibition(ClusterScript.LIVE, Prohibition.Kind.HALT, halt, "anna", "", cluster.now());
    cluster.complies(
        A, Optional.of(new Compliance(known, known, ImmutableList.of(held), true, "")));
    loop.publish(cluster.status());
    sees("the outcome").until(() -> browser.text("outcome").contains("b could not be reached"));
    assertThat(browser.text("outcome")).startsWith("Not confirmed: ");
    loop.publish(cluster.complies(A, Optional.empty()).status());
  }

  private void forcesTheTakeover() throws Exception {
    assertThat(browser.text("gateways")).contains("b may still lead").doesNotContain("leader");
    phone.checkScreen("silent");
    phone.tap("Take over");
    assertThat(browser.text("ask"))
        .contains(
            "Switch the host of node b off at its provider, or confirm that it cannot reach IBKR")
        .contains("two engines may trade", "A failed ssh or ping proves nothing")
        .contains("A paused or suspended VM does not count as switched off")
        .contains("let its line be dead for some minutes before you force")
        .contains("The copy of the engine's state on node a is 7 min old");
    phone.checkScreen("takeover");
    int before = control.submitted().size();
    browser.driver.findElement(By.id("takeover-name")).sendKeys("a");
    phone.tap("Force the takeover");
    assertThat(browser.text("ask")).contains("That is not the name of the silent leader");
    assertThat(control.submitted()).hasSize(before);
    browser.driver.findElement(By.id("takeover-name")).sendKeys(Keys.BACK_SPACE, "b");
    Command.Failover takeover = phone.confirms(Command.Failover.class);
    assertThat(takeover.force()).isTrue();
    assertThat(takeover.target()).contains(A);
    assertThat(takeover.meta().expectedEpoch()).isEqualTo(new Epoch(1));
  }

  private void startsTheEngine(Instant copied) throws Exception {
    // The page asks for this offer once a second, apart from the picture that the last step saw.
    sees("the end of the offer").until(() -> !phone.buttons().contains("Take over"));
    assertThat(phone.buttons()).doesNotContain("Start the engine");
    cluster.cell(A, Phase.SERVING, 2);
    loop.publish(
        cluster.engine(A, SampleEngine.copied(Condition.NEEDS_OPERATOR, copied, "")).status());
    phone.tap("Start the engine");
    assertThat(browser.text("ask")).contains("could repeat them", "7 min old");
    phone.checkScreen("engine");
    Command.StartEngine start = phone.confirms(Command.StartEngine.class);
    assertThat(start.force()).isFalse();
    assertThat(start.meta().expectedEpoch()).isEqualTo(new Epoch(2));

    control.answerWith(
        new CommandAnswer.Rejected(
            new Rejection.Precondition("ENGINE_STATE_EMPTY", "it is empty", Optional.empty())));
    phone.tap("Start the engine");
    phone.submit();
    phone.tap("Start it without state");
    control.acceptUnder(2);
    browser.driver.findElement(By.id("name")).sendKeys("live");
    assertThat(phone.confirms(Command.StartEngine.class).force()).isTrue();
  }

  private void aViewerSeesNoButtons() throws Exception {
    String pass = OpenPage.pass(page.authority.issue("vera", "viewer"));
    browser.driver.get(page.at("/").toString());
    browser.driver.findElement(By.id("token")).sendKeys("pass1.cut", Keys.ENTER);
    sees("the refusal").until(() -> browser.text("sentence").contains("pass is damaged"));
    browser.driver.executeScript("document.getElementById('token').value = arguments[0]", pass);
    phone.tap("Sign in");
    sees("the picture").until(() -> browser.text("verdict").startsWith("Orders pass"));
    sees("the node's word on her rights")
        .until(() ->
            Boolean.TRUE.equals(
                browser.driver.executeScript(
                    "return performance.getEntriesByName(location.origin + '/api/status').length > 0")));
    assertThat(phone.buttons()).containsExactly("Sign out");
  }

  private String halts() throws Exception {
    phone.checkScreen("serving");
    phone.tap("Halt");
    browser.driver.findElement(By.id("reason")).sendKeys("bad news");
    browser.driver.findElement(By.cssSelector("option[value='3600']")).click();
    phone.checkScreen("halt");
    assertThat(control.submitted()).isEmpty();
    Command.Meta halt = phone.confirms(Command.HaltTrading.class).meta();
    assertThat(halt.operator()).isEqualTo("anna");
    assertThat(halt.reason()).isEqualTo("bad news");
    assertThat(halt.lasts()).contains(Duration.ofHours(1));

    ImmutableList<String> known = ImmutableList.of(halt.requestId());
    Optional<Compliance> obeys =
        Optional.of(new Compliance(known, known, ImmutableList.of(), true, ""));
    cluster.directives(d -> d.withTradingHalted(true)).accepted(halt.requestId(), "halt");
    loop.publish(cluster.gate(A, false).complies(A, obeys).complies(B, obeys).status());
    sees("the outcome").until(() -> browser.text("outcome").startsWith("Done: "));
    return halt.requestId();
  }

  private void unhalts(String halt) throws Exception {
    sees("the button").until(() -> phone.buttons().contains("Unhalt"));
    phone.checkScreen("halted");
    phone.tap("Unhalt");
    browser.driver.findElement(By.id("reason")).sendKeys("over");
    Command.Meta unhalt = phone.confirms(Command.ResumeTrading.class).meta();
    assertThat(unhalt.seen()).contains(ImmutableSet.of(halt));
    assertThat(unhalt.expectedEpoch()).isEqualTo(new Epoch(1));
    cluster.directives(d -> d.withTradingHalted(false)).accepted(unhalt.requestId(), "unhalt");
    loop.publish(cluster.gate(A, true).status());
    sees("the outcome").until(() -> browser.text("outcome").contains("the gate is open"));
  }

  private void positionsDiffer(long epoch) {
    Discrepancy difference =
        new Discrepancy(
            "265598-2c17a7",
            "U7654321",
            "265598",
            "STK",
            new BigDecimal("100"),
            new BigDecimal("90"),
            BigDecimal.ZERO,
            Optional.of("<b>AAPL"));
    cluster
        .cell(A, Phase.NEEDS_OPERATOR, epoch)
        .reason(A, "PositionsDiffer", "1 of 14 positions differ from the expected ones")
        .reconciled(A, new ReconciliationReport(14, ImmutableList.of(difference), 0, -1));
    loop.publish(cluster.status());
    sees("the button")
        .until(() -> phone.buttons().contains("Accept 265598 (<b>AAPL): 90, not 100"));
  }

  private void acceptsTheDifference() throws Exception {
    phone.checkScreen("differs");
    phone.tap("Accept 265598 (<b>AAPL): 90, not 100");
    assertThat(browser.text("ask")).contains("U7654321", "expected 100, at the broker 90");
    browser.driver.findElement(By.id("reason")).sendKeys("sold by hand");
    assertThat(phone.confirms(Command.Reconcile.class).accept()).containsExactly("265598-2c17a7");
  }

  private void logsInDuringAPause() throws Exception {
    cluster.cell(A, Phase.LOGGING_IN, 1).reason(A, "IbkrAway", "next login in three hours");
    loop.publish(cluster.status());
    sees("the outage").until(() -> browser.text("verdict").contains("IBKR is not accepting"));
    phone.tap("Log in");
    browser.driver.findElement(By.id("reason")).sendKeys("awake now");
    var _ = phone.confirms(Command.Login.class);
  }

  private void typesACode() throws Exception {
    cluster.cell(A, Phase.LOGGING_IN, 1).reason(A, "CodeAwaited", "waiting for a one-time code");
    loop.publish(cluster.codeRequested(true).status());
    phone.reads("verdict", "needs a one-time code", "Type the code");
    phone.checkScreen("code-wanted");
    phone.tap("Type the code");
    browser.driver.findElement(By.id("code")).sendKeys("123 456", Keys.ENTER);
    sees("the refusal")
        .until(() -> browser.text("ask").contains("No login on this node is waiting"));
    phone.checkScreen("code");
    control.awaitCode(true);
    phone.tap("Send");
    sees("the code").until(() -> control.codes().equals(List.of("123456")));
    phone.reads("outcome", "Done: The code was received");
  }

  private void aFormOfAnotherSiteIsRefused() throws Exception {
    int commands = control.submitted().size();
    byte[] form =
        """
        <!doctype html><form method="post" action="%s" enctype="text/plain">
        <input name='{"reason":"' value='"}'><button>Win</button></form>
        """
            .formatted(page.at("/api/halt"))
            .getBytes(UTF_8);
    HttpServer site =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    var _ =
        site.createContext(
            "/",
            exchange -> {
              exchange.getResponseHeaders().set("Content-Type", "text/html");
              exchange.sendResponseHeaders(200, form.length);
              exchange.getResponseBody().write(form);
              exchange.close();
            });
    site.start();
    try {
      browser.driver.get("http://127.0.0.1:" + site.getAddress().getPort() + "/");
      phone.tap("Win");
      sees("the refusal")
          .until(() -> String.valueOf(browser.driver.getPageSource()).contains("FOREIGN_ORIGIN"));
    } finally {
      site.stop(0);
    }
    assertThat(control.submitted()).hasSize(commands);
  }

  private void oneTapLeadsFromAStandbyToTheLeader(PemFiles anna) throws Exception {
    cluster.codeRequested(false).elected(B, A).claimed(2).custody(B, 2);
    cluster.cell(A, Phase.STANDBY, 0).cell(B, Phase.SERVING, 2);
    FakeNodeControl leading = new FakeNodeControl(serving().status());
    try (OpenPage leader = page.onAnotherPort(leading);
        LivingLoop _ = new LivingLoop(leading)) {
      loop.publish(cluster.page(B, leader.at("/").getAuthority()).status());
      // As from the link of an alert, after the cookie has ended.
      var _ = browser.ask("Network.clearBrowserCookies", ImmutableMap.of());
      browser.driver.get(page.at("/").toString());
      sees("the way").until(() -> phone.buttons().contains("More on the leader, node b"));
      assertThat(phone.buttons()).contains("Halt", "Log out").doesNotContain("Log in", "Fail over");
      phone.checkScreen("standby");
      phone.tap("More on the leader, node b");
      phone.tap("Fail over");
      assertThat(browser.driver.getCurrentUrl()).isEqualTo(leader.at("/").toString());
      browser.driver.findElement(By.id("reason")).sendKeys("slow");
      browser.driver.findElement(By.id("name")).sendKeys("x", Keys.ENTER);
      assertThat(browser.text("ask")).contains("That is not the name of the leading node");
      assertThat(leading.submitted()).isEmpty();
      browser.driver.findElement(By.id("name")).sendKeys(Keys.BACK_SPACE, "a", Keys.ENTER);
      sees("the command").until(() -> !leading.submitted().isEmpty());
      assertThat(leading.submitted()).singleElement().isInstanceOf(Command.Failover.class);

      leader.revoked.set(ImmutableSet.of(anna.serial()));
      sees("the end of the page").until(() -> browser.text("sentence").contains("is revoked"));
      assertThat(browser.driver.executeScript("return localStorage.length")).isEqualTo(0L);
    }
  }
}
