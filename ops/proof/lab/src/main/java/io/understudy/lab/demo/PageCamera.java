package io.understudy.lab.demo;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.Chromium;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.LabProcesses;
import io.understudy.lab.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/** A Chromium that takes the manual's pictures of a node's status page, as a viewer sees it. */
final class PageCamera implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** The parts of the page arrive one by one. */
  private static final String TEXT_WHEN_WHOLE =
      "return document.querySelector('#timeline li') && document.querySelector('#days *')"
          + " ? document.body.innerText : ''";

  /**
   * Leaves the verdict, the nodes and the takeovers. The share of time in which orders could pass
   * says nothing about a cluster that is three minutes old and was broken on purpose.
   */
  private static final String CUT =
      """
      for (const part of document.querySelectorAll("section, footer")) {
        if (!part.querySelector("#gateways, #takeovers")) part.style.setProperty("display", "none");
      }
      return Math.ceil(document.body.getBoundingClientRect().height);
      """;

  private static final String WELL = "Orders pass through node \\S+ to IBKR(?!,)";

  /** A picture, and the words on the page for which it waits. */
  enum Picture {
    CALM("calm-light.png", 1280, "light", WELL),
    README("status.png", 1160, "light", WELL),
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

  private final Path folder;
  private final Chromium browser;

  /**
   * Starts the browser.
   *
   * @param home for the browser's own files
   * @param folder where the pictures go
   */
  PageCamera(LabProcesses processes, Path home, Path viewerToken, Path folder) {
    this.folder = folder;
    browser = new Chromium(processes, home, "127.0.0.1");
    String bearer = "Bearer " + read(viewerToken).strip();
    browser.tell("Network.enable", ImmutableMap.of());
    browser.tell(
        "Network.setExtraHTTPHeaders",
        ImmutableMap.of("headers", ImmutableMap.of("Authorization", bearer)));
  }

  /** Opens the page at that address, and waits until it shows what the picture is about. */
  void take(Picture picture, String address) {
    browser.screen(picture.width, 720, /* mobile= */ false);
    browser.tell(
        "Emulation.setEmulatedMedia",
        ImmutableMap.of(
            "features",
            ImmutableList.of(
                ImmutableMap.of("name", "prefers-color-scheme", "value", picture.scheme),
                ImmutableMap.of("name", "prefers-reduced-motion", "value", "reduce"))));
    browser.open("https://" + address + "/");
    Pattern words = Pattern.compile(picture.words);
    if (!Waiting.until(LIMIT, PAUSE, () -> words.matcher(browser.text(TEXT_WHEN_WHOLE)).find())) {
      throw new LabException(
          "For %s, the page must show '%s', but it shows: %s"
              .formatted(
                  picture.file, picture.words, browser.text("return document.body.innerText")));
    }
    // A login may be over before the picture is taken, so the page stands still meanwhile.
    var _ = browser.text("document.querySelector('noscript')?.remove()");
    if (picture == Picture.README) {
      browser.screen(picture.width, Integer.parseInt(browser.text(CUT)), /* mobile= */ false);
    }
    browser.tell("Emulation.setScriptExecutionDisabled", ImmutableMap.of("value", true));
    browser.photograph(folder.resolve(picture.file), /* whole= */ true);
    browser.tell("Emulation.setScriptExecutionDisabled", ImmutableMap.of("value", false));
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
    browser.close();
  }
}
