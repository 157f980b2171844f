package io.understudy.node.driver.clientportal;

import io.understudy.node.driver.clientportal.ClientPortalHost.Running;
import io.understudy.node.driver.rest.BrokerClock;
import io.understudy.node.spi.DriverException;
import java.nio.file.Path;
import java.time.InstantSource;
import org.openqa.selenium.WebDriverException;

/**
 * A browser with its login page.
 *
 * @param gateway whose certificate it accepts
 */
record LoginWindow(
    Running gateway, LoginBrowser browser, LoginPage page, LoginPageLoader loader, Camera camera) {

  /**
   * Starts a browser; opens no page.
   *
   * @param profile where a browser with files may keep them until it is closed
   */
  static LoginWindow start(
      ClientPortalSettings settings,
      Running gateway,
      RunDirectory directory,
      Path profile,
      InstantSource clock,
      BrokerClock brokerClock)
      throws DriverException {
    LoginBrowser browser =
        LoginBrowser.start(settings, gateway.certificate(), directory.base(), profile);
    LoginPage page = new LoginPage(browser.driver(), settings::selectors);
    return new LoginWindow(
        gateway,
        browser,
        page,
        new LoginPageLoader(settings, gateway, page, clock, brokerClock),
        new Camera(browser));
  }

  /** Whether the browser still answers. */
  boolean isAlive() {
    try {
      var _ = browser.driver().getTitle();
      return true;
    } catch (WebDriverException _) {
      return false;
    }
  }
}
