package io.understudy.controller.verb.drill;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.drill.Quarter;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Says when the next drill is due. Asks no node. */
@Command(
    name = "schedule",
    description = {
      "Show when a quarter's drill should run: a Saturday on which exchanges are"
          + " closed and IBKR does no maintenance. Asks no node."
    })
final class DrillScheduleVerb implements Callable<Integer> {
  private static final DateTimeFormatter FORM =
      DateTimeFormatter.ofPattern("EEEE uuuu-MM-dd HH:mm zzz", Locale.ENGLISH);

  private final Understudy root;

  @Option(
      names = "--quarter",
      paramLabel = "QUARTER",
      description = "For example 2027Q1 (default: the next slot's quarter).")
  private @Nullable String quarter;

  DrillScheduleVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    Quarter chosen =
        quarter == null ? Quarter.nextAfter(root.environment().clock().instant()) : asked(quarter);
    ZonedDateTime slot = chosen.slot();
    root.printer()
        .fact(
            """
            %s: %s
            For a systemd timer: OnCalendar=%s\
            """
                .formatted(chosen, times(slot), Quarter.ON_CALENDAR),
            Fields.of("quarter", chosen.toString())
                .put("at", slot.toInstant().toString())
                .put("onCalendar", Quarter.ON_CALENDAR));
    return ExitCode.DONE.number();
  }

  private String times(ZonedDateTime slot) {
    return Stream.of(slot.getZone(), root.environment().zone())
        .map(zone -> FORM.format(slot.withZoneSameInstant(zone)))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static Quarter asked(String text) {
    return Quarter.parse(text)
        .orElseThrow(() ->
            Failure.usage("--quarter: " + text + " (expected: a year and a quarter, as 2027Q1)."));
  }
}
