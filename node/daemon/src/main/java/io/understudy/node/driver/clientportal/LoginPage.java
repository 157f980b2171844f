package io.understudy.node.driver.clientportal;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import io.understudy.settings.gateway.PageElement;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.InvalidSelectorException;
import org.openqa.selenium.JavascriptException;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.RemoteWebDriver;

/**
 * IBKR's login page: what it shows, and how to use it. Decides nothing.
 *
 * <p>All blocks of the page are always in the document and only their visibility changes, so each
 * lookup searches again and filters by visibility. An element that was re-rendered in between
 * counts as missing, and the caller tries again.
 */
final class LoginPage {
  /** The form with one step has Login where the form with two steps has Continue. */
  private static final String LOGIN_BUTTON = "xyz-button-login";

  /** A child may be drawn although its parent has no box of its own. */
  private static final String ANY_DRAWN =
      """
      return [...document.querySelectorAll(arguments[0])]
          .filter(block => !block.matches(arguments[1]))
          .some(block => getComputedStyle(block).display === 'contents'
              || [block, ...block.querySelectorAll('*')].some(e => e.getClientRects().length > 0));
      """;

  /** What the page can show besides an error text. */
  enum PageState {
    SUCCESS,
    DEVICE_CHOOSER,
    CODE_FIELD,
    UNSUPPORTED_FACTOR,
    NOTIFICATION,
    PROMOTION,
    /** The empty field for the user name. */
    EMPTY_FORM,
    NOTHING_KNOWN
  }

  /** What became of pressing a button. */
  enum Press {
    DONE,
    /** It was covered or re-rendered: nothing has happened. */
    NOT_REACHED,
    NOT_THERE
  }

  /**
   * A snapshot of the page.
   *
   * @param state the one thing that matters most
   * @param errors the visible error texts
   */
  record View(PageState state, ImmutableList<String> errors) {
    static final View NOTHING = new View(PageState.NOTHING_KNOWN, ImmutableList.of());
  }

  private final WebDriver driver;
  private final Function<PageElement, ImmutableList<String>> selectors;

  LoginPage(WebDriver driver, Function<PageElement, ImmutableList<String>> selectors) {
    this.driver = driver;
    this.selectors = selectors;
  }

  void open(String address) {
    driver.get(address);
  }

  /**
   * What the page shows now.
   *
   * @param order what to look for; the first that is visible is the state
   */
  View inspect(ImmutableList<PageState> order) {
    return new View(
        order.stream().filter(this::shows).findFirst().orElse(PageState.NOTHING_KNOWN), errors());
  }

  private boolean shows(PageState state) {
    return switch (state) {
      case SUCCESS -> saysSuccess();
      case DEVICE_CHOOSER -> shows(PageElement.DEVICE_CHOOSER);
      case CODE_FIELD -> shows(PageElement.CODE);
      case UNSUPPORTED_FACTOR -> shows(PageElement.UNSUPPORTED_FACTOR);
      case NOTIFICATION -> shows(PageElement.NOTIFICATION);
      case PROMOTION -> shows(PageElement.PROMOTION_SKIP);
      case EMPTY_FORM -> holds(PageElement.USERNAME, "");
      case NOTHING_KNOWN -> true;
    };
  }

  boolean saysSuccess() {
    return all(PageElement.SUCCESS).stream()
        .anyMatch(element -> textOf(element).contains(PageText.SUCCESS));
  }

  boolean shows(PageElement where) {
    return visible(where).isPresent();
  }

  /** The visible error texts, each once; general notices are not errors. */
  ImmutableList<String> errors() {
    if (drawsNoError()) {
      return ImmutableList.of();
    }
    List<WebElement> found = all(PageElement.ERROR).stream().filter(LoginPage::isVisible).toList();
    if (found.isEmpty()) {
      return ImmutableList.of();
    }
    List<WebElement> notices = all(PageElement.NOTICE);
    return found.stream()
        .filter(element -> !notices.contains(element))
        .map(element -> textOf(element).strip())
        .filter(text -> !text.isEmpty())
        .distinct()
        .collect(ImmutableList.toImmutableList());
  }

  /** All visible text, also of an answer that is not an HTML page. */
  String text() {
    return find("body").stream()
        .findFirst()
        .map(LoginPage::textOf)
        .orElseGet(() -> Strings.nullToEmpty(driver.getPageSource()));
  }

  /** Whether any field can be filled in. */
  boolean hasVisibleInput() {
    return find("input").stream().anyMatch(LoginPage::isVisible);
  }

  /** Closes banners that cover the form, if they can be closed. */
  void dismissCookieBanner() {
    // The page may show it late or again: the next call tries again.
    var _ = press(PageElement.COOKIE_REFUSE);
  }

  /** Whether paper is chosen; empty when the page has no such choice. */
  Optional<Boolean> paperChosen() {
    return box().map(WebElement::isSelected);
  }

  /** Changes the choice between live and paper, trying each known way until it reacts. */
  boolean choosePaper(boolean paper) {
    for (WebElement label : all(PageElement.PAPER_LABEL)) {
      if (isVisible(label)) {
        var _ = press(label);
        if (isPaper(paper)) {
          return true;
        }
      }
    }
    if (driver instanceof JavascriptExecutor scripts) {
      box()
          .ifPresent(box -> {
            var _ = scripts.executeScript("arguments[0].click();", box);
          });
    }
    return isPaper(paper);
  }

  private boolean isPaper(boolean paper) {
    return paperChosen().filter(chosen -> chosen == paper).isPresent();
  }

  /** The check box itself is hidden behind the element that can be clicked. */
  private Optional<WebElement> box() {
    return all(PageElement.PAPER_CHECKBOX).stream().findFirst();
  }

