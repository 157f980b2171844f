package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.SecondFactorKind;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the program's texts mean. */
class LoginRefusalsTest {
  private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");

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
          """)
  void theReasonDecidesAndNotTheTitle(
      ShownWindow.Kind window,
      String title,
      String text,
      boolean afterCode,
      LoginResult.@Nullable Kind kind) {
    ShownWindow shown = new ShownWindow("1", window, title, text, ImmutableList.of());

    assertThat(
            new LoginRefusals(SecondFactorKind.TOTP)
                .of(shown, afterCode, NOW)
                .map(LoginResult::kind))
        .isEqualTo(Optional.ofNullable(kind));
  }

  @Test
  void readsUntilWhenTheUserIsLocked() {
    LoginResult locked =
        LoginRefusals.lockedOut(
            "Too many failed login attempts. Please wait 4 minutes & 47 seconds before attempting"
                + " to re-login again.",
            NOW);
    assertThat(locked.kind()).isEqualTo(LoginResult.Kind.LOCKED_OUT);
    assertThat(locked.lockedUntil()).contains(NOW.plusSeconds(4 * 60 + 47 + 3));
    assertThat(LoginRefusals.lockedOut("Please wait 53 seconds before", NOW).lockedUntil())
        .contains(NOW.plusSeconds(56));
    assertThat(LoginRefusals.lockedOut("Please wait.", NOW).lockedUntil()).isEmpty();
  }
}
