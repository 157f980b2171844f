package io.understudy.controller.apply;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.v1.Cluster;
import io.understudy.v1.Gateway;
import io.understudy.v1.Phase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What `apply` does about the owner's projects before another node may lead: it gives a new node
 * the leader's, offers that to a node that differs, and says where the published ports answer. In
 * each run, it keeps the other nodes' copies as private as the leader's.
 */
final class ProjectOffers {
  static final String PROJECT_DIFFERS = "PROJECT_DIFFERS";

  private final Consumer<String> progress;
  private final Set<String> shown;
  private final List<String> plan = new ArrayList<>();
  private final List<ProjectCopy> copies = new ArrayList<>();

  /** By gateway: the node that shall lead again at the end. */
  private final Map<String, String> homes = new LinkedHashMap<>();

  private boolean overrulesDifference;
  private boolean overrulesPlaces;

  /**
   * @param shown the notices that this command has shown
   */
  ProjectOffers(Consumer<String> progress, Set<String> shown) {
    this.progress = progress;
    this.shown = shown;
  }

  private void noteOnce(String notice) {
    if (shown.add(notice)) {
      progress.accept(notice);
    }
  }

  void overrule(List<String> checks) {
    for (String check : checks) {
      if (!List.of(PROJECT_DIFFERS, UnansweredPlaces.REASON).contains(check)) {
        throw Failure.usage(
            "--overrule takes %s or %s, not %s."
                .formatted(PROJECT_DIFFERS, UnansweredPlaces.REASON, check));
      }
    }
    overrulesDifference = checks.contains(PROJECT_DIFFERS);
    overrulesPlaces = checks.contains(UnansweredPlaces.REASON);
  }

  /** Refuses to take the lead from a node that serves, and has a new place without an answer. */
  void requireAnswers(Gateway gateway, Supplier<PlaceProposal> proposal) {
    if (serves(gateway) && !overrulesPlaces) {
      throw UnansweredPlaces.refusal(
          gateway.getId(),
          proposal.get(),
          UnansweredPlaces.AGAIN + ". Or add --overrule " + UnansweredPlaces.REASON,
          shown);
    }
  }

  private static boolean serves(Gateway gateway) {
    return DeployVerdict.leaderOf(gateway)
        .filter(cell -> cell.getPhase() == Phase.PHASE_SERVING)
        .isPresent();
  }

  /**
   * Compares the nodes, and changes nothing.
   *
   * @param nodes those that the run reaches, without a replaced one in the first place
   * @param handsOver whether the run takes the lead from that node
   * @param agrees asks the operator; false without one
   */
  void inspect(
      ClusterFile cluster,
      List<SyncHost> nodes,
      Cluster status,
      Predicate<String> handsOver,
      Predicate<String> agrees) {
    for (Project project : Project.of(cluster)) {
      String leader = Rules.gateway(project.gateway(), status).getLeader();
      Optional<Project.Version> version = versionOf(project, nodes, leader);
      if (version.isEmpty()) {
        continue;
      }
      Gateway gateway = Rules.gateway(project.gateway(), status);
      boolean moves = handsOver.test(leader) && Rules.ledBy(leader, status).contains(gateway);
      for (ProjectCopy copy : copiesOf(version.get(), nodes)) {
        if (copy.isFirst() && !overrulesPlaces) {
          UnansweredPlaces.require(cluster, version.get().host(), UnansweredPlaces.AGAIN, shown);
        }
        offerCopy(copy, moves && serves(gateway), agrees);
      }
      offerWayBack(version.get(), moves, agrees);
    }
  }

  /** For a run that neither adds a node nor moves the lead. It changes nothing either. */
  void inspectPrivacy(ClusterFile cluster, List<SyncHost> nodes, Cluster status) {
    for (Project project : Project.of(cluster)) {
      String leader = Rules.gateway(project.gateway(), status).getLeader();
      versionOf(project, nodes, leader).stream()
          .flatMap(version -> copiesOf(version, nodes).stream())
          .filter(copy -> !copy.isFirst() && !copy.runsThere())
          .forEach(copy -> {
            schedule(copy.onlyRepairs());
            copy.exposures().forEach(exposure -> noteOnce("Warning: " + exposure + "."));
          });
    }
  }

  private Optional<Project.Version> versionOf(
      Project project, List<SyncHost> nodes, String leader) {
    return nodes.stream()
        .filter(node -> leader.isEmpty() || node.id().equals(leader))
        .findFirst()
        .flatMap(node -> unlessFailing(project, () -> project.on(node)));
  }

  private List<ProjectCopy> copiesOf(Project.Version version, List<SyncHost> nodes) {
    return nodes.stream()
        .filter(node -> !node.equals(version.host()))
        .flatMap(node ->
            unlessFailing(version.project(), () -> version.copyTo(node, Choices.NONE)).stream())
        .toList();
  }

