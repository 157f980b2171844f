package io.understudy.controller.verb.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.foreign.HostUse;
import io.understudy.controller.apply.Survey;
import io.understudy.controller.verb.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says what setup will change on this machine, and finds what is in its way. It changes nothing.
 */
record SetupPreview(
    SetupMachine machine, Environment environment, ClusterFile cluster, HostUse use) {
  private static final int DIFFERS = 3;

  /**
   * What the checks have found.
   *
   * @param obstacles each with its remedy
   * @param needsConsent a program of the project may read the line that {@code .env} gets
   */
  record Result(List<String> obstacles, boolean needsConsent, Survey survey) {}

  /**
   * Prints the changes.
   *
   * @param install the command of the bundle's script; empty if its own checks come early enough
   */
  Result show(List<String> install, Path scratch) throws IOException, InterruptedException {
    Host host = cluster.nodes().getFirst();
    Path output = Files.createFile(scratch.resolve("checked"));
    int status =
        install.isEmpty()
            ? 0
            : machine
                .programs()
                .run(
                    Stream.concat(
                            Stream.of(
                                "sh",
                                "-c",
                                "\"$@\" --check --codes >\"$0\" 2>&1",
                                output.toString()),
                            install.stream())
                        .toList());
    Survey survey = Survey.of(!machine.installed(), new String(Files.readAllBytes(output), UTF_8));
    List<String> lines = new ArrayList<>();
    List<String> obstacles = new ArrayList<>(survey.findings(Survey::isObstacle));
    if (survey.fresh()) {
      lines.add(
          "It gets Understudy's packages, services and users, /etc/understudy, and the tunnel wg0 (%s)."
              .formatted(cluster.tunnel().subnet()));
      lines.add(use.change(host));
      obstacles.addAll(use.conflicts(cluster, host));
    }
    survey
        .sentences(survey.fresh() ? "Differs Debian" : "Differs .*")
        .forEach(each -> lines.add("To be installed or changed: " + each));
    if (survey.fresh() && cluster.ownGateways().isEmpty()) {
      lines.add(
          "The relay takes port %s, also from a gateway that you run yourself. That is not stopped: stop it before `understudy login`."
              .formatted(
                  cluster.gateways().values().stream()
                      .map(each -> "" + each.relayPort())
                      .collect(joining(", "))));
    }
    Stream.concat(survey.sentences("").stream(), survey.engineNotes().stream())
        .forEach(note -> lines.add("Note: " + note));
    environment
        .page()
        .text(
            "On this machine:\n  "
                + String.join(
                    "\n  ", lines.isEmpty() ? List.of("It is installed already.") : lines));
    if (status != 0 && status != DIFFERS) {
      obstacles.add("install.sh refuses: " + String.join("; ", survey.sentences("Failed .*")));
    }
    return new Result(obstacles, survey.needsConsent(), survey);
  }
}
