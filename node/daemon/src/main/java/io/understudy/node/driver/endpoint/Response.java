package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.Optional;

/**
 * What a trading program gets.
 *
 * @param headers without those that concern one connection
 * @param body as it is sent, so possibly compressed: read it with {@link #text} or {@link #json()}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Response(int status, HttpHeaders headers, byte[] body, Source source) {
  public static final String JSON = "application/json";

  /** For a program that wants to end the session. */
  public static final String CLUSTERS_SESSION =
      "The session belongs to the cluster; an operator ends it with `understudy logout`.";

  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);
  private static final int TEXT_BYTES_MAX = 4 << 20;
  private static final ObjectMapper READER =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  /** Where an answer comes from. */
  public enum Source {
    /** IBKR, or its gateway program. */
    IBKR,
    /** The same, but too large to hold: the body went to the caller's outlet and is not here. */
    STREAMED,
    /** The endpoint itself. */
    ENDPOINT,
    /** The endpoint, because this node does not serve. The reason is added on the way out. */
    NOT_SERVING
  }

  /** An answer of the endpoint's own. */
  public static Response of(int status, String contentType, String body) {
    return new Response(
        status,
        Headers.with(Headers.NONE, "Content-Type", contentType),
        body.getBytes(UTF_8),
        Source.ENDPOINT);
  }

  /** A refusal in the form of IBKR's own. */
  public static Response problem(int status, String sentence) {
    Response problem =
        of(status, JSON, JsonNodeFactory.instance.objectNode().put("error", sentence).toString());
    return status == 503 ? problem.withRetryAfter(RETRY_AFTER) : problem;
  }

  /** The request was not sent, because the gate is shut or there is no session. */
  public static Response notServing() {
    Response problem = problem(503, "No node serves this gateway now.");
    return new Response(problem.status, problem.headers, problem.body, Source.NOT_SERVING);
  }

  /** IBKR's answer to another request for the same list. */
  static Response shared(String text) {
    Response plain = of(200, JSON, text);
    return new Response(200, plain.headers, plain.body, Source.IBKR);
  }

  public static Response json(JsonNode body) {
    return of(200, JSON, body.toString());
  }

  /** The body; a missing node when it is not JSON. Parsed at each call. */
  public JsonNode json() {
    try {
      JsonNode node = READER.readTree(text());
      return node == null ? MissingNode.getInstance() : node;
    } catch (JsonProcessingException | NumberFormatException _) {
      return MissingNode.getInstance();
    }
  }

  /** The body, unpacked; empty if that fails. */
  public String text() {
    boolean packed = !header("Content-Encoding").orElse("identity").equalsIgnoreCase("identity");
    return packed
        ? Gzip.unpacked(body, TEXT_BYTES_MAX).map(plain -> new String(plain, UTF_8)).orElse("")
        : new String(body, UTF_8);
  }

  public boolean ok() {
    return status == 200;
  }

  /** Whether the status is IBKR's, and not one that the endpoint gave in its place. */
  public boolean isFromIbkr() {
    return source == Source.IBKR || source == Source.STREAMED;
  }

  /** Whether this node serves, but could not send the request in time. */
  boolean asksForRetry() {
    return source == Source.ENDPOINT && status == 503;
  }

  /** Whether the body is here, so that other programs can get this answer too. */
  public boolean isWhole() {
    return source != Source.STREAMED;
  }

  public Optional<String> header(String name) {
    return headers.firstValue(name);
  }

  public Response withHeader(String name, String value) {
    return new Response(status, Headers.with(headers, name, value), body, source);
  }

  /** In whole seconds, rounded up. */
  public Response withRetryAfter(Duration wait) {
    return withHeader(
        "Retry-After", Long.toString(Math.max(1, Math.ceilDiv(wait.toMillis(), 1000))));
  }

  /** Without headers and body, which may hold secrets. */
  @Override
  public String toString() {
    return status + " from " + source;
  }
}
