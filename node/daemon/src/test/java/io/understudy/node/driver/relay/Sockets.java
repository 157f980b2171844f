package io.understudy.node.driver.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;

/** How each side learns that the relay has ended its connection. */
final class Sockets {
  private Sockets() {}

  static void assertEndOfStream(Socket client) throws IOException {
    assertThat(client.getInputStream().read()).as("the end of the stream").isEqualTo(-1);
  }

  static void assertReset(Socket gateway) {
    assertThatThrownBy(() -> gateway.getInputStream().read())
        .isInstanceOf(SocketException.class)
        .hasMessageContaining("reset");
  }
}
