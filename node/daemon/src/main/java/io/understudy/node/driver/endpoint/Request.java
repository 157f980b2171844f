package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.http.HttpHeaders;
import java.util.Optional;

/**
 * A request on its way to IBKR.
 *
 * @param page the path in its normal form, by which IBKR's pages are recognised: see {@link
 *     Targets#page}
 * @param target path and query, as they are sent
 * @param headers without those that concern one connection, and without the relay's token
 * @param body never compressed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Request(String method, String page, String target, HttpHeaders headers, byte[] body) {
  /** A request of the endpoint's own, without a body. */
  public static Request of(String method, String target) {
    return new Request(
        method,
        Targets.page(target),
        target,
        Headers.with(Headers.NONE, "User-Agent", "understudyd"),
        new byte[0]);
  }

  /** A request of the endpoint's own, with a body. */
  public static Request of(String method, String target, String json) {
    return of(method, target)
        .withHeader("Content-Type", Response.JSON)
        .withBody(json.getBytes(UTF_8));
  }

  public Optional<String> header(String name) {
    return headers.firstValue(name);
  }

  public Request withHeader(String name, String value) {
    return new Request(method, page, target, Headers.with(headers, name, value), body);
  }

  public Request withoutHeader(String name) {
    return new Request(method, page, target, Headers.without(headers, name), body);
  }

  public Request withBody(byte[] other) {
    return new Request(method, page, target, headers, other);
  }

  /** Without query, headers and body, which may hold secrets. */
  @Override
  public String toString() {
    return method + " " + page;
  }
}
