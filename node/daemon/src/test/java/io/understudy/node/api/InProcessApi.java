package io.understudy.node.api;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.understudy.node.api.CallerSource.Identification;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.desk.SilenceDesk;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.Monitoring;
import io.understudy.node.testing.ClusterScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The services and interceptors of the server over the in-process transport. Who calls is told by
 * the channel's authority, {@code role.name}, as certificates are not there.
 */
public final class InProcessApi implements AutoCloseable {
  private final String name = UUID.randomUUID().toString();
  private final ApiServices services;
  private final Server server;
  private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();
  private volatile boolean revoked;

  public InProcessApi(NodeControl control) {
    this(control, Duration.ofSeconds(30));
  }

  InProcessApi(NodeControl control, Duration operationTimeout) {
    this(
        control,
        operationTimeout,
        ImmutableMap.of(ClusterScript.LIVE, HostAndPort.fromParts("10.0.0.1", 4001)));
  }

  InProcessApi(
      NodeControl control, Duration operationTimeout, ImmutableMap<GatewayId, HostAndPort> relays) {
    this(control, operationTimeout, relays, ImmutableList::of, SilenceDesk.PAUSE);
  }

  InProcessApi(NodeControl control, Monitoring.Source monitoring, Duration pause) {
    this(control, Duration.ofSeconds(30), ImmutableMap.of(), monitoring, pause);
  }

  private InProcessApi(
      NodeControl control,
      Duration operationTimeout,
      ImmutableMap<GatewayId, HostAndPort> relays,
      Monitoring.Source monitoring,
      Duration pause) {
    SilenceDesk silences = SilenceDesk.start(control.status().self().node(), monitoring, pause);
    services = new ApiServices(control, operationTimeout, relays, silences);
    server =
        ApiServer.assemble(InProcessServerBuilder.forName(name), services, this::callerInAuthority)
            .build();
    try {
      server.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Channel as(CallerRole role, String caller) {
    return channel(role.wireName() + "." + caller);
  }

  /** A channel of an operator. */
  public Channel operator() {
    return as(CallerRole.OPERATOR, "olga");
  }

  /** A channel whose caller is told in these words. */
  Channel channel(String authority) {
    ManagedChannel channel =
        InProcessChannelBuilder.forName(name).overrideAuthority(authority).build();
    channels.add(channel);
    return channel;
  }

  public CommandDispatcher desk() {
    return new CommandDispatcher(services);
  }

  Server server() {
    return server;
  }

  /** As when the node stops. */
  void stopServices() {
    services.close();
  }

  /** From now on no caller is known, also in calls that run. */
  void revokeAll() {
    revoked = true;
  }

  private Identification callerInAuthority(ServerCall<?, ?> call) {
    if (revoked) {
      return new Identification.Unknown("the certificate is revoked");
    }
    String authority = call.getAuthority() == null ? "" : call.getAuthority();
    List<String> words = Splitter.on('.').limit(2).splitToList(authority);
    return CallerRole.named(words.getFirst())
        .<Identification>map(role -> new Identification.Known(new ApiCaller(words.getLast(), role)))
        .orElseGet(() -> new Identification.Unknown("no role in '" + authority + "'"));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    services.close();
    server.shutdownNow();
  }
}
