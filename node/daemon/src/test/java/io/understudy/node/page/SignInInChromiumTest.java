package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.understudy.node.core.records.Phase;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import io.understudy.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;

/**
 * Signing in and out, on a phone. With {@code -Dunderstudy.pictures=DIRECTORY} it keeps pictures of
 * the pages.
 */
@LongTier
class SignInInChromiumTest {
  @TempDir private Path folder;
  private final ClusterScript cluster =
      new ClusterScript().cell(A, Phase.SERVING, 7).elected(A).claimed(7).custody(A, 7);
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

  private void awaitSentence(String words) {
    await(words).until(() -> browser.text("sentence").contains(words));
  }

  private void awaitStatus() {
    await("the status").until(() -> browser.text("verdict").contains("Orders pass"));
  }

  private void type(String token) {
    browser.driver.findElement(By.id("token")).sendKeys(token, Keys.ENTER);
  }

  private void signInAsViewer(OpenPage node) {
    browser.driver.get(node.at("/").toString());
    type(OpenPage.TOKEN);
    awaitStatus();
  }

  private void check(String name) throws IOException {
    await("its style")
        .until(() -> "complete".equals(browser.driver.executeScript("return document.readyState")));
    String script = Resources.toString(Resources.getResource(getClass(), "accessible.js"), UTF_8);
    assertThat(browser.driver.executeScript(script)).as(name).isEqualTo(List.of());
    String pictures = System.getProperty("understudy.pictures");
    if (pictures != null) {
      Path _ =
          Files.write(
              Files.createDirectories(Path.of(pictures)).resolve(name + ".png"), browser.glance());
    }
  }

  private void signOutInASecondTab() {
    String first = browser.driver.getWindowHandle();
    browser.driver.switchTo().newWindow(WindowType.TAB).get(page.at("/").toString());
    awaitStatus();
    browser.driver.findElement(By.xpath("//button[.='Sign out']")).sendKeys(Keys.ENTER);
    awaitSentence("You are signed out of this node");
    browser.driver.switchTo().window(first);
  }

  @Test
  void aViewerSignsOutOfOneNodeInAllTabsAndStaysOnTheOtherNodeOfTheHost() throws Exception {
    try (OpenPage other = page.onAnotherPort(control)) {
      signInAsViewer(other);
      signInAsViewer(page);

      signOutInASecondTab();
      awaitSentence("is needed");

      // A link from another site comes without the cookie.
      browser.driver.get("data:text/html,<a href='" + other.at("/") + "'>Other</a>");
      browser.driver.findElement(By.linkText("Other")).click();
      awaitStatus();
    }
  }

  @Test
  void anOperatorStaysSignedInThroughARestartUntilSheSignsOut() throws Exception {
    String pass = OpenPage.pass(page.authority.issue("anna", "operator"));
    browser.driver.get(page.at("/#" + pass).toString());
    awaitStatus();
    browser.driver.executeScript("document.getElementById('operator').id = 'before'");

    page.restartDaemon();
    await("the new sign-in").until(() -> browser.text("operator").equals("as anna"));

    signOutInASecondTab();
    awaitSentence("is needed");
    assertThat(browser.driver.executeScript("return localStorage.getItem('understudy-pass')"))
        .isNull();
  }

  @Test
  void aSignInKeepsTheAnchorEvenAfterAWrongTokenAndAWrongAddressLeadsOn() throws IOException {
    String heading = page.at("/runbooks/procedures/quarterly-drill.html#the-checks").toString();
    browser.driver.get(heading);
    awaitSentence("A pass");
    check("sign-in");
    type("wrong");
    awaitSentence("not the viewer token");
    type(OpenPage.TOKEN);
    await("the heading").until(() -> heading.equals(browser.driver.getCurrentUrl()));

    browser.driver.get(page.at("/runbooks/alerts/Mine.html").toString());
    awaitSentence("no page at this address");
    check("not-found");
    browser.driver.findElement(By.linkText("Status")).click();
    awaitStatus();
  }
}
