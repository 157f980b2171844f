package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Machine;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The age of the packages' own Java, which apt does not update. It never fails the doctor, so a
 * Java that names no date has no finding.
 */
final class JavaCheck implements Check {
  static final String SUBJECT = "Java";

  /** The file {@code release} of a trimmed runtime has no date. */
  static final ImmutableList<String> COMMAND =
      ImmutableList.of("/opt/understudy/runtime/bin/java", "-XX:-UsePerfData", "--version");

  private static final Pattern RELEASE = Pattern.compile("(?m)^\\w+ (\\S+) (\\d{4}-\\d\\d-\\d\\d)");
  private static final Period AGE_MAX = Period.ofMonths(6);

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    Matcher release = RELEASE.matcher(machine.output(COMMAND).orElse(""));
    if (!release.find()) {
      return ImmutableList.of();
    }
    LocalDate released = LocalDate.parse(release.group(2));
    String sentence =
        "Understudy's Java %s was released on %s".formatted(release.group(1), released);
    return ImmutableList.of(
        released.plus(AGE_MAX).isBefore(LocalDate.ofInstant(machine.now(), ZoneOffset.UTC))
            ? new Finding(
                Symptom.JAVA_OLD,
                SUBJECT,
                sentence + ", more than six months ago. apt does not update it.",
                "when it suits you, follow \"Update Java\" in runbooks/procedures/update-hosts.md")
            : Finding.healthy(SUBJECT, sentence + "."));
  }
}
