package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.ProgramReport;
import io.understudy.node.core.gateway.ProgramReport.Deadline;
import io.understudy.node.spi.DriverException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What IBKR has said about the installed version and about the password. Any thread. */
final class Announcements {
  static final String REFUSAL =
      "IBKR no longer accepts this version of IB Gateway: download the current installer, and run"
          + " 'understudy cluster apply --program FILE'";

  private static final Pattern DATE = Pattern.compile("\\b(20\\d\\d)-?(\\d\\d)-?(\\d\\d)\\b");
  private static final Pattern DAYS = Pattern.compile("\\bin (\\d{1,3}) day");

  private final GatewayFolder folder;
  private final InstantSource clock;
  private final BooleanSupplier inSession;
  private final Map<String, Deadline> deadlines = new TreeMap<>();
  private String version = "";
  private String installation = "";
  private boolean refused;
  private boolean warnedSinceStart;

  Announcements(GatewayFolder folder, InstantSource clock, BooleanSupplier inSession) {
    this.folder = folder;
    this.clock = clock;
    this.inSession = inSession;
    recall(Deadline.PASSWORD);
  }

  /** That program is about to start. What was said of another one no longer holds. */
  synchronized void starting(InstalledGateway installed) throws DriverException {
    if (!installed.identity().equals(installation)) {
      installation = installed.identity();
      version = installed.version();
      recall(Deadline.VERSION);
    }
    warnedSinceStart = false;
    refused = folder.isRefused(installation);
    requireAccepted();
  }

  synchronized void see(ShownWindow window) {
    switch (window.kind()) {
      case PASSWORD_NOTICE -> warn(Deadline.PASSWORD, window.text());
      case VERSION_NOTICE -> warn(Deadline.VERSION, window.text());
      case VERSION_REFUSED -> {
        // A session proves more than a window does.
        if (inSession.getAsBoolean()) {
          warn(Deadline.VERSION, window.text());
        } else {
          refused = true;
          folder.keepRefused(installation);
        }
      }
      default -> {}
    }
  }

  /** Words without a date do not replace a date. */
  synchronized void warn(String subject, String words) {
    warnedSinceStart |= subject.equals(Deadline.VERSION);
    // Words about the password may name the user.
    Deadline said =
        new Deadline(subject, subject.equals(Deadline.VERSION) ? words : "", date(words));
    Deadline old = deadlines.get(subject);
    if (old == null || said.date().isPresent() || old.date().isEmpty()) {
      keep(subject, Optional.of(said));
    }
  }

  private void keep(String subject, Optional<Deadline> warning) {
    if (!warning.equals(Optional.ofNullable(deadlines.get(subject)))) {
      deadlines.compute(subject, (_, _) -> warning.orElse(null));
      folder.keepWarning(subject, scope(subject), warning);
    }
  }

  /** From an earlier run of the daemon. */
  private void recall(String subject) {
    deadlines.compute(subject, (_, _) -> folder.warning(subject, scope(subject)).orElse(null));
  }

  private String scope(String subject) {
    return subject.equals(Deadline.VERSION) ? installation : "";
  }

  /** A login brings the warnings that still hold, unless the program has shown one at its start. */
  synchronized void submitting() {
    keep(Deadline.PASSWORD, Optional.empty());
    if (!warnedSinceStart) {
      keep(Deadline.VERSION, Optional.empty());
    }
  }

  /** A notice about the password was IBKR's refusal, and no warning. */
  synchronized void lockedOut() {
    keep(Deadline.PASSWORD, Optional.empty());
  }

  synchronized boolean isRefused() {
    return refused;
  }

  void requireAccepted() throws DriverException {
    if (isRefused()) {
      throw DriverException.permanentError(REFUSAL);
    }
  }

  synchronized ProgramReport report() {
    return new ProgramReport(version, ImmutableList.copyOf(deadlines.values()));
  }

  private Optional<Instant> date(String words) {
    Matcher date = DATE.matcher(words);
    if (!date.find()) {
      Instant today = clock.instant().truncatedTo(ChronoUnit.DAYS);
      return DAYS.matcher(words)
          .results()
          .findFirst()
          .map(days -> today.plus(Long.parseLong(days.group(1)), ChronoUnit.DAYS));
    }
    try {
      LocalDate day = LocalDate.parse(date.group(1) + "-" + date.group(2) + "-" + date.group(3));
      return Optional.of(day.atStartOfDay(ZoneOffset.UTC).toInstant());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
