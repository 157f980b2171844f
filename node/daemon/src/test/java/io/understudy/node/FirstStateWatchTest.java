package io.understudy.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.config.ConfigFixture;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FirstStateWatchTest {
  private static final GatewayId LIVE = new GatewayId("live");

  private final List<GatewayId> reports = new ArrayList<>();

  @TempDir private Path folder;
  private FirstStateWatch watch;

  @BeforeEach
  void watchAnEngineWithoutState() throws IOException, DriverException {
    var _ = ConfigFixture.create(folder);
    watch =
        new FirstStateWatch(
            install(""),
            Set.of(LIVE),
            (gateway, copier) -> {
              reports.add(gateway.id());
              copier.close();
            });
  }

  private Path install(String keys) throws IOException {
    return Files.writeString(
        folder.resolve("understudyd.yaml"),
        ConfigFixture.MINIMAL + "    engine: {socket: /run/engine.socket%s}\n".formatted(keys));
  }

  private ServerSocketChannel startCopier() throws IOException {
    ServerSocketChannel copier = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    copier.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
    var _ = Thread.ofPlatform().daemon().start(() -> answer(copier));
    return copier;
  }

  private static void answer(ServerSocketChannel copier) {
    while (copier.isOpen()) {
      try (SocketChannel connection = copier.accept()) {
        var _ = new BufferedReader(Channels.newReader(connection, UTF_8)).readLine();
        var _ = connection.write(UTF_8.encode("seen\nend\n"));
      } catch (IOException _) {
        // The test is over.
      }
    }
  }

  private List<GatewayId> reportsAfterChecks() {
    for (int i = 0; i < 3; i++) {
      watch.check(Instant.EPOCH);
    }
    return reports;
  }

  @Test
  void theFirstStateIsReportedOnceWhenItsCopierAnswers() throws IOException {
    var _ = install(", state-socket: " + folder.resolve("s"));
    assertThat(reportsAfterChecks()).isEmpty();

    try (var _ = startCopier()) {
      assertThat(reportsAfterChecks()).containsExactly(LIVE);
    }
  }

  @Test
  void aCopierCountsOnlyWithAUsableFileThatNamesIt() throws IOException {
    try (var _ = startCopier()) {
      assertThat(reportsAfterChecks()).isEmpty();

      var _ = install(", later-key: 1, state-socket: " + folder.resolve("s"));
      assertThat(reportsAfterChecks()).isEmpty();
    }
  }
}
