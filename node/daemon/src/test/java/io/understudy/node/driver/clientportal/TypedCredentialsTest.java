package io.understudy.node.driver.clientportal;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.spi.Secret;
import org.junit.jupiter.api.Test;

final class TypedCredentialsTest {
  @Test
  void usernameIsTypedInLowerCase() {
    assertThat(new TypedCredentials(Secret.of(" Demo-Trader\n"), Secret.of("x")).username())
        .isEqualTo("demo-trader");
  }

  @Test
  void passwordKeepsItsOwnBlanksAndLosesTheLineEnd() {
    assertThat(new TypedCredentials(Secret.of("u"), Secret.of(" correct horse \r\n")).password())
        .isEqualTo(" correct horse ");
  }

  @Test
  void quoteShowsNothingThatWasTyped() {
    TypedCredentials typed = new TypedCredentials(Secret.of("Ana"), Secret.of("two  blanks"));

    assertThat(typed.quoted("ANA with 'two  blanks' or 'two blanks'\nis unknown"))
        .isEqualTo("[user] with '[...]' or '[...]' is unknown");
  }
}
