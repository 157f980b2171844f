package io.understudy.node.driver.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Both ends of each protocol that the relay carries, written by hand, one character for each byte.
 */
enum Protocol {
  TWS_TEXT,
  TWS_PROTOBUF,
  REST,
  WEB_SOCKET;

  /** On a WebSocket, these are a subscription, its end, and a ping. */
  enum Kind {
    ORDER,
    CANCELLATION,
    READ
  }

  private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");
  private static final Pattern KEY = Pattern.compile("(?i)sec-websocket-key: (\\S+)");
  private static final int TEXT = 0x81;
  private static final int PING = 0x89;

  boolean isTws() {
    return this == TWS_TEXT || this == TWS_PROTOBUF;
  }

  /** The program's part of the handshake. */
  void greet(DataInputStream in, OutputStream out) throws IOException {
    if (isTws()) {
      write(out, "API\0" + frame("v100..225"));
      var _ = read(in);
      write(out, frame("71|2|7||"));
      var _ = read(in);
    } else if (this == WEB_SOCKET) {
      write(
          out,
          "GET /v1/api/ws HTTP/1.1\r\nHost: relay\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n");
      assertThat(head(in)).startsWith("HTTP/1.1 101");
    }
  }

  /** The gateway's part. */
  void welcome(DataInputStream in, OutputStream out) throws IOException, GeneralSecurityException {
    if (isTws()) {
      in.skipNBytes(4);
      var _ = read(in);
      write(out, frame((this == TWS_TEXT ? 187 : 225) + "|20260102 10:00:00 GMT|"));
      var _ = read(in);
      write(out, frame("9|1|1|"));
    } else if (this == WEB_SOCKET) {
      String key = KEY.matcher(head(in)).results().findFirst().orElseThrow().group(1);
      byte[] proof =
          MessageDigest.getInstance("SHA-1")
              .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(ISO_8859_1));
      write(
          out,
          "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: "
              + Base64.getEncoder().encodeToString(proof)
              + "\r\n\r\n"
              + socketFrame(TEXT, "welcome", false));
    }
  }

  /** Each request carries its mark. Ids are below 124, so one byte holds them. */
  String request(Kind kind, int id, String mark) {
    int twsKind =
        switch (kind) {
          case ORDER -> 3;
          case CANCELLATION -> 4;
          case READ -> 1;
        };
    return switch (this) {
      case TWS_TEXT -> frame(twsKind + (kind == Kind.ORDER ? "|" : "|1|") + id + "|" + mark + "|");
      case TWS_PROTOBUF ->
          frame(number(200 + twsKind) + "\b" + (char) id + "\022" + (char) mark.length() + mark);
      case WEB_SOCKET ->
          socketFrame(
              kind == Kind.READ ? PING : TEXT, (kind == Kind.ORDER ? "smd+" : "umd+") + mark, true);
      case REST ->
          switch (kind) {
            case ORDER ->
                http(
                    "POST /v1/api/iserver/account/U1/orders HTTP/1.1",
                    "{\"orders\":[{\"referrer\":\"" + mark + "\"}]}");
            case CANCELLATION ->
                http("DELETE /v1/api/iserver/account/U1/order/" + mark + " HTTP/1.1", "");
            case READ -> http("GET /v1/api/trsrv/stocks?symbols=" + mark + " HTTP/1.1", "");
          };
    };
  }

  /** With the TWS API, the status of client 7's order that answers such a request. */
  String status(Kind kind, int id) {
    if (!isTws() || kind == Kind.READ) {
      return "";
    }
    String word = kind == Kind.ORDER ? "Submitted" : "Cancelled";
    return this == TWS_TEXT
        ? frame("3|" + id + "|" + word + "|0|1|0|900|0|0|7||0|")
        : frame(number(203) + "\b" + (char) id + "\022" + (char) word.length() + word + "\110\7");
  }

  /** Ticks, and then a message with the mark. */
  String answer(String mark, List<String> ticks) {
    Stream<String> all = Stream.concat(ticks.stream(), Stream.of(mark));
    return switch (this) {
      case TWS_TEXT -> all.map(text -> frame("46|6|" + text + "|")).collect(Collectors.joining());
      case TWS_PROTOBUF -> all.map(text -> frame(number(246) + text)).collect(Collectors.joining());
      case WEB_SOCKET ->
          all.map(text -> socketFrame(TEXT, text, false)).collect(Collectors.joining());
      case REST -> http("HTTP/1.1 200 OK", all.collect(Collectors.joining()));
    };
  }

  /** The next message, without what differs on each connection: HTTP's headers, and masks. */
  String read(DataInputStream in) throws IOException {
    if (isTws()) {
      return text(in, in.readInt());
    }
    if (this == REST) {
      String head = head(in);
      return head.lines().findFirst().orElseThrow()
          + text(
              in,
              LENGTH
                  .matcher(head)
                  .results()
                  .mapToInt(found -> Integer.parseInt(found.group(1)))
                  .sum());
    }
    int opcode = in.readUnsignedByte();
    int second = in.readUnsignedByte();
    int length =
        switch (second & 0x7f) {
          case 126 -> in.readUnsignedShort();
          case 127 -> (int) in.readLong();
          default -> second & 0x7f;
        };
    String mask = second < 0x80 ? number(0) : text(in, 4);
    char[] payload = text(in, length).toCharArray();
    for (int i = 0; i < length; i++) {
      payload[i] ^= mask.charAt(i % 4);
    }
    return opcode + " " + new String(payload);
  }

  static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(ISO_8859_1));
  }

  private static String head(DataInputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.lastIndexOf("\r\n\r\n") < 0) {
      head.append((char) in.readUnsignedByte());
    }
    return head.toString();
  }

  private static String text(DataInputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return new String(bytes, ISO_8859_1);
  }

  private static String http(String line, String body) {
    return line + "\r\nHost: relay\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
  }

  private static String number(int value) {
    return new String(Ints.toByteArray(value), ISO_8859_1);
  }

  private static String frame(String message) {
    return number(message.length()) + message.replace('|', '\0');
  }

  private static String socketFrame(int opcode, String payload, boolean masked) {
    int size = payload.length();
    int first = size < 126 ? size : size < 65_536 ? 126 : 127;
    String rest =
        first < 126 ? "" : first == 126 ? number(size).substring(2) : number(0) + number(size);
    return ""
        + (char) opcode
        + (char) (masked ? first | 0x80 : first)
        + rest
        + (masked ? number(0) : "")
        + payload;
  }
}
