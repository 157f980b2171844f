package io.understudy.lab.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcess;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/** A Chromium that takes the manual's pictures of a node's status page, as a viewer sees it. */
final class PageCamera implements AutoCloseable {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Pattern PORT = Pattern.compile("started successfully on port (\\d+)\\.");

  /** The parts of the page arrive one by one. */
  private static final String TEXT_WHEN_WHOLE =
      "return document.querySelector('#timeline li') && document.querySelector('#days *')"
          + " ? document.body.innerText : ''";

  /** A picture, and the words on the page for which it waits. */
  enum Picture {
    CALM("calm-light.png", 1280, "light", "Orders pass through \\S+ to IBKR(?!, but no other)"),
    TAKEOVER("takeover-dark.png", 1280, "dark", "logs in to IBKR"),
    PHONE("phone-dark.png", 360, "dark", "\\d differ on ");

    private final String file;
    private final int width;
    private final String scheme;
    private final String words;

    Picture(String file, int width, String scheme, String words) {
      this.file = file;
      this.width = width;
      this.scheme = scheme;
      this.words = words;
    }
  }

  private final HttpClient client = HttpClient.newHttpClient();
  private final Path folder;
  private final LabProcess driver;
  private final String session;

  /**
   * Starts the browser.
   *
   * @param home for the browser's own files
   * @param folder where the pictures go
   */
  PageCamera(LabProcesses processes, Path home, Path viewerToken, Path folder) {
    this.folder = folder;
    Path own = PrivateFiles.directory(home);
    driver =
        processes.start(
            "chromedriver",
            ImmutableList.of("env", "HOME=" + own, "TZ=UTC", "chromedriver", "--port=0"),
            own.resolve("chromedriver.log"));
    driver.awaitReady(LIMIT, () -> port(driver).isPresent());
    String sessions = "http://127.0.0.1:" + port(driver).orElseThrow() + "/session";
    session = sessions + "/" + call("POST", sessions, capabilities(own)).path("sessionId").asText();
    String bearer = "Bearer " + read(viewerToken).strip();
    tell("Network.enable", ImmutableMap.of());
    tell(
        "Network.setExtraHTTPHeaders",
        ImmutableMap.of("headers", ImmutableMap.of("Authorization", bearer)));
  }

  private static Optional<String> port(LabProcess driver) {
    return PORT.matcher(read(driver.log())).results().map(found -> found.group(1)).findFirst();
  }

  /** The browser reaches only loopback, where the page has a certificate of the demo's own. */
  private static ImmutableMap<String, ?> capabilities(Path home) {
    ImmutableList<String> arguments =
        ImmutableList.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--hide-scrollbars",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            "--user-data-dir=" + home.resolve("data"));
    ImmutableMap<String, ?> wanted =
        ImmutableMap.of(
            "acceptInsecureCerts", true, "goog:chromeOptions", ImmutableMap.of("args", arguments));
    return ImmutableMap.of("capabilities", ImmutableMap.of("alwaysMatch", wanted));
  }

  /** Opens the page at that address, and waits until it shows what the picture is about. */
  void take(Picture picture, String address) {
    tell(
        "Emulation.setDeviceMetricsOverride",
        ImmutableMap.of(
            "width", picture.width, "height", 720, "deviceScaleFactor", 1, "mobile", false));
    tell(
        "Emulation.setEmulatedMedia",
        ImmutableMap.of(
            "features",
            ImmutableList.of(
                ImmutableMap.of("name", "prefers-color-scheme", "value", picture.scheme),
                ImmutableMap.of("name", "prefers-reduced-motion", "value", "reduce"))));
    var _ = call("POST", session + "/url", ImmutableMap.of("url", "https://" + address + "/"));
    Pattern words = Pattern.compile(picture.words);
    if (!Waiting.until(LIMIT, PAUSE, () -> words.matcher(text(TEXT_WHEN_WHOLE)).find())) {
      throw new LabException(
          "For %s, the page must show '%s', but it shows: %s"
              .formatted(picture.file, picture.words, text("return document.body.innerText")));
    }
    // A login may be over before the picture is taken, so the page stands still meanwhile.
    var _ = text("document.querySelector('noscript')?.remove()");
    tell("Emulation.setScriptExecutionDisabled", ImmutableMap.of("value", true));
    JsonNode shot = ask("Page.captureScreenshot", ImmutableMap.of("captureBeyondViewport", true));
    tell("Emulation.setScriptExecutionDisabled", ImmutableMap.of("value", false));
    Path file = folder.resolve(picture.file);
    try {
      var _ = Files.write(file, Base64.getDecoder().decode(shot.path("data").asText()));
    } catch (IOException e) {
      throw new LabException("Cannot write " + file + ": " + e, e);
    }
  }

  private String text(String script) {
    ImmutableMap<String, ?> body = ImmutableMap.of("script", script, "args", ImmutableList.of());
    return call("POST", session + "/execute/sync", body).asText();
  }

  private void tell(String command, ImmutableMap<String, ?> parameters) {
    var _ = ask(command, parameters);
  }

  /** In Chromium's own protocol. */
  private JsonNode ask(String command, ImmutableMap<String, ?> parameters) {
    ImmutableMap<String, ?> body = ImmutableMap.of("cmd", command, "params", parameters);
    return call("POST", session + "/goog/cdp/execute", body);
  }

  private JsonNode call(String method, String address, ImmutableMap<String, ?> body) {
    try {
      HttpResponse<String> answer =
          client.send(
              HttpRequest.newBuilder(URI.create(address))
                  .version(HttpClient.Version.HTTP_1_1)
                  .timeout(LIMIT)
                  .method(method, BodyPublishers.ofString(JSON.writeValueAsString(body)))
                  .build(),
              BodyHandlers.ofString());
      JsonNode value = JSON.readTree(answer.body()).path("value");
      if (answer.statusCode() != 200) {
        throw new LabException("The browser failed: " + value.path("message").asText());
      }
      return value;
    } catch (IOException e) {
      throw new LabException("chromedriver does not answer" + driver.last(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("Interrupted", e);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new LabException("Cannot read " + file, e);
    }
  }

  @Override
  public void close() {
    try {
      var _ = call("DELETE", session, ImmutableMap.of());
    } finally {
      client.close();
      var _ = driver.stop(LIMIT);
    }
  }
}
