package io.understudy.node.driver.endpoint;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Opens a WebSocket at IBKR. Its channel then takes frames, and yields IBKR's bytes unparsed. The
 * JDK's client cannot do that: it ends a stream at the first byte of text that is not UTF-8.
 */
final class StreamOpening extends SimpleChannelInboundHandler<HttpObject> {
  private static final Duration OPENING_MAX = Duration.ofSeconds(10);
  private static final int KEY_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Upstream.Stream stream;

  /** The status of IBKR's answer; empty without one. */
  private final CompletableFuture<OptionalInt> status = new CompletableFuture<>();

  StreamOpening(Upstream.Stream stream) {
    this.stream = stream;
  }

  /**
   * Blocks until IBKR has answered.
   *
   * @param reader becomes the channel's last handler
   * @return why there is no stream; empty when it is open
   */
  Optional<Response> open(EventLoop loop, SSLContext trust, ChannelHandler reader) {
    URI address = stream.address();
    boolean secure = address.getScheme().equals("wss");
    int port = address.getPort() >= 0 ? address.getPort() : secure ? 443 : 80;
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .disableResolver()
            .handler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    if (secure) {
                      channel
                          .pipeline()
                          .addLast(new SslHandler(verifying(trust, address.getHost(), port)));
                    }
                    channel
                        .pipeline()
                        .addLast(
                            new HttpClientCodec(),
                            new WebSocket13FrameEncoder(/* maskPayload= */ true),
                            StreamOpening.this,
                            reader);
                  }
                });
    stream.localAddress().ifPresent(local -> bootstrap.localAddress(local, 0));
    // The name is resolved here, so that a slow DNS does not hold up the event loop.
    ChannelFuture connecting = bootstrap.connect(new InetSocketAddress(address.getHost(), port));
    connecting.channel().closeFuture().addListener(_ -> status.complete(OptionalInt.empty()));
    OptionalInt answer =
        status
            .completeOnTimeout(OptionalInt.empty(), OPENING_MAX.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    if (answer.orElse(0) == HttpResponseStatus.SWITCHING_PROTOCOLS.code()) {
      return Optional.empty();
    }
    var _ = connecting.channel().close();
    return Optional.of(
        Response.problem(
            502,
            "IBKR did not open its WebSocket"
                + (answer.isPresent() ? " (" + answer.getAsInt() + ")." : ".")));
  }

  private static SSLEngine verifying(SSLContext trust, String host, int port) {
    SSLEngine engine = trust.createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    URI address = stream.address();
    byte[] key = new byte[KEY_BYTES];
    RANDOM.nextBytes(key);
    FullHttpRequest request =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1,
            HttpMethod.GET,
            address.getRawPath()
                + (address.getRawQuery() == null ? "" : "?" + address.getRawQuery()));
    request
        .headers()
        .set("Host", address.getRawAuthority())
        .set("User-Agent", "understudyd")
        .set("Connection", "Upgrade")
        .set("Upgrade", "websocket")
        .set("Sec-WebSocket-Version", "13")
        .set("Sec-WebSocket-Key", Base64.getEncoder().encodeToString(key));
    stream.headers().forEach(request.headers()::set);
    var _ = context.writeAndFlush(request);
    context.pipeline().get(HttpClientCodec.class).removeOutboundHandler();
  }

  /** After the status 101, the codec passes all further bytes on as they are. */
  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (part instanceof HttpResponse head) {
      status.complete(OptionalInt.of(head.status().code()));
    }
  }
}
