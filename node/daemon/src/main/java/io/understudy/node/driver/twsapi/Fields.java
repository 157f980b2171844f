package io.understudy.node.driver.twsapi;

import io.understudy.node.spi.DriverException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The fields of one message, taken one after the other. Each ends with a zero byte; a field without
 * it was truncated, and a truncated number would be wrong.
 */
final class Fields {
  private static final int TEXT_MAX = 200;

  /** Longer or finer than any quantity; the gateway writes 1.7976931348623157E308 for "unset". */
  private static final int DIGITS_MAX = 40;

  private final byte[] message;
  private int next;

  Fields(byte[] message) {
    this.message = message;
  }

  /**
   * A text of any length.
   *
   * @param name names the field in the error if it is missing, e.g. "the account of a position"
   */
  String longText(String name) throws DriverException {
    int end = next;
    while (end < message.length && message[end] != 0) {
      end++;
    }
    if (end >= message.length) {
      throw unreadable(name);
    }
    String text = new String(message, next, end - next, StandardCharsets.UTF_8);
    next = end + 1;
    return text;
  }

  String text(String name) throws DriverException {
    String text = longText(name);
    if (text.length() > TEXT_MAX) {
      throw unreadable(name);
    }
    return text;
  }

  /** A text that is not empty. */
  String word(String name) throws DriverException {
    String text = text(name);
    if (text.isBlank()) {
      throw unreadable(name);
    }
    return text;
  }

  long number(String name) throws DriverException {
    try {
      return Long.parseLong(text(name));
    } catch (NumberFormatException _) {
      throw unreadable(name);
    }
  }

  BigDecimal decimal(String name) throws DriverException {
    Optional<BigDecimal> decimal = toDecimal(text(name));
    if (decimal.isEmpty()) {
      throw unreadable(name);
    }
    return decimal.get();
  }

  boolean hasMore() {
    return next < message.length;
  }

  void skip(int count, String name) throws DriverException {
    for (int i = 0; i < count; i++) {
      var _ = longText(name);
    }
  }

  /**
   * Fails if fields remain: the layout is then different, and the fields already read are wrong.
   */
  void end(String name) throws DriverException {
    if (next < message.length) {
      throw unreadable(name);
    }
  }

  /** Empty for a text that is not a number, and for the number that stands for "unset". */
  static Optional<BigDecimal> toDecimal(String text) {
    if (text.length() > DIGITS_MAX) {
      return Optional.empty();
    }
    try {
      BigDecimal decimal = new BigDecimal(text);
      return Optional.of(decimal).filter(number -> Math.abs((long) number.scale()) <= DIGITS_MAX);
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  static DriverException unreadable(String name) {
    return DriverException.transientError(
        "IB Gateway's API sent a message in which " + name + " cannot be read");
  }
}
