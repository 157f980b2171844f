package io.understudy.bundle.doctor.check;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import java.util.Arrays;
import java.util.List;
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
  public String subject() {
    return "engine";
  }

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    return manifest.files().stream()
        .map(file -> DECLARED.matcher(file.target()))
        .filter(Matcher::matches)
        .flatMap(name -> findings(name.group(1), machine))
        .collect(toImmutableList());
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
      case Answer.Known<String>(String lines) when lines.isBlank() ->
          Stream.of(Finding.healthy(subject, "It is installed, and only the daemon starts it."));
      case Answer.Known<String>(String lines) -> lines.lines().map(line -> finding(subject, line));
      case Answer.Unknown<String> unknown ->
          Stream.of(
              Unanswered.command(subject, unknown, "bash", String.join(" ", command(gateway))));
    };
  }

  private static Finding finding(String subject, String line) {
    List<String> fields = Splitter.on('\t').splitToList(line);
    return Arrays.stream(Symptom.values())
        .filter(symptom -> fields.size() == 3 && symptom.word().equals(fields.getFirst()))
        .findFirst()
        .map(symptom -> new Finding(symptom, subject, fields.get(1), fields.get(2)))
        .orElseThrow(() -> new IllegalStateException("the engine's agent said: " + line));
  }
}
