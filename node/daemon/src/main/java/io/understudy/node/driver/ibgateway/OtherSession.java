package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableSet;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the program says of another session of the username: {@code IP 203.0.113.7 connected at
 * 16:09:26 09/26/2026 GMT.}, as users have reported it, also with another zone.
 *
 * @param address empty where the text names none
 * @param since by IBKR's clock; empty where the text names none, or can mean several
 */
record OtherSession(Optional<String> address, Optional<Instant> since) {
  private static final Pattern ADDRESS =
      Pattern.compile("(?i)\\bIP(?: address)?:? (\\p{XDigit}*[.:][\\p{XDigit}.:]*\\p{XDigit})");
  private static final Pattern SINCE =
      Pattern.compile("(\\d{2}:\\d{2}:\\d{2} \\d{2}/\\d{2}/\\d{4}) ([\\w/+:-]+)");
  private static final Pattern ABBREVIATION = Pattern.compile("(?!GMT|UTC)[A-Za-z]{3,5}");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss MM/dd/uuuu", Locale.ROOT);
  private static final DateTimeFormatter ZONE_NAME = DateTimeFormatter.ofPattern("zzz", Locale.US);

  /**
   * @param programZone decides what an abbreviation means that several zones share, such as CST
   */
  static OtherSession of(String text, ZoneId programZone) {
    return new OtherSession(
        ADDRESS.matcher(text).results().findFirst().map(found -> found.group(1)),
        SINCE.matcher(text).results().findFirst().flatMap(found -> time(found, programZone)));
  }

  /** Never a guess: a time that is too early would pass a rival's session off as our own. */
  private static Optional<Instant> time(MatchResult found, ZoneId programZone) {
    try {
      ImmutableSet<Instant> meanings =
          meanings(LocalDateTime.parse(found.group(1), TIME), found.group(2), programZone);
      return meanings.size() == 1 ? meanings.stream().findFirst() : Optional.empty();
    } catch (DateTimeException _) {
      // A text like that of another build.
      return Optional.empty();
    }
  }

  private static ImmutableSet<Instant> meanings(
      LocalDateTime time, String zone, ZoneId programZone) {
    if (!ABBREVIATION.matcher(zone).matches()) {
      return instants(in(ZoneId.of(zone), time));
    }
    ImmutableSet<Instant> own = abbreviated(zone, Stream.of(programZone), time);
    return own.isEmpty()
        ? abbreviated(zone, ZoneId.getAvailableZoneIds().stream().map(ZoneId::of), time)
        : own;
  }

  /** The time in each of these zones that has that abbreviation then. */
  private static ImmutableSet<Instant> abbreviated(
      String name, Stream<ZoneId> zones, LocalDateTime time) {
    return instants(
        zones.flatMap(zone -> in(zone, time)).filter(it -> ZONE_NAME.format(it).equals(name)));
  }

  /** One hour comes twice when summer time ends. */
  private static Stream<ZonedDateTime> in(ZoneId zone, LocalDateTime time) {
    return zone.getRules().getValidOffsets(time).stream()
        .map(offset -> ZonedDateTime.ofStrict(time, offset, zone));
  }

  private static ImmutableSet<Instant> instants(Stream<ZonedDateTime> times) {
    return times.map(ZonedDateTime::toInstant).collect(ImmutableSet.toImmutableSet());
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
    return "another session of this username is connected"
        + address.map(from -> " from " + from + nodes.whose(from)).orElse("")
        + since.map(began -> ", since " + began).orElse("");
  }
}
