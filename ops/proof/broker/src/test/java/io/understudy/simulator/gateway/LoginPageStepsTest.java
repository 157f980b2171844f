package io.understudy.simulator.gateway;

import static io.understudy.simulator.gateway.World.PASSWORD;
import static io.understudy.simulator.gateway.World.USER;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.support.ui.Select;

/** What follows the submission of the credentials on the login page. */
final class LoginPageStepsTest extends LoginPageFixture {
  /** The page adds all options in one step. A script sees that step whole, unlike the driver. */
  private List<String> optionsOfTheChooser() {
    String texts =
        "return Array.from(document.querySelectorAll('select.xyz-multipleselect option'), option => option.text).join()";
    until(() -> !String.valueOf(script(texts)).isEmpty());
    return List.of(String.valueOf(script(texts)).split(","));
  }

  private void untilThePageHasShown(String states) {
    until(() -> String.valueOf(script("return window.seen.join()")).endsWith(states));
  }

  @Test
  void aLoginWithAOneTimeCodeSucceeds() {
    open();
    submit(PASSWORD);
    submitCode();

    assertLoggedIn();
  }

  @Test
  void chromiumLogsInToo() throws Exception {
    startChromium();
    open();
    submit(PASSWORD);
    submitCode();

    assertLoggedIn();
  }

  @Test
  void theOptionsOfTheChooserComeLateAndTheCodeFieldComesTwice() {
    variant("device-chooser");
    open();
    script(
        """
        window.seen = [];
        window.setInterval(function () {
          var list = document.querySelector('.xyzblock-multiplesf');
          var code = document.querySelector('.xyzblock-silver');
          var now = (list.style.display === 'block' ? list.querySelectorAll('option').length : '')
              + (code.style.display === 'block' && code.querySelector('input') ? 'code' : '');
          if (window.seen[window.seen.length - 1] !== now) {
            window.seen.push(now);
          }
        }, 10)\
        """);
    submit(PASSWORD);
    assertThat(optionsOfTheChooser())
        .containsExactly("Select Type", "IB Key", "Mobile Authenticator App");
    untilThePageHasShown("0,3");

    new Select(element("select.xyz-multipleselect")).selectByValue("4");

    untilThePageHasShown("0,3,code,,code");
    assertThat(valueOf("#xyz-field-silver-response")).isEmpty();
    assertThat(visibleBlocks()).containsExactly("silver");
    submitCode();
    assertLoggedIn();
  }

  @Test
  void theChooserCanStayAndCanNeedAButton() {
    variant("chooser-stays");
    variant("chooser-continue");
    open();
    submit(PASSWORD);
    optionsOfTheChooser();
    assertThat(visible(".xyzform-multiplesf button")).isFalse();

    new Select(element("select.xyz-multipleselect")).selectByValue("4");
    assertThat(visibleBlocks()).containsExactly("multiplesf");
    element(".xyzform-multiplesf button").click();

    until(() -> visibleBlocks().equals(List.of("multiplesf", "silver")));
  }

  @Test
  void aTextMessageIsAskedForInTheSameFieldWithAnotherPrompt() {
    variant("chooser-without-app");
    open();
    submit(PASSWORD);
    assertThat(optionsOfTheChooser()).containsExactly("Select Type", "IB Key", "SMS");
    world.control("DELETE", "faults", "");
    open();
    submit(PASSWORD);
    until(() -> visible("#xyz-field-silver-response"));
    assertThat(element("#xyz-field-silver-response").getAttribute("placeholder"))
        .isEqualTo("Mobile Authenticator App Code");

    variant("sms");
    open();
    submit(PASSWORD);
    until(() -> visible(".xyz-resend-sms-button"));
    assertThat(element("#xyz-field-silver-response").getAttribute("placeholder"))
        .isEqualTo("Security Code");
    submitCode("246810");

    assertLoggedIn();
  }

  @Test
  void theChallengeFormShowsBesideAPushThatIsStillGood() {
    variant("push-with-challenge");
    open();
    submit(PASSWORD);
    until(() -> visible("a.xyz-resendnotification"));
    until(() -> visibleBlocks().equals(List.of("gold", "notification")));

    world.control("POST", "push/" + USER + "/approve", "");

    assertLoggedIn();
  }

  @Test
  void theChallengeFormTakesThePlaceOfAPushThatNobodyConfirmed() {
    variant("push");
    open();
    submit(PASSWORD);
    until(() -> visibleBlocks().equals(List.of("notification")));

    world.pass(Duration.ofMinutes(3));

    until(() -> visibleBlocks().equals(List.of("gold")));
  }

  @Test
  void theEmptyFormComesBackWithoutAnError() {
    variant("empty-form");
    open();
    submit(PASSWORD);
    submitCode();

    until(() -> isAt("/sso/Dispatcher") && visible("#xyz-field-username"));
    assertThat(valueOf("#xyz-field-username")).isEmpty();
    assertThat(visibleBlocks()).containsExactly("username");
    assertThat(gateway.get("/v1/api/sso/validate").status()).isEqualTo(401);
  }

  @Test
  void theEmptyFormCanComeBackRightAfterThePassword() {
    variant("empty-form-after-password");
    open();
    submit(PASSWORD);

    until(() -> isAt("/sso/Dispatcher") && visible("#xyz-field-username"));
    assertThat(visibleBlocks()).containsExactly("username");
    assertThat(world.report().path("codeSubmissions").asInt()).isZero();
  }

  @Test
  void aPushIsFinishedByThePersonAtTheTelephone() {
    secondFactor("push");
    open();
    submit(PASSWORD);
    until(() -> visible("div.xyzblock-notification"));
    assertThat(element("div.xyzblock-notification").getText()).contains("sent you a notification");

    world.control("POST", "push/" + USER + "/approve", "");

    assertLoggedIn();
  }

  @Test
  void factorsThatNoProgramCanGiveHaveTheirBlocks() {
    secondFactor("passkey");
    open();
    submit(PASSWORD);
    until(() -> visibleBlocks().contains("fido"));

    variant("security-card");
    open();
    submit(PASSWORD);
    until(() -> visibleBlocks().contains("bronze"));
  }
}
