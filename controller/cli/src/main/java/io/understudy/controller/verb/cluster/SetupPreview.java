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
   * @param advice what else may need action, the worst first
   * @param needsConsent a program of the project may read the line that {@code .env} gets
   */
  record Result(List<String> obstacles, List<String> advice, boolean needsConsent, Survey survey) {}

  /**
   * Prints the advice and the changes, unless there is an obstacle.
   *
   * @param install the command of the bundle's script; empty if its own checks come early enough
   */
  Result show(List<String> install, Path scratch) throws IOException, InterruptedException {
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
    List<String> obstacles = obstacles(survey, status);
    List<String> advice = advice(survey);
    if (obstacles.isEmpty()) {
      environment
          .page()
          .text(
              list("Check these on this machine", advice)
                  + list("On this machine", changes(survey)));
    }
    return new Result(obstacles, advice, survey.needsConsent(), survey);
  }

  /** Empty without items. */
  static String list(String title, List<String> items) {
    return items.isEmpty() ? "" : title + ":\n" + String.join("\n", items).indent(2);
  }

  private Host host() {
    return cluster.nodes().getFirst();
  }

  private List<String> obstacles(Survey survey, int status) {
    List<String> obstacles = new ArrayList<>(survey.findings(Survey::isObstacle));
    if (survey.fresh()) {
      obstacles.addAll(use.conflicts(cluster, host()));
    } else {
      List<String> installed =
          HostUse.INTERFACES.stream()
              .filter(name -> machine.has("etc/wireguard/" + name + ".conf"))
              .toList();
      use.tunnelConflict(host(), installed).ifPresent(obstacles::add);
    }
    if (status != 0 && status != DIFFERS) {
      obstacles.add("install.sh refuses: " + String.join("; ", survey.sentences("Failed .*")));
    }
    return obstacles;
  }

  private List<String> advice(Survey survey) {
    return Stream.concat(
            survey.warnings().stream().filter(environment.noted()::add),
            survey.advice().stream()
                .filter(each -> environment.noted().add(each.sentence()))
                .map(Survey.Advice::text))
        .toList();
  }

  private List<String> changes(Survey survey) {
    List<String> lines = new ArrayList<>();
    if (survey.fresh()) {
      lines.add(
          "It gets Understudy's packages, services and users, /etc/understudy, and the tunnel wg0 (%s)."
              .formatted(cluster.tunnel().subnet()));
      lines.add(use.change(host()));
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
    Stream.concat(survey.sentences("").stream(), survey.engineChanges().stream())
        .filter(environment.noted()::add)
        .forEach(note -> lines.add("Note: " + note));
    return lines.isEmpty() ? List.of("It is installed already.") : lines;
  }
}
