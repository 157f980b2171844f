package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** A large answer for a program that reads only when the test says so. */
final class ResponseWriterTest {
  private static final String BODY = "0123456789".repeat(100_000);

  private final StringBuilder written = new StringBuilder();
  private final Deque<ChannelPromise> unread = new ArrayDeque<>();
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object part, ChannelPromise promise) {
              if (part instanceof HttpContent content) {
                written.append(content.content().toString(StandardCharsets.UTF_8));
              }
              unread.add(promise);
            }
          });
  private final ChannelFuture finished =
      new ResponseWriter(channel, new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"))
          .finish(Response.of(200, Response.JSON, BODY));

  @Test
  void itIsCopiedOnlyAsFastAsItIsRead() {
    assertThat(written.length()).isLessThan(100_000);

    while (!unread.isEmpty()) {
      assertThat(finished.isDone()).isFalse();
      unread.remove().setSuccess();
      channel.runPendingTasks();
    }

    assertThat(finished.isSuccess()).isTrue();
    assertThat(BODY.contentEquals(written)).isTrue();
  }

  @Test
  void itFailsWhenTheProgramIsGone() {
    unread.removeLast().setFailure(new IOException("gone"));
    channel.runPendingTasks();

    assertThat(finished.cause()).hasMessage("gone");
    assertThat(written.length()).isLessThan(100_000);
  }
}
