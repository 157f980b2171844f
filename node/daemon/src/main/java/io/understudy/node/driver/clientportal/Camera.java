package io.understudy.node.driver.clientportal;

import io.understudy.node.spi.DriverException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.TakesScreenshot;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebDriverException;

/**
 * Takes pictures of a login page for an operator, while the login that uses the page rests. The
 * page itself is not changed. Any thread.
 */
final class Camera {
  private static final Duration WAIT_MAX = Duration.ofSeconds(3);

  /**
   * Paints over what stands in fields, texts that hold the user name, and numbers that may be a
   * code or an account. Styles of this kind need no permission of the page, and leave its elements
   * alone.
   */
  private static final String BLANK =
      """
      var sheet = new CSSStyleSheet();
      sheet.replaceSync('input, textarea, select { -webkit-text-fill-color: transparent !important; }'
          + '::highlight(understudy) { color: transparent; background-color: #9aa5b1; }');
      var name = arguments[0].toLowerCase();
      var hidden = new Highlight();
      var walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walk.nextNode()) {
        var text = walk.currentNode.nodeValue;
        if (text.toLowerCase().indexOf(name) >= 0 || /\\d{4}/.test(text)) {
          var range = document.createRange();
          range.selectNodeContents(walk.currentNode);
          hidden.add(range);
        }
      }
      CSS.highlights.set('understudy', hidden);
      document.adoptedStyleSheets = document.adoptedStyleSheets.concat(sheet);
      var field = document.querySelector('input, textarea');
      var isBlank = !field
          || getComputedStyle(field).webkitTextFillColor === 'rgba(0, 0, 0, 0)';
      window.understudySheet = sheet;
      return isBlank;
      """;

  private static final String REVEAL =
      """
      document.adoptedStyleSheets =
          document.adoptedStyleSheets.filter(function (one) { return one !== window.understudySheet; });
      CSS.highlights.delete('understudy');
      delete window.understudySheet;
      """;

  private final LoginBrowser browser;
  private final Semaphore page = new Semaphore(1, true);

  Camera(LoginBrowser browser) {
    this.browser = browser;
  }

  /** The caller uses the page from now on; waits for a picture that is being taken. */
  void beginUse() {
    page.acquireUninterruptibly();
  }

  void endUse() {
    page.release();
  }

  /**
   * Takes one as soon as the login rests.
   *
   * @param username must not be seen
   * @return a PNG
   */
  byte[] picture(String username) throws DriverException {
    WebDriver driver = browser.driver();
    if (!browser.draws()
        || !(driver instanceof JavascriptExecutor scripts)
        || !(driver instanceof TakesScreenshot screen)) {
      throw DriverException.permanentError(
          "The embedded browser cannot take pictures: only Chromium can");
    }
    if (!rests()) {
      throw DriverException.transientError("The login is busy with its page: ask again");
    }
    try {
      if (!Boolean.TRUE.equals(scripts.executeScript(BLANK, username))) {
        throw DriverException.transientError("The fields of the page could not be blanked");
      }
      return screen.getScreenshotAs(OutputType.BYTES);
    } catch (WebDriverException _) {
      // Its text may quote the page.
      throw DriverException.transientError("The browser took no picture: ask again");
    } finally {
      reveal(scripts);
      page.release();
    }
  }

  private boolean rests() {
    try {
      return page.tryAcquire(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static void reveal(JavascriptExecutor scripts) {
    try {
      var _ = scripts.executeScript(REVEAL);
    } catch (WebDriverException _) {
      // Another page is there by now, or the browser has ended.
    }
  }
}
