package io.understudy.node.driver.clientportal;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.login.SecondFactorKind;
import java.util.List;
import java.util.Locale;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.Select;

/** The page's list of second factors, of which it shows one where several are enrolled. */
final class DeviceList {
  private static final String AUTHENTICATOR_APP = "4";
  private static final String IB_KEY = "5.2";

  private final WebElement list;

  DeviceList(WebElement list) {
    this.list = list;
  }

  /** Chooses the device of this kind; false when the list does not offer one, or is gone. */
  boolean choose(SecondFactorKind kind) {
    boolean push = kind == SecondFactorKind.PUSH;
    try {
      List<WebElement> options = new Select(list).getOptions();
      for (WebElement option : options) {
        String value = valueOf(option);
        boolean wanted =
            push
                ? value.startsWith(IB_KEY) || words(option).contains("ib key")
                : value.equals(AUTHENTICATOR_APP) || words(option).contains("authenticator");
        if (wanted) {
          new Select(list).selectByIndex(options.indexOf(option));
          return true;
        }
      }
      return false;
    } catch (StaleElementReferenceException | NoSuchElementException _) {
      return false;
    }
  }

  /** The names of all that can be chosen; they may arrive a moment after the list. */
  ImmutableList<String> offers() {
    try {
      return new Select(list)
          .getOptions().stream()
              .filter(option -> !valueOf(option).isEmpty())
              .map(option -> option.getText().strip())
              .collect(ImmutableList.toImmutableList());
    } catch (StaleElementReferenceException | NoSuchElementException _) {
      return ImmutableList.of();
    }
  }

  private static String valueOf(WebElement option) {
    return Strings.nullToEmpty(option.getDomAttribute("value"));
  }

  private static String words(WebElement option) {
    return option.getText().toLowerCase(Locale.ROOT);
  }
}
