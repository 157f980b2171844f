package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether each trading engine, and each gateway of the user's own, can start here, and cannot start
 * by itself. Its agent knows how it is started, so the agent runs the check.
 */
final class EngineCheck implements Check {
  private static final Pattern DECLARED = Pattern.compile("/etc/understudy/engine-(.+)\\.conf");

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    ImmutableList.Builder<Finding> all = ImmutableList.builder();
    Set<List<String>> said = new HashSet<>();
    for (HostManifest.InstalledFile file : manifest.files()) {
      Matcher name = DECLARED.matcher(file.target());
      if (name.matches()) {
        // Both agents of a gateway report what concerns their common project.
        String gateway = name.group(1).replace(OwnGateway.SUFFIX, "");
        findings(name.group(1), machine)
            .filter(each ->
                each.severity() == Severity.OK
                    || said.add(List.of(gateway, each.sentence(), each.remedy())))
            .forEach(all::add);
      }
    }
    return all.build();
  }

  static ImmutableList<String> command(String gateway) {
    return ImmutableList.of("bash", HostManifest.ENGINE_AGENT, gateway, "check");
  }

  private static Stream<Finding> findings(String gateway, Machine machine) {
    String subject =
        gateway.endsWith(OwnGateway.SUFFIX)
            ? "program of " + gateway.replace(OwnGateway.SUFFIX, "")
            : "engine of " + gateway;
    return switch (machine.output(command(gateway))) {
      case Answer.Known<String>(String lines) -> judged(subject, lines).stream();
      case Answer.Unknown<String> unknown ->
          Stream.of(
              Unanswered.command(subject, unknown, "bash", String.join(" ", command(gateway))));
    };
  }

  private static List<Finding> judged(String subject, String lines) {
    List<Finding> found =
        lines
            .strip()
            .lines()
            .flatMap(line -> AgentReport.findings(subject, line).stream())
            .toList();
    return found.isEmpty()
        ? List.of(Finding.healthy(subject, "It is installed, and only the daemon starts it."))
        : found;
  }
}
