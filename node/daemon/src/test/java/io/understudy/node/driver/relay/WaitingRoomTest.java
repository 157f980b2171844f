package io.understudy.node.driver.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WaitingRoomTest {
  private static final Duration LONG = Duration.ofHours(1);

  private final List<Client> refused = new ArrayList<>();
  private final WaitingRoom room =
      new WaitingRoom(new Limits(1, LONG, LONG, LONG, 4), refused::add);

  @Test
  void aFloodPushesOutOnlyTheConnectionsOfItsOwnMachine() {
    Channel slow = enter("10.77.0.20");
    for (int i = 1; i <= 10; i++) {
      var _ = enter("127.0.0." + i);
    }

    assertThat(slow.isOpen()).isTrue();
    assertThat(refused).hasSize(7).startsWith(client("127.0.0.1"), client("127.0.0.2"));

    room.clear();
    assertThat(slow.isOpen()).isFalse();
    assertThat(refused).as("a shut gate is no refusal").hasSize(7);
  }

  private Channel enter(String address) {
    Channel channel = new EmbeddedChannel();
    room.enter(channel, client(address));
    return channel;
  }

  private static Client client(String address) {
    return new Client(new InetSocketAddress(InetAddresses.forString(address), 50_000));
  }
}
