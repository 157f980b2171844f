package io.understudy.controller.verb.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.check.Doctor;
import io.understudy.bundle.doctor.check.Finding;
import io.understudy.bundle.doctor.check.LoneKeys;
import io.understudy.bundle.doctor.check.Severity;
import io.understudy.bundle.doctor.machine.LocalMachine;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.output.FindingList;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.Style;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Environment;
import io.understudy.controller.verb.Understudy;
import io.understudy.settings.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Compares the host that it runs on with what its bundle says. */
@Command(
    name = "doctor",
    description = {
      "Compare this host with what its bundle says it should be, and show the remedy for each"
          + " difference. Nothing is changed. Run it as root on a host of the cluster; --verbose"
          + " also lists what is healthy."
    },
    footer =
        "%nExit codes: 0 healthy, 1 not a host of a cluster, 3 a warning or an error was found.")
public final class ClusterDoctorVerb implements Callable<Integer> {
  private final Understudy root;

  @Mixin private final HostFileOption hostFile = new HostFileOption();

  ClusterDoctorVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() throws InterruptedException {
    HostManifest manifest = hostFile.manifest();
    ImmutableList<Finding> findings =
        ImmutableList.<Finding>builder()
            .addAll(
                new Doctor(new LocalMachine(Path.of("/"), root.environment().clock()))
                    .examine(manifest))
            .addAll(loneKeys(root.environment(), SetupMachine.local(), manifest.cluster()))
            .build();
    if (root.output() == OutputFormat.table) {
      print(manifest, findings);
    } else {
      root.printer().fact("", data(manifest, findings));
    }
    return (healthy(findings) ? ExitCode.DONE : ExitCode.DEGRADED).number();
  }

  /** Only the cluster file knows where the keys are, so a host without it has no findings. */
  static ImmutableList<Finding> loneKeys(
      Environment environment, SetupMachine machine, String name) {
    String user = environment.variables().get("SUDO_USER");
    try {
      Path home =
          user == null ? environment.home() : machine.homeOf(user).orElse(environment.home());
      Path here = Path.of(ClusterOptions.FILE_DEFAULT).toAbsolutePath();
      Path file = Files.isRegularFile(here) ? here : ClusterFolder.in(home).file();
      if (!Files.isRegularFile(file)) {
        return ImmutableList.of();
      }
      ClusterFile cluster = ClusterFile.load(file);
      return cluster.name().equals(name)
          ? LoneKeys.of(cluster, file.resolveSibling("authority"))
          : ImmutableList.of();
    } catch (ConfigException | IOException _) {
      // A mistake in that file is no fault of this host; `cluster check` reports it.
      return ImmutableList.of();
    }
  }

  private static boolean healthy(ImmutableList<Finding> findings) {
    return Doctor.worst(findings).compareTo(Severity.WARNING) < 0;
  }

  private void print(HostManifest manifest, ImmutableList<Finding> findings) {
    FindingList list = new FindingList(root.environment().page());
    Set<String> told = ShownNotices.ofCaller(root.environment());
    for (Finding finding :
        ImmutableList.sortedCopyOf(Comparator.comparing(Finding::severity).reversed(), findings)) {
      if (told.contains(finding.sentence())) {
        // The exit status depends on it, so it keeps a line.
        if (finding.severity().compareTo(Severity.WARNING) >= 0) {
          list.reminder(
              lower(finding.severity()),
              style(finding.severity()),
              finding.symptom().word(),
              finding.subject());
        }
      } else if (finding.severity() != Severity.OK) {
        list.finding(
            lower(finding.severity()),
            style(finding.severity()),
            finding.symptom().word(),
            finding.subject(),
            finding.sentence(),
            finding.remedy());
      } else if (root.verbose()) {
        list.healthy(finding.subject(), finding.sentence());
      }
    }
    list.summary(summary(manifest, findings), style(Doctor.worst(findings)));
  }

  private static String summary(HostManifest manifest, ImmutableList<Finding> findings) {
    String who =
        "%s (%s of cluster %s)"
            .formatted(manifest.host(), lower(manifest.role()), manifest.cluster());
    long errors = count(findings, Severity.ERROR);
    long warnings = count(findings, Severity.WARNING);
    return healthy(findings)
        ? "%s is healthy: %d checks passed.".formatted(who, count(findings, Severity.OK))
        : "%s: errors: %d, warnings: %d; docs/operate/doctor.md explains each."
            .formatted(who, errors, warnings);
  }

  private static long count(ImmutableList<Finding> findings, Severity severity) {
    return findings.stream().filter(finding -> finding.severity() == severity).count();
  }

  private static Style style(Severity severity) {
    return switch (severity) {
      case OK -> Style.GOOD;
      case INFO -> Style.DIM;
      case NOTICE, WARNING -> Style.BUSY;
      case ERROR -> Style.BAD;
    };
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  public static Fields data(HostManifest manifest, ImmutableList<Finding> findings) {
    return Fields.of("cluster", manifest.cluster())
        .put("host", manifest.host())
        .put("role", lower(manifest.role()))
        .put("healthy", healthy(findings))
        .put("findings", findings.stream().map(ClusterDoctorVerb::data));
  }

  private static Fields data(Finding finding) {
    return Fields.of("level", lower(finding.severity()))
        .put("finding", finding.symptom().word())
        .put("subject", finding.subject())
        .put("sentence", finding.sentence())
        .put("remedy", finding.remedy());
  }
}
