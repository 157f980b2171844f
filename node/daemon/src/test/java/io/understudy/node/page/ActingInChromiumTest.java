package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.Resources;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;

/**
 * An operator's night with a phone, as one story, because a browser takes long to start. With
 * {@code -Dunderstudy.screens=DIRECTORY} it keeps what the phone shows.
 */
@LongTier
class ActingInChromiumTest {
  private static final Optional<Path> SCREENS =
      Optional.ofNullable(System.getProperty("understudy.screens")).map(Path::of);
  private static final String OTHER_HOST = "127.0.0.2";

  @TempDir private Path folder;
  private final ClusterScript cluster = serving().address(B, OTHER_HOST + ":7443");
  private final FakeNodeControl control = new FakeNodeControl(cluster.status());
  private final LivingLoop loop = new LivingLoop(control);
  private OpenPage page;
  private ViewersBrowser browser;

  private static ClusterScript serving() {
    return new ClusterScript().claimed(1).custody(A, 1).cell(A, Phase.SERVING, 1);
  }

  @BeforeEach
  void open() throws Exception {
    ViewersBrowser.assumeInstalled();
    page = new OpenPage(folder, control);
    browser = ViewersBrowser.start(page.own);
    browser.screen(360, 680);
    browser.prefers("dark", "reduce");
  }

