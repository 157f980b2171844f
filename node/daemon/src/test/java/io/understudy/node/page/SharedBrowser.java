package io.understudy.node.page;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.ClusterScript;
import io.understudy.node.testing.FakeNodeControl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One Chromium for the tests of a class, because it takes long to start. */
final class SharedBrowser implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
  private @Nullable Path folder;
  private @Nullable OpenPage trusted;
  private @Nullable ViewersBrowser browser;

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    ViewersBrowser.assumeInstalled();
    folder = Files.createTempDirectory("pages");
    trusted = new OpenPage(folder, new FakeNodeControl(new ClusterScript().status()));
    browser = ViewersBrowser.start(trusted.own);
  }

  ViewersBrowser browser() {
    return Objects.requireNonNull(browser);
  }

  /** A page that the browser trusts, on a port of its own. The caller closes it. */
  OpenPage open(NodeControl control) throws DriverException {
    return Objects.requireNonNull(trusted).onAnotherPort(control);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ViewersBrowser used = browser();
    var _ = used.driver.executeScript("try { localStorage.clear(); } catch {}");
    used.driver.get("about:blank");
    var _ = used.ask("Network.clearBrowserCookies", ImmutableMap.of());
    var _ = used.ask("Emulation.clearDeviceMetricsOverride", ImmutableMap.of());
    var _ = used.ask("Emulation.setTimezoneOverride", ImmutableMap.of("timezoneId", ""));
    used.prefers("", "");
    var _ = used.complaints();
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    if (browser != null) {
      browser.close();
    }
    if (trusted != null) {
      trusted.close();
    }
    if (folder != null) {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
