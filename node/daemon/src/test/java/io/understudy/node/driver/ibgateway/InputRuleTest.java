package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.driver.ibgateway.InputRule.Facts;
import io.understudy.node.driver.ibgateway.InputRule.Password;
import io.understudy.node.driver.ibgateway.InputRule.Stage;
import io.understudy.node.driver.ibgateway.ShownWindow.Kind;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No input of an operator logs in without a permit. */
class InputRuleTest {
  private static Facts plain(Kind kind) {
    return new Facts(kind, Password.NONE);
  }

  private static List<Stage> pressedIn(Facts window) {
    return Arrays.stream(Stage.values())
        .filter(stage -> InputRule.press(stage, window).isEmpty())
        .toList();
  }

  private static List<Stage> clickedIn(Facts... windows) {
    return Arrays.stream(Stage.values())
        .filter(stage -> InputRule.view(stage, List.of(windows)).isEmpty())
        .toList();
  }

  @Test
  void anOrdinaryWindowNeedsASessionOrAPermit() {
    assertThat(pressedIn(plain(Kind.UNKNOWN))).containsExactly(Stage.PERMIT, Stage.SESSION);
    assertThat(clickedIn(plain(Kind.MAIN))).containsExactly(Stage.PERMIT, Stage.SESSION);
    assertThat(clickedIn()).doesNotContain(Stage.NO_SESSION);
  }

  @Test
  void theWindowsOfALoginNeedItsPermit() {
    for (Kind kind : List.of(Kind.CODE_PAGE, Kind.PASSKEY_PAGE, Kind.EXISTING_SESSION)) {
      assertThat(pressedIn(plain(kind))).containsExactly(Stage.PERMIT);
      assertThat(clickedIn(plain(Kind.MAIN), plain(kind))).containsExactly(Stage.PERMIT);
    }
  }

  @Test
  void nothingBeginsAnotherLogin() {
    for (Facts window :
        List.of(
            new Facts(Kind.LOGIN_FORM, Password.OPEN),
            new Facts(Kind.UNKNOWN, Password.OPEN),
            plain(Kind.RELOGIN),
            plain(Kind.APP_LOCKED))) {
      assertThat(pressedIn(window)).isEmpty();
      assertThat(clickedIn(window, plain(Kind.UNKNOWN))).isEmpty();
    }
  }

  @Test
  void aFormBehindTheDialogOfALoginHindersOnlyItself() {
    Facts form = new Facts(Kind.LOGIN_FORM, Password.COVERED);
    assertThat(pressedIn(form)).isEmpty();
    assertThat(clickedIn(form, plain(Kind.LOGIN_MESSAGES))).containsExactly(Stage.PERMIT);
  }
}
