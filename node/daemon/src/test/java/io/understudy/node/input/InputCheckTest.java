package io.understudy.node.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.node.core.model.GatewayId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InputCheckTest {
  @Test
  void aFullDiskFailsTheTrialUntilThereIsRoom(@TempDir Path state) throws Exception {
    GatewayId live = new GatewayId("live");
    Path full = Files.createSymbolicLink(state.resolve("trial-live"), Path.of("/dev/full"));
    assertThatThrownBy(() -> InputCheck.requireWritable(state, live))
        .hasMessageContainingAll(state.toString(), "make room");

    Files.delete(full);
    InputCheck.requireWritable(state, live);
    assertThat(state).isEmptyDirectory();
  }
}
