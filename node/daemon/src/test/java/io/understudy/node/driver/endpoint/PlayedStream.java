package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A trading program's WebSocket. Binary messages are read as text after {@link #BINARY}. */
public final class PlayedStream implements WebSocket.Listener, AutoCloseable {
  public static final String BINARY = "binary ";

  /** Follows the last message. */
  public static final String END = "the end";

  private static final int PATIENCE_SECONDS = 30;

  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
  private final StringBuilder message = new StringBuilder();
  private volatile @Nullable WebSocket socket;

  /**
   * Returns when it is open.
   *
   * @param headers names and values in turn
   */
  public static PlayedStream open(HttpClient client, URI address, String... headers)
      throws Exception {
    PlayedStream stream = new PlayedStream();
    WebSocket.Builder builder = client.newWebSocketBuilder();
    for (int i = 0; i < headers.length; i += 2) {
      builder.header(headers[i], headers[i + 1]);
    }
    stream.socket = builder.buildAsync(address, stream).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    return stream;
  }

  public void send(String text) throws Exception {
    var _ =
        Objects.requireNonNull(socket).sendText(text, true).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  /** Waits for the next message. */
  public String next() throws InterruptedException {
    return Objects.requireNonNull(heard.poll(PATIENCE_SECONDS, TimeUnit.SECONDS), "no message");
  }

  /** Waits for the next message that contains the text, or for the end. */
  public String nextWith(String text) throws InterruptedException {
    String next = next();
    return next.contains(text) || next.equals(END) ? next : nextWith(text);
  }

  @Override
  public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
    message.append(part);
    if (last) {
      heard.add(message.toString());
      message.setLength(0);
    }
    from.request(1);
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer part, boolean last) {
    return onText(from, (message.isEmpty() ? BINARY : "") + UTF_8.decode(part), last);
  }

  @Override
  public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
    heard.add(END);
    return null;
  }

  @Override
  public void onError(WebSocket from, Throwable failure) {
    heard.add(END);
  }

  @Override
  public void close() {
    Objects.requireNonNull(socket).abort();
  }
}
