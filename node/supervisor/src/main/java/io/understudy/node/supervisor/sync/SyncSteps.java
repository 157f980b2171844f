package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.check.Check;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The steps by which {@code understudy cluster sync} gives one node the project of another. One
 * that fails says why in its last line of errors.
 *
 * <pre>
 * Where the project comes from:
 *   describe             prints an {@link Offer}
 *   pack                 reads a plan, and prints the archive of its files
 *   save IMAGE           prints that image
 *   save-settings NAME   prints those {@link GatewaySettings}
 * Where it goes:
 *   plan                 reads an offer, and prints a {@link CopyPlan}
 *   receive, load IMAGE  read the archive or an image, and change nothing of the project
 *   pull IMAGE           for one that is named by its digest
 *   place [running]      reads the offer again, and puts all in place; where the project runs,
 *                        only with that word
 *   protect              reads the offer, and makes only the repairs of {@link Protection}
 *   load-settings NAME
 *   check                prints a line "Unable" for each reason why it could not start here
 * On any node:
 *   up [STOPPED...]      see {@link Deployment}
 *   digests              renews the {@link Digests}
 *   report               the same after a sync
 *   settle               before a start: undoes a run that a crash has cut short
 * </pre>
 */
public record SyncSteps(Bundle bundle, Declaration declared) {
  public void run(String step, List<String> words) throws HostException, IOException {
    ProgramRunner runner = new ProgramRunner();
    Placement placement = new Placement(bundle, declared);
    String subject = words.isEmpty() ? "" : words.getFirst();
    switch (step) {
      case "describe" -> {
        placement.settle();
        print(Offer.of(survey()));
      }
      case "pack" -> pack(runner, Lines.read(System.in));
      case "save" -> new Images(runner).save(subject);
      case "save-settings" -> new GatewaySettings(runner).send(survey(), Lines.bytesOf(subject));
      case "plan" -> {
        placement.settle();
        print(CopyPlan.of(runner, declared, Lines.read(System.in)));
      }
      case "receive" -> placement.receiveFiles();
      case "load" -> placement.receiveImage(subject);
      case "pull" -> new Images(runner).pull(subject);
      case "place" -> place(runner, placement, subject.equals("running"));
      case "protect" -> placement.protect(Lines.read(System.in));
      case "load-settings" -> new GatewaySettings(runner).receive(survey(), Lines.bytesOf(subject));
      case "check" -> check();
      case "up" -> print(Deployment.run(bundle, declared, words));
      case "digests", "report" -> {
        placement.settle();
        Digests.renew(bundle, declared, step.equals("report"));
      }
      case "settle" -> placement.settle();
      default ->
          throw new HostException(
              "its installation is older than this command (run understudy cluster apply)");
    }
  }

  private Survey survey() throws HostException {
    return new Survey(bundle, declared);
  }

  /** With the folders above them, so that a new one gets its owner. */
  private void pack(ProgramRunner runner, Lines plan) throws HostException, IOException {
    TreeSet<String> names = new TreeSet<>();
    plan.names(CopyPlan.SENT).stream().flatMap(Scope::upwards).forEach(names::add);
    names.remove(Scope.ROOT);
    new Transfers(runner).pack(Tree.at(declared.folder()), names);
  }

  private void place(ProgramRunner runner, Placement placement, boolean mayRun)
      throws HostException, IOException {
    Lines answer = new Lines();
    placement
        .place(Lines.read(System.in), mayRun)
        .ifPresent(kept -> answer.add("Kept", Lines.bytesOf(kept.toString())));
    // A copy of the state needs its volume before Compose has run here.
    Docker docker = new Docker(runner);
    Survey survey = survey();
    for (String volume : docker.missingVolumes(declared, survey.whole)) {
      docker.createVolume(survey.whole, volume);
    }
    print(answer);
  }

  private void check() throws IOException {
    Lines answer = new Lines();
    Stream.concat(Stream.of(declared), bundle.sharing(declared).stream())
        .flatMap(
            agent -> Check.obstacles(new Bundle(bundle.folder(), agent.name()), agent).stream())
        .distinct()
        .forEach(obstacle -> answer.add("Unable", obstacle));
    print(answer);
  }

  private static void print(Lines lines) throws IOException {
    System.out.write(lines.toBytes());
    System.out.flush();
  }
}
