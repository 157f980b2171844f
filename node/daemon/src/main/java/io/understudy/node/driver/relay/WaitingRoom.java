package io.understudy.node.driver.relay;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The connections whose clients have sent nothing yet. They take no place at the relay or at the
 * gateway, and they never keep a new connection out: when the room is full, the machine with the
 * most of them loses its oldest. Event loop only.
 */
final class WaitingRoom {
  private final Limits limits;
  private final Consumer<Client> onRefusal;
  private final Map<InetAddress, SequencedMap<Channel, Seat>> byHost = new LinkedHashMap<>();
  private int size;

  private record Seat(Client client, Future<?> timer) {}

  /**
   * @param onRefusal hears of each connection that is closed for its silence
   */
  WaitingRoom(Limits limits, Consumer<Client> onRefusal) {
    this.limits = limits;
    this.onRefusal = onRefusal;
  }

  void enter(Channel channel, Client client) {
    if (size >= limits.waitingMax()) {
      Map.Entry<Channel, Seat> oldest =
          Collections.max(byHost.values(), Comparator.comparingInt(Map::size)).firstEntry();
      refuse(oldest.getKey(), oldest.getValue().client());
    }
    Future<?> timer =
        channel
            .eventLoop()
            .schedule(
                () -> refuse(channel, client),
                limits.firstByteMax().toMillis(),
                TimeUnit.MILLISECONDS);
    byHost
        .computeIfAbsent(client.host(), _ -> new LinkedHashMap<>())
        .put(channel, new Seat(client, timer));
    size++;
    channel.closeFuture().addListener(closed -> leave(channel, client));
  }

  /** Idempotent. */
  void leave(Channel channel, Client client) {
    Map<Channel, Seat> seats = byHost.get(client.host());
    Seat seat = seats == null ? null : seats.remove(channel);
    if (seat != null) {
      seat.timer().cancel(false);
      size--;
      byHost.remove(client.host(), Map.of());
    }
  }

  /** Closes all connections, which does not count as a refusal. */
  void clear() {
    List<Channel> all = byHost.values().stream().flatMap(seats -> seats.keySet().stream()).toList();
    all.forEach(Connection::close);
  }

  private void refuse(Channel channel, Client client) {
    leave(channel, client);
    onRefusal.accept(client);
    Connection.close(channel);
  }
}
