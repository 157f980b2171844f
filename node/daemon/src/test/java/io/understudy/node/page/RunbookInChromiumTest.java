package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.Resources;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/**
 * The way from an alert to its runbook, on a phone. With {@code -Dunderstudy.pictures=DIRECTORY} it
 * keeps pictures of the pages.
 */
@LongTier
class RunbookInChromiumTest {
  private static final String ALERT = "/runbooks/alerts/NodeDown.html";
  private static final ImmutableSet<String> PHOTOGRAPHED =
      ImmutableSet.of(
          "runbooks/procedures/failover.html",
          "docs/operate/takeover.html",
          "docs/operate/status-page.html");
  private static final String SCROLLING_OR_MISSING =
      """
      const scrolls = (e) => e.clientWidth > 0 && e.scrollWidth > e.clientWidth + 1;
      const missing = (e) => e.tagName === "IMG" && e.naturalWidth === 0;
      return [...document.querySelectorAll("main *")]
        .filter((e) => scrolls(e) || missing(e))
        .map((e) => e.outerHTML.slice(0, 100));
      """;
  private static final String COPIES =
      """
      return [...document.querySelectorAll("pre .command")].map((command) => {
        getSelection().selectAllChildren(command);
        const copy = getSelection().toString();
        getSelection().empty();
        return copy;
      });
      """;

  @TempDir private Path folder;
  private final ClusterScript cluster =
      new ClusterScript().cell(A, Phase.SERVING, 7).elected(A).claimed(7).custody(A, 7).gone(B);
  private final FakeNodeControl control = new FakeNodeControl(cluster.status());
  private final LivingLoop loop = new LivingLoop(control);
  private OpenPage page;
  private ViewersBrowser browser;

