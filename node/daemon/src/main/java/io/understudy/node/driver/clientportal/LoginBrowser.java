package io.understudy.node.driver.clientportal;

import io.understudy.node.spi.DriverException;
import java.nio.file.Path;
import org.openqa.selenium.WebDriver;

/**
 * A browser for one login. Of all self-signed certificates it accepts only our gateway's. It keeps
 * no data, and is used by one thread.
 */
interface LoginBrowser extends AutoCloseable {
  WebDriver driver();

  /** Whether it can take a picture of the page. */
  boolean draws();

  /** Makes everything that it does end soon; does not wait. Any thread; idempotent. */
  void cutShort();

  /** Ends it and deletes its files. Idempotent. */
  @Override
  void close();

  /**
   * Starts the configured browser.
   *
   * @param base the gateway's own directory, by which the processes are recognised
   * @param profile where a browser with files may keep them until {@link #close}
   */
  static LoginBrowser start(
      ClientPortalSettings settings, GatewayCertificate certificate, Path base, Path profile)
      throws DriverException {
    return switch (settings.browser().engine()) {
      case HTMLUNIT -> HtmlUnitBrowser.start(certificate, settings.timings().page());
      case CHROMIUM ->
          ChromiumBrowser.start(
              settings.browser(), certificate, base, profile, settings.timings().page());
    };
  }
}