  /** True when the field holds the value afterwards, and so may be submitted. */
  boolean type(PageElement where, String value) {
    Optional<WebElement> field = visible(where);
    if (field.isEmpty()) {
      return false;
    }
    try {
      field.get().clear();
      field.get().sendKeys(value);
      // A page that re-renders its form may lose what is typed meanwhile.
      return value.equals(field.get().getDomProperty("value"));
    } catch (StaleElementReferenceException | ElementNotInteractableException _) {
      return false;
    }
  }

  /** Moves the focus away, as the page may wait for that before it takes the value. */
  void leave(PageElement where) {
    var _ = sendKey(where, Keys.TAB);
  }

  /** Whether the field is visible and holds exactly that. */
  boolean holds(PageElement where, String value) {
    return visible(where).flatMap(LoginPage::valueOf).filter(value::equals).isPresent();
  }

  /** The placeholder of a visible field. */
  String placeholder(PageElement where) {
    return visible(where).map(field -> attribute(field, "placeholder")).orElse("");
  }

  /**
   * Continues from the user name to the password where the form has two steps. Never presses a
   * button that would log in.
   */
  Press submitUsername() {
    Optional<WebElement> button = visible(PageElement.USERNAME_SUBMIT);
    if (button.isPresent()) {
      return attribute(button.get(), "class").contains(LOGIN_BUTTON)
          ? Press.NOT_THERE
          : press(button.get());
    }
    return find("." + LOGIN_BUTTON).stream().anyMatch(LoginPage::isVisible)
        ? Press.NOT_THERE
        : sendKey(PageElement.USERNAME, Keys.RETURN);
  }

  Press submitCredentials() {
    return pressOrReturn(PageElement.SUBMIT, PageElement.PASSWORD);
  }

  Press submitCode() {
    return pressOrReturn(PageElement.CODE_SUBMIT, PageElement.CODE);
  }

  void skipPromotion() {
    var _ = press(PageElement.PROMOTION_SKIP);
  }

  /** The list of second factors, where it is visible. */
  Optional<DeviceList> devices() {
    return visible(PageElement.DEVICE_CHOOSER).map(DeviceList::new);
  }

  /** Confirms the choice of a second factor, where choosing is not enough. */
  void confirmDevice() {
    var _ = press(PageElement.DEVICE_SUBMIT);
  }

  private Press pressOrReturn(PageElement button, PageElement field) {
    Press pressed = press(button);
    return pressed == Press.NOT_THERE ? sendKey(field, Keys.RETURN) : pressed;
  }

  private Press press(PageElement where) {
    return visible(where).map(LoginPage::press).orElse(Press.NOT_THERE);
  }

  private static Press press(WebElement target) {
    try {
      target.click();
      return Press.DONE;
    } catch (StaleElementReferenceException | ElementNotInteractableException _) {
      // The latter also when something else lies where the click would land.
      return Press.NOT_REACHED;
    }
  }

  private Press sendKey(PageElement where, Keys key) {
    Optional<WebElement> field = visible(where);
    if (field.isEmpty()) {
      return Press.NOT_THERE;
    }
    try {
      field.get().sendKeys(key);
      return Press.DONE;
    } catch (StaleElementReferenceException | ElementNotInteractableException _) {
      return Press.NOT_REACHED;
    }
  }

  /**
   * Whether the browser draws no box for any error. The page has many hidden ones, and asking
   * Chromium about each takes most of a second.
   */
  private boolean drawsNoError() {
    try {
      return driver instanceof RemoteWebDriver chromium
          && Boolean.FALSE.equals(
              chromium.executeScript(
                  ANY_DRAWN, together(PageElement.ERROR), together(PageElement.NOTICE)));
    } catch (JavascriptException | InvalidSelectorException _) {
      return false;
    }
  }

  private Optional<WebElement> visible(PageElement where) {
    return all(where).stream().filter(LoginPage::isVisible).findFirst();
  }

  /**
   * Everything that its selectors find, in their order. Each query takes a browser some
   * milliseconds, and most elements are missing: so one query with all selectors comes first.
   */
  private List<WebElement> all(PageElement where) {
    ImmutableList<String> each = selectors.apply(where);
    try {
      List<WebElement> together = driver.findElements(By.cssSelector(together(where)));
      if (together.size() < 2 || each.size() == 1) {
        return together;
      }
    } catch (InvalidSelectorException | IllegalStateException _) {
      // One of them is not a valid selector: the others still count.
    }
    return each.stream().flatMap(selector -> find(selector).stream()).toList();
  }

  private String together(PageElement where) {
    return String.join(", ", selectors.apply(where));
  }

  private List<WebElement> find(String selector) {
    try {
      return driver.findElements(By.cssSelector(selector));
    } catch (InvalidSelectorException | IllegalStateException _) {
      // An invalid selector, or, with HtmlUnit, an answer in plain text.
      return List.of();
    }
  }

  private static boolean isVisible(WebElement element) {
    try {
      return element.isDisplayed();
    } catch (StaleElementReferenceException | NoSuchElementException _) {
      return false;
    }
  }

  private static String textOf(WebElement element) {
    try {
      return element.getText();
    } catch (StaleElementReferenceException | NoSuchElementException _) {
      return "";
    }
  }

  private static Optional<String> valueOf(WebElement field) {
    try {
      return Optional.ofNullable(field.getDomProperty("value"));
    } catch (StaleElementReferenceException _) {
      return Optional.empty();
    }
  }

  private static String attribute(WebElement element, String name) {
    try {
      return Strings.nullToEmpty(element.getDomAttribute(name));
    } catch (StaleElementReferenceException _) {
      return "";
    }
  }
}
