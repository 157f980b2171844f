package io.understudy.node.driver.relay;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.understudy.node.core.ports.Route;
import io.understudy.node.spi.RelayTap;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The clients of a relay from its opening until it is shut. A client waits in the {@link
 * WaitingRoom} until it has sent something. Only then does it take a place, and only then does the
 * gateway or the other node hear of it. Event loop only, except for the number, the gate and the
 * way.
 */
final class Opening {
  private static final int CONNECT_MILLIS_MAX = 3_000;

  final long number;
  final Gate gate;
  final Way way;
  private final RelaySettings settings;
  private final ClientLog log;
  private final LostPeers lostPeers;
  private final WaitingRoom waiting;
  private final PlaceQueue queue;
  private final Set<Connection> connections = new LinkedHashSet<>();

  /** Where an opening leads. */
  sealed interface Way {
    InetSocketAddress target();

    Counters counters();
  }

  /** To this node's gateway. */
  record ToGateway(InetSocketAddress target, Counters counters, RelayTap tap) implements Way {}

  /** To the relay of the node that serves. */
  record ToNode(InetSocketAddress target, Counters counters, Route route) implements Way {}

  /** To this node's endpoint, which answers that no node serves. */
  record ToExplanation(InetSocketAddress target, Counters counters) implements Way {}

  Opening(
      long number, Gate gate, Way way, RelaySettings settings, ClientLog log, LostPeers lostPeers) {
    this.number = number;
    this.gate = gate;
    this.way = way;
    this.settings = settings;
    this.log = log;
    this.lostPeers = lostPeers;
    queue = new PlaceQueue(settings.limits());
    waiting =
        new WaitingRoom(
            settings.limits(),
            client -> {
              way.counters().refusedAsSilent.incrementAndGet();
              log.refusedAsSilent(gate.epoch(), client);
            });
  }

  void accept(SocketChannel channel) {
    InetSocketAddress remote = channel.remoteAddress();
    if (remote == null || !gate.permits()) {
      Connection.close(channel);
      return;
    }
    Client sender = new Client(remote);
    waiting.enter(channel, sender);
    channel
        .pipeline()
        .addLast(
            new Beginning((header, first) -> {
              waiting.leave(channel, sender);
              admit(channel, sender, header, first);
            }));
    channel.read();
  }

  /** Resets every connection, and completes when all have ended. */
  CompletableFuture<Void> end() {
    waiting.clear();
    queue.clear();
    List<Connection> open = List.copyOf(connections);
    open.forEach(Connection::reset);
    return CompletableFuture.allOf(
        open.stream().map(Connection::end).toArray(CompletableFuture<?>[]::new));
  }

  private void admit(
      SocketChannel channel, Client sender, Optional<ProxyHeader> header, byte[] first) {
    // A connection is passed on once at most, even while two nodes take each other for the leader.
    if (!gate.permits() || (way instanceof ToNode && header.isPresent())) {
      Connection.close(channel);
      return;
    }
    if (fencedOut(sender, header)) {
      way.counters().refusedAsFenced.incrementAndGet();
      log.refusedAsFenced(gate.epoch(), sender);
      Connection.close(channel);
      return;
    }
    Client client = header.flatMap(named -> believed(sender, named)).orElse(sender);
    int max = settings.limits().connectionsMax();
    Runnable refuse =
        () -> {
          way.counters().refusedAsFull.incrementAndGet();
          log.refusedAsFull(gate.epoch(), max, client);
          Connection.close(channel);
        };
    if (connections.size() < max) {
      place(channel, client, first);
    } else if (settings.explains()) {
      queue.add(channel, () -> place(channel, client, first), refuse);
    } else {
      // Clients of the TWS API keep their connections, so waiting would not help.
      refuse.run();
    }
  }

  /**
   * SingleEngine. Everything on another node's host has that node's address here, its containers
   * too. A header shows a relay that still passes clients on, whatever its address is.
   */
  private boolean fencedOut(Client sender, Optional<ProxyHeader> header) {
    return settings.fenced()
        && way instanceof ToGateway
        && (header.isPresent() || settings.ofAnotherNode(sender.address().getAddress()));
  }