  @AfterEach
  void close() throws Exception {
    if (browser != null) {
      browser.close();
    }
    if (page != null) {
      page.close();
    }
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
    sees("the end of the old news").until(() -> browser.text("outcome").isEmpty());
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

    theButtonComesWithTheFirstAdvice();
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

  private void theButtonComesWithTheFirstAdvice() throws Exception {
    browser.screen(360, 680);
    sees("the button").until(() -> buttons().contains("Take over"));
    List<WebElement> items = browser.driver.findElements(By.cssSelector("#to-do li"));
    assertThat(items).hasSizeGreaterThan(2);
    assertThat(items.get(0).getText()).contains("no takeover will happen by itself");
    assertThat(items.get(1).getText()).isEqualTo("Take over");
    assertThat(items.get(1).getRect().getY() + items.get(1).getRect().getHeight())
        .as("the button's lower edge")
        .isLessThan(680);
    assertThat(buttons()).containsOnlyOnce("Take over");
    checkScreen("silent-narrow");
    browser.screen(390, 844);
  }

  /** The leader may have returned and fallen silent again, under the same epoch. */
  private void aPageThatWasHiddenClosesTheQuestion() {
    int before = control.submitted().size();
    tap("Take over");
    hidesFor(Duration.ZERO);
    assertThat(buttons()).as("after a glance elsewhere").contains("Force the takeover");

    hidesFor(Duration.ofMinutes(1));
    assertThat(buttons()).doesNotContain("Force the takeover").contains("Take over");
    assertThat(browser.text("outcome"))
        .startsWith("The question was closed")
        .endsWith("Check the host of node b again.");
    assertThat(control.submitted()).hasSize(before);

    tap("Take over");
    hidesFor(Duration.ZERO);
    assertThat(buttons()).as("a new question").contains("Force the takeover");
    tap("Cancel");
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
    tap("Take over");
    standbySays("HolderHeard");
    sees("the end").until(() -> browser.text("outcome").startsWith("The question was closed"));
    assertThat(buttons())
        .contains("Halt")
        .doesNotContain("Take over", "Force the takeover", "Fail over", "Log in");
    standbySays("HeldAlone");
  }

  private void aHaltThatMissesTheLeaderIsNotDone() {
    tap("Halt");
    String halt = confirms(Command.HaltTrading.class).meta().requestId();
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
    checkScreen("silent");
    tap("Take over");
    assertThat(browser.text("ask"))
        .contains(
            "Switch the host of node b off at its provider, or confirm that it cannot reach IBKR")
        .contains("two engines may trade", "A failed ssh or ping proves nothing")
        .contains("A paused or suspended VM does not count as switched off")
        .contains("let its line be dead for some minutes before you force")
        .contains("The copy of the engine's state on node a is 7 min old");
    checkScreen("takeover");
    int before = control.submitted().size();
    browser.driver.findElement(By.id("takeover-name")).sendKeys("a");
    tap("Force the takeover");
    assertThat(browser.text("ask")).contains("That is not the name of the silent leader");
    assertThat(control.submitted()).hasSize(before);
    browser.driver.findElement(By.id("takeover-name")).sendKeys(Keys.BACK_SPACE, "b");
    Command.Failover takeover = confirms(Command.Failover.class);
    assertThat(takeover.force()).isTrue();
    assertThat(takeover.target()).contains(A);
    assertThat(takeover.meta().expectedEpoch()).isEqualTo(new Epoch(1));
  }

  private void startsTheEngine(Instant copied) throws Exception {
    // The page asks for this offer once a second, apart from the picture that the last step saw.
    sees("the end of the offer").until(() -> !buttons().contains("Take over"));
    assertThat(buttons()).doesNotContain("Start the engine");
    cluster.cell(A, Phase.SERVING, 2);
    loop.publish(
        cluster.engine(A, SampleEngine.copied(Condition.NEEDS_OPERATOR, copied, "")).status());
    tap("Start the engine");
    assertThat(browser.text("ask")).contains("could repeat them", "7 min old");
    checkScreen("engine");
    Command.StartEngine start = confirms(Command.StartEngine.class);
    assertThat(start.force()).isFalse();
    assertThat(start.meta().expectedEpoch()).isEqualTo(new Epoch(2));

    control.answerWith(
        new CommandAnswer.Rejected(
            new Rejection.Precondition("ENGINE_STATE_EMPTY", "it is empty", Optional.empty())));
    tap("Start the engine");
    browser.driver.findElement(By.cssSelector("dialog [type=submit]")).click();
    tap("Start it without state");
    control.acceptUnder(2);
    browser.driver.findElement(By.id("name")).sendKeys("live");
    assertThat(confirms(Command.StartEngine.class).force()).isTrue();
  }

  private void aViewerSeesNoButtons() throws Exception {
    String pass = OpenPage.pass(page.authority.issue("vera", "viewer"));
    browser.driver.get(page.at("/").toString());
    browser.driver.findElement(By.id("token")).sendKeys("pass1.cut", Keys.ENTER);
    sees("the refusal").until(() -> browser.text("sentence").contains("pass is damaged"));
    browser.driver.executeScript("document.getElementById('token').value = arguments[0]", pass);
    tap("Sign in");
    sees("the picture").until(() -> browser.text("verdict").startsWith("Orders pass"));
    sees("the node's word on her rights")
        .until(() ->
            Boolean.TRUE.equals(
                browser.driver.executeScript(
                    "return performance.getEntriesByName(location.origin + '/api/status').length > 0")));
    assertThat(buttons()).containsExactly("Sign out");
  }

  private String halts() throws Exception {
    checkScreen("serving");
    tap("Halt");
    browser.driver.findElement(By.id("reason")).sendKeys("bad news");
    browser.driver.findElement(By.cssSelector("option[value='3600']")).click();
    checkScreen("halt");
    assertThat(control.submitted()).isEmpty();
    Command.Meta halt = confirms(Command.HaltTrading.class).meta();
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
    sees("the button").until(() -> buttons().contains("Unhalt"));
    checkScreen("halted");
    tap("Unhalt");
    browser.driver.findElement(By.id("reason")).sendKeys("over");
    Command.Meta unhalt = confirms(Command.ResumeTrading.class).meta();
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
    sees("the button").until(() -> buttons().contains("Accept 265598 (<b>AAPL): 90, not 100"));
  }

  private void acceptsTheDifference() throws Exception {
    checkScreen("differs");
    tap("Accept 265598 (<b>AAPL): 90, not 100");
    assertThat(browser.text("ask")).contains("U7654321", "expected 100, at the broker 90");
    browser.driver.findElement(By.id("reason")).sendKeys("sold by hand");
    assertThat(confirms(Command.Reconcile.class).accept()).containsExactly("265598-2c17a7");
  }

  private void logsInDuringAPause() throws Exception {
    cluster.cell(A, Phase.LOGGING_IN, 1).reason(A, "IbkrAway", "next login in three hours");
    loop.publish(cluster.status());
    sees("the outage").until(() -> browser.text("verdict").contains("IBKR is not accepting"));
    tap("Log in");
    browser.driver.findElement(By.id("reason")).sendKeys("awake now");
    var _ = confirms(Command.Login.class);
  }

  private void typesACode() throws Exception {
    loop.publish(cluster.cell(A, Phase.LOGGING_IN, 1).codeRequested(true).status());
    tap("Type the code");
    browser.driver.findElement(By.id("code")).sendKeys("123 456", Keys.ENTER);
    sees("the refusal")
        .until(() -> browser.text("ask").contains("No login on this node is waiting"));
    checkScreen("code");
    control.awaitCode(true);
    tap("Send");
    sees("the code").until(() -> control.codes().equals(List.of("123456")));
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
      tap("Win");
      sees("the refusal")
          .until(() -> String.valueOf(browser.driver.getPageSource()).contains("FOREIGN_ORIGIN"));
    } finally {
      site.stop(0);
    }
    assertThat(control.submitted()).hasSize(commands);
  }

