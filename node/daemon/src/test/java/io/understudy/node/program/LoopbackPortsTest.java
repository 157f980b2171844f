package io.understudy.node.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LoopbackPortsTest {
  @Test
  void noPortIsGivenTwiceAndAServerCanTakeEach() throws IOException {
    List<Integer> ports = new ArrayList<>();
    // Among so many ports that were only closed again, some are the same.
    for (int i = 0; i < 300; i++) {
      ports.add(LoopbackPorts.reserve());
    }

    assertThat(ports).doesNotHaveDuplicates();
    for (int port : ports) {
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }
  }
}
