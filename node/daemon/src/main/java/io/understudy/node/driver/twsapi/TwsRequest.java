package io.understudy.node.driver.twsapi;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.nio.charset.StandardCharsets;

/** What the client sends, the same in all server versions read here. */
final class TwsRequest {
  private TwsRequest() {}

  /** Without a kind, and its only field does not end with a zero byte. */
  static byte[] hello() {
    return Bytes.concat(
        "API\0".getBytes(StandardCharsets.US_ASCII),
        frame("v" + Dialect.OLDEST + ".." + Dialect.NEWEST));
  }

  /** Begins the session. The last field would name optional capabilities. */
  static byte[] start(int clientId) {
    return message("71", "2", Integer.toString(clientId), "");
  }

  static byte[] time() {
    return message("49", "1");
  }

  static byte[] nextOrderId() {
    return message("8", "1", "1");
  }

  static byte[] positions() {
    return message("61", "1");
  }

  /** Ends the subscription by which the gateway sends each change of a position. */
  static byte[] cancelPositions() {
    return message("64", "1");
  }

  /** The orders of all clients. */
  static byte[] openOrders() {
    return message("16", "1");
  }

  /** Today's completed orders, not only those placed through the API. From version 150 on. */
  static byte[] completedOrders() {
    return message("99", "0");
  }

  /** Without a filter: no client, account, time, symbol, security type, exchange or side. */
  static byte[] executions(long request) {
    return message("7", "3", Long.toString(request), "0", "", "", "", "", "", "");
  }

  /** Cancels every open order of the user, however it was placed. It has no answer. */
  static byte[] globalCancel() {
    return message("58", "1");
  }

  static byte[] accountSummary(long request, ImmutableList<String> tags) {
    return message("62", "1", Long.toString(request), "All", String.join(",", tags));
  }

  /** Ends the subscription by which the gateway sends the summary every few minutes. */
  static byte[] cancelAccountSummary(long request) {
    return message("63", "1", Long.toString(request));
  }

  private static byte[] message(String... fields) {
    return frame(String.join("\0", fields) + "\0");
  }

  private static byte[] frame(String content) {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    return Bytes.concat(Ints.toByteArray(bytes.length), bytes);
  }
}
