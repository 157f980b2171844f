package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.check.Check;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.rules.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
 *   record               reads the offer, and records its version; also where that is in place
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
 *   way-back             reads choices, and prints the plan of the {@link WayBack}
 *   go-back SERIAL       reads them again, and takes that way if it still holds that version
 *   run SERVICE [WORD...], up [STOPPED...]   see {@link Deployment}
 *   approve              after a deployment that has not failed
 *   digests, report      renew the {@link Digests}
 *   settle               before a start: undoes a run that a crash has cut short
 * </pre>
 */
public record SyncSteps(Bundle bundle, Declaration declared) {
  public void run(String step, List<String> words) throws HostException, IOException {
    ProgramRunner runner = new ProgramRunner();
    String subject = words.isEmpty() ? "" : words.getFirst();
    Placement.settle(declared);
    switch (step) {
      case "describe" -> print(Offer.of(survey()));
      case "pack" -> pack(runner, Lines.read(System.in));
      case "save" -> new Images(runner).save(subject);
      case "save-settings" -> new GatewaySettings(runner).send(survey(), Lines.bytesOf(subject));
      case "plan" -> print(new CopyPlan(runner, declared, Lines.read(System.in)).lines);
      case "pull" -> new Images(runner).pull(subject);
      case "check" -> check();
      case "way-back" -> print(new WayBack(bundle, declared, Lines.read(System.in)).plan);
      case "run" -> print(Deployment.runJob(bundle, declared, words));
      case "up" -> print(Deployment.run(bundle, declared, words));
      case "digests", "report" -> Digests.renew(bundle, declared);
      case "settle" -> {}
      default -> {
        try (Placement placement = Placement.begin(declared)) {
          write(placement, step, subject);
        }
      }
    }
  }

  private void write(Placement placement, String step, String subject)
      throws HostException, IOException {
    Reception reception = new Reception(bundle, declared, placement);
    switch (step) {
      case "receive" -> reception.receiveFiles();
      case "load" -> reception.receiveImage(subject);
      case "record" -> reception.record(Lines.read(System.in));
      case "place" -> conclude(reception.place(Lines.read(System.in), subject.equals("running")));
      case "go-back" ->
          conclude(
              new WayBack(bundle, declared, Lines.read(System.in)).carryOut(placement, subject));
      case "approve" -> reception.approve();
      case "protect" -> reception.protect(Lines.read(System.in));
      case "load-settings" ->
          new GatewaySettings(new ProgramRunner()).receive(survey(), Lines.bytesOf(subject));
      default ->
          throw new HostException(
              "its installation is older than this command (run understudy cluster apply)");
    }
  }

  private Survey survey() throws HostException, IOException {
    return new Survey(bundle, declared);
  }

  /** With the folders above them, so that a new one gets its owner. */
  private void pack(ProgramRunner runner, Lines plan) throws HostException, IOException {
    TreeSet<String> names = new TreeSet<>();
    plan.names(CopyPlan.SENT).stream().flatMap(Scope::upwards).forEach(names::add);
    names.remove(Scope.ROOT);
    new Transfers(runner).pack(Tree.at(declared.folder()), names);
  }

  private void conclude(Optional<Path> aside) throws HostException, IOException {
    Lines answer = new Lines();
    aside.ifPresent(kept -> answer.add("Kept", Lines.bytesOf(kept.toString())));
    // A copy of the state needs its volume before Compose has run here.
    Docker docker = new Docker(new ProgramRunner());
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
