package io.understudy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.driver.prohibitions.ProhibitionFiles;
import io.understudy.testing.Release;
import io.understudy.testing.Release.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the leader of each release has left beside its journal. */
final class ReleasedStateDirectoryTest {
  @TempDir private Path folder;

  /** Its operator has typed it while ZooKeeper was away. */
  @ParameterizedTest
  @MethodSource(Release.ALL)
  void aLogoutInTheStateDirectoryStillHolds(Release release) throws IOException {
    Path state = release.unpack(folder).resolve("state");

    List<Prohibition> held =
        new ProhibitionFiles(new NodeId("standby"), state, InstantSource.system())
            .load(new GatewayId("live"));

    assertThat(held)
        .filteredOn(each -> !each.recorded())
        .map(each -> tuple(each.kind(), each.operator(), each.reason()))
        .isEqualTo(
            release.has(Stored.HELD_PROHIBITIONS)
                ? List.of(tuple(Prohibition.Kind.LOGOUT, "alice", "no quorum"))
                : List.of());
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theNodesAddressKeepsItsAge(Release release) throws IOException {
    Path file = release.unpack(folder).resolve("state/address");
    if (!release.has(Stored.ADDRESS)) {
      assertThat(file).doesNotExist();
      return;
    }
    Instant since = Instant.parse(Files.readAllLines(file).getFirst());

    assertThat(AddressFile.since(file, Optional.of("198.51.100.2"), true, since.plusSeconds(60)))
        .isEqualTo(since);
  }
}
