package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import io.understudy.bundle.doctor.machine.UnitFacts;
import java.util.List;
import java.util.regex.Pattern;

/** What {@code /proc} shows: whether an update awaits a restart, and whether it hides processes. */
final class ProcessCheck implements Check {
  private static final Pattern HIDING =
      Pattern.compile("(?m)^\\S+ /proc proc \\S*hidepid=(?!0|off)");
  private static final Pattern REPLACED =
      Pattern.compile("(?m) r-xp .* /(usr|lib|opt)\\S* \\(deleted\\)$");

  /** A declared unit of an engine or a gateway has such a drop-in. */
  private static final Pattern DECLARED =
      Pattern.compile("([^/]+\\.service)\\.d/understudy\\.conf");

  private static final String RUNBOOK =
      "when it suits you, follow runbooks/procedures/update-hosts.md";

  static ImmutableList<String> command(HostManifest manifest) {
    return ImmutableList.<String>builder()
        .add("systemctl", "show", "--property=Id,MainPID")
        .addAll(manifest.units())
        .addAll(
            manifest.files().stream()
                .flatMap(file -> DECLARED.matcher(file.target()).results())
                .map(unit -> unit.group(1))
                .toList())
        .build();
  }

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    ImmutableList.Builder<Finding> findings = ImmutableList.builder();
    List<String> outdated =
        UnitFacts.parse(machine.output(command(manifest)).orElse("")).values().stream()
            .filter(unit ->
                REPLACED
                    .matcher(machine.text("/proc/" + unit.property("MainPID") + "/maps").orElse(""))
                    .find())
            .map(unit -> unit.property("Id"))
            .toList();
    if (!outdated.isEmpty()) {
      findings.add(
          new Finding(
              Symptom.RESTART_DUE,
              "updates",
              "An update has replaced files that these units still use: "
                  + String.join(", ", outdated)
                  + ".",
              RUNBOOK));
    } else if (machine.file("/run/reboot-required") instanceof Answer.Known<?>) {
      findings.add(
          new Finding(Symptom.RESTART_DUE, "updates", "An update needs a reboot.", RUNBOOK));
    }
    if (manifest.role().node() && HIDING.matcher(machine.text("/proc/mounts").orElse("")).find()) {
      findings.add(
          new Finding(
              Symptom.PROCESSES_HIDDEN,
              "/proc",
              "It is mounted with hidepid, so the undertaker cannot clean up after a crash of the daemon.",
              "sudo mount -o remount,hidepid=off /proc, and remove that option from /etc/fstab"));
    }
    return findings.build();
  }
}
