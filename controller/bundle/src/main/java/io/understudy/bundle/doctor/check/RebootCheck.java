package io.understudy.bundle.doctor.check;

import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.regex.Pattern;

/**
 * Whether unattended-upgrades reboots a host that has a vote. The same update reaches all hosts on
 * the same day, and two that reboot together end the quorum. The conditions and defaults are those
 * of {@code unattended-upgrade} and {@code apt.systemd.daily}. It never fails the doctor, so a
 * question without an answer has no finding.
 */
final class RebootCheck implements Check {
  static final String SUBJECT = "reboots";
  static final String PROGRAM = "/usr/bin/unattended-upgrade";

  /** Prints only what is set. With {@code /b}, apt itself reads "yes", "1" and the like. */
  static final ImmutableList<String> SETTINGS =
      ImmutableList.of(
          "apt-config",
          "shell",
          "REBOOT",
          "Unattended-Upgrade::Automatic-Reboot/b",
          "TIME",
          "Unattended-Upgrade::Automatic-Reboot-Time",
          "PERIODIC",
          "APT::Periodic::Enable",
          "INTERVAL",
          "APT::Periodic::Unattended-Upgrade");

  static final ImmutableList<String> TIMER =
      ImmutableList.of(
          "systemctl", "show", "--property=ActiveState", "--value", "apt-daily-upgrade.timer");

  private static final Pattern SETTING = Pattern.compile("(?m)^([A-Z]+)='(.*)'$");

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    // A witness knows only its own server.
    boolean oneOfSeveral =
        manifest.role() == HostRole.WITNESS || manifest.coordination().servers().size() > 1;
    if (!oneOfSeveral || !machine.executable(PROGRAM).orElse(false)) {
      return ImmutableList.of();
    }
    ImmutableMap<String, String> settings =
        SETTING
            .matcher(machine.output(SETTINGS).orElse(""))
            .results()
            .collect(
                toImmutableMap(line -> line.group(1), line -> line.group(2), (_, last) -> last));
    if (!"true".equals(settings.get("REBOOT"))
        || "0".equals(settings.get("PERIODIC"))
        || "0".equals(settings.getOrDefault("INTERVAL", "0"))
        || machine.output(TIMER).orElse("").strip().equals("inactive")) {
      return ImmutableList.of();
    }
    String time = settings.getOrDefault("TIME", "now");
    return ImmutableList.of(
        new Finding(
            Symptom.AUTOMATIC_REBOOT,
            SUBJECT,
            "unattended-upgrades reboots this host by itself (Automatic-Reboot-Time is \"%s\"). If another host with a ZooKeeper server reboots then too, no order passes until one is back."
                .formatted(time),
            "follow \"Automatic reboots\" in runbooks/procedures/update-hosts.md"));
  }
}
