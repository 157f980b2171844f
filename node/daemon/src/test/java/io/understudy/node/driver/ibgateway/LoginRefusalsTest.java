package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.SecondFactorKind;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the program's texts mean. */
class LoginRefusalsTest {
  private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");
  private static final LoginRefusals REFUSALS =
      new LoginRefusals(SecondFactorKind.TOTP, UnaryOperator.identity());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CONNECTION_FAILED | Gateway | Connection to server failed: Invalid username or password. | false | CREDENTIALS_REFUSED
          LOGIN_FAILED | Login failed | Passwords are case sensitive. | true | CREDENTIALS_REFUSED
          LOGIN_FAILED | Unrecognized Username or Password | Server error | false | CREDENTIALS_REFUSED
          CONNECTION_FAILED | Gateway | Connection to server failed: The specified user has multiple Paper Trading users associated with it. Please log on using one of the Paper Trading users and corresponding password. | false | WRONG_MODE
          CONNECTION_FAILED | Gateway | Connection to server failed: Server disconnected, please try again | false | SERVER_FAULT
          LOGIN_FAILED | Login Error | Login failed - Server disconnected, please try again | true | SERVER_FAULT
          LOGIN_FAILED | Login Error | Server error | false | SERVER_FAULT
          SERVER_AWAY | Login | The login server is not currently available. | false | SERVER_FAULT
          CONNECTING | Gateway | Attempt 2: server error, will retry in 5 seconds... | false | SERVER_FAULT
          CONNECTING | Gateway | Attempt 2: Authenticating... | false |
          CONNECTION_FAILED | Gateway | Connection to server failed: Something new | false | NO_ANSWER
          LOGIN_FAILED | Login failed | Incorrect security code | true | CODE_REFUSED
          CONNECTION_FAILED | Gateway | Connection to server failed: Your password has expired. | false | LOCKED_OUT
          LOGIN_FAILED | Login failed | Your account has been locked. | true | LOCKED_OUT
          LOGIN_FAILED | Login failed | Invalid password. Check Caps Lock, or you will be locked out. | false | CREDENTIALS_REFUSED
          """)
  void theReasonDecidesAndNotTheTitle(
      ShownWindow.Kind window,
      String title,
      String text,
      boolean afterCode,
      LoginResult.@Nullable Kind kind) {
    ShownWindow shown = window(window, title, text);

    assertThat(REFUSALS.of(shown, afterCode, NOW).map(LoginResult::kind))
        .isEqualTo(Optional.ofNullable(kind));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Your password has expired and must be reset. | FORM_RETURNED | LOCKED_OUT
          Your password has expired and must be reset. | NO_ANSWER | LOCKED_OUT
          Your password has expired and must be reset. | SERVER_FAULT | LOCKED_OUT
          Your password has expired and must be reset. | CREDENTIALS_REFUSED | LOCKED_OUT
          Your password has expired and must be reset. | SECOND_FACTOR_MISSED | LOCKED_OUT
          You are barred for reasons that no source names. | FORM_RETURNED | LOCKED_OUT
          3 days left | SERVER_FAULT | SERVER_FAULT
          Your account is locked. The lock will expire later. | FORM_RETURNED | LOCKED_OUT
          Your password will expire in 3 day(s). | FORM_RETURNED | FORM_RETURNED
          Your password expires in 3 days. | SERVER_FAULT | SERVER_FAULT
          '' | SERVER_FAULT | SERVER_FAULT
          3 days left | SUBMITTED | SUBMITTED
          3 days left | SESSION_LEFT | SESSION_LEFT
          """)
  void aPasswordNoticeExplainsAFailureUnlessItWarnsInAdvance(
      String text, LoginResult.Kind seen, LoginResult.Kind kind) {
    ImmutableList<ShownWindow> windows =
        ImmutableList.of(
            window(ShownWindow.Kind.PASSWORD_NOTICE, "Password Notice", ""),
            window(ShownWindow.Kind.PASSWORD_NOTICE, "Password Notice", text),
            window(ShownWindow.Kind.LOGIN_FORM, "IBKR Gateway", ""));

    LoginResult result = REFUSALS.explained(LoginResult.of(seen, "as seen"), windows);

    assertThat(result.kind()).isEqualTo(kind);
    assertThat(result.lockedUntil()).isEmpty();
    assertThat(result.detail()).contains(kind == seen ? "as seen" : text);
  }

  @Test
  void anUnknownNoticeDoesNotTurnTheNodesOwnFailureIntoALock() {
    LoginResult own = LoginResult.failedAfterSubmission("the agent could not type the code");
    ShownWindow notice = window(ShownWindow.Kind.PASSWORD_NOTICE, "Password Notice", "3 days left");

    assertThat(REFUSALS.explained(own, ImmutableList.of(notice))).isEqualTo(own);
  }

  @Test
  void readsUntilWhenTheUserIsLocked() {
    String text =
        "Too many failed login attempts. Please wait 4 minutes & 47 seconds before attempting"
            + " to re-login again.";
    LoginResult locked = tooMany(text);
    assertThat(locked.kind()).isEqualTo(LoginResult.Kind.LOCKED_OUT);
    assertThat(locked.detail()).contains(text);
    assertThat(locked.lockedUntil()).contains(NOW.plusSeconds(4 * 60 + 47 + 3));
    assertThat(tooMany("Please wait 53 seconds before").lockedUntil())
        .contains(NOW.plusSeconds(56));
    assertThat(tooMany("Please wait.").lockedUntil()).isEmpty();
  }

  private static LoginResult tooMany(String text) {
    ShownWindow window = window(ShownWindow.Kind.TOO_MANY_ATTEMPTS, "Login failed", text);
    return REFUSALS.of(window, /* codeSubmitted= */ false, NOW).orElseThrow();
  }

  private static ShownWindow window(ShownWindow.Kind kind, String title, String text) {
    return new ShownWindow("1", kind, title, text, ImmutableList.of());
  }
}
