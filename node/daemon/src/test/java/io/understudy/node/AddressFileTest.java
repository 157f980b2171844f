package io.understudy.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddressFileTest {
  @TempDir private Path state;

  private long since(String address, boolean ranHere, long now) {
    return AddressFile.since(
            state.resolve("address"),
            Optional.of(address).filter(text -> !text.isEmpty()),
            ranHere,
            Instant.ofEpochSecond(now))
        .getEpochSecond();
  }

  @Test
  void aNewMachineAndANewAddressBeginAgain() {
    assertThat(since("198.51.100.1", false, 10)).isEqualTo(10);
    assertThat(since("198.51.100.1", true, 20)).isEqualTo(10);
    assertThat(since("", true, 25)).isEqualTo(10);
    assertThat(since("198.51.100.11", true, 30)).isEqualTo(30);
    assertThat(since("198.51.100.11", true, 40)).isEqualTo(30);
  }

  @Test
  void anUpgradeAFirstAddressAndADamagedFileKeepFormerLogins() throws IOException {
    assertThat(since("", true, 10)).isZero();
    assertThat(since("198.51.100.1", true, 20)).isZero();
    Files.writeString(state.resolve("address"), "half\nwritten");
    assertThat(since("198.51.100.1", true, 30)).isZero();
  }
}
