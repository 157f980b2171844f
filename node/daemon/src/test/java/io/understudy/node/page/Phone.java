package io.understudy.node.page;

import static io.understudy.node.testing.DriverWaits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.understudy.node.core.ports.Command;
import io.understudy.node.testing.FakeNodeControl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;

/**
 * What a thumb does on the page of that node. With {@code -Dunderstudy.screens=DIRECTORY} it keeps
 * what the phone shows.
 */
record Phone(ViewersBrowser browser, FakeNodeControl control) {
  private static final Optional<Path> SCREENS =
      Optional.ofNullable(System.getProperty("understudy.screens")).map(Path::of);

  /** A check fails while the browser goes from one page to the next. */
  static ConditionFactory sees(String what) {
    return await(what).ignoreExceptionsInstanceOf(WebDriverException.class);
  }

  /** Waits until the element's text has all of these words. */
  void reads(String id, String... words) {
    sees(id).untilAsserted(() -> assertThat(browser.text(id)).contains(words));
  }

  /** Those that stand by themselves, and the links that look like them. */
  List<String> buttons() {
    return texts("button:not(.inline), a.button");
  }

  /** The texts of the visible elements. */
  List<String> texts(String selector) {
    return found(selector, "true");
  }

  /** The texts of the elements that are wholly on the screen. */
  List<String> onScreen(String selector) {
    return found(selector, "box.top >= 0 && box.bottom <= innerHeight");
  }

  @SuppressWarnings("unchecked")
  private List<String> found(String selector, String condition) {
    String script =
        """
        return [...document.querySelectorAll(arguments[0])].filter((e) => {
          const box = e.getBoundingClientRect();
          return e.checkVisibility() && %s;
        }).map((e) => e.textContent);
        """
            .formatted(condition);
    return (List<String>) Objects.requireNonNull(browser.driver.executeScript(script, selector));
  }

  void tap(String label) {
    sees("the button " + label).until(() -> buttons().contains(label));
    String open = asks() ? "//dialog" : "";
    click(By.xpath(open + "//*[self::button or self::a][not(@class='inline')][.='" + label + "']"));
  }

  /** The buttons are drawn again when the offer changes, and hidden while the node is late. */
  void click(By control) {
    await("the tap")
        .ignoreExceptionsMatching(e ->
            e instanceof StaleElementReferenceException
                || e instanceof ElementNotInteractableException)
        .until(() -> {
          browser.driver.findElement(control).click();
          return true;
        });
  }

  void type(String id, CharSequence... keys) {
    browser.driver.findElement(By.id(id)).sendKeys(keys);
  }

  boolean asks() {
    return !browser.driver.findElements(By.cssSelector("dialog[open]")).isEmpty();
  }

  void submit() {
    click(By.cssSelector("dialog [type=submit]"));
  }

  <T extends Command> T confirms(Class<T> kind) {
    int before = control.submitted().size();
    submit();
    sees("the answer").until(() -> !asks());
    assertThat(control.submitted()).hasSize(before + 1).last().isInstanceOf(kind);
    return kind.cast(control.submitted().getLast());
  }

  void checkScreen(String screen) throws IOException {
    if (SCREENS.isPresent()) {
      Path _ = Files.write(SCREENS.get().resolve(screen + ".png"), browser.glance());
    }
    String accessible =
        Resources.toString(Resources.getResource(getClass(), "accessible.js"), UTF_8);
    assertThat(browser.driver.executeScript(accessible)).as(screen).isEqualTo(List.of());
    assertThat(
            found(
                ":is(header, main) :is(button, a.button, input:not([type=radio]), select)",
                "box.height < 48"))
        .as("controls that are too small for a thumb on " + screen)
        .isEmpty();
  }
}
