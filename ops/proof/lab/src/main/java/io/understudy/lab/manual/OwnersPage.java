package io.understudy.lab.manual;

import io.understudy.lab.cluster.LabCluster;
import io.understudy.lab.cluster.LabNode;
import io.understudy.lab.process.Chromium;
import io.understudy.lab.process.Installation;
import io.understudy.lab.process.LabException;
import io.understudy.lab.process.Narrator;
import io.understudy.lab.process.PrivateFiles;
import io.understudy.lab.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** A node's status page on the owner's phone, signed in with a pass. */
final class OwnersPage implements AutoCloseable {
  private static final int WIDTH = 360;
  private static final int HEIGHT = 680;
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration POLL_PAUSE = Duration.ofMillis(500);

  /** Where buttons are, apart from a question. */
  private static final String PAGE = "(//header|//section)";

  private final Chromium browser;
  private final Narrator narrator;
  private final Path pictures =
      PrivateFiles.directory(
          Optional.ofNullable(System.getenv("LAB_OUTPUT"))
              .map(Path::of)
              .orElseGet(() -> Installation.find().root().resolve("target/lab/manual")));

  OwnersPage(LabCluster cluster, LabNode node, Narrator narrator) {
    this.narrator = narrator;
    this.browser =
        new Chromium(
            cluster.processes(), cluster.directory().resolve("phone"), node.host().address());
    browser.screen(WIDTH, HEIGHT, /* mobile= */ true);
    browser.open(cluster.signInLink(node));
    narrator.say("Pictures of the page are in " + pictures);
  }

  void awaitButton(String label) {
    await("the button " + label, () -> has(button(PAGE, label)));
  }

  void awaitNoButton(String label) {
    await("the end of the button " + label, () -> !has(button(PAGE, label)));
  }

  /** Taps a button of the page, which opens a question. */
  void ask(String label) {
    awaitButton(label);
    narrator.say("The owner taps \"" + label + "\".");
    browser.click(button(PAGE, label));
    await("a question", this::asks);
  }

  /** The question must have words that match. */
  void reads(String words) {
    Pattern pattern = Pattern.compile(words);
    String script = "return document.querySelector('dialog').innerText";
    await("a question with " + words, () -> pattern.matcher(browser.text(script)).find());
  }

  /** Types into a field of the question. */
  void type(String id, String text) {
    browser.type("//dialog//*[@id='" + id + "']", text);
  }

  /** Taps the question's button, and waits until the node has taken the command. */
  void confirm(String label) {
    browser.click(button("//dialog", label));
    await("the end of the question", () -> !asks());
  }

  /** What the page says about the last command. */
  String outcome() {
    return browser.text("return document.getElementById('outcome').innerText");
  }

  /** Keeps a picture of the page, or of the screen during a question. Both must fit its width. */
  void keep(String name) {
    browser.photograph(pictures.resolve(name + ".png"), /* whole= */ !asks());
    int width = Integer.parseInt(browser.text("return document.documentElement.scrollWidth"));
    if (width > WIDTH) {
      throw new LabException("The page is %d pixels wide at %s".formatted(width, name));
    }
  }

  private boolean asks() {
    return has("//dialog[@open]");
  }

  private static String button(String within, String label) {
    return within + "//button[.='" + label + "']";
  }

  private boolean has(String path) {
    return Boolean.parseBoolean(
        browser.text(
            "return document.evaluate(\"count(" + path + ")\", document).numberValue > 0"));
  }

  private void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(LIMIT, POLL_PAUSE, condition)) {
      keep("failure");
      throw new LabException(
          "Waited in vain for %s; the page shows: %s"
              .formatted(what, browser.text("return document.body.innerText")));
    }
  }

  @Override
  public void close() {
    browser.close();
  }
}
