package io.understudy.node.driver.twsapi;

import io.understudy.node.core.model.Sentence;
import java.util.Locale;

/**
 * A message that the gateway sends unrequested, or instead of an answer.
 *
 * @param request the request that it belongs to; {@link #NO_REQUEST} for none
 * @param text one line in the gateway's words; may name an account
 */
public record Notice(long request, int code, String text) {
  public static final long NO_REQUEST = -1;

  static final int ORDER_REJECTED = 201;
  static final int REQUEST_REFUSED = 321;
  static final int ORDER_WARNING = 2109;
  private static final int QUOTED_MAX = 160;

  /** What a code means for a driver. */
  public enum Kind {
    /** The gateway has lost IBKR; repeated every few seconds while it lasts. */
    CONNECTION_LOST,
    /** The gateway has reconnected to IBKR: what was read before may be out of date. */
    CONNECTION_RESTORED,
    /** The request needs a gateway whose API is not read-only. */
    READ_ONLY,
    /** Another client uses the client id, or did until a moment ago. */
    DUPLICATE_CLIENT_ID,
    /** IBKR will stop accepting this version of the gateway; sent to each new connection. */
    VERSION_WARNING,
    /** Nothing to be done, e.g. the state of a farm of market data. */
    INFORMATIONAL,
    /** Any other code: an error of a request or of the gateway. */
    ERROR
  }

  public Kind kind() {
    return switch (code) {
      // That 2110 also ends with 1101 or 1102 was not verified.
      case 1100, 2110 -> Kind.CONNECTION_LOST;
      case 1101, 1102 -> Kind.CONNECTION_RESTORED;
      case REQUEST_REFUSED ->
          text.toLowerCase(Locale.ROOT).contains("read-only") ? Kind.READ_ONLY : Kind.ERROR;
      case 326 -> Kind.DUPLICATE_CLIENT_ID;
      case 2172 -> Kind.VERSION_WARNING;
      default -> code >= 2100 && code < 2200 ? Kind.INFORMATIONAL : Kind.ERROR;
    };
  }

  /** For a message to an operator. */
  String quoted() {
    return "%d \"%s\"".formatted(code, Sentence.cut(text, QUOTED_MAX));
  }

  /** Whether that request will get no answer. A refusal may come without the request's number. */
  boolean refuses(long asked) {
    return switch (kind()) {
      case READ_ONLY, ERROR -> request == asked && (asked != NO_REQUEST || code == REQUEST_REFUSED);
      case CONNECTION_LOST,
          CONNECTION_RESTORED,
          DUPLICATE_CLIENT_ID,
          VERSION_WARNING,
          INFORMATIONAL ->
          false;
    };
  }
}
