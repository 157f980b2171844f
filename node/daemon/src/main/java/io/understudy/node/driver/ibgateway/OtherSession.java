package io.understudy.node.driver.ibgateway;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the program says of another session of the username: {@code IP 203.0.113.7 connected at
 * 16:09:26 09/26/2026 GMT.}, as users have reported it.
 *
 * @param address empty where the text names none
 * @param since by IBKR's clock; empty where the text names none
 */
record OtherSession(Optional<String> address, Optional<Instant> since) {
  private static final Pattern TEXT =
      Pattern.compile(
          "IP (\\S+) connected at (\\d{2}:\\d{2}:\\d{2} \\d{2}/\\d{2}/\\d{4}) GMT",
          Pattern.CASE_INSENSITIVE);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss MM/dd/uuuu", Locale.ROOT);

  static OtherSession of(String text) {
    Matcher matcher = TEXT.matcher(text);
    return matcher.find()
        ? new OtherSession(Optional.of(matcher.group(1)), time(matcher.group(2)))
        : new OtherSession(Optional.empty(), Optional.empty());
  }

  private static Optional<Instant> time(String text) {
    try {
      return Optional.of(LocalDateTime.parse(text, TIME).toInstant(ZoneOffset.UTC));
    } catch (DateTimeParseException _) {
      // A text like that of another build.
      return Optional.empty();
    }
  }

  /**
   * Whether it may have begun after that moment of IBKR's clock: in doubt it has. A session of our
   * own has not, since its login ended some seconds after it began.
   */
  boolean mayBeginAfter(Instant moment) {
    return since.filter(began -> !began.isAfter(moment)).isEmpty();
  }

  /** For an operator who must find out whose it is. */
  String sentence(NodeAddresses nodes) {
    return address
        .map(from ->
            "another session of this username is connected from "
                + from
                + nodes.whose(from)
                + since.map(began -> ", since " + began).orElse(""))
        .orElse("another session of this username is connected");
  }
}
