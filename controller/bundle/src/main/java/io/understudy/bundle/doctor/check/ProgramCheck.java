package io.understudy.bundle.doctor.check;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.understudy.bundle.cluster.DriverNeeds;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.GatewayProgram;
import io.understudy.bundle.doctor.machine.Answer;
import io.understudy.bundle.doctor.machine.Machine;
import io.understudy.bundle.doctor.machine.Machine.FileFacts;
import java.util.Optional;

/** Whether IBKR's program is there with what its driver needs, and memory for a login. */
final class ProgramCheck implements Check {

  @Override
  public ImmutableList<Finding> findings(HostManifest manifest, Machine machine) {
    ImmutableList.Builder<Finding> findings = ImmutableList.builder();
    for (GatewayProgram program : manifest.gateways()) {
      program.parts().forEach(part -> findings.add(part(program, part, machine)));
    }
    manifest.gateways().stream()
        .flatMap(program -> program.programs().stream())
        .distinct()
        .forEach(program -> findings.add(program(program, machine)));
    int wanted = manifest.gateways().stream().mapToInt(GatewayProgram::loginMemory).max().orElse(0);
    if (wanted > 0) {
      available(machine).ifPresent(kib -> findings.add(memory(kib / 1024, wanted)));
    }
    return findings.build();
  }

  private static Finding part(GatewayProgram program, String part, Machine machine) {
    String path = program.directory() + "/" + part;
    return switch (machine.file(path)) {
      case Answer.Known<FileFacts> _ ->
          Finding.healthy(path, "The program of gateway " + program.gateway() + " is there.");
      case Answer.Unknown<FileFacts> unknown when unknown.cause() == Answer.Cause.ABSENT ->
          new Finding(
              Symptom.GATEWAY_PROGRAM_MISSING,
              path,
              "IBKR's program for gateway " + program.gateway() + " is missing.",
              program.source());
      case Answer.Unknown<FileFacts> unknown -> Unanswered.file(path, unknown);
    };
  }

  private static Finding program(DriverNeeds.Program program, Machine machine) {
    if (machine.executable(program.path()) instanceof Answer.Known<Boolean>(Boolean yes) && yes) {
      return Finding.healthy(program.path(), "It can be run.");
    }
    boolean forViews = program.equals(DriverNeeds.VNC_SERVER);
    return new Finding(
        forViews ? Symptom.VNC_SERVER_MISSING : Symptom.BROWSER_MISSING,
        program.path(),
        "A program that "
            + (forViews ? "`gateway view` needs" : "logins need")
            + " is missing, or not executable for everybody.",
        program.debianPackage().isEmpty()
            ? "install it there, or correct its path in cluster.yaml"
            : "sudo apt-get install " + program.debianPackage());
  }

  private static Optional<Long> available(Machine machine) {
    String text = machine.text("/proc/meminfo").orElse("");
    return text.lines()
        .filter(line -> line.startsWith("MemAvailable:"))
        .map(line ->
            Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().splitToList(line).get(1))
        .flatMap(digits -> Optional.ofNullable(Longs.tryParse(digits)).stream())
        .findFirst();
  }

  private static Finding memory(long available, int wanted) {
    return available >= wanted
        ? Finding.healthy("memory", available + " MiB are available.")
        : new Finding(
            Symptom.MEMORY_SHORT,
            "memory",
            "%d MiB are available; a login needs up to %d MiB.".formatted(available, wanted),
            "free -m; add memory or swap");
  }
}
