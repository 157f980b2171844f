package io.understudy.node.driver.prohibitions;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.leadership.Prohibition.Kind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.spi.DriverException;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProhibitionFilesTest {
  private static final GatewayId LIVE = new GatewayId("live");
  private static final Instant AT = Instant.parse("2026-03-02T09:00:00.123456789Z");
  private static final Prohibition HALT = new Prohibition(LIVE, Kind.HALT, "h", "olga", "why", AT);
  private static final Prohibition PAUSE = new Prohibition(LIVE, Kind.PAUSE, "p", "olga", "", AT);

  private static ProhibitionFiles in(Path directory) {
    return new ProhibitionFiles(new NodeId("a"), directory, InstantSource.system());
  }

  @Test
  void theNextRunFindsWhatWasSavedAndNothingAfterItsEnd(@TempDir Path state) throws Exception {
    in(state).save(LIVE, ImmutableList.of(HALT, PAUSE));
    assertThat(in(state).load(LIVE)).containsExactly(HALT, PAUSE);
    assertThat(in(state).load(new GatewayId("paper"))).isEmpty();

    in(state).save(LIVE, ImmutableList.of());
    assertThat(in(state).load(LIVE)).isEmpty();
  }

  @Test
  void theNextRunKnowsWhichHaltWasOnRecord(@TempDir Path state) throws Exception {
    Prohibition recorded = new Prohibition(LIVE, Kind.HALT, "r", "olga", "", AT).withRecorded(true);

    in(state).save(LIVE, ImmutableList.of(HALT, recorded));

    assertThat(in(state).load(LIVE)).containsExactly(HALT, recorded);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no protobuf", "\n\u007f"})
  void aDamagedFileStillForbidsWhatItsNameSays(String content, @TempDir Path state)
      throws IOException {
    Path file = Files.writeString(state.resolve("live.logout"), content);

    assertThat(in(state).load(LIVE))
        .isEqualTo(in(state).load(LIVE))
        .singleElement()
        .returns(Kind.LOGOUT, Prohibition::kind)
        .returns(
            "node a cannot read "
                + file
                + ", so it keeps the logout in force: end it with `understudy login`",
            Prohibition::reason);
  }

  @Test
  void aFailedWriteNamesTheDirectory(@TempDir Path folder) {
    Path state = folder.resolve("gone");

    assertThatThrownBy(() -> in(state).save(LIVE, ImmutableList.of(HALT)))
        .isInstanceOf(DriverException.class)
        .hasMessageStartingWith(state + " cannot be written");
  }

  @Test
  @SystemTier
  void aFullDiskTakesOneHaltAfterAnotherAndTheNextRunFindsThem(@TempDir Path state)
      throws Exception {
    assumeTrue(
        succeeds("mount", "-t", "tmpfs", "-o", "size=64k,nr_inodes=16", "none", state.toString()),
        "only root can mount a file system");
    try {
      assertThat(in(state).load(LIVE)).isEmpty();
      Prohibition second = new Prohibition(LIVE, Kind.HALT, "h2", "olga", "\u20ac".repeat(500), AT);
      for (ImmutableList<Prohibition> held :
          ImmutableList.<ImmutableList<Prohibition>>of(
              ImmutableList.of(HALT),
              ImmutableList.of(HALT, second, PAUSE),
              ImmutableList.of(),
              ImmutableList.of(second))) {
        fill(state);
        in(state).save(LIVE, held);
        fill(state);
        assertThat(in(state).load(LIVE)).isEqualTo(held);
      }
    } finally {
      assertThat(succeeds("umount", state.toString())).isTrue();
    }
  }

  /** Uses up every block and every inode. */
  private static void fill(Path folder) {
    assertThatIOException()
        .isThrownBy(() -> Files.write(folder.resolve("log"), new byte[1 << 20], CREATE, APPEND));
    assertThatIOException()
        .isThrownBy(() -> {
          for (int i = 0; i < 100; i++) {
            Files.createTempFile(folder, "log", "");
          }
        });
  }

  private static boolean succeeds(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).redirectError(Redirect.DISCARD).start().waitFor() == 0;
  }
}