  private void oneTapLeadsFromAStandbyToTheLeader(PemFiles anna) throws Exception {
    cluster.codeRequested(false).elected(B, A).claimed(2).custody(B, 2);
    loop.publish(cluster.cell(A, Phase.STANDBY, 0).cell(B, Phase.SERVING, 2).status());
    FakeNodeControl leading = new FakeNodeControl(serving().status());
    try (OpenPage leader = page.neighbour(OTHER_HOST, leading)) {
      // As from the link of an alert, after the cookie has ended.
      var _ = browser.ask("Network.clearBrowserCookies", ImmutableMap.of());
      browser.driver.get(page.at("/").toString());
      sees("the way").until(() -> buttons().contains("More on the leader, node b"));
      assertThat(buttons()).contains("Halt", "Log out").doesNotContain("Log in", "Fail over");
      checkScreen("standby");
      tap("More on the leader, node b");
      tap("Fail over");
      assertThat(browser.driver.getCurrentUrl())
          .isEqualTo("https://%s:%d/".formatted(OTHER_HOST, page.address().getPort()));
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

  /** A check fails while the browser goes from one page to the next. */
  private static ConditionFactory sees(String what) {
    return await(what).ignoreExceptionsInstanceOf(WebDriverException.class);
  }

  @SuppressWarnings("unchecked")
  private List<String> buttons() {
    return (List<String>)
        Objects.requireNonNull(
            browser.driver.executeScript(
                "return [...document.querySelectorAll('button')]"
                    + ".filter((e) => e.checkVisibility()).map((e) => e.textContent)"));
  }

  /** The buttons are drawn again when the offer changes. */
  private void tap(String label) {
    sees("the button " + label).until(() -> buttons().contains(label));
    await("the tap")
        .ignoreException(StaleElementReferenceException.class)
        .until(() -> {
          browser.driver.findElement(By.xpath("//button[.='" + label + "']")).click();
          return true;
        });
  }

  private <T extends Command> T confirms(Class<T> kind) {
    int before = control.submitted().size();
    browser.driver.findElement(By.cssSelector("dialog [type=submit]")).click();
    sees("the answer").until(() -> browser.driver.findElements(By.cssSelector("[open]")).isEmpty());
    assertThat(control.submitted()).hasSize(before + 1).last().isInstanceOf(kind);
    return kind.cast(control.submitted().getLast());
  }

  private void checkScreen(String screen) throws Exception {
    String accessible =
        Resources.toString(Resources.getResource(getClass(), "accessible.js"), UTF_8);
    assertThat(browser.driver.executeScript(accessible)).as(screen).isEqualTo(List.of());
    assertThat(
            browser.driver.executeScript(
                "return [...document.querySelectorAll('main :is(button, input, select)')]"
                    + ".filter((e) => e.checkVisibility() && e.offsetHeight < 48).length"))
        .as("controls that are too small for a thumb on " + screen)
        .isEqualTo(0L);
    if (SCREENS.isPresent()) {
      Path _ = Files.write(SCREENS.get().resolve(screen + ".png"), browser.glance());
    }
  }
}
