package io.understudy.node.driver.endpoint;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Collects one request within the limits of memory, or says why it is refused. Event loop only. */
final class RequestReader implements AutoCloseable {
  static final int LINE_BYTES_MAX = 8 << 10;
  static final int HEADER_BYTES_MAX = 16 << 10;
  private static final int BODY_BYTES_MAX = 1 << 20;
  private static final Pattern ACCEPTS_GZIP =
      Pattern.compile("(?i)gzip(\\s*;\\s*q=(1|0\\.0*[1-9]).*)?");

  private final HttpRequest head;
  private final ByteBudget.Share memory;
  private ByteArrayOutputStream body = new ByteArrayOutputStream();
  private Optional<Response> refusal = Optional.empty();

  RequestReader(HttpRequest head, ByteBudget budget) {
    this.head = head;
    this.memory = budget.share();
    makeRoom(HttpUtil.getContentLength(head, 0L));
  }

  /** The answer to what the decoder could not read. */
  static Response unreadable(Throwable cause) {
    return switch (cause) {
      case TooLongHttpLineException _ ->
          Response.problem(414, "The address is longer than 8 KiB: ask for less at a time.");
      case TooLongHttpHeaderException _ ->
          Response.problem(431, "The headers are larger than 16 KiB.");
      default -> Response.problem(400, "The request is not valid HTTP.");
    };
  }

  HttpRequest head() {
    return head;
  }

  /** Why the request is refused, as far as it was read. */
  Optional<Response> refusal() {
    return refusal;
  }

  /** The rest of a refused body is dropped: most programs read no answer before they sent it. */
  void add(ByteBuf part) {
    makeRoom((long) body.size() + part.readableBytes());
    if (refusal.isEmpty()) {
      body.writeBytes(ByteBufUtil.getBytes(part));
    }
  }

  /** The whole request; empty if it is refused. */
  Optional<Request> finish() {
    byte[] plain = unpacked(body.toByteArray());
    body = new ByteArrayOutputStream();
    if (refusal.isPresent()) {
      return Optional.empty();
    }
    String target = Targets.escaped(head.uri());
    return Optional.of(
        new Request(head.method().name(), Targets.page(target), target, headers(), plain));
  }

  /** The stages read orders, and IBKR is not known to take compressed requests. */
  private byte[] unpacked(byte[] sent) {
    String encoding = head.headers().get(HttpHeaderNames.CONTENT_ENCODING, "identity");
    if (sent.length == 0 || Ascii.equalsIgnoreCase(encoding, "identity")) {
      return sent;
    }
    if (!Ascii.equalsIgnoreCase(encoding, Gzip.NAME)) {
      refuse(Response.problem(415, "A body must be uncompressed, or compressed with gzip."));
      return sent;
    }
    Optional<byte[]> plain = Gzip.unpacked(sent, BODY_BYTES_MAX);
    plain.ifPresentOrElse(
        bytes -> makeRoom(bytes.length),
        () ->
            refuse(Response.problem(400, "The body is not gzip, or unpacks to more than 1 MiB.")));
    return plain.orElse(sent);
  }

  private HttpHeaders headers() {
    Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Map.Entry<String, String> field : head.headers()) {
      fields.computeIfAbsent(field.getKey(), _ -> new ArrayList<>()).add(field.getValue());
    }
    // Of all encodings, the stages can read only this one.
    String accepted = String.join(",", fields.getOrDefault("Accept-Encoding", List.of()));
    List.of("Accept-Encoding", "Content-Encoding", "Content-Length", "Expect", "Host")
        .forEach(fields::remove);
    if (Splitter.on(',')
        .trimResults()
        .splitToStream(accepted)
        .anyMatch(ACCEPTS_GZIP.asMatchPredicate())) {
      fields.put("Accept-Encoding", List.of(Gzip.NAME));
    }
    return Headers.endToEnd(fields);
  }

  private void makeRoom(long size) {
    if (refusal.isPresent()) {
      return;
    }
    if (size > BODY_BYTES_MAX) {
      refuse(Response.problem(413, "The body is larger than 1 MiB."));
    } else if (!memory.growTo(size)) {
      refuse(
          Response.problem(503, "Not passed on: too many large requests are in progress.")
              .withRetryAfter(Duration.ofSeconds(1)));
    }
  }

  private void refuse(Response response) {
    refusal = Optional.of(response);
    body = new ByteArrayOutputStream();
    memory.close();
  }

  /** The request's memory is free again. */
  @Override
  public void close() {
    memory.close();
  }
}
