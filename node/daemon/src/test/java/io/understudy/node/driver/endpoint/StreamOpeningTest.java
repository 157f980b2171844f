package io.understudy.node.driver.endpoint;

import static io.understudy.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.understudy.settings.gateway.Driver;
import io.understudy.simulator.ports.FreePorts;
import io.understudy.testing.SystemTier;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An endpoint plays IBKR here, because it speaks TLS. */
@SystemTier
final class StreamOpeningTest {
  private final MultiThreadIoEventLoopGroup events =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final List<String> heard = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    events.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private Optional<String> open(int port, String path, SSLContext trust) {
    URI address = URI.create("wss://127.0.0.1:" + port + path);
    return new StreamOpening(
            new Upstream.Stream(address, ImmutableMap.of(), Optional.of("127.0.0.1")))
        .open(
            events.next(),
            trust,
            new SimpleChannelInboundHandler<ByteBuf>() {
              @Override
              protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                heard.add(bytes.toString(UTF_8));
              }

              @Override
              public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                var _ = context.close();
              }
            })
        .map(Response::text);
  }

  @Test
  void itOpensOnlyAtAServerThatItTrusts() throws Exception {
    try (PlayedEndpoint ibkr = PlayedEndpoint.open(Driver.WEB_API)) {
      assertThat(open(ibkr.port(), "/v1/api/ws", SSLContext.getDefault())).isPresent();
      assertThat(open(FreePorts.next(), "/v1/api/ws", ibkr.trust())).isPresent();
      assertThat(open(ibkr.port(), "/v1/api/other", ibkr.trust()).orElseThrow()).contains("(404)");
      assertThat(open(ibkr.port(), "/v1/api/ws", ibkr.trust())).isEmpty();
      await("the first message arrives").until(() -> String.join("", heard).contains("topic"));
    }
  }
}
