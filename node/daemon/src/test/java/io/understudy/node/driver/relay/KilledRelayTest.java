package io.understudy.node.driver.relay;

import static io.understudy.node.driver.relay.Sockets.assertEndOfStream;
import static io.understudy.node.driver.relay.Sockets.assertReset;
import static io.understudy.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

@SystemTier
final class KilledRelayTest {
  @Test
  void theProgramSeesTheEndOfTheStreamAndTheGatewayAReset() throws Exception {
    int port = FreePorts.next();
    try (FakeGateway gateway = new FakeGateway()) {
      Process relay =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:-UsePerfData",
                  "-cp",
                  System.getProperty("java.class.path"),
                  BareRelay.class.getName(),
                  Integer.toString(port),
                  Integer.toString(gateway.address().getPort()),
                  "plain")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (Socket client =
          await("the relay listens")
              .ignoreException(ConnectException.class)
              .until(
                  () -> new Socket(InetAddress.getLoopbackAddress(), port), Socket::isConnected)) {
        client.setSoTimeout(20_000);
        client.getOutputStream().write('A');
        try (Socket server = gateway.nextConnection()) {
          assertThat(server.getInputStream().read()).isEqualTo('A');
          relay.destroyForcibly();
          assertEndOfStream(client);
          assertReset(server);
        }
      } finally {
        relay.destroyForcibly().waitFor();
      }
    }
  }
}