  private void place(SocketChannel channel, Client client, byte[] first) {
    Connection connection = new Connection(gate, channel, settings.limits(), this::forget);
    connections.add(connection);
    way.counters().accepted.incrementAndGet();
    way.counters().openConnections = connections.size();
    ByteBuf sent = Unpooled.wrappedBuffer(first);
    switch (way) {
      case ToGateway gateway -> {
        log.accepted(gate.epoch(), client);
        lead(channel, connection, sent, gateway.tap());
      }
      case ToNode node -> {
        log.passedOn(node.route().node(), client);
        ByteBuf own = ProxyHeader.naming(client.address(), settings.seal());
        connection.endWithTheAnswers();
        RelayTap tap = settings.explains() ? RelayTap.NONE : PassedOnConversation::new;
        lead(channel, connection, Unpooled.wrappedBuffer(own, sent), tap);
      }
      case ToExplanation _ -> {
        log.turnedAway(client);
        // So that no other program on that port takes it for a client of its own.
        lead(channel, connection, Unpooled.wrappedBuffer(ProxyHeader.empty(), sent), RelayTap.NONE);
      }
    }
  }

  /** Any client can send a header, so its address counts only with another node's seal. */
  private Optional<Client> believed(Client sender, ProxyHeader header) {
    return settings
        .peerAt(sender.address().getAddress())
        .flatMap(node ->
            header
                .sealedClient(settings.seal())
                .map(address -> new Client(address, Optional.of(node))));
  }

  private void forget(Connection ended) {
    connections.remove(ended);
    way.counters().openConnections = connections.size();
    if (gate.permits()) {
      queue.admitNext();
    }
  }

  /** Connects onward, and leads each side's bytes to the other, beginning with those given. */
  private void lead(Channel client, Connection connection, ByteBuf first, RelayTap tap) {
    connect(
        client,
        connection,
        () -> tap.notConnected(first.nioBuffer()),
        upstream -> {
          resetWhenLost(client, connection);
          resetWhenLost(upstream, connection);
          RelayTap.Conversation talk = tap.begin();
          connection.beforeReset(() -> talk.cutOff(((GuardedSocketChannel) client)::readRest));
          upstream.closeFuture().addListener(closed -> talk.end());
          Counters counters = way.counters();
          Forwarding answers =
              new Forwarding(
                  connection,
                  upstream,
                  client,
                  counters.bytesToClients,
                  talk,
                  /* toGateway= */ false);
          upstream.pipeline().addLast(answers);
          talk.wakeWith(answers::wake);
          client
              .pipeline()
              .addLast(
                  new Forwarding(
                      connection,
                      client,
                      upstream,
                      counters.bytesToGateway,
                      talk,
                      /* toGateway= */ true));
          upstream.read();
          client.pipeline().fireChannelRead(first);
        });
  }

  private void resetWhenLost(Channel side, Connection connection) {
    lostPeers.watch(
        side,
        () -> {
          way.counters().lost.incrementAndGet();
          log.lost(new Client((InetSocketAddress) side.remoteAddress()));
          connection.reset();
        });
  }

  private void connect(
      Channel client, Connection connection, Runnable onFailure, Consumer<Channel> onConnected) {
    ChannelFuture connecting =
        new Bootstrap()
            .group(client.eventLoop())
            .channelFactory(
                () -> new GuardedSocketChannel(gate, settings.limits().connectionsMax()))
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(way.target());
    Channel upstream = connecting.channel();
    connection.leadsTo(upstream);
    connecting.addListener((ChannelFuture connected) -> {
      if (!connected.isSuccess() && gate.permits()) {
        onFailure.run();
      }
      if (!connected.isSuccess() || !gate.permits()) {
        connection.reset();
        return;
      }
      onConnected.accept(upstream);
    });
  }
}
