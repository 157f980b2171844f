package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.understudy.settings.gateway.PageElement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.remote.http.ClientConfig;

/**
 * Fills in a login page that does not exist, so that a start-up cache holds the classes that a
 * login with Chromium needs. This class answers in place of Chromium's driver program.
 */
public final class BrowserRehearsal {
  private static final String SESSION =
      """
      {"value": {"sessionId": "rehearsal", "capabilities": {"browserName": "chrome"}}}
      """;
  private static final String ELEMENTS =
      """
      {"value": [{"element-6066-11e4-a52e-4f735466cecf": "rehearsal"}]}
      """;

  private BrowserRehearsal() {}

  /** Returns when done, or when Selenium refuses an answer. */
  public static void run() throws IOException {
    HttpServer played =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    played.createContext("/", BrowserRehearsal::answer);
    played.start();
    try {
      RemoteWebDriver driver =
          new RemoteWebDriver(
              URI.create("http://127.0.0.1:" + played.getAddress().getPort()).toURL(),
              new ChromeOptions(),
              ClientConfig.defaultConfig(),
              /* enableTracing= */ false);
      LoginPage page = new LoginPage(driver, _ -> ImmutableList.of("input"));
      page.open("https://localhost/");
      var _ = page.shows(PageElement.USERNAME);
      var _ = page.type(PageElement.USERNAME, "rehearsal");
      var _ = page.submitCredentials();
      var _ = page.inspect(ImmutableList.copyOf(LoginPage.PageState.values()));
      var _ = page.text();
      driver.quit();
    } catch (WebDriverException _) {
      // The classes up to here are loaded.
    } finally {
      played.stop(0);
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var _ = exchange.getRequestBody().readAllBytes();
      String path = exchange.getRequestURI().getPath();
      String answer =
          path.endsWith("/session")
              ? SESSION
              : path.endsWith("/elements")
                  ? ELEMENTS
                  : path.endsWith("/sync") ? "{\"value\": true}" : "{\"value\": \"\"}";
      byte[] body = answer.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