  @BeforeEach
  void open() throws Exception {
    ViewersBrowser.assumeInstalled();
    loop.publish(cluster.status());
    page = new OpenPage(folder, control);
    browser = ViewersBrowser.start(page.own);
    browser.screen(360, 760);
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

  /** The message is shown by another site, so the browser holds the cookie back. */
  private void followLinkInMessage(String path) {
    browser.driver.get(
        "data:text/html,<a href='"
            + page.at(path).toString().replace("#", "%23")
            + "'>Runbook</a>");
    browser.driver.findElement(By.linkText("Runbook")).click();
  }

  private void awaitPage(String title) {
    await(title).until(() -> (title + " (Understudy)").equals(browser.driver.getTitle()));
    await("its style")
        .until(() -> "complete".equals(browser.driver.executeScript("return document.readyState")));
  }

  private void signInWithToken() {
    await("the form").until(() -> browser.text("sentence").contains("viewer token is needed"));
    browser.driver.findElement(By.id("token")).sendKeys(OpenPage.TOKEN, Keys.ENTER);
  }

  private void expectReadable(String name) throws IOException {
    String script = Resources.toString(Resources.getResource(getClass(), "accessible.js"), UTF_8);
    assertThat(browser.driver.executeScript(script)).as(name).isEqualTo(List.of());
  }

  private void keep(String name) throws IOException {
    String pictures = System.getProperty("understudy.pictures");
    if (pictures != null) {
      Path _ =
          Files.write(
              Files.createDirectories(Path.of(pictures)).resolve(name + ".png"), browser.picture());
    }
  }

  @Test
  void aViewerGoesFromTheMessageToTheRunbookAndOnToTheManual() throws IOException {
    followLinkInMessage(ALERT);
    signInWithToken();
    awaitPage("NodeDown");
    keep("runbook-alert");

    browser.driver.findElement(By.linkText("A host is lost")).click();
    awaitPage("A host or the cluster's folder is lost");
    browser.prefers("dark", "reduce");
    expectReadable("a procedure at night");
    keep("runbook-procedure-dark");

    browser.driver.findElement(By.linkText("copies the folder")).click();
    await("the manual's heading")
        .until(() ->
            "Copies"
                .equals(
                    browser.driver.executeScript(
                        "return document.querySelector(':target')?.innerText")));

    followLinkInMessage(ALERT);
    awaitPage("NodeDown");

    browser.driver.findElement(By.linkText("Status")).click();
    await("the warning").until(() -> browser.text("to-do").contains("node b: it is down"));
    expectReadable("the status");
    keep("runbook-status");
    browser.driver.findElement(By.linkText("Runbook")).click();
    awaitPage("NodeDown");
    assertThat(browser.complaints()).allMatch(complaint -> complaint.contains("401"));
  }

  @Test
  void aPhoneThatHasAPassButNoCookieGoesStraightToTheHeading() throws Exception {
    browser.driver.get(
        page.at("/#" + OpenPage.pass(page.authority.issue("anna", "operator"))).toString());
    await("the status").until(() -> browser.text("verdict").contains("Orders pass"));
    browser.driver.manage().deleteAllCookies();

    String heading = "/runbooks/procedures/quarterly-drill.html#the-checks";
    followLinkInMessage(heading);

    awaitPage("The quarterly drill");
    assertThat(browser.driver.getCurrentUrl()).isEqualTo(page.at(heading).toString());
    keep("runbook-tables");
  }

  @Test
  void everyPageFitsAPhone() throws IOException {
    followLinkInMessage(ALERT);
    signInWithToken();
    awaitPage("NodeDown");
    ImmutableList<String> paths =
        Resource.read("/understudy-manual/index.txt")
            .lines()
            .filter(path -> path.endsWith(".html"))
            .collect(ImmutableList.toImmutableList());
    assertThat(paths).hasSizeGreaterThan(100);
    for (String path : paths) {
      browser.driver.get(page.at("/" + path).toString());
      expectReadable(path);
      assertThat(browser.driver.executeScript(SCROLLING_OR_MISSING)).as(path).isEqualTo(List.of());
      String source = Files.readString(Path.of("../..", path.replaceFirst("html$", "md")));
      for (Object copy : (List<?>) Objects.requireNonNull(browser.driver.executeScript(COPIES))) {
        assertThat(source).as(path).containsPattern(wholeLines(String.valueOf(copy)));
      }
      if (PHOTOGRAPHED.contains(path)) {
        keep("manual-" + path.replaceAll(".*/|\\.html", ""));
      }
    }
  }

  /** In Markdown, a command may follow a prompt, and its lines have the indent of their block. */
  private static Pattern wholeLines(String command) {
    return Pattern.compile(
        Splitter.on('\n')
            .splitToStream(command)
            .map(Pattern::quote)
            .collect(Collectors.joining("\n *", "(?m)^ *(\\$ |[a-z]+# )?", "$")));
  }

  @Test
  void aTapAndACopyGiveTheExactCommand() {
    followLinkInMessage("/runbooks/procedures/failover.html");
    signInWithToken();
    await("the runbook").until(() -> !browser.driver.findElements(By.tagName("pre")).isEmpty());
    assertThat(copyOf("systemctl start"))
        .isEqualTo("systemctl start understudy-zookeeper understudyd");

    browser.driver.get(page.at("/runbooks/alerts/EngineNeedsOperator.html").toString());
    assertThat(copyOf("sudo rsync"))
        .isEqualTo(
            """
            sudo rsync -a --checksum --delete --backup --backup-dir=/root/replaced-state \\
              /var/lib/understudy-state/live/set-aside/NAME/opt/engine/state/ /opt/engine/state/\
            """);
  }

  /** Taps the command that begins so, copies, and pastes into a new field. */
  private String copyOf(String beginning) {
    browser
        .driver
        .findElement(By.xpath("//pre//span[starts-with(., '" + beginning + "')]"))
        .click();
    press("c");
    browser.driver.executeScript(
        "document.body.appendChild(document.createElement('textarea')).focus()");
    press("v");
    return String.valueOf(browser.driver.executeScript("return document.activeElement.value"));
  }

  private void press(String letter) {
    new Actions(browser.driver)
        .keyDown(Keys.CONTROL)
        .sendKeys(letter)
        .keyUp(Keys.CONTROL)
        .perform();
  }
}
