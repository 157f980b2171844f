package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.LoginSecrets;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is done around the login of any driver. */
class SecretCheckTest {
  private record Holding(HeldSecrets held) implements LoginSecrets {
    @Override
    public void check() {}
  }

  private static SecretCheck holding(boolean superseded, HeldSecret.Kind... kinds) {
    HeldSecrets held =
        new HeldSecrets(
            Stream.of(kinds)
                .map(kind ->
                    new HeldSecret(
                        kind, Optional.empty(), Optional.empty(), superseded, "set " + kind))
                .collect(ImmutableList.toImmutableList()));
    return new SecretCheck(new GatewayId("live"), new Holding(held), new Mailbox());
  }

  @ParameterizedTest
  @CsvSource({
    "PASSWORD, CREDENTIALS_REFUSED, 'no; if the password is wrong, set PASSWORD'",
    "KEYS, CREDENTIALS_REFUSED, 'no; if the key file is wrong, set KEYS'",
    "TOTP, CODE_REFUSED, 'no; if the TOTP secret is wrong, set TOTP'",
    "PASSWORD, CODE_REFUSED, no",
    "PASSWORD, WRONG_MODE, 'no; if the username is wrong, set USERNAME'",
    "PASSWORD, NO_ANSWER, no"
  })
  void aRefusalNamesTheRemedy(HeldSecret.Kind held, LoginResult.Kind kind, String detail) {
    SecretCheck check = holding(false, HeldSecret.Kind.USERNAME, held);

    assertThat(check.guarded(() -> LoginResult.of(kind, "no")))
        .isEqualTo(LoginResult.of(kind, detail));
  }

  @Test
  void aSecretThatWasChangedAfterThePermitIsNotSubmitted() {
    LoginResult result =
        holding(true, HeldSecret.Kind.PASSWORD)
            .guarded(() -> LoginResult.of(LoginResult.Kind.SUBMITTED, "submitted"));

    assertThat(result.kind()).isEqualTo(LoginResult.Kind.LOCAL_FAILURE);
  }
}
