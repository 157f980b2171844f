package io.understudy.node.http;

import java.util.Optional;

/** The answer of an endpoint. */
record HttpReply(int status, String contentType, String body, Optional<String> allow) {
  private static final String TEXT = "text/plain; charset=utf-8";

  static HttpReply text(int status, String line) {
    return new HttpReply(status, TEXT, line + "\n", Optional.empty());
  }

  static HttpReply json(int status, String document) {
    return new HttpReply(status, "application/json", document + "\n", Optional.empty());
  }

  static HttpReply methodNotAllowed() {
    return new HttpReply(
        405, TEXT, "Only GET and HEAD are served here\n", Optional.of("GET, HEAD"));
  }
}
