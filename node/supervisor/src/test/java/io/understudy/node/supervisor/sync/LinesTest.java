package io.understudy.node.supervisor.sync;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.Test;

final class LinesTest {
  @Test
  void aListThatIsTooLongIsRefusedAndNotCutOff() {
    assertThatThrownBy(() -> Lines.read(new ByteArrayInputStream(new byte[Lines.BYTES_MAX + 1])))
        .hasMessageContaining("exceeds 64 MiB");
  }
}
