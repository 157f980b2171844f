package io.understudy.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.page.SignIns.Credential;
import io.understudy.node.spi.DriverException;
import io.understudy.node.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignInsTest {
  private static final Credential TOKEN = new Credential.Token();

  @TempDir private Path folder;

  private Path file() {
    return folder.resolve("sign-ins");
  }

  private SignIns start() {
    return new SignIns(file());
  }

  @Test
  void aRestartKeepsSignInsAndSignOutsAndTheFileHasNoCookie() {
    try (SignIns signIns = start()) {
      signIns.begin("phone", TOKEN);
      signIns.begin("laptop", TOKEN);
      signIns.end("laptop");
    }
    try (SignIns signIns = start()) {
      assertThat(signIns.find("phone")).contains(TOKEN);
      assertThat(signIns.find("laptop")).isEmpty();
    }
    assertThat(file()).content().hasLineCount(1).doesNotContain("phone");
  }

  @Test
  void manySignInsPushOutOnlyTheOldestOfTheSameCredential() throws DriverException {
    TestAuthority authority = new TestAuthority(folder, "authority");
    Credential anna =
        new Credential.Pass(
            authority.issue("anna", "operator").material().current().chain().getFirst());
    try (SignIns signIns = start()) {
      signIns.begin("phone", anna);
      for (int i = 0; i < SignIns.MAX; i++) {
        signIns.begin("script " + i, TOKEN);
      }
      assertThat(signIns.find("phone")).contains(anna);
      assertThat(signIns.find("script 0")).isEmpty();
      assertThat(signIns.find("script 1")).contains(TOKEN);
    }
    assertThat(file()).content().hasLineCount(SignIns.MAX - 1);
  }

  @Test
  void aSignOutThatCannotBeSavedStillHoldsAfterARestart() throws IOException {
    try (SignIns signIns = start()) {
      signIns.begin("laptop", TOKEN);
    }
    Path _ = Files.createDirectories(folder.resolve(".sign-ins.new/in-the-way"));
    try (SignIns signIns = start()) {
      assertThat(signIns.find("laptop")).contains(TOKEN);
      signIns.end("laptop");
    }
    try (SignIns signIns = start()) {
      assertThat(signIns.find("laptop")).isEmpty();
    }
  }

  @Test
  void aDamagedFileIsReplacedAtTheNextSignIn() throws IOException {
    Path _ = Files.write(file(), new byte[] {-1, 0, '\n', 'x'});
    try (SignIns signIns = start()) {
      signIns.begin("phone", TOKEN);
    }
    assertThat(file()).content().matches("[0-9a-f]{64}\n");
  }
}
