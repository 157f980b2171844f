package io.understudy.simulator.desktop;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Properties;

/** Says when the minute begins that "Auto restart" names, in the session's zone. One thread. */
final class RestartTimer {
  private final DateTimeFormatter clock;
  private Instant minute = Instant.now().truncatedTo(ChronoUnit.MINUTES);

  RestartTimer(ZoneId zone) {
    this.clock = DateTimeFormatter.ofPattern("hh:mm a", Locale.US).withZone(zone);
  }

  boolean isDue(Properties configuration) {
    Instant before = minute;
    minute = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    String half = Boolean.parseBoolean(configuration.getProperty("morning")) ? " AM" : " PM";
    return minute.isAfter(before)
        && Boolean.parseBoolean(configuration.getProperty("restart"))
        && clock.format(minute).equals(configuration.getProperty("time") + half);
  }
}