  /** The checks of the engine, and the doctor, say whether that is an obstacle. */
  private <T> Optional<T> unlessFailing(Project project, Supplier<T> step) {
    try {
      return Optional.of(step.get());
    } catch (Failure failure) {
      noteOnce(
          "Warning: %s is not compared or copied. %s"
              .formatted(project.folder(), failure.sentence()));
      return Optional.empty();
    }
  }

  /** A node that gets the lead from one that serves must not have an older version. */
  private void offerCopy(ProjectCopy copy, boolean getsLead, Predicate<String> agrees) {
    String to = copy.to().id();
    String from = copy.version().host().id();
    String folder = copy.version().project().folder();
    if (copy.isFirst()) {
      copy.requirePrivate();
      copies.add(copy);
      plan.add("%s: copy the project %s and its images from %s".formatted(to, folder, from));
      copy.losses().forEach(loss -> plan.add("%s, in %s: %s".formatted(to, folder, loss)));
    } else if (copy.differs()) {
      noteOnce(
          "Warning: %s has another version of %s than %s. A copy would %s."
              .formatted(to, folder, from, String.join("; ", changesOf(copy))));
      noteOnce(
          "If that version is the right one, stop here, and run `understudy cluster sync --from %s`."
              .formatted(to));
      if (agrees.test("Give %s the project of %s first".formatted(to, from))) {
        copy.requireNoConflict();
        copy.requirePrivate();
        copies.add(copy);
        plan.add(
            "%s: copy the project %s from %s, and keep its former files"
                .formatted(to, folder, from));
      } else if (getsLead && !overrulesDifference) {
        throw new Failure(
            ExitCode.REFUSED,
            PROJECT_DIFFERS,
            "This run would switch over to %s, which lacks changes of the project on %s. Run it in a terminal without --yes, and accept the copy. Or run `understudy cluster sync --from %2$s` first, or add --overrule %s. No host was changed."
                .formatted(to, from, PROJECT_DIFFERS));
      } else {
        plan.add(
            "%s: its own version of %s trades when it leads; `understudy cluster sync --from %s` changes that"
                .formatted(to, folder, from));
      }
    }
    // Without the gateway's settings, that node is not ready for a switchover.
    if (!copies.contains(copy)) {
      schedule(copy.withoutVersion());
    }
    plan.addAll(copy.notes());
  }

  private static List<String> changesOf(ProjectCopy copy) {
    Stream<String> conflicts =
        Stream.of("need a choice for " + ProjectCopy.names(copy.conflicts()))
            .filter(_ -> !copy.conflicts().isEmpty());
    return Stream.concat(copy.work().stream(), conflicts).toList();
  }

  private void schedule(ProjectCopy part) {
    if (part.hasWork()) {
      copies.add(part);
      String to = part.to().id();
      String folder = part.version().project().folder();
      List<String> repairs = part.onlyRepairs().work();
      for (String work : part.work()) {
        plan.add(
            repairs.contains(work)
                ? "%s, in %s: %s".formatted(to, folder, work)
                : "%s: %s from %s".formatted(to, work, part.version().host().id()));
      }
    }
  }

  private void offerWayBack(Project.Version version, boolean moves, Predicate<String> agrees) {
    if (version.ports().isEmpty()) {
      return;
    }
    String gateway = version.project().gateway();
    String home = version.host().id();
    String ports = String.join(", ", version.ports());
    plan.add(
        "%s: the engine's ports answer only on the leader, and on the standby's address after a takeover: %s"
            .formatted(gateway, ports));
    if (!moves) {
      return;
    }
    progress.accept(
        "%s must hand %s over, and the engine's ports move along: %s."
            .formatted(home, gateway, ports));
    if (agrees.test("Switch back to %s at the end, for one more login".formatted(home))) {
      homes.put(gateway, home);
      plan.add("%s: switch back to %s: no order passes during that login".formatted(gateway, home));
    } else {
      plan.add(
          "%s: they no longer answer on %s, until `understudy failover --gateway %1$s --to %2$s`"
              .formatted(gateway, home));
    }
  }

  List<String> plan() {
    return plan;
  }

  Map<String, String> homes() {
    return homes;
  }

  /** Carries out what is still due for that node. */
  void give(String host) {
    for (ProjectCopy copy : List.copyOf(copies)) {
      if (copy.to().id().equals(host)) {
        try {
          Project.Recording recording = new Project.Recording(copy.highestSerial(), false);
          if (copy.bringsVersion()) {
            copy.version().recordOn(copy.version().host(), recording);
          }
          copy.carryOut(/* mayRun= */ false, recording, progress);
          if (copy.copies()) {
            var _ =
                Background.forEach(
                    List.of(copy.version().host(), copy.to()),
                    node -> node.report(copy.version().project().reporter()));
          }
        } catch (Failure stop) {
          throw Target.stopped(host, "the project was not copied. " + stop.sentence());
        }
        copies.remove(copy);
      }
    }
  }
}
